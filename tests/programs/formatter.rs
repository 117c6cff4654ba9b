//! Exported files after the real Prettier.

use std::process::Command;

use dsbench::templates::DEMO;

#[test]
fn a_document_stays_fresh_after_prettier_until_its_brief_changes() {
    for wrap in ["preserve", "always", "never"] {
        let folder = tempfile::tempdir().unwrap();
        let run = |program, args: &[&str]| Command::new(program).args(args).current_dir(&folder).output().unwrap();
        let export =
            |flags: &[&str]| run(env!("CARGO_BIN_EXE_dsbench"), &[&["export", "x.brief.toml"], flags].concat());
        let document = || std::fs::read_to_string(folder.path().join("docs/x.md")).unwrap();
        std::fs::write(folder.path().join("x.brief.toml"), DEMO).unwrap();
        assert!(export(&[]).status.success());
        let exported = document();

        assert!(run("prettier", &["--write", "--prose-wrap", wrap, "docs"]).status.success());
        assert_ne!(document(), exported);
        let checked = export(&["--check"]);
        assert!(checked.status.success(), "{wrap}: {checked:?}");

        std::fs::write(folder.path().join("x.brief.toml"), DEMO.replace("attempts = 3", "attempts = 2")).unwrap();
        assert_eq!(export(&["--check"]).status.code(), Some(1));
        assert!(export(&[]).status.success(), "{wrap}");
    }
}
