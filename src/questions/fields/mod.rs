//! Questions generated from the field table, for required fields that no guided question covers. One question is about
//! all entities that lack the field. They follow the guided questions.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::{Mutex, PoisonError};

use crate::brief::{Brief, Edit, Field, Ty, Value, apply, entry, field_at};

use super::{
    facts::{Known, Missing, entity_of},
    names::{Names, named},
    record::{self, Choice, Group, Literal, Other, Question, Recommend, Scope, Write},
    step::{State, Step, covers},
    table::QUESTIONS,
    writes::{Planned, What, shown},
};

/// The most entities in one question; the rest go into the next.
const MOST: usize = 12;

/// Entities that a question on screen names.
const LISTED: usize = 8;

/// The placeholder for the fields that a question is about.
pub const FIELDS: &str = "{fields}";

/// The questions for missing required answers; `again` includes those left open or deferred before.
pub fn steps(known: &Known, again: bool) -> Vec<Step> {
    asked(known, missing(known), again, MOST)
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

fn kind(path: &str) -> String {
    path.split('.').next().unwrap_or_default().to_owned()
}

/// A path with `*` for the names in it: `dataset.*.operation.*.kind`.
fn general(path: &str) -> String {
    let Some(entity) = entity_of(path) else { return path.to_owned() };
    let named = |(i, part): (usize, &str)| if i % 2 == 1 { "*".to_owned() } else { part.to_owned() };
    let entity_parts: Vec<String> = entity.split('.').enumerate().map(named).collect();
    format!("{}{}", entity_parts.join("."), &path[entity.len()..])
}

/// The guided questions that write a field.
fn writers(field: &str) -> Vec<&'static Question> {
    let name = |part: &str| if part.contains(['{', '*']) { super::names::MAIN.to_owned() } else { part.to_owned() };
    let at = |w: &Write| general(&w.path.split('.').map(name).collect::<Vec<_>>().join("."));
    let writes = |q: &&Question| q.options.iter().flat_map(|o| o.writes).any(|w| covers(field, &at(w)));
    QUESTIONS.into_iter().filter(writes).collect()
}

/// A guided question whose every option writes the field, preferred because it explains its options. `again` includes
/// questions left open or deferred before.
fn guided(known: &Known, path: &str, writers: &[&'static Question], again: bool) -> Option<Step> {
    let id = |i: usize| path.split('.').nth(i).unwrap_or(super::names::MAIN);
    let first = Names::first(known.brief);
    for question in writers {
        let names = match question.scope {
            Scope::Brief => first.clone(),
            Scope::Operation => first.about(Scope::Dataset, id(1)).about(Scope::Operation, id(3)),
            scope => first.about(scope, id(1)),
        };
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
                && step.options().all(|o| o.skip.is_some() || writes(o))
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
    let doc = record.map_or("", |f| f.doc).trim().trim_end_matches('.');
    let doc = if doc.is_empty() { "What it is" } else { doc };
    let options = options(brief, record, path);
    // A fact about the system cannot be recommended, so recommend "Not known yet" if it is offered.
    let labels = vec![options.iter().find(|o| o.label == UNKNOWN).unwrap_or(&options[0]).label];
    // A number or a text is typed; its options are an example at most.
    let typed = options[0].label == UNKNOWN || options[0].label.starts_with(|c: char| c.is_ascii_digit());
    let used = record.map(Field::used).filter(|u| !u.is_empty());
    let uses = used.map(|u| record::text(FIELDS, u));
    Question {
        id,
        slug: id,
        header: text(&header(field)),
        text: text(&format!("{doc} ({FIELDS})?")),
        group: group(field),
        prompt: typed.then_some("type the value, or choose below"),
        why: "Numbers and findings use the default until the field has a value or does not apply.",
        rules: &["MET-02"],
        recommend: vec![Recommend::always(labels.leak())].leak(),
        options: options.leak(),
        uses: uses.into_iter().collect::<Vec<_>>().leak(),
        cost_if_wrong: "Numbers that need it are then based on the default.",
        other: Other { parses: "field", hint: text(&hint(record)), writes: &[FIELDS] },
        ..Question::PLAIN
    }
}

/// The question for a person, who needs no paths: "Owning team? For web, api.". Agents answer to `Step::text`.
pub fn in_words(fields: &[String]) -> Option<String> {
    let doc = field_at(fields.first()?)?.doc.trim().trim_end_matches('.');
    let names: Vec<String> = fields.iter().map(|f| named(f)).filter(|name| !name.is_empty()).collect();
    let more = format!("{} more", names.len().saturating_sub(LISTED));
    let mut listed: Vec<&str> = names.iter().take(LISTED).map(String::as_str).collect();
    listed.extend((names.len() > LISTED).then_some(more.as_str()));
    Some(if listed.is_empty() { format!("{doc}?") } else { format!("{doc}?\nFor {}.", listed.join(", ")) })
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
        "queue" | "cache" | "limiter" | "shed" | "limit" => Group::Overload,
        "lock" | "transaction" => Group::Locks,
        "experiment" | "validation" | "metric" | "alert" | "model_check" | "load_test" => Group::Validation,
        "phase" => Group::Rollout,
        "change" | "change_path" | "risk" | "option" => Group::Changes,
        _ => Group::Baseline,
    }
}

fn hint(field: Option<&Field>) -> String {
    let Some(field) = field else { return "names, separated by commas".into() };
    if let Ty::Quantity { name, example, .. } = (field.ty)() {
        return format!("{name} such as {example}");
    }
    let what = entry::hint(field);
    what.strip_prefix("Expected: ").unwrap_or(&what).to_owned()
}

/// The label for a value that stays open.
pub const UNKNOWN: &str = "Not known yet";
/// The description of that option.
pub const OPENS: &str = "Records an open question.";

/// Two to four options: the usual values or the words of the field, then that it is not known or does not apply.
fn options(brief: &Brief, field: Option<&Field>, path: &str) -> Vec<Choice> {
    let mut out: Vec<Choice> = Vec::new();
    if path.ends_with(".placement") {
        const ALL: &[Write] = &[record::set(FIELDS, Literal::List(&[Literal::Text("*/*")]))];
        out.push(Choice::new("All zones", "Spread evenly over every zone of the brief.").writes(ALL));
    }
    let whole = field.map_or("", |f| f.suggested);
    if let Some((field, at)) = field.and_then(|f| chosen(f, path)) {
        let ty = (field.ty)();
        let below = at.strip_prefix(path).unwrap_or_default();
        let fits = |value: &Value| apply(&mut brief.clone(), &[Edit::set(&at, value.clone())]).is_ok();
        let usual = [whole, field.suggested, field.default].into_iter().filter_map(|t| value(&ty, t)).filter(fits);
        let words = entry::words(&ty).unwrap_or_default();
        let rest = words.iter().filter_map(|w| entry::parse(&ty, w).ok());
        let mut values: Vec<Value> = Vec::new();
        for value in usual.chain(rest) {
            if !values.contains(&value) {
                values.push(value);
            }
        }
        let most = if words.is_empty() { 2 } else { 4 };
        let more: Vec<String> = values.iter().skip(most).map(shown).collect();
        let told = if more.is_empty() { String::new() } else { format!(" Or type {}.", more.join(", ")) };
        for value in values.into_iter().take(most) {
            let shown = shown(&value);
            let default = self::value(&ty, field.default).is_some_and(|v| v == value);
            let what = if default { "The default." } else { "A value of the field." };
            // A label is short and has no comma.
            let (label, what) = match shown.split(' ').count() {
                ..=5 if !shown.contains(',') => (label_of(&shown), what.to_owned()),
                _ => ("The default".to_owned(), format!("{shown}.")),
            };
            let write = record::set(text(&format!("{FIELDS}{below}")), literal(value));
            out.push(Choice::new(text(&label), text(&format!("{what}{told}"))).writes(vec![write].leak()));
        }
    }
    if out.len() < 4 {
        let hint = hint(field);
        let what = format!("{OPENS} To answer, type {hint}. Different values: \"NAME: VALUE, NAME: VALUE\".");
        out.push(Choice::new(UNKNOWN, text(&what)).opens(&["open_question"]));
    }
    if out.len() < 4 {
        let what = "To record a reason, type \"Does not apply: REASON\".";
        out.push(Choice::new("Does not apply", what).skips(FIELDS, "It does not apply."));
    }
    out
}

/// The field that the options set: for a table, its first enumeration.
fn chosen<'a>(field: &'a Field, path: &str) -> Option<(&'a Field, String)> {
    match (field.ty)().fields() {
        None => Some((field, path.to_owned())),
        Some(inner) => {
            let main = inner.iter().find(|f| matches!((f.ty)(), Ty::Words(_)))?;
            Some((main, format!("{path}.{}", main.name)))
        }
    }
}

