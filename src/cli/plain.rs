//! The rows of the cards as line prompts: for screen readers, dumb terminals and scripts. Each accepted answer is
//! written to the file at once, so that nothing is lost when the input ends.

use std::collections::BTreeSet;
use std::io::{self, BufRead, Write};
use std::path::Path;

use super::briefs::{Loaded, load, not_stdin};
use super::error::{Failure, Outcome, Verdict};
use super::output::{Style, clean};
use super::{Context, count};
use crate::app::cards::interview::{self, PathName};
use crate::app::cards::{CardId, Row, pictures};
use crate::app::store::{Text, create_new, error::shown, schema_beside};
use crate::collect::CollectVec;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::answer_text::RECOMMENDED;
use crate::evaluation::questions::skeleton;
use crate::model::brief::{Date, Edit};

const HELP: &str = "Type a value, a label, or the number in front of an option.
Enter accepts the recommendation, and otherwise leaves the row as it is.
b: previous question; its answer stays until you enter a new one.
u: not sure. s, or s REASON: skip. w: why this matters. q: quit.";

struct Prompt<'a> {
    path: &'a Path,
    loaded: Loaded,
    /// Whether the file exists; a new one is created with the first answer.
    exists: bool,
    facts: Assessment,
    today: Date,
    /// The keys of the rows that this run has passed, in order.
    passed: Vec<String>,
    /// Those among them that got an answer.
    answered: BTreeSet<String>,
}

/// Asks until each row was shown, the input ends or the user stops.
pub fn run(path: &Path, name: Option<PathName>, context: &mut Context) -> Outcome {
    not_stdin(path)?;
    let (today, exists) = (context.today()?, path.exists());
    let loaded = if exists { load(path)? } else { new_brief(path)? };
    let facts = assessment::of(&loaded.brief, Some(today));
    let mut p = Prompt { path, loaded, exists, facts, today, passed: Vec::new(), answered: BTreeSet::new() };
    let (mut lines, mut again) = (io::stdin().lock().lines(), None);
    loop {
        let Some((card, row, left)) = p.next(name, again.as_ref()) else {
            let left = crate::documents::decision::left_for_review(&p.facts);
            writeln!(context.out, "No question is left. {left} `dsbench export` writes the document.")?;
            break;
        };
        p.show(&card, &row, left, context)?;
        let Some(line) = lines.next().transpose()? else { break };
        match line.trim() {
            "q" | "quit" => break,
            "w" | "why" => writeln!(context.out, "{}\n", clean(&row.why(&p.facts)))?,
            "?" | "help" => writeln!(context.out, "{HELP}\n")?,
            "b" | "back" => match p.passed.pop() {
                Some(key) => again = Some(key),
                None => writeln!(context.out, "This is the first question.\n")?,
            },
            text => {
                let mut text = meant(&row, text);
                if let Some(wanted) = row.options().iter().find(|own| own.label == text).and_then(|own| own.asks) {
                    write!(context.out, "Type {wanted} > ")?;
                    context.out.flush()?;
                    text = format!("{text}: {}", lines.next().transpose()?.unwrap_or_default());
                }
                if let Some(loss) = row.answer(&p.loaded.brief, &text).ok().and_then(|answer| answer.confirmation) {
                    write!(context.out, "{} Go on? (y/n) > ", clean(&loss))?;
                    context.out.flush()?;
                    if !lines.next().transpose()?.is_some_and(|line| line.trim().starts_with(['y', 'Y'])) {
                        continue;
                    }
                }
                if p.accept(&card, &row, &text, context)? {
                    // A list can get several items, and a new headline decides nothing.
                    if text.is_empty() || !row.is_adder && !row.is_decision {
                        p.passed.push(row.key());
                    }
                    again = None;
                }
            }
        }
    }
    writeln!(context.out, "\n{}: {}", shown(path), count(p.answered.len(), "answer"))?;
    Ok(Verdict::Yes)
}

/// Options that are numbers themselves get none in front.
fn is_numbered(row: &Row) -> bool {
    !row.options()
        .iter()
        .any(|option| option.label.starts_with(char::is_numeric) || option.label.ends_with(char::is_numeric))
}

