//! The steps for required fields that no guided question covers. One is about all entities that lack the field.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use super::{
    facts::{Known, Missing, entity_of},
    names::Names,
    record::{Choice, Question, Scope, Write},
    step::{State, Step, covers},
    subjects::marked,
    table::QUESTIONS,
    writes::{Planned, What},
};
use crate::collect::CollectVec;
pub use crate::evaluation::questions::fields::*;
use crate::model::brief::field_at;

/// The most entities in one question; the rest go into the next.
const MOST: usize = 12;

/// The questions for missing required answers; `again` includes those left open or deferred before.
pub fn steps(known: &Known, again: bool) -> Vec<Step> {
    asked(known, missing(known), again, MOST)
}

/// The questions for these fields. A field without a wording is not asked for.
pub(super) fn worded(known: &Known, mut fields: Vec<String>) -> Vec<Step> {
    fields.retain(|path| !path.contains('.') || is_worded(path));
    asked(known, fields, false, MOST)
}

/// The same for the optional answers.
pub(super) fn optional(known: &Known, again: bool) -> Vec<Step> {
    asked(known, known.missing.map(Missing::optional).unwrap_or_default(), again, MOST)
}

fn missing(known: &Known) -> Vec<String> {
    known.missing.map(Missing::missing).unwrap_or_default()
}

/// The same with each field in one question, however many entities lack it.
pub fn about(known: &Known, again: bool) -> Vec<Step> {
    asked(known, missing(known), again, usize::MAX)
}

fn asked(known: &Known, missing: Vec<String>, again: bool, most: usize) -> Vec<Step> {
    let brief = known.brief;
    let rows = || {
        let open = brief.open_question.iter().filter_map(|q| q.path.as_deref());
        open.chain(brief.skipped.iter().filter_map(|s| s.path.as_deref()))
    };
    let mut out: Vec<Step> = Vec::new();
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    let mut asked_by: BTreeMap<String, Vec<&'static Question>> = BTreeMap::new();
    // A row may be about the whole table or about one of its fields.
    let left = |path: &String| rows().any(|row| covers(row, path) || covers(path, row));
    let mut lacking: BTreeMap<String, usize> = BTreeMap::new();
    for path in &missing {
        *lacking.entry(general(path)).or_default() += 1;
    }
    for path in missing.into_iter().filter(|path| left(path) == again) {
        let field = general(&path);
        let writers = asked_by.entry(field.clone()).or_insert_with(|| writers(&field));
        // One answer serves all services or calls; datasets differ too much for that.
        let alone = lacking[&field] == 1 || field.starts_with("dataset.");
        if let Some(step) = alone.then(|| guided(known, &path, writers, again)).flatten() {
            if !out.iter().any(|s| s.key() == step.key()) {
                out.push(step);
            }
            continue;
        }
        match groups.iter_mut().find(|(of, paths)| *of == field && paths.len() < most) {
            Some((_, paths)) => paths.push(path),
            None => groups.push((field, vec![path])),
        }
    }
    out.extend(groups.into_iter().map(|(field, paths)| {
        let mut names = Names::first(brief);
        names.entity =
            entity_of(&paths[0]).filter(|_| paths.len() == 1).map_or_else(|| kind(&field), ToOwned::to_owned);
        let question = question(brief, &field, &paths[0]);
        names.fields = paths;
        Step { question, set: None, names, state: State::Open }
    }));
    out
}

/// The guided questions that write a field.
fn writers(field: &str) -> Vec<&'static Question> {
    static WRITTEN: LazyLock<Vec<(&Question, BTreeSet<String>)>> = LazyLock::new(|| {
        let name = |part: &str| if part.contains(['{', '*']) { super::names::MAIN.to_owned() } else { part.to_owned() };
        let at = |w: &Write| general(&w.path.split('.').map(name).collect_vec().join("."));
        let paths = |q: &Question| q.options.iter().flat_map(|o| o.writes).map(at).collect::<BTreeSet<_>>();
        QUESTIONS.into_iter().map(|q| (q, paths(q))).collect_vec()
    });
    WRITTEN.iter().filter(|(_, paths)| paths.iter().any(|path| covers(field, path))).map(|(q, _)| *q).collect_vec()
}

