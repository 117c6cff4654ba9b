//! Live text: `{= formula @SCENARIO as UNIT}` prints a figure, and `{holds CHECK}` and `{fails CHECK}` tie a sentence to a check.

use std::ops::Range;

use dsbench_arithmetic::{Formula, Mistake, Test, Unit};

use crate::collect::CollectVec;
use crate::model::brief::reader::{clip, did_you_mean};
use crate::model::brief::{Brief, Id, Value};
use crate::text::markdown::{code_ranges, is_within};

/// The tables whose texts are prose. Others hold code, such as steps and queries, in which braces have a meaning.
const PROSE: [&str; 14] = [
    "brief",
    "goal",
    "check",
    "scenario",
    "experiment",
    "phase",
    "change",
    "change_path",
    "risk",
    "option",
    "waiver",
    "dismissal",
    "open_question",
    "alert",
];

/// The content of one pair of braces, or a line for `calc`.
#[derive(Debug, Clone)]
pub(crate) struct Query {
    pub subject: Subject,
    /// The words behind `@`, in lower case, each with its bytes.
    pub tags: Vec<(String, Range<usize>)>,
    pub format: Format,
    /// The byte at which `as` begins.
    pub unit_offset: usize,
}

/// The words behind `as`.
#[derive(Debug, Clone, Default)]
pub(crate) struct Format {
    pub unit: Option<Unit>,
    pub digits: Option<i32>,
    pub hides_unit: bool,
    /// Whether a time counts from midnight, and is printed as on a clock.
    pub is_time_of_day: bool,
}

#[derive(Debug, Clone)]
pub(crate) enum Subject {
    Figure(Formula),
    Test(Box<Test>),
    Claim { holds: bool, check: String, span: Range<usize> },
}

/// The meaning of a word behind `@`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tag {
    Peak,
    Growth,
    Changed,
    /// The worst scenario of the check that a query names.
    Worst,
    /// With its place among the options.
    Option(usize),
    Failure(Id),
    Scenario(Id),
}

impl Tag {
    /// No scenario of the author can have one of these names.
    pub(super) const RESERVED: [&'static str; 3] = ["peak", "changed", "worst"];

    pub fn of(brief: &Brief, word: &str, offset: usize) -> Result<Self, Mistake> {
        let scenario = brief.scenario.get_full(word.strip_prefix("scenario.").unwrap_or(word));
        let failure = brief.failure.get_full(word.strip_prefix("failure.").unwrap_or(word));
        let mistake = |expected: &str| Mistake::new(offset, format!("`@{}`", clip(word)), expected);
        match (word, scenario, failure) {
            ("peak", ..) => Ok(Self::Peak),
            ("changed", ..) => Ok(Self::Changed),
            ("worst", ..) => Ok(Self::Worst),
            (_, Some(_), Some(_)) => {
                Err(mistake("a name with one meaning").help(format!("write `@scenario.{word}` or `@failure.{word}`")))
            }
            (_, Some((_, id, _)), None) => Ok(Self::Scenario(*id)),
            (_, None, Some((_, id, _))) => Ok(Self::Failure(*id)),
            ("growth" | "year", ..) if brief.workload.values().any(|own| own.growth.is_some()) => Ok(Self::Growth),
            ("growth" | "year", ..) => Err(mistake("a scenario of the brief").help("state the `growth` of a workload")),
            _ => {
                let options = brief
                    .option
                    .iter()
                    .map(|option| crate::text::slug(option.name.as_deref().unwrap_or_default()))
                    .collect_vec();
                if let Some(place) = options.iter().position(|name| !name.is_empty() && name == word) {
                    return Ok(Self::Option(place));
                }
                let mut all: Vec<&str> = Self::RESERVED.into();
                for id in brief.failure.keys().chain(brief.scenario.keys()) {
                    all.push(id);
                }
                all.extend(options.iter().map(String::as_str));
                let listed = || format!("the brief has {}", crate::text::listed(&all, 8));
                Err(mistake("a scenario or a failure")
                    .help(did_you_mean(word, all.iter().copied()).unwrap_or_else(listed)))
            }
        }
    }
}

/// Whether the claim that a text begins with is `holds`, and the length of that word.
fn claim_word(text: &str) -> Option<(bool, usize)> {
    let spaces = text.len() - text.trim_start_matches(' ').len();
    for (word, holds) in [("holds", true), ("holds:", true), ("fails", false), ("fails:", false)] {
        if let Some((start, rest)) = text[spaces..].split_at_checked(word.len())
            && start.eq_ignore_ascii_case(word)
            && rest.starts_with(char::is_whitespace)
        {
            return Some((holds, spaces + word.len()));
        }
    }
    None
}

impl Query {
    /// Whether the text of braces or of a marker is meant as a figure or a claim.
    pub fn is_meant(text: &str) -> bool {
        text.trim_start_matches(' ').starts_with('=') || Self::is_claim(text)
    }

