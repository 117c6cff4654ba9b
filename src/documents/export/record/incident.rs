//! The incident behind a brief: symptoms, answers, likely causes, mitigation and permanent fix. It is recalculated from
//! the answers, so it always matches the diagnosis.

use std::str::FromStr;

use super::Source;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::diagnose::{Answer, Asked, Evidence, Opened, Standing, confirm, incident as stored};

/// Empty if the brief has no incident.
pub fn incident(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let brief = s.system.written();
    let Some(i) = stored::incident(brief) else { return block };
    s.mark_printed("brief.incident");
    let mut head = Table::new(&["Incident", ""]);
    let seen: Vec<String> = i.symptoms.elements().map(|s| s.in_prose()).collect_vec();
    let mut row = |name: &str, value: Option<String>| {
        if let Some(value) = value {
            head.row(vec![name.to_owned(), value]);
        }
    };
    row("Reference", i.r#ref.as_deref().map(markdown));
    row("Began", i.started.as_ref().map(ToString::to_string));
    row("Ended", i.ended.as_ref().map(ToString::to_string));
    row(
        "Symptoms",
        Some(if seen.is_empty() && i.description.is_none() {
            "**not stated** (Q04)".to_owned()
        } else {
            seen.join(", ")
        }),
    );
    row("Description", i.description.as_deref().map(markdown));
    row("Rate of the overloaded service", i.rate.as_ref().map(ToString::to_string));
    row("Its usual rate", i.usual_rate.as_ref().map(ToString::to_string));
    row("Capacity of the overloaded service", i.capacity.as_ref().map(ToString::to_string));
    row("Attempts for each request", i.attempts.as_ref().map(ToString::to_string));
    if let Some(h) = stored::cause(brief) {
        let asked = Asked::find(h.id).map(|(asked, _)| asked);
        let word = match asked.and_then(|asked| stored::answers(brief).get(&asked)) {
            Some(Answer::Yes) => "confirmed by a measurement",
            _ => "mitigated, not confirmed by a measurement",
        };
        row("Cause", Some(format!("{} ({}), {word}", markdown(h.name), code(h.id))));
        row("Mitigation", Some(markdown(h.first)));
        row("Permanent fix", Some(markdown(h.lasting)));
    } else {
        row("Cause", i.cause.as_deref().map(markdown));
    }
    let answers = |text: &&String| {
        text.split_once('=')
            .is_some_and(|(id, word)| Asked::find(id).is_some() && Answer::from_str(word.trim()).is_ok())
    };
    let unread: Vec<String> = i.evidence.elements().filter(|t| !answers(t)).map(|t| markdown(t)).collect_vec();
    row("Other evidence", (!unread.is_empty()).then(|| unread.join("; ")));
    block.table(&head);
    for opened in &stored::of(brief).trees {
        tree(s, opened, &mut block);
    }
    block
}

fn tree(s: &Source<'_>, opened: &Opened, block: &mut Block) {
    let ranking = &opened.ranking;
    let answered = ranking.standings.iter().any(|s| !s.evidence.is_empty() || s.number.is_some());
    let title = format!("{} {}", ranking.tree.id, markdown(ranking.tree.name));
    if !answered {
        block.text(format!("{title}: no questions answered yet."));
        return;
    }
    let verdict = if ranking.none_fits() {
        "none of these causes fits"
    } else if !ranking.supported() {
        "no hypothesis is supported"
    } else if ranking.tied() {
        "a tie"
    } else if ranking.close() {
        "close: more evidence needed"
    } else {
        "one hypothesis leads"
    };
    let mut table = Table::new(&[
        "Hypothesis",
        "Points",
        "Evidence for",
        "Evidence against",
        "Confirmed by",
        "Numbers in this brief",
    ])
    .caption(format!("{title}: {verdict}. Scores are estimates; only a measurement confirms a cause."));
    let moved = |s: &&Standing| !s.evidence.is_empty() || s.number.is_some();
    for standing in ranking.standings.iter().filter(moved) {
        let h = standing.hypothesis;
        let points = match standing.number {
            Some(true) => format!("{}, confirmed", standing.score),
            Some(false) => format!("{}, ruled out", standing.score),
            None => standing.score.to_string(),
        };
        let says: Vec<String> = confirm(h, s.figures)
            .into_iter()
            .take(3)
            .map(|b| {
                format!(
                    "{} {} = {}: {}",
                    b.figure.id,
                    code(&b.figure.at.to_string()),
                    markdown(&b.figure.shown()).replace("\\~", "~"),
                    b.says.text()
                )
            })
            .collect_vec();
        table.row(vec![
            format!("{} {}", h.short(), markdown(h.name)),
            points,
            list(standing.speaks_for()),
            list(standing.speaks_against()),
            markdown(h.confirmed_by),
            says.join("; "),
        ]);
    }
    block.table(&table);
    if let Some(next) = &opened.next {
        block.text(format!("Next question: {} ({})", markdown(&next.asked.text()), code(&next.asked.id())));
    }
}

fn list<'a>(evidence: impl Iterator<Item = &'a Evidence>) -> String {
    evidence
        .map(|e| format!("{} {} ({:+})", markdown(&e.asked.text()), e.answer.word(), e.weight))
        .collect_vec()
        .join("; ")
}
