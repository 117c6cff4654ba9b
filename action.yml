name: dsbench check
description: Check architecture briefs, or scan configuration files, and annotate their lines.
inputs:
  command:
    description: check for briefs, scan for the configuration of a system, or export to check that documents are up to date.
    default: check
  into:
    description: For export, your own Markdown file with blocks. By default the documents in docs.
    default: ''
  environment:
    description: For scan, the environment to read where the files hold several.
    default: ''
  baseline:
    description: A file with known findings, which do not fail the job.
    default: ''
  since:
    description: For scan, report only what is new since this commit. By default the base of a pull request; empty for all.
    default: ${{ github.event.pull_request.base.sha }}
  paths:
    description: Files or folders, separated by spaces. For export, the briefs.
    default: .
  deny:
    description: Lowest severity that fails the job (error, warn or info).
    default: error
  design:
    description: For check, judge the design alone, so that missing answers do not fail the job (true or false).
    default: 'false'
runs:
  using: composite
  steps:
    - name: Identify this version
      id: version
      shell: bash
      run: |
        hash=$(find "$GITHUB_ACTION_PATH"/{Cargo.toml,Cargo.lock,crates,src,products,reference,templates} -type f -print0 | sort -z | xargs -0 cat | git hash-object --stdin)
        echo "hash=$hash" >> "$GITHUB_OUTPUT"
    - name: Restore dsbench
      id: cache
      uses: actions/cache@v4
      with:
        path: ${{ runner.temp }}/dsbench
        key: dsbench-${{ runner.os }}-${{ runner.arch }}-${{ steps.version.outputs.hash }}
    - name: Install dsbench
      if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      # Outside the repository, whose rust-toolchain.toml may name an older Rust.
      working-directory: ${{ runner.temp }}
      # Without the interactive session, which a job cannot use.
      run: cargo install --locked --no-default-features --path "$GITHUB_ACTION_PATH" --root "$RUNNER_TEMP/dsbench"
    - name: Run dsbench
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        PATHS: ${{ inputs.paths }}
        INTO: ${{ inputs.into }}
        DENY: ${{ inputs.deny }}
        BASELINE: ${{ inputs.baseline }}
        ENVIRONMENT: ${{ inputs.command == 'scan' && inputs.environment || '' }}
        SINCE: ${{ inputs.command == 'scan' && inputs.since || '' }}
        DESIGN: ${{ inputs.command == 'check' && inputs.design == 'true' && '--design' || '' }}
      # The paths are split into words: each names a file or a folder.
      run: |
        case "$COMMAND" in
          check | scan) ;;
          export)
            if [ "$PATHS" = . ]; then PATHS='*.brief.toml'; fi
            exec "$RUNNER_TEMP/dsbench/bin/dsbench" export --check ${INTO:+--into "$INTO"} $PATHS ;;
          *) echo "::error::command must be check, scan or export"; exit 2 ;;
        esac
        if [ -n "$SINCE" ] && ! git cat-file -e "$SINCE^{commit}" 2> /dev/null; then
          git fetch --quiet --no-tags --depth=1 origin "$SINCE" && SINCE=FETCH_HEAD
        fi
        "$RUNNER_TEMP/dsbench/bin/dsbench" "$COMMAND" --format github --deny "$DENY" $DESIGN \
          ${BASELINE:+--baseline "$BASELINE"} ${ENVIRONMENT:+--env "$ENVIRONMENT"} ${SINCE:+--since "$SINCE"} $PATHS
