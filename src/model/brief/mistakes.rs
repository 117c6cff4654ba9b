//! Explains TOML syntax errors and misplaced keys by their cause, instead of by the token at which the parser stopped.

use std::ops::Range;

use toml::de::{DeTable, DeValue, Error};

use super::path::tables_with;
use super::read::SCHEMA_FIRST;
use super::reader::{Node, Problem, RawProblem, Reader, did_you_mean};
use super::record::Field;
use crate::collect::CollectVec;
use crate::order::Order;

/// A text with the syntax problems found in it.
struct Page<'t> {
    text: &'t str,
    /// The text with known mistakes repaired and offsets unchanged, used to find the remaining ones.
    mended: Vec<u8>,
    found: Vec<RawProblem>,
}

/// The problems of a text in which the parser found `errors`: one for each line at most.
pub(super) fn syntax_problems(text: &str, errors: &[Error]) -> Vec<RawProblem> {
    if let Some(problem) = another_format(text) {
        return vec![problem];
    }
    let mut page = Page { text, mended: text.as_bytes().to_vec(), found: Vec::new() };
    page.line_ends();
    page.fences();
    page.conflict();
    page.characters();
    let mended = String::from_utf8_lossy(&page.mended).into_owned();
    let left = if page.found.is_empty() { None } else { Some(DeTable::parse_recoverable(&mended).1) };
    let place = |error: &Error| error.span().map_or(0, |span| span.start.min(text.len()));
    let mut left: Vec<&Error> = left.as_deref().unwrap_or(errors).iter().collect_vec();
    left.order_by_key(|error| place(error));
    for error in left {
        let at = place(error);
        let line = line_of(&mended, at);
        // Further errors on a line usually have the same cause.
        if !page.found.iter().any(|known| line.contains(&known.span.start)) {
            page.found.push(explained(&mended, &line, at, error.message()));
        }
    }
    page.found
}

/// The bytes of the line that a byte is on, with its end.
fn line_of(text: &str, at: usize) -> Range<usize> {
    let start = text.as_bytes()[..at].iter().rposition(|b| *b == b'\n').map_or(0, |i| i + 1);
    let end = text.as_bytes()[at..].iter().position(|b| *b == b'\n').map_or(text.len(), |i| at + i);
    start..end + 1
}

/// A problem that is reported once, however many lines have it.
fn problem(at: usize, found: impl Into<String>, expected: impl Into<String>, help: Option<String>) -> RawProblem {
    RawProblem { span: at..at, problem: Problem::new("", found, expected, help), once: true }
}

/// A whole file in another format.
fn another_format(text: &str) -> Option<RawProblem> {
    let start = text.trim_start();
    let found = match start {
        _ if start.starts_with("{\\rtf") => "a document of a word processor",
        _ if start.starts_with('{') => "a JSON document",
        _ if start.starts_with("<!") || start.starts_with("<html") || start.starts_with("<?xml") => "a web page",
        _ => return None,
    };
    let help = "`dsbench new` writes a brief to start from".to_owned();
    Some(problem(text.len() - start.len(), found, "a brief in TOML", Some(help)))
}

