//! Renders a brief and its results as text, without side effects and deterministic to the byte.
//!
//! [`files`] returns the document for a design review, written by `page`, and the complete record, written by `record`.
//! [`markdown`] returns the record alone. The templates in `templates/brief/` set the order of both, and a user can
//! override them.

mod block;
pub(crate) mod blocks;
mod call_graph;
mod cell;
pub mod diagram;
mod figures;
mod front;
mod links;
mod name;
mod overview;
pub(crate) mod page;
mod plain;
pub(crate) mod promises;
mod record;
mod rest;
pub(crate) mod scale;
mod source;
pub mod svg;

use std::collections::BTreeMap;
use std::sync::OnceLock;

use minijinja::syntax::SyntaxConfig;
use minijinja::{AutoEscape, Environment, UndefinedBehavior, Value, context};

use crate::documents::decision::Design;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::numbers::Figure;
use crate::evaluation::numbers::checks::live::with_figures;
use crate::evaluation::rules::required::asked;
use crate::evaluation::rules::{FindingSummaries, Report, check_first, keys};
use crate::model::brief::{Brief, Date, escape};
use crate::model::system::System;
use blocks::{Contents, MarkerProblem, Update};

use crate::collect::CollectVec;

#[doc(hidden)]
pub use crate::evaluation::assessment::claims::searched;
pub use cell::question_for;
pub use escape::{code as escape_code, markdown as escape_markdown};
pub(crate) use front::is_same_record;
pub use front::{FORMAT, Standing, brief_hash, format_of, hash, origin, standing, unwrapped, wrap};
pub(crate) use links::{Link, has_pictures, links_in};
pub use name::document_name;
pub use record::options::OPTIONS;

/// The templates by name, as they are compiled in.
pub static TEMPLATES: &[(&str, &str)] = &[
    ("brief.md", include_str!("../../../templates/brief/brief.md.j2")),
    ("1-architecture.md", include_str!("../../../templates/brief/1-architecture.md.j2")),
    ("2-design.md", include_str!("../../../templates/brief/2-design.md.j2")),
    ("3-risks.md", include_str!("../../../templates/brief/3-risks.md.j2")),
    ("4-rollout.md", include_str!("../../../templates/brief/4-rollout.md.j2")),
    ("5-changes.md", include_str!("../../../templates/brief/5-changes.md.j2")),
    ("appendices.md", include_str!("../../../templates/brief/appendices.md.j2")),
    ("page.md", include_str!("../../../templates/brief/page.md.j2")),
    ("page-1-architecture.md", include_str!("../../../templates/brief/page-1-architecture.md.j2")),
    ("page-2-design.md", include_str!("../../../templates/brief/page-2-design.md.j2")),
    ("page-3-risks.md", include_str!("../../../templates/brief/page-3-risks.md.j2")),
    ("page-4-rollout.md", include_str!("../../../templates/brief/page-4-rollout.md.j2")),
    ("page-5-changes.md", include_str!("../../../templates/brief/page-5-changes.md.j2")),
];

/// A user's replacements for the built-in templates, by name.
pub type Overrides = BTreeMap<String, String>;

/// An error in a user's template.
#[derive(Debug, thiserror::Error)]
#[error("template {name}{}: {what}", line.map_or(String::new(), |l| format!(", line {l}")))]
pub struct TemplateError {
    /// The name of the template.
    pub name: String,
    pub line: Option<usize>,
    /// The message of the template engine.
    pub what: String,
}

/// The findings for a document. Only the first findings of each rule have text, because the others are only counted.
pub fn report(system: &System<'_>, figures: &[Figure], today: Option<Date>) -> Report {
    report_of(system, figures, today, &keys(system, figures, today))
}

/// Like [`report`], for findings that are already known.
pub fn report_of(system: &System<'_>, figures: &[Figure], today: Option<Date>, keys: &FindingSummaries) -> Report {
    check_first(system, figures, today, keys, LISTED)
}

/// A link to a picture: its path relative to the document, and its alternative text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Beside {
    pub path: String,
    pub alt: String,
}

