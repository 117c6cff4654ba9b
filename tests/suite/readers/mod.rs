//! The readers of configuration formats, against the behaviour of their products.

mod cloudformation;
mod terraform;

use dsbench::import::{File, Found, Options, import_with};

/// The result of an import, for assertions.
struct Read(Found);

fn read(files: &[(&str, &str)]) -> Read {
    read_for(None, files)
}

fn read_for(environment: Option<&str>, files: &[(&str, &str)]) -> Read {
    let files: Vec<File<'_>> = files.iter().map(|(name, text)| File::new(*name, text)).collect();
    Read(import_with(&files, &Options { environment: environment.map(Into::into), ..Options::default() }))
}

impl Read {
    /// A value without its quotes, `open` if a remark asks for it, else `absent`. A path may lead into a table.
    fn value(&self, path: &str) -> String {
        let found = self.0.values.iter().find_map(|one| {
            let rest = path.strip_prefix(&one.path).filter(|rest| rest.is_empty() || rest.starts_with('.'))?;
            rest.split('.').skip(1).try_fold(&one.value, |value, key| value.get(key))
        });
        let asked = self.0.remarks.iter().any(|r| r.what == path || r.what.starts_with(&format!("{path} and ")));
        found.map_or_else(
            || if asked { "open" } else { "absent" }.to_owned(),
            |value| value.to_string().replace('"', ""),
        )
    }

    /// Asserts values such as `service.a.replicas = 3`, separated by semicolons.
    #[track_caller]
    fn has(&self, wanted: &str) -> &Self {
        for (path, want) in wanted.split(';').map(|one| one.split_once(" = ").unwrap()) {
            assert_eq!(self.value(path.trim()), want.trim(), "{path}\n{}", self.shown());
        }
        self
    }

    #[track_caller]
    fn says(&self, text: &str) -> &Self {
        assert!(self.shown().contains(text), "{text}\n{}", self.shown());
        self
    }

    fn shown(&self) -> String {
        let values =
            self.0.values.iter().map(|v| format!("{} = {} ({}, {:?})\n", v.path, v.value, v.source, v.confidence));
        values.chain(self.0.remarks.iter().map(|r| format!("{}: {}\n", r.what, r.text))).collect()
    }
}