impl Page<'_> {
    /// Lines with their first byte, without their ends.
    fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.text.split_inclusive('\n').scan(0, |next, line| {
            let at = *next;
            *next += line.len();
            Some((at, line.trim_end()))
        })
    }

    fn blank(&mut self, range: Range<usize>) {
        self.mended[range].iter_mut().filter(|b| **b != b'\n').for_each(|b| *b = b' ');
    }

    /// Carriage returns alone, as on old Macs.
    fn line_ends(&mut self) {
        let alone = |i: &usize| self.text.as_bytes()[*i] == b'\r' && self.text.as_bytes().get(i + 1) != Some(&b'\n');
        let all: Vec<usize> = (0..self.text.len()).filter(alone).collect_vec();
        if let Some(first) = all.first() {
            let help = "save the file with Unix line ends (LF)".to_owned();
            self.found.push(problem(*first, "a carriage return without a line feed", "a line feed", Some(help)));
        }
        for i in all {
            self.mended[i] = b'\n';
        }
    }

    /// Handles a brief copied from a chat or a Markdown page by ignoring the fences and the text around them.
    fn fences(&mut self) {
        let fence = |line: &str| line.starts_with("```") || line.starts_with("~~~");
        let all: Vec<Range<usize>> =
            self.lines().filter(|(_, line)| fence(line)).map(|(at, line)| at..at + line.len()).collect_vec();
        let Some(first) = all.first().cloned() else { return };
        let help = "delete the lines that begin with ``` and the text around them".to_owned();
        self.found.push(problem(first.start, "a code fence", "the brief alone", Some(help)));
        self.blank(0..first.end);
        if let [_, second, ..] = &all[..] {
            self.blank(second.start..self.text.len());
        }
    }

    /// Handles merge conflict markers, keeping one side so that the rest can be checked.
    fn conflict(&mut self) {
        let marks = ["<<<<<<<", "|||||||", "=======", ">>>>>>>"];
        let marked =
            |line: &str| marks.iter().position(|m| line.strip_prefix(m).is_some_and(|r| !r.starts_with(&m[..1])));
        let all: Vec<(usize, usize, usize)> =
            self.lines().filter_map(|(at, line)| Some((at, at + line.len(), marked(line)?))).collect_vec();
        let Some(first) = all.iter().find(|(.., mark)| *mark == 0 || *mark == 3) else { return };
        let help =
            "keep the lines that are right, and delete the others and the markers `<<<<<<<`, `=======` and `>>>>>>>`";
        self.found.push(problem(first.0, "merge conflict markers", "one version", Some(help.to_owned())));
        let mut dropped = None;
        for (start, end, mark) in all {
            match mark {
                1 | 2 => dropped = dropped.or(Some(start)),
                _ => self.blank(dropped.take().unwrap_or(start)..end),
            }
        }
    }

    /// Finds typographic characters where TOML needs plain ones.
    fn characters(&mut self) {
        let text = self.text;
        let mut i = 0;
        while let Some(c) = text[i..].chars().next() {
            let next = i + c.len_utf8();
            i = match c {
                '#' => text[i..].find('\n').map_or(text.len(), |n| i + n),
                '"' | '\'' => self.string(i, c),
                _ if is_quote(c) => {
                    self.look_alike(i, c);
                    // The string ends at the next quote of any kind on the line.
                    let end = text[next..]
                        .find(|c: char| c == '\n' || c == '"' || is_quote(c))
                        .map_or(text.len(), |n| next + n);
                    match text[end..].chars().next().filter(|c| *c != '\n') {
                        Some(c) => {
                            self.look_alike(end, c);
                            end + c.len_utf8()
                        }
                        None => end,
                    }
                }
                _ => {
                    self.look_alike(i, c);
                    next
                }
            };
        }
    }

    /// The end of the string that begins at a quote. Reports a closing quote of another kind.
    fn string(&mut self, start: usize, quote: char) -> usize {
        let rest = &self.text[start..];
        let long: String = [quote; 3].iter().collect();
        if let Some(inner) = rest.strip_prefix(&long) {
            if let Some(end) = inner.find(&long) {
                let behind = inner[end..].trim_start_matches(quote).lines().next().unwrap_or_default().trim();
                // SQL writes a quote within a text as two, which can end the string around a pasted schema.
                if quote == '\''
                    && inner[..end].contains('\n')
                    && !behind.is_empty()
                    && !behind.starts_with(['#', '}', ']'])
                    && !behind.ends_with('}')
                {
                    let help = "put the string in `\"\"\"` instead, and double each backslash in it".to_owned();
                    self.found.push(problem(
                        start + 3 + end,
                        "`'''` within a string",
                        "it only at the end",
                        Some(help),
                    ));
                    self.blank(start + 2..self.text.len());
                    return self.text.len();
                }
                return start + end + 6;
            }
            // The parser would name the end of the file.
            self.found.push(problem(start, "an unclosed string", format!("`{long}`"), None));
            self.blank(start..self.text.len());
            self.mended[start..start + 2].fill(quote as u8);
            return self.text.len();
        }
        let line = &rest[..rest.find('\n').unwrap_or(rest.len())];
        let mut escaped = false;
        for (i, c) in line.char_indices().skip(1) {
            if c == quote && !escaped {
                return start + i + 1;
            }
            escaped = c == '\\' && quote == '"' && !escaped;
        }
        if let Some((i, c)) = line.char_indices().skip(1).filter(|(_, c)| is_quote(*c)).last() {
            self.look_alike(start + i, c);
        }
        start + line.len()
    }

    /// Reports a look-alike character and replaces it with the plain one.
    fn look_alike(&mut self, at: usize, c: char) {
        let (found, plain, byte) = match c {
            '\u{a0}' | '\u{2007}' | '\u{202f}' => ("a non-breaking space", "an ordinary space", b' '),
            '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{205f}' | '\u{3000}' => {
                ("an unusual space", "an ordinary space", b' ')
            }
            '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}' => {
                ("an invisible character", "none", b' ')
            }
            '\u{2010}'..='\u{2015}' | '\u{2212}' => ("a long dash", "`-`", b'-'),
            _ if is_quote(c) => ("a curly quote", "`\"`", b'"'),
            _ => return,
        };
        let help = if byte == b' ' { format!("replace U+{:04X}", u32::from(c)) } else { format!("replace `{c}`") };
        self.found.push(problem(at, found, plain, Some(help)));
        let end = at + c.len_utf8();
        self.blank(at..end);
        self.mended[at] = byte;
    }
}

