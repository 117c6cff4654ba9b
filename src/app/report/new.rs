//! The report of `new`: the files that were created.

use serde::Serialize;

#[derive(Serialize)]
pub(crate) struct NewReport<'a> {
    schema: &'static str,
    file: &'a str,
    preset: Option<&'a str>,
    schema_file: Option<&'a str>,
}

pub(crate) fn report<'a>(file: &'a str, preset: Option<&'a str>, schema_file: Option<&'a str>) -> NewReport<'a> {
    NewReport { schema: "dsbench/new/1", file, preset, schema_file }
}