    pub fn is_claim(text: &str) -> bool {
        claim_word(text).is_some()
    }

    pub fn parse(text: &str) -> Result<Self, Mistake> {
        // Spaces take the place of all that is read, so that the formula keeps its offsets.
        let mut rest = text.to_owned();
        let mut tags = Vec::new();
        let unit_offset = word_as(text).unwrap_or(text.len());
        let unit_end = text[unit_offset..].find('@').map_or(text.len(), |length| unit_offset + length);
        for (at, _) in text.match_indices('@') {
            let length = text[at + 1..].find(|c: char| c.is_whitespace() || c == '@').unwrap_or(text.len() - at - 1);
            let span = at + 1..at + 1 + length;
            rest.replace_range(at..span.end, &" ".repeat(1 + length));
            tags.push((text[span.clone()].to_lowercase(), span));
        }
        rest.replace_range(unit_offset..unit_end, &" ".repeat(unit_end - unit_offset));
        let format = match text[unit_offset..unit_end].get(2..) {
            Some(clause) => Format::parse(clause).map_err(|mistake| mistake.behind(unit_offset))?,
            None => Format::default(),
        };
        let rest = rest.trim_end();
        for (word, span) in &tags {
            let before = rest.get(..span.start).unwrap_or_default().trim().trim_start_matches('=');
            if !before.is_empty() && span.end < rest.len() {
                let mistake =
                    Mistake::new(span.start - 1, format!("`@{}` within a formula", clip(word)), "it at the end");
                return Err(mistake.help("a scenario applies to the whole formula"));
            }
        }
        let subject = if let Some((holds, length)) = claim_word(rest) {
            let check = rest[length..].trim_start();
            let span = rest.len() - check.len()..rest.len();
            Subject::Claim { holds, check: check.to_lowercase(), span }
        } else if Test::is_meant(rest) {
            Subject::Test(Box::new(Test::parse(rest)?))
        } else {
            Subject::Figure(Formula::parse(rest)?)
        };
        Ok(Self { subject, tags, format, unit_offset })
    }

    /// Like [`Self::parse`], for a place in a text, which has no room for both sides of a test.
    pub fn in_text(text: &str) -> Result<Self, Mistake> {
        let query = Self::parse(text)?;
        if let Subject::Test(test) = &query.subject {
            let help = "state the test as a check, and write `{holds CHECK}`";
            return Err(Mistake::new(test.offset, "a test", "a formula").help(help));
        }
        Ok(query)
    }

    pub fn tags_in(&self, brief: &Brief) -> Result<Vec<Tag>, Mistake> {
        self.tags.iter().map(|(word, span)| Tag::of(brief, word, span.start - 1)).collect()
    }

    /// The check of a claim, or the first one that a formula names.
    pub fn check_in(&self, brief: &Brief) -> Option<Id> {
        let id_of = |name: &str| brief.check.get_full(name).map(|(_, id, _)| *id);
        if let Subject::Claim { check, .. } = &self.subject {
            return id_of(check);
        }
        for name in self.formulas().into_iter().flat_map(Formula::names) {
            if let Some((check, "need" | "limit" | "use")) = name.key.split_once('.') {
                return id_of(check);
            }
        }
        None
    }

