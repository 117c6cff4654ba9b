//! Pins the documents and records of the presets and of the demo, so that a review shows each change of their words.

use std::fs;
use std::path::Path;

use dsbench::brief;
use dsbench::export::{self, Overrides};
use dsbench::numbers::{System, derive_whole};

use crate::support::expected::assert_files;
use crate::support::sweep::sample;

#[test]
fn each_preset_gives_the_document_that_is_checked_in() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let out = root.join("tests/data/documents");
    let mut presets: Vec<_> =
        fs::read_dir(root.join("templates/presets")).unwrap().flatten().map(|e| e.path()).collect();
    presets.push(root.join("templates/demo.brief.toml"));
    presets.sort();
    assert!(presets.len() >= 3, "only {} presets", presets.len());
    let mut documents = Vec::new();
    for path in sample(presets, 2) {
        let source = path.file_name().unwrap().to_string_lossy().into_owned();
        let text = fs::read_to_string(&path).unwrap();
        let brief = brief::read(&text).unwrap_or_else(|p| panic!("{source}: {}", p[0]));
        let world = System::new(&brief);
        let figures = derive_whole(&world);
        let report = export::report(&world, &figures, None);
        let name = source.replace(".brief.toml", ".md");
        let files = export::files(&world, &figures, &report, &source, &Overrides::new(), &name, false).unwrap();
        documents.extend(files.into_iter().map(|(name, text)| (out.join(name), text)));
    }
    assert_files(documents);
}