/// Separators that end the value at the start of `Field::suggested`.
const MARKS: [&str; 8] = [" (", " [", ";", ", ", " for ", " where ", " with ", " in "];

/// The value at the start of `Field::suggested`: `0.6`, `30s (Amazon SQS)`, `"none" where no law binds`.
fn value(ty: &Ty, text: &str) -> Option<Value> {
    // For a text field, only a quoted start is a value; the rest is a description.
    if matches!(ty, Ty::Text) {
        return text.strip_prefix('"')?.split('"').next().map(Value::from);
    }
    let end = MARKS.iter().filter_map(|mark| text.find(mark)).min();
    let text = text[..end.unwrap_or(text.len())].trim();
    // The brief itself rejects a value of another type.
    (!text.is_empty() && !matches!(ty, Ty::List(_) | Ty::Id(_))).then(|| entry::parse(ty, text).ok()).flatten()
}

fn literal(value: Value) -> Literal {
    match value {
        Value::String(s) => Literal::Text(s.leak()),
        Value::Integer(n) => Literal::Int(n),
        Value::Float(x) => Literal::Num(x),
        Value::Boolean(b) => Literal::Bool(b),
        other => Literal::Text(text(&other.to_string())),
    }
}

/// A word of the file as a label: `catch_up_before_vote` is "Catch up before vote", `true` is "Yes".
fn label_of(text: &str) -> String {
    match text {
        "true" => return "Yes".into(),
        "false" => return "No".into(),
        _ => {}
    }
    if !text.starts_with(|c: char| c.is_ascii_lowercase()) || text.contains(char::is_whitespace) {
        return text.to_owned();
    }
    capital(&text.replace('_', " "))
}

fn capital(text: &str) -> String {
    const SHORT: [&str; 9] = ["cas", "crdt", "dns", "ntp", "pacelc", "pitr", "rpo", "rto", "slo"];
    let first = text.split(' ').next().unwrap_or(text);
    let end = if SHORT.contains(&first) { first.len() } else { 1 };
    text[..end].to_uppercase() + &text[end..]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::brief::{Need, read, record::Record};
    use crate::questions::{Given, Walk, answer};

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
        assert!(
            steps[0].text(&brief).ends_with("(capacity of service front, back, store)?"),
            "{}",
            steps[0].text(&brief)
        );
        let after = |text: &str| {
            let done = answer(&known, &Walk::default(), &steps[0], &Given::Other(text.into()))?;
            let mut next = brief.clone();
            apply(&mut next, &done.edits).expect("applies");
            Ok::<_, Vec<crate::questions::Error>>(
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
