//! The effect of a change: the numbers, findings and fields that differ between two assessments.

use super::Assessment;
use super::rows::{Found, found, named, rounded};
use crate::collect::CollectVec;
use crate::evaluation::numbers::{self, Figure};
use crate::evaluation::questions::facts::entity_of;
use crate::evaluation::questions::free_text::services;
use crate::evaluation::questions::skeleton;
use crate::evaluation::rules::{self, FindingSummary, UNSTATED};
use crate::model::brief::Brief;
use crate::model::system::FieldRef;
use crate::order::Order;

/// A number that differs between two briefs.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Delta {
    pub key: String,
    pub id: String,
    pub place: String,
    pub name: String,
    /// Empty where the number does not exist on that side.
    pub before: String,
    pub after: String,
    /// `None` for a number that has no better direction.
    pub improved: Option<bool>,
    /// Its target afterwards; empty where it has none.
    pub target: String,
    /// It misses that target afterwards.
    pub missed: bool,
    /// How far beyond its target it was before, as a share of the target.
    pub beyond: f64,
    /// The change that would bring it below its target.
    pub needs: Option<&'static str>,
}

/// The times that a choice of replication is paid with: of a commit, and of a failover.
const PRICES: [(&str, &str); 2] = [("D12", "#commit"), ("D14", "#longest")];

impl Delta {
    /// Whether it is one of the times by which designs are compared.
    pub(crate) fn is_price(&self) -> bool {
        PRICES.iter().any(|(id, part)| self.id == *id && self.key.ends_with(part))
    }

    /// "mail: worst-case load".
    pub fn label(&self) -> String {
        match about(&self.place) {
            of if of.is_empty() => self.name.clone(),
            of => format!("{of}: {}", self.name),
        }
    }

    /// "mail: worst-case load 97200/s to 5400/s; target 2000/s missed".
    pub fn words(&self) -> String {
        let verdict = match (self.missed, self.improved) {
            (true, _) => format!("; target {} missed", self.target),
            (_, Some(false)) => "; worse".to_owned(),
            _ => String::new(),
        };
        format!("{} {} to {}{verdict}", self.label(), self.before, self.after)
    }
}

/// The path of an entity without its kind: `orders`, `orders.place`.
pub fn about(place: &str) -> String {
    place.split('.').skip(1).filter(|s| *s != "operation" && *s != "zone").collect_vec().join(".")
}

/// The effect of a change on numbers, findings and fields.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Difference {
    pub numbers: Vec<Delta>,
    pub appear: Vec<Found>,
    pub go: Vec<Found>,
    /// Required answers that it states.
    pub settled: usize,
    /// Required answers that come up because of it.
    pub asked: usize,
    /// The written fields with their new values, empty where removed. Not listed for a large brief.
    pub writes: Vec<(String, String)>,
    /// The services and their calls as a tree, where it changes them.
    pub tree: Vec<String>,
    /// The changed brief, for a map beside that tree or for the load of its shards.
    pub mapped: Option<std::sync::Arc<crate::model::brief::Brief>>,
}

impl Difference {
    /// The numbers that exist before and after, bad news first: those that miss their targets, then those that get
    /// worse, a price before others. Among them, the worst problem before the change comes first, and each entity once
    /// before any comes again.
    pub fn ranked(&self) -> Vec<&Delta> {
        let mut moved = self.numbers.iter().filter(|n| !n.before.is_empty() && !n.after.is_empty()).collect_vec();
        let class = |n: &Delta| {
            let is_worse = n.improved == Some(false);
            (!n.missed, !is_worse, !(is_worse && n.is_price()), n.target.is_empty())
        };
        moved.order_by(|a, b| class(a).cmp(&class(b)).then(b.beyond.total_cmp(&a.beyond)));
        let mut met = foldhash::HashSet::default();
        let mut moved = moved.into_iter().map(|n| (!met.insert(&n.place), n)).collect_vec();
        moved.order_by_key(|(again, _)| *again);
        moved.into_iter().map(|(_, n)| n).collect_vec()
    }

    /// The further change needed where a number still misses its target.
    pub fn still_needed(&self) -> Option<String> {
        let ranked = self.ranked();
        let needs = ranked.iter().find_map(|n| n.needs)?;
        let of: Vec<String> = ranked.iter().filter(|n| n.needs == Some(needs)).map(|n| about(&n.place)).collect_vec();
        Some(format!("Still needed: {needs} for {}.", crate::text::listed(&of, 4)))
    }

    /// The first new finding of each rule that has more findings than before. A rule that lists only its worst cases
    /// shows the next one when one is fixed, and that is not caused by the fix.
    pub fn caused(&self) -> Vec<&Found> {
        let count = |rows: &[Found], rule: &str| rows.iter().filter(|f| f.rule == rule).count();
        let rules = self.appear.chunk_by(|a, b| a.rule == b.rule).map(|of| &of[0]);
        rules.filter(|f| count(&self.appear, &f.rule) > count(&self.go, &f.rule)).collect_vec()
    }

    /// The written fields, those of one entity together: `slo.main-latency` and `objective = 99%, threshold = 300ms`.
    pub fn written(&self) -> Vec<(String, String)> {
        let mut out: Vec<(String, String)> = Vec::new();
        // These rows only keep a question from being asked again.
        for (path, value) in
            self.writes.iter().filter(|(path, _)| !["skipped", "open_question"].contains(&path.as_str()))
        {
            let entity = entity_of(path).unwrap_or_else(|| path.split('.').next().unwrap_or(path));
            let field = path[entity.len()..].trim_start_matches('.');
            let text = match (field, value.as_str()) {
                ("", "") => "removed".to_owned(),
                ("", _) => "added".to_owned(),
                (field, "") => format!("{field} removed"),
                (field, value) => format!("{field} = {value}"),
            };
            match out.iter_mut().find(|(of, _)| of == entity) {
                Some((_, texts)) => {
                    texts.push_str(", ");
                    texts.push_str(&text);
                }
                None => out.push((entity.to_owned(), text)),
            }
        }
        out
    }