/// The rendered parts of the record, which no longer borrow the numbers and findings.
#[derive(Debug)]
pub struct Parts {
    title: String,
    parts: BTreeMap<&'static str, String>,
}

impl Parts {
    /// Renders all parts.
    pub fn new(system: &System<'_>, figures: &[Figure], report: &Report) -> Self {
        Self::for_export(system, figures, report, &[], &[], None)
    }

    /// Renders all parts, including links to pictures, model check results, options and uncertain inputs.
    fn for_export(
        system: &System<'_>,
        figures: &[Figure],
        report: &Report,
        pictures: &[Beside],
        checked: &[Checked],
        design: Option<&Design<'_>>,
    ) -> Self {
        let required = asked(system);
        let mut source = record::Source::new(system, figures, report, &required, pictures, checked);
        source.design = design;
        let parts = record::all(&source);
        let title = system.stated().brief().as_ref().and_then(|b| b.title.as_deref()).unwrap_or("Untitled");
        Self { title: title.to_owned(), parts }
    }

    /// The text without its front matter.
    pub fn body(self, overrides: &Overrides) -> Result<String, TemplateError> {
        let Self { title, parts } = self;
        let parts: BTreeMap<&str, Value> =
            parts.into_iter().map(|(name, text)| (name, Value::from_safe_string(text))).collect();
        rendered("brief.md", overrides, context! { title, parts })
    }
}

/// The text without its front matter.
pub fn body(
    system: &System<'_>,
    figures: &[Figure],
    report: &Report,
    overrides: &Overrides,
) -> Result<String, TemplateError> {
    with_figures(system, |system| Parts::new(system, figures, report).body(overrides))
}

/// The complete record as one text. `source` is the file name of the brief.
pub fn markdown(
    system: &System<'_>,
    figures: &[Figure],
    report: &Report,
    source: &str,
    overrides: &Overrides,
) -> Result<String, TemplateError> {
    Ok(front::wrap(system.written(), source, &body(system, figures, report, overrides)?))
}

/// The document for a design review, without its front matter. `source` is the name of the brief, `name` that of the
/// document, and `checked` holds the model check results.
pub fn document(
    system: &System<'_>,
    figures: &[Figure],
    report: &Report,
    checked: &[Checked],
    source: &str,
    overrides: &Overrides,
    name: &str,
) -> Result<String, TemplateError> {
    with_figures(system, |system| {
        render_document(&Design::new(system, figures, report, checked, None), source, overrides, name)
    })
}

fn record_of(name: &str) -> String {
    format!("{}/{RECORD}", escape::url(folder(name)))
}

/// The document without markers.
fn render_document(
    design: &Design<'_>,
    source: &str,
    overrides: &Overrides,
    name: &str,
) -> Result<String, TemplateError> {
    let record = record_of(name);
    from_templates(&page::Page::new(design, source, &record), &[], overrides, false)
}

fn from_templates(
    page: &page::Page<'_>,
    links: &[Link],
    overrides: &Overrides,
    with_markers: bool,
) -> Result<String, TemplateError> {
    // A variable is not updated in an edited file, so a document with one gets no markers and stays protected as a whole.
    let has_variables = overrides.values().any(|template| template.contains("topics"));
    let topics = if has_variables { Contents::topics(page, links) } else { BTreeMap::new() };
    let topics: BTreeMap<&str, Value> =
        topics.into_iter().map(|(name, text)| (name, Value::from_safe_string(text))).collect();
    let (sections, invitation) =
        (Contents::sections(page, links), Value::from_safe_string(blocks::INVITATION.to_owned()));
    let template = rendered("page.md", overrides, context! { topics, sections, invitation })?;
    Contents::new(page, links, &template).filled(&template, with_markers && !has_variables).map_err(|problems| {
        let what = problems.into_iter().map(|problem| problem.text).collect_vec().join("; ");
        TemplateError { name: "of the document".to_owned(), line: None, what }
    })
}

