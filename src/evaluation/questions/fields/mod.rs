//! Questions about single fields that no guided question covers; `wording` has their texts. One question is about all
//! entities that lack the field. They follow the guided questions.

mod options;
mod wording;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::sync::{LazyLock, Mutex, PoisonError};

use crate::collect::CollectVec;
use crate::model::brief::{Brief, Field, Ty, entry, field_at};

use super::{
    facts::{Known, Missing, entity_of},
    names::{Names, named},
    record::{self, Choice, Group, Other, Question, Recommend, Scope, Write},
    step::{State, Step, covers},
    subjects::marked,
    table::QUESTIONS,
    writes::{Planned, What},
};
use options::{capital, options};

/// The most entities in one question; the rest go into the next.
const MOST: usize = 12;

/// The placeholder for the fields that a question is about.
pub const FIELDS: &str = "{fields}";

/// The questions for missing required answers; `again` includes those left open or deferred before.
pub fn steps(known: &Known, again: bool) -> Vec<Step> {
    asked(known, missing(known), again, MOST)
}

/// The questions for these fields. A field without a wording is not asked for.
pub(super) fn worded(known: &Known, mut fields: Vec<String>) -> Vec<Step> {
    fields.retain(|path| !path.contains('.') || is_worded(path));
    asked(known, fields, false, MOST)
}

pub(super) fn is_worded(path: &str) -> bool {
    wording::find(&general(path).replace(".*", "")).is_some()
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

/// The question about one field.
pub(crate) fn step_for(brief: &Brief, path: &str) -> Step {
    let entity = entity_of(path).map_or_else(|| kind(path), ToOwned::to_owned);
    let names = Names { entity, fields: vec![path.to_owned()], ..Names::first(brief) };
    Step { question: question(brief, &general(path), path), set: None, names, state: State::Open }
}

fn kind(path: &str) -> String {
    path.split('.').next().unwrap_or_default().to_owned()
}

/// A path with `*` for the names in it: `dataset.*.operation.*.kind`.
fn general(path: &str) -> String {
    let Some(entity) = entity_of(path) else { return path.to_owned() };
    let named = |(i, part): (usize, &str)| if i % 2 == 1 { "*".to_owned() } else { part.to_owned() };
    let entity_parts: Vec<String> = entity.split('.').enumerate().map(named).collect_vec();
    format!("{}{}", entity_parts.join("."), &path[entity.len()..])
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

/// The question for a field, made when it is first asked for.
fn question(brief: &Brief, field: &str, path: &str) -> &'static Question {
    static MADE: Mutex<BTreeMap<String, &'static Question>> = Mutex::new(BTreeMap::new());
    let mut made = MADE.lock().unwrap_or_else(PoisonError::into_inner);
    made.entry(field.to_owned()).or_insert_with(|| Box::leak(Box::new(make(brief, field, path))))
}

fn make(brief: &Brief, field: &str, path: &str) -> Question {
    let id = text(&field.replace(".*", ""));
    let record = field_at(path);
    let wording = wording::find(id);
    let options = options(brief, record, path, wording);
    // A fact about the system cannot be recommended, so recommend "Not known yet" if it is offered.
    let labels = vec![options.iter().find(|o| o.label == UNKNOWN && o.sets.is_empty()).unwrap_or(&options[0]).label];
    // A number or a text is typed; its options are an example at most.
    let typed = options[0].label == UNKNOWN || options[0].label.starts_with(|c: char| c.is_ascii_digit());
    let used = record.map(Field::used).filter(|u| !u.is_empty());
    let uses = used.map(|u| record::text(FIELDS, u));
    Question {
        id,
        slug: id,
        header: text(&header(field)),
        text: wording.map_or_else(|| text(&plain_question(field, record)), |wording| wording.question),
        group: group(field),
        prompt: typed.then_some("type the value, or choose below"),
        why: record.map_or("A review needs at least one.", |f| f.doc.trim()),
        rules: &["MET-02"],
        recommend: vec![Recommend::always(labels.leak())].leak(),
        options: options.leak(),
        uses: uses.into_iter().collect_vec().leak(),
        cost_if_wrong: "Numbers that need it are then based on the default.",
        other: Other { parses: "field", hint: text(&hint(record)), writes: &[FIELDS] },
        ..Question::PLAIN
    }
}

/// The question about a field without a wording of its own.
fn plain_question(field: &str, record: Option<&Field>) -> String {
    let name = field.split('.').skip(1).filter(|part| *part != "*").collect_vec().join(" ").replace('_', " ");
    match record {
        None => format!("Which {} does the system have?", crate::text::plural(field)),
        Some(_) if field.contains('*') => format!("What is the {name} of {{subject}}?"),
        Some(_) => format!("What is the {name} of the {}?", kind(field)),
    }
}

/// The text of a step about fields in earlier releases, which programs may still answer.
pub(super) fn former_text(step: &Step) -> Option<String> {
    let doc = field_at(step.names.fields.first()?).map_or("", |f| f.doc).trim().trim_end_matches('.');
    Some(format!("{} ({FIELDS})?", if doc.is_empty() { "What it is" } else { doc }))
}

/// The question about some fields, for a person.
pub fn in_words(fields: &[String]) -> Option<String> {
    let (brief, first) = (Brief::default(), fields.first()?);
    let names = Names { fields: fields.to_vec(), ..Names::first(&brief) };
    Some(Step { question: question(&brief, &general(first), first), set: None, names, state: State::Open }.text(&brief))
}

/// The prompt for a value that an option needs: its question, or else the name of its field in words.
pub(crate) fn prompt(path: &str) -> String {
    let is_worded = !path.contains(['{', '*']) && is_worded(path);
    let own = &path[entity_of(path).map_or(0, str::len)..];
    let name =
        || capital(if own.is_empty() { path } else { own }.replace(['.', '_'], " ").replace("{new}", "name").trim());
    is_worded.then(|| in_words(&[path.to_owned()])).flatten().unwrap_or_else(name)
}

/// How a value is typed, and a different one for each of several entities.
pub fn example(fields: &[String]) -> Option<String> {
    let field = field_at(fields.first()?);
    let [a, b, ..] = fields else { return Some(format!("Expected: {}", hint(field))) };
    let (first, value) = match (field?.ty)() {
        Ty::Quantity { example, .. } => (String::new(), example),
        _ => (format!("Expected: {}. ", hint(field)), "..."),
    };
    Some(format!("{first}One value for all, or one each:\n{}: {value}, {}: ...", named(a), named(b)))
}

fn text(text: &str) -> &'static str {
    text.to_owned().leak()
}

