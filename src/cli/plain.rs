//! The questions as numbered line prompts: for screen readers, dumb terminals and scripts. Each accepted answer is
//! written to the file at once, so that nothing is lost when the input ends.

use std::io::{self, BufRead, Write};
use std::path::Path;

use super::asking::{PathName, known, route};
use super::briefs::{Loaded, load, not_stdin};
use super::error::{Failure, Outcome, Verdict};
use super::output::{Style, clean};
use super::{Context, count, effects};
use crate::app::store::{Text, create_new, error::shown, schema_beside};
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::answer_text::{RECOMMENDED, understand};
use crate::evaluation::questions::writes::What;
use crate::evaluation::questions::{
    self, Given, Known, Route, Stands, State, Step, Walk, answer, current_answer, entry, skeleton,
};
use crate::model::brief::{Date, Edit};

/// A parsed line of input.
enum Reply {
    Given(Given),
    /// Keeps the current answer.
    Keep,
    Back,
    Why,
    Help,
    Quit,
}

struct Prompt<'a> {
    path: &'a Path,
    loaded: Loaded,
    /// Whether the file exists; a new one is created with the first answer.
    exists: bool,
    facts: Assessment,
    walk: Walk,
    today: Date,
    /// The questions that were answered in this run, in order.
    given: Vec<String>,
    /// The index in `given` of the question being revisited, if any.
    back: Option<usize>,
}

/// Asks until nothing is open, the input ends or the user stops.
pub fn run(path: &Path, name: Option<PathName>, context: &mut Context) -> Outcome {
    not_stdin(path)?;
    let today = context.today()?;
    let exists = path.exists();
    let loaded = if exists { load(path)? } else { new_brief(path)? };
    let facts = assessment::of(&loaded.brief, Some(today));
    let mut p = Prompt { path, loaded, exists, facts, walk: Walk::default(), today, given: Vec::new(), back: None };
    let mut lines = io::stdin().lock().lines();
    let (mut at, mut was_required): (Option<String>, bool) = (None, false);
    loop {
        let Some((step, route)) = p.next(name, at.as_deref())? else {
            writeln!(context.out, "All questions of this path are answered.")?;
            break;
        };
        // A run that has answered what a review needs ends there.
        if name.is_none() && was_required && route.topics_left().is_none() {
            let left = crate::documents::decision::left_for_review(&p.facts);
            writeln!(context.out, "{left} `dsbench export` writes the document.")?;
            break;
        }
        was_required = route.topics_left().is_some();
        p.show(&step, &route, context)?;
        let Some(line) = lines.next() else { break };
        let line = line?;
        match p.read(&step, &line) {
            Ok(Reply::Quit) => break,
            Ok(Reply::Why) => writeln!(context.out, "{}\n", clean(step.question.why))?,
            Ok(Reply::Help) => writeln!(context.out, "{HELP}\n")?,
            Ok(Reply::Back) => match p.before(&route, &step) {
                Some(before) => at = Some(before),
                None => writeln!(context.out, "This is the first question.\n")?,
            },
            Ok(Reply::Keep) => {
                writeln!(context.out, "{}: unchanged.\n", clean(step.header()))?;
                (at, p.back) = (None, None);
            }
            Ok(Reply::Given(given)) => {
                let given = p.entries(&step, given, &mut lines, context)?;
                match p.accept(&step, &given, context) {
                    Ok(()) => at = None,
                    Err(e) if e.kind == super::error::Kind::Input && !e.lines.is_empty() => print_error(&e, context)?,
                    Err(e) => return Err(e),
                }
            }
            Err(e) => print_error(&e, context)?,
        }
    }
    writeln!(context.out, "\n{}: {}", shown(path), count(p.given.len(), "answer"))?;
    Ok(Verdict::Yes)
}

const HELP: &str =
    "Enter a number or a label to choose, or several numbers separated by commas if several answers are possible. Any other text
is your own answer. Enter accepts the recommendation or keeps the current answer. b: previous question; its answer stays until
you enter a new one. u: not sure. s, or s REASON: skip. w: why this matters. q: quit.";

fn new_brief(path: &Path) -> Result<Loaded, Failure> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let body = skeleton::blank("early_design", name.split('.').next().unwrap_or(&name));
    let brief =
        crate::model::brief::read(&body).map_err(|p| Failure::at(p.iter().map(ToString::to_string).collect()))?;
    Ok(Loaded { name: shown(path), text: Text { body, ..Text::default() }, brief, migrated: None })
}