/// The blocks of a file that has no record beside it, such as an RFC.
pub(crate) fn update_of(assessment: &Assessment, source: &str, text: &str) -> Result<Update, Vec<MarkerProblem>> {
    let system = assessment.system();
    let report = assessment.first_of_each_rule(&system, LISTED);
    with_figures(&system, |system| {
        let design = Design::of(assessment, system, &report);
        blocks::update_authored(text, &Contents::new(&page::Page::new(&design, source, ""), &[], text))
    })
}

/// An author's file with its blocks up to date, as its readers see it; `None` if its markers have a fault.
pub(crate) fn preview_of(assessment: &Assessment, source: &str, text: &str) -> Option<String> {
    update_of(assessment, source, text).ok().map(|update| blocks::as_read(&update.text))
}

/// The name of the record, in the folder that belongs to a document.
pub const RECORD: &str = "record.md";

fn folder(name: &str) -> &str {
    name.strip_suffix(".md").unwrap_or(name)
}

/// The files of an export by name: the document, its record, and the pictures if they are wanted.
pub fn files(
    system: &System<'_>,
    figures: &[Figure],
    report: &Report,
    source: &str,
    overrides: &Overrides,
    name: &str,
    pictures: bool,
) -> Result<Vec<(String, String)>, TemplateError> {
    let checked = searched(system, figures);
    with_figures(system, |filled| {
        let design = Design::new(filled, figures, report, &checked, None);
        files_for(&design, system.written(), source, overrides, name, Extras { pictures, ..Extras::default() })
    })
    .map(|export| export.files)
}

/// The optional parts of an export.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Extras<'a> {
    pub pictures: bool,
    /// The generated files that the document links to.
    pub links: &'a [Link],
    /// The existing document, if its author has written in it.
    pub authored: Option<&'a str>,
}

pub(crate) struct Export {
    /// By name, a new document first.
    pub files: Vec<(String, String)>,
    /// The existing document of [`Extras::authored`], which is written in place of the new one.
    pub update: Option<Result<Update, Vec<MarkerProblem>>>,
}

/// Like [`files`], for an assessment without a date, so that the same brief always gives the same bytes.
pub(crate) fn files_of(
    assessment: &Assessment,
    system: &System<'_>,
    source: &str,
    overrides: &Overrides,
    name: &str,
    extras: Extras<'_>,
) -> Result<Export, TemplateError> {
    let report = assessment.first_of_each_rule(system, LISTED);
    with_figures(system, |filled| {
        files_for(&Design::of(assessment, filled, &report), system.written(), source, overrides, name, extras)
    })
}

/// Like [`document`], for an assessment.
pub(crate) fn document_of(
    assessment: &Assessment,
    system: &System<'_>,
    source: &str,
    overrides: &Overrides,
    name: &str,
) -> Result<String, TemplateError> {
    let report = assessment.for_paper(system);
    with_figures(system, |system| render_document(&Design::of(assessment, system, &report), source, overrides, name))
}

/// The findings of one rule that a document prints.
pub(crate) const LISTED: usize = record::appendix::MOST;

impl Assessment {
    /// The findings that the document prints.
    pub fn for_paper(&self, system: &System<'_>) -> Report {
        let mut report = self.first_of_each_rule(system, LISTED);
        self.keep_working(&mut report);
        report
    }
}

