//! `dsbench calc FORMULA`: one line of arithmetic.

use crate::app::store::only_brief;
use crate::app::tasks::calc::line::Line;
use crate::cli::prelude::*;

/// `words` are those of the command line; one that ends in `.toml` names the brief.
pub(super) fn run(words: &[String], brief: Option<&Path>, json: bool, context: &mut Context) -> Outcome {
    let is_file = |word: &&String| Path::new(word).extension().is_some_and(|end| end.eq_ignore_ascii_case("toml"));
    let (files, words): (Vec<&String>, Vec<&String>) = words.iter().partition(is_file);
    let line = Line::parse(&words.into_iter().map(String::as_str).collect_vec().join(" "))?;
    let path = match brief.or(files.first().map(Path::new)) {
        Some(path) => Some(path.to_owned()),
        None if line.needs_brief() => only_brief(Path::new("")).and_then(|path| path.file_name().map(PathBuf::from)),
        None => None,
    };
    let loaded = path.as_deref().map(load).transpose()?;
    let report = line.calculate(loaded.as_ref().map(|loaded| &loaded.brief))?;
    if json {
        context.out.json(&report)?;
    } else {
        for text in report.text.lines() {
            writeln!(context.out, "{}", clean(text))?;
        }
    }
    Ok(if report.holds == Some(false) { Verdict::No } else { Verdict::Yes })
}