    pub fn is_empty(&self) -> bool {
        self.numbers.is_empty() && self.appear.is_empty() && self.go.is_empty() && self.settled + self.asked == 0
    }
}

/// The services that retries cannot overload once their budgets apply. The worst-case load ignores budgets; the load of a
/// storm counts them.
pub(crate) fn within_budget(figures: &[Figure]) -> foldhash::HashSet<FieldRef> {
    let is_bearable = |f: &&Figure| f.id == "D23" && f.part == "storm" && f.distance().is_none_or(|d| d <= 0.0);
    figures.iter().filter(is_bearable).map(|f| f.at).collect()
}

/// The changed numbers that pass `wanted`, in the order of `after`; removed ones come last.
pub(super) fn deltas(before: &[Figure], after: &[Figure], wanted: fn(&numbers::Change<'_>) -> bool) -> Vec<Delta> {
    let beyond = |f: &Figure| f.distance().unwrap_or_default().max(0.0);
    let budgeted = within_budget(after);
    numbers::changes(before, after)
        .into_iter()
        .filter(wanted)
        // A preview skips sampling, so a missing sampled number is no change.
        .filter(|change| change.after.is_some() || !change.before.is_some_and(numbers::staleness::is_sampled))
        .filter_map(|change| {
            let shown = |f: Option<&Figure>| f.map(rounded).unwrap_or_default();
            let (was, is) = (shown(change.before), shown(change.after));
            // Ignore changes that rounding hides.
            (was != is).then(|| {
                let (figure, missed) = (change.figure(), change.after.is_some_and(|f| beyond(f) > 0.0));
                let retried = missed && figure.id == "D20" && !budgeted.contains(&figure.at);
                Delta {
                    id: figure.id.to_owned(),
                    place: figure.at.to_string(),
                    name: figure.label.to_owned(),
                    key: figure.key(),
                    before: was,
                    after: is,
                    improved: change.improved(),
                    target: change.after.and_then(|f| f.target.as_ref()).map(ToString::to_string).unwrap_or_default(),
                    missed,
                    beyond: change.before.map_or(0.0, beyond),
                    needs: retried.then_some("a retry budget or more capacity"),
                }
            })
        })
        .collect_vec()
}

/// The findings that appear and those that go. A model check that is still pending proves neither.
fn moved<'a>(before: &'a Assessment, after: &'a Assessment) -> (Vec<&'a FindingSummary>, Vec<&'a FindingSummary>) {
    let (mut appear, mut go) = rules::moved(&before.keys, &after.keys);
    if before.is_pending() || after.is_pending() {
        for list in [&mut appear, &mut go] {
            list.retain(|k| k.rule != &rules::CONTRADICTED);
        }
    }
    (appear, go)
}

/// The numbers and findings that differ between two results; findings have no text.
pub(crate) fn effect(before: &Assessment, after: &Assessment) -> Difference {
    let numbers = deltas(&before.figures, &after.figures, |_| true);
    let (appear, go) = moved(before, after);
    let count = |list: &[&FindingSummary]| list.iter().filter(|k| k.rule.id == UNSTATED).count();
    let (asked, settled) = (count(&appear), count(&go));
    let rows = |list: Vec<&FindingSummary>| {
        list.into_iter().filter(|k| k.rule.id != UNSTATED).map(|k| named(k, false)).collect_vec()
    };
    Difference { numbers, appear: rows(appear), go: rows(go), settled, asked, ..Difference::default() }
}

/// The difference between two results, with the fields and the calls that differ; findings have no text.
pub fn difference(before: &Assessment, after: &Assessment) -> Difference {
    let (old, new) = (before.brief(), after.brief());
    let (mut writes, mut tree) = (Vec::new(), Vec::new());
    if before.is_small() && after.is_small() {
        writes = written(old, new);
        let graph = services::graph(new);
        if !graph.same(&services::graph(old)) {
            tree = graph.lines();
        }
    }
    let mapped =
        (!tree.is_empty() || writes.iter().any(|(path, _)| path.contains(".partitioning"))).then(|| after.shared());
    Difference { writes, tree, mapped, ..effect(before, after) }
}

/// The fields that differ, except for notes on sources.
fn written(before: &Brief, after: &Brief) -> Vec<(String, String)> {
    let fields = crate::model::brief::differences(before, after).into_iter();
    // The removal of an untouched placeholder entity is not listed.
    let begun = |path: &str| entity_of(path).is_some_and(|of| !after.has(of) && skeleton::untouched(before, of));
    let fields = fields.filter(|d| d.path != "schema" && !d.path.starts_with("notes.") && !begun(&d.path));
    let shown = |value: Option<String>| match value.unwrap_or_default().replace('"', "") {
        rows if rows.starts_with("[{") => format!("{} rows", rows.matches('{').count()),
        value => value,
    };
    fields.map(|d| (d.path, shown(d.after))).collect_vec()
}

/// Like [`difference`], with the text of the findings.
pub fn difference_in_full(before: &Assessment, after: &Assessment) -> Difference {
    let mut difference = difference(before, after);
    let (appear, go) = moved(before, after);
    let rows = |facts: &Assessment, mut keys: Vec<&FindingSummary>| {
        keys.retain(|k| k.rule.id != UNSTATED);
        facts.in_full(&keys).iter().map(|f| found(f, false)).collect_vec()
    };
    (difference.appear, difference.go) = (rows(after, appear), rows(before, go));
    difference
}
