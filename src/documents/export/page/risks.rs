//! The numbered risks. Each appears once: the blocks that a file has decide where.

use std::ops::Range;

use super::{Page, line, paragraphs};
use crate::collect::CollectVec;
use crate::documents::decision::prose::{capital, count, counted};
use crate::documents::decision::typeset::{consequence_before, fix_in_full};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::open_questions::open_questions;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::flows::Story;
use crate::evaluation::rules::{CONTRADICTED, Grade, Listed};
use crate::text::{Phrase, agree, noun};

/// The risks of the first screen.
const FIRST: usize = 5;
/// The risks that show their counterexample, and the most steps of one.
const TOLD: usize = 2;
const STEPS: usize = 9;

/// The risks that `status` lists.
fn in_status(p: &Page<'_>) -> Range<usize> {
    let (all, first) = (p.design.risks().len(), usize::from(p.places("worst-problem")));
    let end = match () {
        () if !p.places("status") || p.places("calculated-risks") => first,
        // A single risk takes no more room than its count.
        () if p.places("failure-modes") && all > FIRST + 1 => FIRST,
        () => all,
    };
    first.min(all)..end.min(all)
}

pub(in crate::documents::export) fn status(p: &Page<'_>) -> String {
    let (all, listed) = (p.design.risks().len(), in_status(p));
    let verdict = match all {
        0 => without_risks(p),
        _ => format!("**{} {} a decision.**", capital(&count(all as u64)), agree(all, "risk needs", "risks need")),
    };
    let later = all - listed.end;
    let more = (later > 0 && !listed.is_empty()).then(|| {
        format!("{} more {} follow below, under \"Risks\".", capital(&count(later as u64)), noun(later, "risk"))
    });
    paragraphs([line([verdict, known(p), approval(p)]), list(p, listed), more.unwrap_or_default()])
}

fn without_risks(p: &Page<'_>) -> String {
    let brief = p.system().written();
    if brief.service.is_empty() && brief.dataset.is_empty() && brief.flow.is_empty() && brief.lock.is_empty() {
        let ask = code(&format!("dsbench ask {}", p.source));
        return format!("**No system is described yet.** {ask} asks for it.");
    }
    let accepted = p.design.report.waived.iter().filter(|(finding, _)| finding.grade().is_proven()).count();
    let verdict = match accepted {
        0 => "**No risk was found in the stated values.**".to_owned(),
        n => format!("**No risk needs a decision; {} {} accepted.**", count(n as u64), agree(n, "is", "are")),
    };
    let questions = open_questions(p.system(), &p.design.report.open, &[]).len();
    let open = (questions > 0)
        .then(|| format!("{} can still reveal one.", capital(&counted(questions as u64, "open question"))));
    line([verdict, open.unwrap_or_default(), p.design.promises().tally().sentence()])
}

/// The risks that the author has registered, which section 3 has in full.
fn known(p: &Page<'_>) -> String {
    match p.system().stated().risk().len() {
        n if n == 0 || !p.places("failure-modes") => String::new(),
        n => format!("The author names {} in section 3.", counted(n as u64, "known risk")),
    }
}

fn approval(p: &Page<'_>) -> String {
    let approval = p.system().head().stated().approval().as_ref();
    let Some((by, on)) = approval.and_then(|approval| approval.by.as_deref().zip(approval.on)) else {
        return String::new();
    };
    let has_error = p.design.risks().iter().any(|risk| risk.lead().grade() == Grade::Error);
    format!("Approved by {} on {on}{}.", markdown(by), if has_error { ", but an error is open now" } else { "" })
}

pub(in crate::documents::export) fn worst(p: &Page<'_>) -> String {
    list(p, 0..p.design.risks().len().min(1))
}

/// The risks that no earlier block lists.
pub(in crate::documents::export) fn further(p: &Page<'_>) -> String {
    list(p, in_status(p).end..p.design.risks().len())
}

fn list(p: &Page<'_>, places: Range<usize>) -> String {
    let risks = p.design.risks();
    let told: Vec<usize> =
        (0..risks.len()).filter(|place| !steps(p, &risks[*place]).is_empty()).take(TOLD).collect_vec();
    let item = |place: usize| {
        let (risk, number) = (&risks[place], format!("{}. ", place + 1));
        let fix = line([("*Fix:*", &risk.fix), ("*Or:*", &risk.setting)].map(|(label, fix)| {
            fix.as_ref().map_or_else(String::new, |fix| format!("{label} {}.", fix_in_full(p.system(), risk, fix)))
        }));
        let steps = if told.contains(&place) { steps(p, risk) } else { Vec::new() };
        let headline = format!("**{}**", p.sentence(risk.headline(p.system())));
        let first = line([headline, consequence_before(p.system(), risk, &steps)]);
        // The race is in the middle of a counterexample, which a cut would lose.
        let story = itemised(p, &risk.lead().story().filter(|_| steps.len() > STEPS + 1).map_or(steps, Story::turns));
        let body = if story.is_empty() { format!("{first}\n{fix}") } else { paragraphs([first, story, fix]) };
        let indent = format!("\n{}", " ".repeat(number.len()));
        number + &body.trim_end().replace('\n', &indent).replace(&format!("{indent}\n"), "\n\n")
    };
    places.map(item).collect_vec().join("\n").trim_end().to_owned()
}

/// The counterexample that a search has found.
fn steps(p: &Page<'_>, risk: &Risk) -> Vec<Phrase> {
    let lead = risk.lead();
    let claims =
        p.design.checked.iter().filter(|checked| lead.rule == &CONTRADICTED && lead.at.contains(&checked.claim.at));
    let of_claim = || {
        claims.filter_map(|checked| Some(checked.steps()?.iter().map(Phrase::from).collect_vec())).min_by_key(Vec::len)
    };
    lead.story().map(Story::phrases).or_else(of_claim).unwrap_or_default()
}

/// A longer counterexample keeps its first and last steps.
fn itemised(p: &Page<'_>, steps: &[Phrase]) -> String {
    let item = |step: &Phrase| format!("- {}", p.sentence(step));
    let mut items: Vec<String> = steps.iter().map(item).collect_vec();
    if steps.len() > STEPS + 1 {
        let omitted = STEPS / 2..steps.len() - STEPS / 2;
        let note = format!("- ({} more steps, which `dsbench verify` shows.)", omitted.len());
        items.splice(omitted, [note]);
    }
    items.join("\n")
}
