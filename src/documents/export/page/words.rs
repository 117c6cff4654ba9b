//! The blocks with the words of the author. Nothing that is stated is left out or shortened.

use super::Page;
use super::opening::{is_only_an_incident, paragraphs};
use crate::documents::decision::prose::{Paragraph, stated_time};
use crate::documents::decision::system_summary;
use crate::documents::export::blocks::stated;
use crate::documents::export::escape::{code, markdown};
use crate::model::brief::{BackupKind, DesignOption, Head, Or, Risk};

fn head<'a>(p: &Page<'a>) -> Option<&'a Head> {
    p.system().written().brief.as_ref()
}

pub fn problem(p: &Page<'_>) -> String {
    head(p).and_then(|head| head.problem.as_deref()).map(|text| stated("**Problem.**", text)).unwrap_or_default()
}

pub fn summary(p: &Page<'_>) -> String {
    const LABEL: &str = "**What we build.**";
    let has_design = (!p.draft() || p.system().calls().next().is_some()) && !is_only_an_incident(p);
    let calculated = if has_design { system_summary::calculated(p.argument.design) } else { String::new() };
    match head(p).filter(|head| head.purpose != head.title).and_then(|head| head.purpose.as_deref()) {
        Some(purpose) => paragraphs([stated(LABEL, &ended(purpose)), calculated]),
        None if calculated.is_empty() => calculated,
        None => format!("{LABEL} {calculated}"),
    }
}

pub fn alternatives(p: &Page<'_>) -> String {
    let own = head(p).and_then(|head| head.alternatives.as_deref());
    let options = p.system().written().option.iter().map(option).collect();
    paragraphs([with_items("Alternatives", own, options), p.argument.options.table().unwrap_or_default()])
}

fn option(option: &DesignOption) -> String {
    let name = markdown(option.name.as_deref().unwrap_or("Option without a name"));
    let verdict = option.verdict.map_or_else(String::new, |verdict| format!(" ({})", verdict.word()));
    match &option.because {
        Some(reason) => stated(&format!("**{name}**{verdict}:"), &ended(reason)),
        None => format!("**{name}**{verdict}"),
    }
}

pub fn risks(p: &Page<'_>) -> String {
    let own = head(p).and_then(|head| head.risks.as_deref());
    with_items("Known risks", own, p.system().written().risk.iter().map(|(id, one)| risk(id, one)).collect())
}

fn risk(id: &str, risk: &Risk) -> String {
    let rated = |value: Option<u64>| value.map(|value| format!("{value} of 5"));
    let details = [
        ("Mitigation:", risk.mitigation.clone()),
        ("Detection:", risk.detection.clone()),
        ("Remaining risk:", risk.residual.clone()),
        ("Likelihood:", rated(risk.likelihood)),
        ("Impact:", rated(risk.impact)),
        ("Owner:", risk.owner.as_deref().map(markdown)),
    ];
    let mut parts = vec![risk.text.as_deref().map_or_else(|| code(id), |text| stated("", &ended(text)))];
    for (label, text) in details {
        parts.extend(text.filter(|text| !text.trim().is_empty()).map(|text| stated(label, &ended(&text))));
    }
    parts.join(if parts.iter().any(|part| part.contains('\n')) { "\n\n" } else { " " })
}

/// A label with free text, and a list below it.
fn with_items(label: &str, text: Option<&str>, items: Vec<String>) -> String {
    let first = match text {
        Some(text) => stated(&format!("**{label}.**"), text),
        None if items.is_empty() => return String::new(),
        None => format!("**{label}**"),
    };
    let items: Vec<String> =
        items.into_iter().map(|item| format!("- {}", item.replace('\n', "\n  ").replace("\n  \n", "\n\n"))).collect();
    // Code in one text can pair with that of the next, so the whole is made safe again.
    stated("", &paragraphs([first, items.join("\n")]))
}

/// A phrase in one line gets its full stop.
fn ended(text: &str) -> String {
    let text = text.trim();
    let is_open = !text.contains('\n') && text.ends_with(|c: char| c.is_alphanumeric() || ")`%".contains(c));
    format!("{text}{}", if is_open { "." } else { "" })
}

pub fn backups(p: &Page<'_>) -> String {
    let mut out = Paragraph::default();
    for (id, dataset) in &p.system().written().dataset {
        let Some(backup) = &dataset.backup else { continue };
        let kind = match backup.kind {
            Some(BackupKind::None) => {
                out.say(format!("{} has no backup.", code(id)));
                continue;
            }
            Some(BackupKind::Snapshot) => "a snapshot",
            Some(BackupKind::Incremental) => "an incremental backup",
            Some(BackupKind::Pitr) => "a backup for point-in-time recovery",
            None => "a backup",
        };
        let interval = backup.interval.map_or_else(String::new, |span| format!(" every {}", stated_time(span)));
        out.say(format!("{} gets {kind}{interval}.", code(id)));
        out.say(match backup.restore_tested {
            Some(Or::A(date)) => format!("Its restore was tested on {date}."),
            Some(Or::B(true)) => "Its restore was tested.".to_owned(),
            Some(Or::B(false)) => "Its restore is not tested.".to_owned(),
            None => String::new(),
        });
    }
    out.end()
}