fn is_quote(c: char) -> bool {
    matches!(c, '\u{2018}'..='\u{201f}' | '\u{2039}' | '\u{203a}' | '\u{ab}' | '\u{bb}')
}

/// Explains a parser error from the text at its position.
fn explained(text: &str, line: &Range<usize>, at: usize, message: &str) -> RawProblem {
    let whole = text[line.start..line.end.min(text.len())].trim_end();
    let (before, rest) = whole.split_at((at - line.start).min(whole.len()));
    let equals = whole.find('=').unwrap_or(whole.len());
    let (found, expected) = message.split_once(", expected ").unwrap_or((message, "valid TOML"));
    let write = |text: &str| Some(format!("write `{text}`"));
    let (found, expected, help) = match found {
        "string values must be quoted"
        | "missing opening quote"
        | "invalid boolean"
        | "invalid float"
        | "invalid integer"
        | "extra comma in inline table"
        | "extra comma in array" => {
            // The value that the place is in: behind the last `=`, comma or bracket, up to the next one.
            let (key, value) = whole.split_at(before.rfind(['=', ',', '[', '{']).map_or(0, |i| i + 1));
            let value = shown(&value[..value.find(['#', ',', ']', '}']).unwrap_or(value.len())]);
            match value.to_lowercase().as_str() {
                "" => {
                    let key = key.strip_suffix('=').and_then(|key| key.rsplit([',', '{']).next());
                    let help = key.map(|key| format!("write one behind `{} =`, or delete it", shown(key)));
                    ("no value", "a value", help)
                }
                word @ ("true" | "false") => {
                    ("a capital letter in `true` or `false`", "lower-case letters", write(word))
                }
                _ => ("a text without quotes", "a text in quotes", write(&format!("\"{value}\""))),
            }
        }
        "key with no value" | "invalid unquoted key" if whole.trim_start().starts_with("//") => {
            ("`//`", "`#` before a comment", None)
        }
        "key with no value" | "invalid unquoted key" if whole.find(':').is_some_and(|colon| colon < equals) => {
            let (key, value) = whole.split_once(':').unwrap_or((whole, ""));
            let key = shown(key);
            let instead = if value.trim().is_empty() { format!("[{key}]") } else { format!("{key} = ...") };
            ("`:` after a key", "`=`", write(&instead))
        }
        "key with no value" if equals < whole.len() => {
            let key = whole[..equals].split_whitespace().collect_vec().join("_");
            ("a space in a key", "`_`", write(&shown(&key)))
        }
        "key with no value"
            if rest.trim_start().starts_with(['"', '\'', '[', '{']) || rest.trim().parse::<f64>().is_ok() =>
        {
            ("no `=` after a key", "`=`", write(&format!("{} = {}", shown(before), shown(rest))))
        }
        "key with no value" => {
            let help = format!("`{}` is none of them", shown(whole));
            ("a line of text", "`key = value`, `[table]` or `# comment`", Some(help))
        }
        "unclosed table" if whole.ends_with(']') => {
            let name = whole.trim().trim_matches(['[', ']']).split_whitespace().collect_vec().join("-");
            ("a space in the name of a table", "`-`", write(&format!("[{}]", shown(&name))))
        }
        "unclosed table" => ("an unclosed table name", "`]`", None),
        "unclosed array" => ("an unclosed list", "`]`", None),
        "unexpected key or value" => {
            let help = format!("delete `{}`, or write `#` before it", shown(rest));
            ("text after a value", "the end of the line", Some(help))
        }
        "unexpected leading zero" => ("a number with a leading zero", "one without a leading zero", None),
        "duplicate key" => {
            let help = format!("join `{}` with the first one, or rename it", shown(whole));
            ("a duplicate key", "each name once in a table", Some(help))
        }
        "invalid basic string" if rest.trim().is_empty() => ("an unclosed string", "`\"`", None),
        "invalid literal string" if rest.trim().is_empty() => ("an unclosed string", "`'`", None),
        _ if before.matches('"').count() % 2 == 1 && before.contains('\\') => {
            let help = "write `\\\\` for a backslash, or put the text in single quotes".to_owned();
            ("an invalid escape sequence", "one of `\\n`, `\\t`, `\\\"` and `\\\\`", Some(help))
        }
        _ => (found, expected, None),
    };
    problem(at, found, expected, help)
}

