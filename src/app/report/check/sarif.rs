//! Findings as a SARIF 2.1.0 log. The types have the names of the standard's objects.

use std::collections::HashSet;

use serde::Serialize;

use super::CheckRun;
use super::annotation::{Annotation, UNREADABLE, annotations};
use crate::app::report::list::LazyList;
use crate::app::report::promise::tally;
use crate::collect::CollectVec;
use crate::evaluation::promises::Tally;
use crate::evaluation::rules::{RULES, Severity};

#[derive(Serialize)]
pub(crate) struct SarifLog<'a> {
    #[serde(rename = "$schema")]
    schema: &'static str,
    version: &'static str,
    runs: [Run<'a>; 1],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Run<'a> {
    tool: Tool,
    column_kind: &'static str,
    results: LazyList<'a, SarifResult>,
    #[serde(skip_serializing_if = "Option::is_none")]
    properties: Option<PropertyBag>,
}

#[derive(Serialize)]
struct PropertyBag {
    promises: Tally,
}

#[derive(Serialize)]
struct Tool {
    driver: ToolComponent,
}

#[derive(Serialize)]
struct ToolComponent {
    name: &'static str,
    version: &'static str,
    rules: Vec<ReportingDescriptor>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ReportingDescriptor {
    id: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'static str>,
    short_description: Message,
    full_description: Message,
    #[serde(skip_serializing_if = "Option::is_none")]
    help: Option<Message>,
    #[serde(skip_serializing_if = "Option::is_none")]
    default_configuration: Option<ReportingConfiguration>,
}

#[derive(Serialize)]
struct ReportingConfiguration {
    level: &'static str,
}

#[derive(Serialize)]
struct Message {
    text: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifResult {
    rule_id: &'static str,
    level: &'static str,
    message: Message,
    locations: [Location; 1],
    partial_fingerprints: Fingerprints,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Location {
    physical_location: PhysicalLocation,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PhysicalLocation {
    artifact_location: ArtifactLocation,
    region: Region,
}

#[derive(Serialize)]
struct ArtifactLocation {
    uri: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Region {
    start_line: usize,
    start_column: usize,
}

#[derive(Serialize)]
struct Fingerprints {
    #[serde(rename = "finding/v1")]
    key: String,
    /// The only fingerprint that code scanning of GitHub uses.
    #[serde(rename = "primaryLocationLineHash")]
    hash: String,
}

pub(crate) fn report(run: CheckRun<'_>) -> SarifLog<'_> {
    let ids = run.briefs.iter().flat_map(|brief| run.new_findings(brief)).map(|f| f.rule.id);
    let unreadable = run.unreadable.iter().any(|file| !file.problems.is_empty()).then_some(UNREADABLE);
    let mut log = log(&ids.chain(unreadable).collect(), move || annotations(run));
    log.runs[0].properties = Some(PropertyBag { promises: tally(run.briefs.iter().map(|brief| &brief.promises)) });
    log
}

/// The log of some annotations, whose rules have these ids.
pub(crate) fn log<'a, I: Iterator<Item = Annotation<'a>> + 'a>(
    ids: &HashSet<&str>,
    annotations: impl Fn() -> I + 'a,
) -> SarifLog<'a> {
    let driver = ToolComponent { name: "dsbench", version: env!("CARGO_PKG_VERSION"), rules: reported_rules(ids) };
    let results = LazyList::new(move || annotations().map(result));
    SarifLog {
        schema: "https://json.schemastore.org/sarif-2.1.0.json",
        version: "2.1.0",
        runs: [Run { tool: Tool { driver }, column_kind: "unicodeCodePoints", results, properties: None }],
    }
}

/// The first paragraph of the reason on the page of a rule, within the 1,024 characters that GitHub accepts.
fn reason(page: &str) -> Option<String> {
    let (_, section) = page.split_once("## Why it matters\n\n")?;
    Some(section.split("\n\n").next()?.replace('\n', " ").chars().take(1024).collect())
}

fn reported_rules(ids: &HashSet<&str>) -> Vec<ReportingDescriptor> {
    let rules = RULES.iter().filter(|rule| ids.contains(rule.id)).map(|rule| ReportingDescriptor {
        id: rule.id,
        name: Some(rule.slug),
        short_description: Message { text: rule.title.to_owned() },
        full_description: Message { text: reason(rule.page).unwrap_or_else(|| rule.title.to_owned()) },
        help: Some(Message { text: format!("dsbench reference {}", rule.id) }),
        default_configuration: Some(ReportingConfiguration { level: level(rule.severity) }),
    });
    let unreadable = ids.contains(UNREADABLE).then(|| ReportingDescriptor {
        id: UNREADABLE,
        name: None,
        short_description: Message { text: "the file was not read".to_owned() },
        full_description: Message { text: "A file that cannot be read is not checked.".to_owned() },
        help: Some(Message { text: "Correct the line that the message names.".to_owned() }),
        default_configuration: None,
    });
    rules.chain(unreadable).collect_vec()
}

fn result(annotation: Annotation<'_>) -> SarifResult {
    let hash = format!("{}:1", &annotation.fingerprint()[..16]);
    let physical_location = PhysicalLocation {
        artifact_location: ArtifactLocation { uri: relative_uri(annotation.file) },
        region: Region { start_line: annotation.line, start_column: annotation.column },
    };
    SarifResult {
        rule_id: annotation.rule,
        level: level(annotation.severity),
        message: Message { text: annotation.text },
        locations: [Location { physical_location }],
        partial_fingerprints: Fingerprints { key: annotation.key, hash },
    }
}

fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warn => "warning",
        Severity::Info => "note",
    }
}

fn relative_uri(path: &str) -> String {
    let mut uri = String::new();
    for byte in path.replace('\\', "/").bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~/:@!$&'()*+,;=".contains(&byte) {
            uri.push(char::from(byte));
        } else {
            uri.push_str(&format!("%{byte:02X}"));
        }
    }
    uri
}