impl Prompt<'_> {
    fn with<T>(&self, work: impl FnOnce(&Known<'_>) -> T) -> T {
        let figure = |id: &str, place: &str| self.facts.figure(id, place);
        work(&known(&self.loaded.brief, &self.facts, &figure))
    }

    fn next(&self, name: Option<PathName>, at: Option<&str>) -> Result<Option<(Step, Route)>, Failure> {
        self.with(|known| {
            let route = route(known, &self.walk, name)?;
            let step = at.and_then(|key| route.step(key)).or_else(|| route.next()).cloned();
            Ok(step.map(|s| (s, route)))
        })
    }

    /// The previous question: first those answered in this run, latest first, then the earlier ones of the route.
    fn before(&mut self, route: &Route, step: &Step) -> Option<String> {
        let asked = |key: &String| route.step(key).is_some_and(|s| !matches!(s.state, State::Moot(_)));
        let here = self.back.unwrap_or(self.given.len());
        let at = self.given[..here].iter().rposition(asked);
        self.back = Some(at.unwrap_or(0));
        at.map(|i| self.given[i].clone()).or_else(|| route.back(&step.key()).map(Step::key))
    }

    fn current_answer(&self, step: &Step) -> Option<Stands> {
        self.with(|known| Stands::of(known, &self.walk, step))
    }

    fn show(&self, step: &Step, route: &Route, context: &mut Context) -> io::Result<()> {
        let out = &mut context.out;
        let (place, total) = route.progress(&step.key());
        let header = out.paint(Style::Bold, step.header());
        writeln!(out, "[{header}] {}", route.topics_left().unwrap_or_else(|| format!("{place} of {total}")))?;
        writeln!(out, "{}", clean(&self.with(|known| step.with_remark(known))))?;
        let recommended = self.with(|known| step.recommended(known));
        for (number, offer) in (1..).zip(self.with(|known| step.on_offer(known))) {
            let mark = if recommended.contains(&offer.choice.label) { RECOMMENDED } else { "" };
            writeln!(out, "  {number}. {}{mark}: {}", clean(offer.choice.label), clean(&offer.description))?;
        }
        writeln!(out, "  Or in your own words: {}", clean(&step.hint(&self.loaded.brief)))?;
        let what = if step.multi() { "numbers, with commas" } else { "number" };
        match self.current_answer(step) {
            Some(now) => {
                writeln!(out, "  Current answer: {}", clean(&now.shown()))?;
                write!(out, "{what}, or Enter to keep the current answer (? for help) > ")?;
            }
            None => write!(out, "{what} (? for help) > ")?,
        }
        out.flush()
    }

    fn read(&self, step: &Step, line: &str) -> Result<Reply, Failure> {
        let text = line.trim();
        let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
        Ok(match (word, rest) {
            ("q" | "quit", "") => Reply::Quit,
            ("b" | "back", "") => Reply::Back,
            ("w" | "why", "") => Reply::Why,
            ("?" | "help", "") => Reply::Help,
            ("u", "") => Reply::Given(Given::Unsure),
            ("s", why) => Reply::Given(understand(step, &format!("skip: {why}")).map_err(to_failure)?),
            ("", "") if self.current_answer(step).is_some() => Reply::Keep,
            ("", "") => Reply::Given(Given::labels(self.with(|known| step.recommended(known)))),
            _ => match self.with(|known| labels_by_number(known, step, text)) {
                Some(labels) => Reply::Given(Given::labels(&labels?)),
                None => Reply::Given(understand(step, text).map_err(to_failure)?),
            },
        })
    }

    /// Prompts for each value that the chosen options need; an empty line accepts the suggested value.
    fn entries(
        &self,
        step: &Step,
        given: Given,
        lines: &mut impl Iterator<Item = io::Result<String>>,
        context: &mut Context,
    ) -> Result<Given, Failure> {
        let Given::Chosen { labels, typed, other } = given else { return Ok(given) };
        if !typed.is_empty() {
            return Ok(Given::Chosen { labels, typed, other });
        }
        let mut typed = Vec::new();
        let now = self.current_answer(step);
        let chosen = step.options().filter(|o| labels.iter().any(|l| l == o.label));
        let entries = |o| self.with(|known| current_answer::entries(known, step, now.as_ref(), o));
        let prompts: Vec<_> = chosen.flat_map(entries).collect();
        for planned in prompts {
            let What::Entry(kind, suggested) = planned.what else { continue };
            write!(
                context.out,
                "  {} ({}) [{}] > ",
                clean(&questions::fields::prompt(&planned.path)),
                entry::expected(kind),
                clean(&suggested)
            )?;
            context.out.flush()?;
            let line = lines.next().transpose()?.unwrap_or_default();
            typed.push(if line.trim().is_empty() { suggested } else { line });
        }
        Ok(Given::Chosen { labels, typed, other })
    }

    fn accept(&mut self, step: &Step, given: &Given, context: &mut Context) -> Result<(), Failure> {
        let (answered, after) = loop {
            let answered = self.with(|known| answer(known, &self.walk, step, given)).map_err(to_failure)?;
            if let Some(after) = self.write(&answered.edits, context)? {
                break (answered, after);
            }
            // Another program has saved the file meanwhile, so the answer is applied to the new content.
            self.loaded = load(self.path)?;
            self.facts = assessment::of(&self.loaded.brief, Some(self.today));
        };
        let facts = assessment::of(&after.brief, Some(self.today));
        for said in &answered.says {
            writeln!(context.out, "{}", clean(said))?;
        }
        let difference = assessment::difference(&self.facts, &facts);
        if !difference.tree.is_empty() {
            writeln!(context.out, "Understood as")?;
            difference.tree.iter().try_for_each(|line| writeln!(context.out, "  {line}"))?;
        }
        writeln!(context.out, "Written to the brief")?;
        difference
            .written()
            .iter()
            .try_for_each(|(of, what)| writeln!(context.out, "  {}: {}", clean(of), clean(what)))?;
        // After the services change, the old and new numbers are not comparable.
        if difference.tree.is_empty() {
            effects::write(&difference, &mut context.out)?;
        }
        writeln!(context.out)?;
        self.walk.remember(&step.key(), answered.record);
        if !self.given.contains(&step.key()) {
            self.given.push(step.key());
        }
        self.back = None;
        (self.loaded, self.facts) = (after, facts);
        Ok(())
    }

    /// Saves the edits and returns the new brief, or `None` if another program has saved the file meanwhile.
    fn write(&mut self, edits: &[Edit], context: &mut Context) -> Result<Option<Loaded>, Failure> {
        let mut after = self.loaded.edited(edits)?;
        if self.exists {
            return Ok(after.save(self.path, context)?.then_some(after));
        }
        create_new(self.path, after.text.body.as_bytes(), false)?;
        context.wrote(self.path);
        schema_beside(self.path, &after.text.body)?;
        self.exists = true;
        after.text.hash = crate::app::store::sha256(after.text.body.as_bytes());
        Ok(Some(after))
    }
}