    pub fn formulas(&self) -> Vec<&Formula> {
        match &self.subject {
            Subject::Figure(formula) => vec![formula],
            Subject::Test(test) => vec![&test.need, &test.limit],
            Subject::Claim { .. } => Vec::new(),
        }
    }
}

/// The byte at which the word `as` begins.
fn word_as(text: &str) -> Option<usize> {
    let lower = text.to_ascii_lowercase();
    let is_word =
        |at: &usize| text[..*at].ends_with(char::is_whitespace) && text[at + 2..].starts_with(char::is_whitespace);
    lower.match_indices("as").map(|(at, _)| at).find(is_word)
}

impl Format {
    /// Reads `tokens/min`, `%, 2 digits`, `min, no unit` or `time of day`.
    fn parse(clause: &str) -> Result<Self, Mistake> {
        let mut format = Self::default();
        for part in clause.split(',').map(str::trim) {
            if part.eq_ignore_ascii_case("no unit") {
                format.hides_unit = true;
            } else if part.eq_ignore_ascii_case("time of day") {
                format.is_time_of_day = true;
                format.unit = Some(Unit::parse("min")?);
            } else if let Some(count) = part.strip_suffix("digits").or(part.strip_suffix("digit")) {
                let Ok(count @ 1..=12) = count.trim().parse() else {
                    return Err(Mistake::new(0, format!("`{}`", clip(part)), "1 to 12 digits, as in `as %, 2 digits`"));
                };
                format.digits = Some(count);
            } else {
                format.unit = Some(Unit::parse(part)?);
            }
        }
        Ok(format)
    }
}

/// A pair of braces with a figure or a claim.
#[derive(Debug)]
pub(crate) struct Placeholder<'t> {
    /// With its braces.
    pub span: Range<usize>,
    /// `None` if it is not closed.
    content: Option<&'t str>,
    pub is_in_code: bool,
}

impl<'t> Placeholder<'t> {
    pub fn content(&self) -> Result<&'t str, Mistake> {
        self.content.ok_or_else(|| Mistake::new(self.span.start, "a `{` that is not closed", "`}` behind the formula"))
    }

    /// The offsets of the query count from [`Self::start`], and that of a mistake from the start of the text.
    pub fn query(&self) -> Result<Query, Mistake> {
        Query::in_text(self.content()?).map_err(|mistake| mistake.behind(self.start()))
    }

    pub fn start(&self) -> usize {
        self.span.start + 1
    }
}

/// Those of a Markdown text, in order. A backslash before the brace keeps it as text.
pub(crate) fn placeholders(text: &str) -> Vec<Placeholder<'_>> {
    let mut all = Vec::new();
    for (at, _) in text.match_indices('{') {
        let rest = &text[at + 1..];
        if text[..at].ends_with('\\') || !Query::is_meant(rest) {
            continue;
        }
        let content = rest.find(['{', '}']).filter(|end| rest[*end..].starts_with('}')).map(|end| &rest[..end]);
        let span = at..at + content.map_or(1, |content| content.len() + 2);
        all.push(Placeholder { span, content, is_in_code: false });
    }
    if !all.is_empty() {
        let code = code_ranges(text);
        for one in &mut all {
            one.is_in_code = is_within(&code, one.span.start);
        }
    }
    all
}

/// Whether the field at a path can hold live text.
pub(super) fn is_prose(path: &str) -> bool {
    PROSE.contains(&path.split(['.', '[']).next().unwrap_or_default())
}

/// The texts of a brief that have placeholders, each with its path.
pub(crate) fn live_texts(brief: &Brief) -> Vec<(String, String)> {
    fn gather(path: &str, value: Value, all: &mut Vec<(String, String)>) {
        match value {
            Value::String(text) if placeholders(&text).iter().any(|one| !one.is_in_code) => {
                all.push((path.to_owned(), text));
            }
            Value::Array(items) => {
                for (i, item) in items.into_iter().enumerate() {
                    gather(&format!("{path}[{i}]"), item, all);
                }
            }
            Value::Table(table) => {
                for (key, item) in table.into_iter().filter(|(key, _)| key != "set") {
                    gather(&format!("{path}.{key}"), item, all);
                }
            }
            _ => {}
        }
    }
    let mut all = Vec::new();
    if brief.has_live_text() {
        for table in PROSE {
            if let Some(value) = brief.get(table) {
                gather(table, value, &mut all);
            }
        }
    }
    all
}
