//! The tool `explain`: reference pages, the fields of a table, and the values that a brief states.

use super::prelude::*;
use crate::evaluation::reference::{PAGES, terms};
use crate::mcp::fields::{table, unknown};
use crate::model::brief::path::named;
use crate::model::brief::record::Record;
use crate::model::brief::{Brief, Field, differences};

pub(super) static EXPLAIN: Tool = Tool {
    name: "explain",
    title: "Look something up",
    description: "Look up a rule (RTY-02), number (D22), pattern, reference page (compact-mcp-list), setting of a product \
                  (min.insync.replicas), field (call.timeout) or the fields of a table (call, dataset.replication). \
                  With `brief`, it shows the stated values below `name` instead. Without arguments, it lists the tables.",
    access: Access::Reads,
    parameters: &[
        optional("name", Kind::Text, "An id, a page, a setting, or a path in a brief."),
        optional("brief", Kind::Text, "A brief whose stated values to show, each with its source."),
        OFFSET,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let name = call.arguments.text("name").unwrap_or_default().trim();
    let table = table(name).filter(|_| name.rsplit('.').next() != Some("md"));
    if call.arguments.text("brief").is_some() && (table.is_some() || named(name).is_ok()) {
        return stated(call, name);
    }
    if let Some((path, fields)) = table {
        let (fields, more) = call.page(fields, |field| field_line(field).into())?;
        return done(json!({ "table": path, "fields": fields, "next": more }));
    }
    // The ending asks for a page that has the name of a table.
    let Some(report) = report::explain::report(name.trim_end_matches(".md")) else { return folder(call, name) };
    let explanation = report.explanation;
    let (text, more) = call.page_of_text(&explanation.text)?;
    let fields = explanation.fields.iter().take(LISTED).map(|field| compact(report::to_value(field)));
    done(json!({ "kind": explanation.kind, "text": text, "fields": fields.collect_vec(), "next": more }))
}

/// "timeout: Time limit of one attempt. [a duration; default 1s]".
fn field_line(field: &Field) -> String {
    let default = field.when_unstated().map(|default| format!("; default {default}")).unwrap_or_default();
    format!("{}: {} [{}{default}]", field.name, field.doc.trim(), (field.ty)().words())
}

fn stated(call: &Call, name: &str) -> Outcome {
    let loaded = call.load()?;
    let below = |path: &str| {
        name.is_empty() || path.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    let mut values = differences(&Brief::default(), &loaded.brief);
    values.retain(|field| field.after.is_some() && below(&field.path) && !field.path.starts_with("notes"));
    let (lines, more) = call.page(&values, |field| {
        let note = loaded.brief.notes.get(&field.path);
        let source = note.and_then(|note| note.source).map(crate::model::brief::NoteSource::word);
        let note: Vec<&str> = source.into_iter().chain(note.and_then(|note| note.text.as_deref())).collect_vec();
        let note = if note.is_empty() { String::new() } else { format!(" # {}", note.join(": ")) };
        let value = field.after.as_deref().filter(|value| *value != "present").unwrap_or("{}");
        format!("{} = {value}{note}", field.path).into()
    })?;
    done(json!({ "summary": format!("{} stated", count(values.len(), "value")), "values": lines, "next": more }))
}

/// The pages of a folder of the reference, such as `patterns`.
fn folder(call: &Call, name: &str) -> Outcome {
    let pages = report::reference::report(Some(name)).pages;
    if name.split_once('.').is_some_and(|(head, _)| !head.is_empty() && table(head).is_some()) {
        return Err(Failure::new(unknown(name)));
    }
    if pages.is_empty() {
        let names = PAGES
            .iter()
            .map(crate::evaluation::reference::Page::name)
            .chain(Brief::fields().iter().map(|field| field.name));
        let names: Vec<&str> = names.chain(terms::all().flat_map(terms::Term::names)).collect_vec();
        let failure = Failure::new(format_args!("there is nothing called \"{name}\" to explain"));
        return Err(failure.near(name, names, "the names patterns, rules, numbers and experiments list their pages"));
    }
    let (pages, more) = call.page(&pages, |page| format!("{} {}", page.name, page.title).into())?;
    done(json!({ "pages": pages, "next": more }))
}