/// A guided question whose every option writes the field, preferred because it explains its options. `again` includes
/// questions left open or deferred before.
fn guided(known: &Known, path: &str, writers: &[&'static Question], again: bool) -> Option<Step> {
    let id = |i: usize| path.split('.').nth(i).unwrap_or(super::names::MAIN);
    let first = Names::first(known.brief);
    for question in writers {
        if marked(known.brief, question.scope).is_some_and(|ids| !ids.iter().any(|marked| marked == id(1))) {
            continue;
        }
        let names = match question.scope {
            Scope::Brief => first.clone(),
            Scope::Operation => first.about(Scope::Dataset, id(1)).about(Scope::Operation, id(3)),
            scope => first.about(scope, id(1)),
        };
        // The fields of a two-phase commit are also those of a saga.
        if question.slug == "two-phase" && !super::writes::holds(known, &names, None, question.asked_when, false) {
            continue;
        }
        let follow_ups = question.sets.iter().filter(|s| s.follows());
        let follow_ups = follow_ups.map(|s| Step::follow_up(known, question, s, names.clone()));
        for mut step in std::iter::once(Step::main(known, question, names.clone())).chain(follow_ups) {
            // An untyped fact leaves the question open, so it counts only for the main field of the question.
            let about = covers(path, &step.key_path(known));
            let sure = |p: &Planned| about || !matches!(p.what, What::Fact(..));
            let writes = |o: &'static Choice| step.plan(known, o).iter().any(|p| covers(path, &p.path) && sure(p));
            let left = matches!(step.state, State::Unsure | State::Skipped);
            if step.state != State::Answered
                && (again || !left)
                && step.options().all(|o| o.skip.is_some() || o.label == UNKNOWN || writes(o))
            {
                step.state = State::Open;
                return Some(step);
            }
        }
    }
    None
}

/// The text of a step about fields in earlier releases, which programs may still answer.
pub(super) fn former_text(step: &Step) -> Option<String> {
    let doc = field_at(step.names.fields.first()?).map_or("", |f| f.doc).trim().trim_end_matches('.');
    Some(format!("{} ({FIELDS})?", if doc.is_empty() { "What it is" } else { doc }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::questions::writes::shown;
    use crate::evaluation::questions::{Given, Walk, answer};
    use crate::model::brief::{Brief, Field, Need, Ty, apply, read, record::Record};

    struct All(Vec<String>);

    impl Missing for All {
        fn missing(&self) -> Vec<String> {
            self.0.clone()
        }
    }

    /// One entity of each kind, and every field of it that a brief may have to state.
    fn required() -> (String, Vec<String>) {
        fn below(fields: &'static [Field], at: &str, out: &mut Vec<String>) {
            for field in fields.iter().filter(|f| f.need == Need::H) {
                out.push(format!("{at}.{}", field.name));
            }
            for table in ["replication", "partitioning"] {
                if let Some(inner) = fields.iter().find(|f| f.name == table).and_then(|f| (f.ty)().fields()) {
                    below(inner, &format!("{at}.{table}"), out);
                }
            }
        }
        let mut text = "schema = 1\n".to_owned();
        let mut out = Vec::new();
        for table in Brief::fields() {
            match (table.ty)() {
                Ty::Map(fields) if table.name != "notes" => {
                    text += &format!("[{}.a]\n", table.name);
                    out.push(table.name.to_owned());
                    below(fields, &format!("{}.a", table.name), &mut out);
                    if table.name == "dataset" {
                        text += "[dataset.a.operation.b]\n";
                        let inner = fields.iter().find(|f| f.name == "operation").map(|f| (f.ty)());
                        let Some(Ty::Map(inner)) = inner else { panic!("a dataset has operations") };
                        below(inner, "dataset.a.operation.b", &mut out);
                    }
                }
                Ty::Record(fields) => below(fields, table.name, &mut out),
                _ => {}
            }
        }
        (text, out)
    }

    #[test]
    fn every_required_field_has_a_question_whose_options_answer_it() {
        let (text, missing) = required();
        let brief = read(&text).unwrap_or_else(|e| panic!("{e:?}\n{text}"));
        assert!(missing.len() > 120, "{}", missing.len());
        let mut wrong = Vec::new();
        for path in missing {
            // A table that is there is never missing.
            if !path.contains('.') {
                continue;
            }
            let one = All(vec![path.clone()]);
            let known = Known { missing: Some(&one), ..Known::new(&brief) };
            let steps = steps(&known, false);
            let [step] = steps.as_slice() else { panic!("{path} has {} questions", steps.len()) };
            let text = step.text(&brief);
            assert!(text.ends_with('?') && !text.contains(['{', '}']), "{text}");
            assert!((1..=12).contains(&step.header().len()) && step.header().is_ascii(), "{path}: {}", step.header());
            if !step.names.fields.is_empty() && wording::find(step.question.id).is_none() && !path.starts_with("waiver")
            {
                wrong.push(format!("{path} has no question of its own"));
            }
            if let Some(bare) = step.options().find(|o| o.description.starts_with("States ")) {
                wrong.push(format!("{path}: `{}` is not explained", bare.label));
            }
            let labels: Vec<_> = step.options().map(|o| o.label).collect();
            assert!((2..=4).contains(&labels.len()), "{path}: {labels:?}");
            assert!(labels.iter().all(|l| !l.contains(',') && l.split(' ').count() <= 5), "{path}: {labels:?}");
            assert!(step.recommended(&known).iter().all(|l| labels.contains(l)), "{path}");
            for label in labels {
                let done = answer(&known, &Walk::default(), step, &Given::labels(&[label]));
                let done = match done {
                    Ok(done) => done,
                    Err(e) => {
                        wrong.push(format!("{path} `{label}`: {e:?}"));
                        continue;
                    }
                };
                let mut next = brief.clone();
                apply(&mut next, &done.edits).unwrap_or_else(|e| panic!("{path} `{label}`: {e:?}"));
                let row = |row: Option<&str>| row.is_some_and(|row| covers(row, &path) || covers(&path, row));
                let settled = next.get(&path).is_some()
                    || next.open_question.iter().any(|q| row(q.path.as_deref()))
                    || next.skipped.iter().any(|s| row(s.path.as_deref()));
                if !settled {
                    wrong.push(format!("{path} `{label}` leaves no trace: {:?}", done.edits));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn several_entities_are_asked_about_together_and_may_differ() {
        let brief = read("schema = 1\n[service.front]\n[service.back]\n[service.store]\n").unwrap();
        let missing = All(["front", "back", "store"].map(|s| format!("service.{s}.capacity")).to_vec());
        let known = Known { missing: Some(&missing), ..Known::new(&brief) };
        let steps = steps(&known, false);
        assert_eq!(steps.len(), 1);
        assert_eq!(steps[0].text(&brief), "How many requests per second can each of front, back and store handle?");
        assert!(former_text(&steps[0]).is_some_and(|text| text.ends_with("together ({fields})?")));
        let after = |text: &str| {
            let done = answer(&known, &Walk::default(), &steps[0], &Given::Other(text.into()))?;
            let mut next = brief.clone();
            apply(&mut next, &done.edits).expect("applies");
            Ok::<_, Vec<crate::evaluation::questions::Error>>(
                ["front", "back", "store"].map(|s| next.get(&format!("service.{s}.capacity")).map(|v| shown(&v))),
            )
        };
        assert_eq!(after("500/s").unwrap(), ["500/s", "500/s", "500/s"].map(|r| Some(r.to_owned())));
        assert_eq!(after("front: 1,200/s, store: 80/s").unwrap(), [Some("1200/s".into()), None, Some("80/s".into())]);
        assert!(after("front: fast").is_err() && after("1.200/s").unwrap_err()[0].to_string().contains("1200/s"));
    }

    #[test]
    fn the_suggestion_for_a_table_is_the_kind_that_it_begins_with() {
        let brief = read("schema = 1\n[dataset.a]\n").unwrap();
        let missing = All(vec!["dataset.a.backup".into()]);
        let known = Known { missing: Some(&missing), ..Known::new(&brief) };
        let steps = steps(&known, false);
        assert_eq!(steps[0].recommended(&known), ["PITR"]);
        let done = answer(&known, &Walk::default(), &steps[0], &Given::Other("Does not apply: rebuilt daily".into()));
        let row = &done.expect("an answer").edits[0].to_string();
        assert!(row.contains("not_applicable") && row.contains("rebuilt daily"), "{row}");
    }

    #[test]
    fn what_was_left_open_is_asked_for_last() {
        let brief = read("schema = 1\n[[open_question]]\npath = \"brief.owner\"\n[brief]\ntitle = \"A\"\n").unwrap();
        let missing = All(vec!["brief.owner".into(), "brief.reviewers".into(), "brief.criticality".into()]);
        let known = Known { missing: Some(&missing), ..Known::new(&brief) };
        let keys = |again| steps(&known, again).iter().map(Step::key).collect::<Vec<_>>();
        assert_eq!(keys(false), ["Q02/brief", "brief.reviewers/brief"]);
        assert_eq!(keys(true), ["brief.owner/brief"]);
    }
}