/// Invalid input is reported on stdout, next to the prompt that is then repeated.
fn print_error(e: &Failure, context: &mut Context) -> io::Result<()> {
    for line in e.lines.iter().chain(&e.hints) {
        writeln!(context.out, "{}", clean(line))?;
    }
    writeln!(context.out)
}

fn to_failure(all: impl Into<Vec<questions::Error>>) -> Failure {
    Failure::at(all.into().iter().map(ToString::to_string).collect())
}

/// `2` or `1, 3` as labels; `None` when the text is no list of numbers.
fn labels_by_number(known: &Known<'_>, step: &Step, text: &str) -> Option<Result<Vec<&'static str>, Failure>> {
    let digits = |t: &str| !t.is_empty() && t.len() <= 2 && t.chars().all(|c| c.is_ascii_digit());
    let parts: Vec<&str> = text.split([',', ' ']).filter(|t| !t.is_empty()).collect();
    if parts.is_empty() || !parts.iter().all(|t| digits(t)) {
        return None;
    }
    let options = step.on_offer(known);
    let mut labels = Vec::new();
    for part in parts {
        match part.parse::<usize>().ok().and_then(|n| options.get(n.wrapping_sub(1))) {
            Some(option) => labels.push(option.choice.label),
            // A question about a field takes a number as its value.
            None if !step.names.fields.is_empty() => return None,
            None => {
                return Some(Err(Failure::new(format_args!(
                    "found {part}, expected a number from 1 to {}",
                    options.len()
                ))));
            }
        }
    }
    Some(Ok(labels))
}
