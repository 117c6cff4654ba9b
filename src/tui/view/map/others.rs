//! The problems and open points of other rules than the first finding, one row for each rule.

use ratatui::text::{Line, Span};

use super::Section;
use crate::app::session::Session;
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::rules::{FindingSummary, Grade, Listed};
use crate::text::{count, some_of};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::view::{finding_sign, hanging};

/// The section with at most `rows` lines, the most harmful first; `None` if it has none.
pub(super) fn section(s: &Session, (cells, rows): (u16, usize), t: &Theme) -> Option<Section> {
    let facts = &s.facts;
    let first = facts.overview().first.as_ref().map(|found| found.rule.as_str());
    let listed = facts.keys.open.iter().filter(|key| Some(key.rule.id) != first);
    let mut rules: Vec<Vec<&FindingSummary>> = Vec::new();
    for key in listed.filter(|key| matches!(key.grade(), Grade::Error | Grade::Warning | Grade::Open)) {
        match rules.iter_mut().find(|same| same[0].rule.id == key.rule.id && same[0].grade() == key.grade()) {
            Some(same) => same.push(key),
            None => rules.push(vec![key]),
        }
    }
    let mut lines = Vec::new();
    let mut spare = if facts.is_small() { rows.saturating_sub(rules.len()) } else { 0 };
    for same in rules.iter().take(rows) {
        lines.push(line(same, cells.into(), t));
        // Spare rows explain the first findings.
        let found = (spare > 1).then(|| s.in_words(&[(same[0], false)]).pop()).flatten();
        let sentence = found.map(|f| hanging("   ", f.text.lines().next().unwrap_or_default(), cells, Role::Muted, t));
        match sentence.filter(|sentence| sentence.len() <= spare) {
            Some(sentence) => {
                spare -= sentence.len();
                lines.extend(sentence);
            }
            None => spare = 0,
        }
    }
    let title = format!("{} (press 3)", count(rules.iter().map(Vec::len).sum::<usize>(), "other finding"));
    (!lines.is_empty()).then_some((title, false, lines))
}

/// The title of a rule, and as many of its places as fit.
fn line(same: &[&FindingSummary], cells: usize, t: &Theme) -> Line<'static> {
    let found = assessment::named(same[0], false);
    let (sign, role) = finding_sign(&found, t);
    let title = text::truncate(&found.title, cells.saturating_sub(3), t.glyphs.ellipsis).into_owned();
    let mut seen = foldhash::HashSet::default();
    let places: Vec<&str> = same.iter().filter_map(|key| Some(key.at.first()?.id?.text())).collect_vec();
    let places: Vec<&str> = places.into_iter().filter(|place| seen.insert(*place)).collect_vec();
    let named = [3, 2, 1].into_iter().filter(|_| !places.is_empty()).map(|most| some_of(&places, most));
    let counted = (places.len() > 1).then(|| count(places.len(), "place"));
    let fits = |note: &String| text::width(&title) + text::width(note) + 5 <= cells;
    let note = named.chain(counted).find(fits).map(|note| format!("  {}", text::visible(&note)));
    let note = Span::styled(note.unwrap_or_default(), t.style(Role::Muted));
    Line::from(vec![Span::styled(format!(" {sign} "), t.style(role)), Span::raw(title), note])
}
