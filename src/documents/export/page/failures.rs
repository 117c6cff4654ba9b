//! Section 3: the table of failures and the open questions.

use super::{Page, line, paragraphs, table};
use crate::collect::CollectVec;
use crate::documents::decision::prose::sentence;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::failures::{Row, is_overloaded};
use crate::evaluation::assessment::open_questions::open_questions;
use crate::model::brief::OpenQuestion;
use crate::model::brief::field_names::fields_in_words;
use crate::order::Order;
use crate::text::phrase;

const ROWS: usize = 10;

/// The failures that are goals, or that do more harm than one would expect.
pub(in crate::documents::export) fn notable(p: &Page<'_>) -> String {
    let list = failures(p, |row| p.is_unabridged || row.is_notable || has_risk(p, row));
    if list.is_empty() && !p.design.failures().is_empty() {
        return format!("The effects of single failures are in {}.", p.link("failures"));
    }
    let has_peak = p.design.failures().iter().any(|row| row.causes.is_empty());
    let is_low = !list.is_empty() && !has_peak && p.system().has_dismissals() && is_overloaded(p.system());
    paragraphs([list, if is_low { "These rows are calculated at a low load.".to_owned() } else { String::new() }])
}

fn has_risk(p: &Page<'_>, row: &Row) -> bool {
    let w = p.system();
    let promises = p.design.promises();
    p.design.risks().iter().any(|risk| risk.harms_data_in(row, w) || risk.harms_users_in(row, promises, w))
}

/// The main failures that are `wanted`. A long table keeps those with a risk, then the harmful ones.
pub(in crate::documents::export) fn failures(p: &Page<'_>, wanted: impl Fn(&Row) -> bool) -> String {
    let w = p.system();
    let promises = p.design.promises();
    let mut shown: Vec<(usize, &Row)> = p.design.failures().iter().filter(|row| wanted(row)).enumerate().collect_vec();
    let omitted = if shown.len() > ROWS + 1 && !p.is_unabridged { shown.len() - ROWS } else { 0 };
    shown.order_by_cached_key(|(_, row)| (!has_risk(p, row), !row.effect.is_tolerated, !row.effect.is_harmful));
    shown.truncate(shown.len() - omitted);
    shown.order_by_key(|(place, _)| *place);
    let rows = shown.iter().map(|(_, row)| {
        let mut findings = p.design.risks().iter().flat_map(|risk| &risk.findings);
        let is_told = findings.any(|own| row.is_explained_by(own) && row.shows_user_harm_of(own, promises, w));
        let because = match &row.effect.because {
            Some(why) if !is_told => format!(". {}", p.cell(why)),
            _ => String::new(),
        };
        [
            p.cell(row.condition()),
            p.marked(p.cell(&row.effect.users), |risk| risk.harms_users_in(row, promises, w)) + &because,
            p.marked(p.cell(&row.effect.data), |risk| risk.harms_data_in(row, w)),
        ]
    });
    paragraphs([table(["If", "Users see", "Data"], rows), p.more(omitted, "row", "failures")])
}

/// The questions of the author, then the few that decide a result.
pub(in crate::documents::export) fn questions(p: &Page<'_>) -> String {
    let own = p.system().stated().open_question().iter().map(|question| of_author(p, question));
    let calculated = open_questions(p.system(), &p.design.report.open, p.design.risks());
    let all = own.chain(calculated.iter().map(|question| p.sentence(&question.text))).filter(|text| !text.is_empty());
    all.map(|text| format!("- {text}")).collect_vec().join("\n")
}

fn of_author(p: &Page<'_>, question: &OpenQuestion) -> String {
    let about_field =
        || Some(p.sentence(phrase!("the author is unsure about {}", fields_in_words([&question.path.as_ref()?.id]))));
    let details = [
        question.default_used.as_deref().map(|value| format!("Assumed until then: {}", sentence(value))),
        question.cost_if_wrong.as_deref().map(|cost| format!("At stake: {}", sentence(cost))),
        question.asked_of.as_deref().map(|who| format!("Asked of {}.", markdown(who))),
        question.due.map(|day| format!("Due on {day}.")),
        question.blocks.as_ref().map(|phase| format!("The phase {} waits for it.", code(phase))),
    ];
    line(question.text.as_deref().map(sentence).or_else(about_field).into_iter().chain(details.into_iter().flatten()))
}
