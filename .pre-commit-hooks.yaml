- id: dsbench-check
  name: dsbench check
  description: Check architecture briefs for contradictions.
  entry: dsbench check
  language: rust
  files: \.brief\.toml$
- id: dsbench-scan
  name: dsbench scan
  description: Report the reliability problems that the configuration proves.
  entry: dsbench scan
  language: rust
  # A finding spans several files, so the whole repository is read when one of them changes.
  pass_filenames: false
  files: (\.(ya?ml|json|tf|tfvars|tpl|template|conf|cnf|cfg|properties)$|(^|/)\.env)