/// A line as the row takes it; empty to leave the row as it is.
fn meant(row: &Row, line: &str) -> String {
    let numbered = line.parse::<usize>().ok().filter(|_| is_numbered(row)).and_then(|number| number.checked_sub(1));
    let place = numbered.or(row.recommended.filter(|_| line.is_empty() && row.value.is_empty()));
    match (place.and_then(|place| row.options().get(place)), line.split_once(' ').unwrap_or((line, ""))) {
        (Some(option), _) => option.label.clone(),
        (_, ("u", "")) => "unsure".to_owned(),
        (_, ("s", why)) => format!("skip: {why}"),
        _ => line.to_owned(),
    }
}

fn new_brief(path: &Path) -> Result<Loaded, Failure> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let body = skeleton::blank("early_design", name.split('.').next().unwrap_or(&name));
    let brief =
        crate::model::brief::read(&body).map_err(|p| Failure::at(p.iter().map(ToString::to_string).collect_vec()))?;
    Ok(Loaded { name: shown(path), text: Text { body, ..Text::default() }, brief, migrated: None })
}

impl Prompt<'_> {
    /// The row to return to, or else the next one to ask, with its card and the number of those that are left.
    fn next(&self, name: Option<PathName>, again: Option<&String>) -> Option<(CardId, Row, usize)> {
        let (brief, gaps) = (self.facts.brief(), self.facts.review_gaps());
        // A person is asked again for what a review still needs.
        let is_due = |row: &Row| {
            row.is_due(brief) || name.is_none() && row.value.is_empty() && gaps.iter().any(|path| row.answers(path))
        };
        let mut open = interview::path(&self.facts, name);
        open.retain(|(_, row)| is_due(row) && !self.passed.contains(&row.key()));
        let earlier = again.and_then(|key| {
            interview::with_decisions(brief, &self.facts).into_iter().find(|(_, row)| row.key() == *key)
        });
        let left = open.len();
        earlier.or(open.into_iter().next()).map(|(card, row)| (card, row, left))
    }

    fn show(&self, card: &CardId, row: &Row, left: usize, context: &mut Context) -> io::Result<()> {
        let out = &mut context.out;
        let header = out.paint(Style::Bold, row.header);
        writeln!(out, "[{header}] {}, {left} left\n{}", card.title(self.facts.brief()), clean(&row.question))?;
        for (place, option) in row.options().iter().enumerate() {
            let number = if is_numbered(row) { format!("{}. ", place + 1) } else { String::new() };
            let mark = if row.recommended == Some(place) { RECOMMENDED } else { "" };
            writeln!(out, "  {number}{}{mark}: {}", clean(&option.label), clean(&option.effect))?;
        }
        let verb = if row.options().is_empty() { "Type" } else { "Or type" };
        for (label, text) in [(verb, &row.other()), ("Default:", &row.default), ("Current answer:", &row.value)] {
            if !text.is_empty() {
                writeln!(out, "  {label} {}", clean(text))?;
            }
        }
        write!(out, "(? for help) > ")?;
        out.flush()
    }

    /// Returns false for a text that the row does not take; the reason goes to stdout, next to the repeated prompt.
    fn accept(&mut self, card: &CardId, row: &Row, text: &str, context: &mut Context) -> Result<bool, Failure> {
        if text.is_empty() {
            writeln!(context.out, "{}: unchanged.\n", row.header)?;
            return Ok(true);
        }
        let (answer, after) = loop {
            let answer = match row.answer(&self.loaded.brief, text) {
                Ok(answer) => answer,
                Err(why) => {
                    writeln!(context.out, "{}: {}\n", row.header, clean(&why.to_string()))?;
                    return Ok(false);
                }
            };
            if let Some(after) = self.write(&answer.edits, context)? {
                break (answer, after);
            }
            // Another program has saved the file meanwhile, so the answer is applied to the new content.
            self.loaded = load(self.path)?;
        };
        let known = pictures::worst_risk(&self.facts, card);
        (self.facts, self.loaded) = (assessment::of(&after.brief, Some(self.today)), after);
        let risk = pictures::worst_risk(&self.facts, card).filter(|risk| known.as_ref() != Some(risk));
        let edits = answer.edits.iter().map(|edit| format!("  {}", edit.headline()));
        let result = pictures::result_of(&self.facts, row);
        writeln!(context.out, "Written to the brief")?;
        for line in edits.chain(answer.remarks).chain(result).chain(risk.map(|(_, words)| format!("Risk: {words}"))) {
            writeln!(context.out, "{}", clean(&line))?;
        }
        writeln!(context.out)?;
        self.answered.insert(row.key());
        Ok(true)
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