/// `brief` is the one that the front matter names, with its formulas.
fn files_for(
    design: &Design<'_>,
    brief: &Brief,
    source: &str,
    overrides: &Overrides,
    name: &str,
    Extras { pictures, links, authored }: Extras<'_>,
) -> Result<Export, TemplateError> {
    let (system, folder) = (design.system(), folder(name));
    let pictures = if pictures { svg::pictures(system) } else { Vec::new() };
    let beside: Vec<Beside> =
        pictures.iter().map(|p| Beside { path: escape::url(&p.name), alt: p.alt.clone() }).collect_vec();
    let record_path = record_of(name);
    let page = page::Page::new(design, source, &record_path);
    let (parts, of_record) = (OnceLock::new(), || {
        Parts::for_export(system, design.figures, design.report, &beside, design.checked, Some(design))
    });
    // Most of the record does not need the fixes that the document tries.
    let document =
        crate::parallel::beside(|| _ = parts.set(of_record()), || from_templates(&page, links, overrides, true));
    let mut parts = parts.into_inner().unwrap_or_else(of_record);
    let back = format!("This is the record of [{}](../{}).", escape::markdown(&parts.title), escape::url(name));
    parts.title.push_str(": the record");
    let record = format!("{back}\n\n{}", parts.body(overrides)?);
    let document = document?;
    let update = authored
        .map(|text| blocks::update_authored(&front::renewed(text, brief, source), &Contents::new(&page, links, text)));
    let mut files = vec![
        (name.to_owned(), front::of_export(brief, source, &document, "document")),
        (format!("{folder}/{RECORD}"), front::of_export(brief, source, &record, "record")),
    ];
    files.extend(pictures.into_iter().map(|p| (format!("{folder}/{}", p.name), p.svg)));
    Ok(Export { files, update })
}

fn rendered(template: &str, overrides: &Overrides, context: Value) -> Result<String, TemplateError> {
    let mut env = environment(overrides)?;
    // Stops an endless loop in a user's template.
    env.set_fuel(Some(5_000_000));
    let text = env.get_template(template).and_then(|t| t.render(context)).map_err(|e| template_error(&e))?;
    Ok(tidy(&text))
}

/// Classifies an existing document or picture that an export would overwrite.
pub fn standing_of(name: &str, text: &str) -> Standing {
    let picture = std::path::Path::new(name).extension().is_some_and(|e| e.eq_ignore_ascii_case("svg"));
    if picture { svg::standing(text) } else { standing(text) }
}

fn environment(overrides: &Overrides) -> Result<Environment<'_>, TemplateError> {
    let mut env = Environment::new();
    let syntax =
        SyntaxConfig::builder().trim_blocks(true).lstrip_blocks(true).build().map_err(|e| template_error(&e))?;
    env.set_syntax(syntax);
    env.set_undefined_behavior(UndefinedBehavior::Strict);
    env.set_auto_escape_callback(|_| AutoEscape::Custom("markdown".into()));
    env.set_formatter(|out, state, value| {
        if value.is_safe() {
            return minijinja::escape_formatter(out, state, value);
        }
        out.write_str(&escape::markdown(&value.to_string()))?;
        Ok(())
    });
    // A user's template is compiled even if it is not used, so that its errors are reported.
    for (name, text) in TEMPLATES.iter().filter_map(|(name, _)| Some((*name, overrides.get(*name)?))) {
        env.add_template(name, text).map_err(|e| template_error(&e))?;
    }
    env.set_loader(|wanted| Ok(TEMPLATES.iter().find(|(name, _)| *name == wanted).map(|(_, text)| *text)));
    Ok(env)
}

fn template_error(outer: &minijinja::Error) -> TemplateError {
    // The innermost error names the faulty template; the outer ones only include it.
    let mut e = outer;
    while let Some(inner) = std::error::Error::source(e).and_then(|s| s.downcast_ref::<minijinja::Error>()) {
        e = inner;
    }
    let what = e.detail().map_or_else(|| e.kind().to_string(), |d| format!("{}: {d}", e.kind()));
    TemplateError { name: e.name().unwrap_or("of the brief").to_owned(), line: e.line(), what }
}

/// At most one blank line in a row, none at the ends, one newline at the end; code fences are left alone.
fn tidy(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut blank = true;
    let mut fence = false;
    for line in text.lines() {
        fence ^= line.trim_start().starts_with("```");
        let line = if fence { line } else { line.trim_end() };
        if line.is_empty() && !fence {
            if !blank {
                out.push('\n');
            }
            blank = true;
        } else {
            out.push_str(line);
            out.push('\n');
            blank = false;
        }
    }
    let trimmed = out.trim_end().len();
    out.truncate(trimmed);
    out.push('\n');
    out
}