/// The name of a field as a header of at most 12 characters: whole words, without a trailing preposition.
fn header(field: &str) -> String {
    let name = field.rsplit('.').find(|part| *part != "*").unwrap_or(field);
    if let Some((_, header)) = wording::HEADERS.iter().find(|(of, _)| *of == name) {
        return (*header).to_owned();
    }
    let mut out = String::new();
    for word in name.split('_') {
        if out.len() + word.len() + 1 > 12 && !out.is_empty() {
            break;
        }
        let _ = write!(out, "{}{word}", if out.is_empty() { "" } else { " " });
    }
    for small in [" of", " on", " by", " to", " is"] {
        out = out.strip_suffix(small).map_or(out.clone(), ToOwned::to_owned);
    }
    out.truncate(12);
    capital(&out)
}

fn group(field: &str) -> Group {
    match field.split('.').next().unwrap_or_default() {
        "dataset" if field.contains(".replication") => Group::Replication,
        "dataset" if field.contains(".partitioning") => Group::Partitioning,
        "dataset" => Group::Consistency,
        "region" | "topology" | "clock" => Group::Replication,
        "call" => Group::Calls,
        // A plan for several regions places the services, so these are asked after it.
        "service" if [".capacity", ".util_peak", ".placement", ".replicas"].iter().any(|end| field.ends_with(end)) => {
            Group::Overload
        }
        "queue"
            if field.contains(".idempotency") || field.ends_with(".ordering") || field.ends_with(".max_receives") =>
        {
            Group::Calls
        }
        "queue" | "cache" | "limiter" | "shed" | "limit" => Group::Overload,
        "lock" | "transaction" => Group::Locks,
        "experiment" | "validation" | "metric" | "alert" | "model_check" | "load_test" => Group::Validation,
        "phase" | "move" => Group::Rollout,
        "change" | "change_path" | "risk" | "option" => Group::Changes,
        _ => Group::Baseline,
    }
}

fn hint(field: Option<&Field>) -> String {
    let Some(field) = field else { return "names, separated by commas".into() };
    match (field.name, (field.ty)()) {
        ("mix", _) => return "a percentage such as 80%".into(),
        ("steps", _) => return "the steps in their order, each as ACTION at SERVICE (undo: COMPENSATION)".into(),
        ("max_receives", _) => return "a number, such as 3, or 3 then DLQ".into(),
        (_, Ty::Words(words)) => return format!("one of {}", words.join(", ").replace('_', " ")),
        _ => {}
    }
    if let Ty::Quantity { name, example, .. } = (field.ty)() {
        return format!("{name} such as {example}");
    }
    if (field.ty)().fields().is_some_and(|inner| inner.iter().any(|f| matches!((f.ty)(), Ty::Words(_)))) {
        return "one of the options".into();
    }
    let what = entry::hint(field);
    what.strip_prefix("Expected: ").unwrap_or(&what).to_owned()
}

/// The label for a value that stays open.
pub const UNKNOWN: &str = "Not known yet";
/// The description of that option.
pub const OPENS: &str = "Records an open question.";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::questions::writes::shown;
    use crate::evaluation::questions::{Given, Walk, answer};
    use crate::model::brief::{Need, apply, read, record::Record};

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