/// A part of the text for a message: on one line, and not too long.
fn shown(text: &str) -> String {
    crate::text::clip::clip(text.trim(), super::reader::QUOTED).replace(char::is_control, " ")
}

/// Reports an unknown key, with the table it belongs in or the nearest valid name.
pub(super) fn unknown_key(name: &str, span: Range<usize>, value: &DeValue<'_>, fields: &[Field], reader: &mut Reader) {
    /// A key that more tables have is too common to suggest a table.
    const MOST: usize = 3;
    let (top, is_table) = (reader.path().is_empty(), value.is_table());
    let number = value.as_integer().and_then(|number| number.as_str().parse().ok());
    let advice = super::short_forms::advice(reader.path(), name, number);
    let homes: Vec<String> = tables_with(name).into_iter().filter(|home| !home.is_empty()).collect_vec();
    let heading = |homes: &[String]| homes.iter().map(|h| format!("`[{h}]`")).collect_vec().join(" or ");
    let brief = homes.iter().position(|h| h == "brief");
    reader.within(name, |r| match &homes[..] {
        _ if name == "schema" => r.wrong(span, "a key inside a table", SCHEMA_FIRST, None),
        [_, ..] if top && !is_table && (brief.is_some() || homes.len() <= MOST) => {
            let table = brief.map_or_else(|| heading(&homes), |i| heading(&homes[i..=i]));
            r.wrong_once(span, "a key above the first table", format!("{table} before it"), None);
        }
        _ => {
            let names = fields.iter().map(|f| f.name);
            // A key that only looks like a field would lead to one that means something else.
            let is_slip = |field: &&str| {
                strsim::damerau_levenshtein(name, field) <= 2
                    || field.starts_with(name)
                    || field.split('_').any(|part| part == name)
            };
            let help = match did_you_mean(name, names.clone().filter(is_slip)) {
                // An exact match in another table is more likely than a misspelling.
                _ if (1..=MOST).contains(&homes.len()) => format!("it belongs in {}, or in a comment", heading(&homes)),
                Some(near) => near,
                None => format!("keep it as a comment; valid keys: {}", names.collect_vec().join(", ")),
            };
            r.wrong(span, "an unknown key", "a key of this table", advice.or(Some(help)));
        }
    });
}

/// The line for a value that stands in place of a table: with the first field that takes it, else with an example.
pub(super) fn as_table(node: &Node<'_>, fields: &[Field], path: &str) -> Option<String> {
    use super::record::Ty;
    let (name, text) = (path.rsplit('.').next()?, node.get_ref().as_str());
    let taking =
        fields.iter().find(|field| text.is_some_and(|text| super::short_forms::fits(&(field.ty)(), &text.into())));
    let (field, value) = match (taking.zip(text), fields.first().map(|field| (field, (field.ty)()))?) {
        (Some((field, text)), _) => (field, shown(text)),
        (_, (field, Ty::Quantity { example, .. })) => (field, example.to_owned()),
        (_, (field, Ty::Words(words))) => (field, (*words.iter().find(|word| **word != "none")?).to_owned()),
        _ => return None,
    };
    (!name.ends_with(']')).then(|| format!("write it like `{name} = {{ {} = \"{value}\" }}`", field.name))
}
