//! The rows in the output of command-line clients: tables with and without borders, expanded records, lines of keys
//! and values, and JSON. Prompts, commands and error messages between them are skipped.

use serde_json::Value;

use crate::collect::CollectVec;

/// The most lines that are searched for the end of a result.
const LONGEST: usize = 1000;

/// Values by the names of their columns, which are in lower case and without `@@`, `global.` or `()`.
#[derive(Debug, Default)]
pub(super) struct Row(Vec<(String, String)>);

impl Row {
    fn push(&mut self, column: &str, value: &str) {
        let column = column.trim().to_lowercase();
        let column = column.trim_start_matches("@@").trim_start_matches("global.").trim_end_matches("()");
        self.0.push((column.to_owned(), value.trim().to_owned()));
    }

    fn of<'a>(columns: &[&str], values: impl IntoIterator<Item = &'a str>) -> Self {
        let mut row = Self::default();
        columns.iter().zip(values).for_each(|(column, value)| row.push(column, value));
        row
    }

    /// Adds a line to a value.
    fn extend(&mut self, at: usize, line: &str) {
        if let Some((_, value)) = self.0.get_mut(at).filter(|_| !line.trim().is_empty()) {
            value.extend(["\n", line.trim()]);
        }
    }

    pub fn get(&self, column: &str) -> Option<&str> {
        self.0.iter().find(|(own, _)| own == column).map(|(_, value)| value.as_str())
    }

    pub fn values(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(_, value)| value.as_str())
    }
}

#[derive(Debug, Default)]
pub(super) struct Output {
    pub rows: Vec<Row>,
    /// Without colours.
    pub text: String,
    pub is_cut_off: bool,
}

/// Without escape sequences, and with borders in ASCII.
fn plain(text: &str) -> String {
    let (mut out, mut chars) = (String::with_capacity(text.len()), text.chars());
    while let Some(c) = chars.next() {
        match c {
            '\u{1b}' => match chars.next() {
                Some('[') => _ = chars.find(|c| ('@'..='~').contains(c)),
                Some(']') => _ = chars.find(|c| ['\u{7}', '\\'].contains(c)),
                Some('(') => _ = chars.next(),
                _ => {}
            },
            '\r' => {}
            '\u{a0}' => out.push(' '),
            '│' | '║' => out.push('|'),
            '─' | '═' => out.push('-'),
            '┌'..='╬' | '↵' => out.push('+'),
            _ => out.push(c),
        }
    }
    out
}

fn is_rule(line: &str) -> bool {
    let line = line.trim();
    line.contains("--") && line.chars().all(|c| "+-|".contains(c))
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "_-@.()".contains(c))
}

/// Whether a line can only be the last of some output: a border, a count of rows, the end of JSON, a prompt, or a role.
fn is_an_end(line: &str) -> bool {
    let line = line.trim();
    let is_role = (line.contains("read_only") || line.contains("in_recovery"))
        && line.rsplit(' ').next().and_then(flag).is_some();
    is_role
        || line.is_empty()
        || line.ends_with([')', ']', '$', '#', '>', '%', '`'])
        || is_rule(line) && line.ends_with('+')
}

impl Output {
    pub fn read(text: &str) -> Self {
        let text = plain(text);
        let mut output = Self::default();
        let mut lines: Vec<&str> = text.lines().collect_vec();
        // A number that lacks its last digits would be a wrong position.
        output.is_cut_off = !text.ends_with('\n') && lines.pop_if(|last| !is_an_end(last)).is_some();
        let mut rest = &lines[..];
        while !rest.is_empty() {
            rest = &rest[output.block(rest).clamp(1, rest.len())..];
        }
        Self { text, ..output }
    }

    /// Reads what begins at the first line, and returns the number of its lines.
    fn block(&mut self, lines: &[&str]) -> usize {
        let (first, second) = (lines[0].trim(), lines.get(1).map_or("", |line| line.trim()));
        let is_header = |separator: &char| first.contains(*separator) && first.split(*separator).all(is_name);
        if first.contains("[ RECORD ") {
            self.expanded(lines)
        } else if first.starts_with('|') && is_rule(second) {
            self.boxed(lines)
        } else if is_rule(second) && second.starts_with('-') && !second.ends_with('+') {
            self.aligned(lines)
        } else if first.starts_with("[{") || first == "[" {
            self.json(lines)
        } else if let Some(separator) = ['\t', '|', ','].into_iter().find(is_header) {
            self.separated(lines, separator)
        } else if is_name(first) && flag(second).is_some() {
            self.rows.push(Row::of(&[first], [second]));
            2
        } else {
            self.keys_and_values(lines)
        }
    }

    /// The batch mode of MySQL, and `psql -A` or `--csv`. Where a count of rows ends them, a value may have several lines.
    fn separated(&mut self, lines: &[&str], separator: char) -> usize {
        let columns: Vec<&str> = lines[0].trim().split(separator).collect_vec();
        let is_row = |line: &str| line.split(separator).count() == columns.len();
        let counted =
            lines.iter().take(LONGEST).position(|line| line.trim_start().starts_with('(')).filter(|_| separator == '|');
        let used = counted.unwrap_or_else(|| 1 + lines[1..].iter().take_while(|line| is_row(line)).count()).max(1);
        for line in &lines[1..used] {
            match self.rows.last_mut() {
                _ if is_row(line) => self.rows.push(Row::of(&columns, line.split(separator))),
                Some(row) => row.extend(columns.len() - 1, line),
                None => {}
            }
        }
        used
    }

    /// The output of Redis, and the vertical one of MySQL, in which a set of GTIDs goes on after a comma.
    fn keys_and_values(&mut self, lines: &[&str]) -> usize {
        let (mut row, mut used) = (Row::default(), 0);
        for line in lines {
            let is_continued = row.0.last().is_some_and(|(_, value)| value.ends_with(','));
            match line.split_once(':').filter(|(key, _)| is_name(key.trim())) {
                _ if is_continued => row.extend(row.0.len() - 1, line),
                Some((key, value)) => row.push(key, value),
                None => break,
            }
            used += 1;
        }
        self.rows.extend((used > 0).then_some(row));
        used
    }

    /// `psql -x`, where a value goes on in lines without a name.
    fn expanded(&mut self, lines: &[&str]) -> usize {
        let (mut row, mut used) = (Row::default(), 1);
        for line in &lines[1..] {
            let line = line.trim();
            let line = line.strip_prefix('|').and_then(|line| line.strip_suffix('|')).unwrap_or(line);
            match line.split_once('|').map(|(key, value)| (key.trim(), value.trim_end_matches('+'))) {
                Some(("", value)) => row.extend(row.0.len().saturating_sub(1), value),
                Some((key, value)) if is_name(key) => row.push(key, value),
                _ => break,
            }
            used += 1;
        }
        self.rows.push(row);
        used
    }

    /// The default of `psql`, where a `+` says that a value goes on in the next line.
    fn aligned(&mut self, lines: &[&str]) -> usize {
        let columns: Vec<&str> = lines[0].split('|').collect_vec();
        let is_row = |line: &&&str| {
            line.split('|').count() == columns.len() && !line.trim().is_empty() && !line.trim_start().starts_with('(')
        };
        let (mut used, mut is_continued) = (2, false);
        for line in lines[2..].iter().take_while(is_row) {
            let values = line.split('|').map(|value| value.trim_end().trim_end_matches('+'));
            match self.rows.last_mut().filter(|_| is_continued) {
                Some(row) => values.enumerate().for_each(|(at, value)| row.extend(at, value)),
                None => self.rows.push(Row::of(&columns, values)),
            }
            is_continued = line.split('|').any(|value| value.trim_end().ends_with('+'));
            used += 1;
        }
        self.is_cut_off |= used == 2 && lines.len() == 2 || is_continued;
        used
    }

    /// A table with borders. MySQL breaks a row where a value has a new line.
    fn boxed(&mut self, lines: &[&str]) -> usize {
        let columns: Vec<&str> = lines[0].trim().trim_matches('|').split('|').collect_vec();
        let (mut text, mut used) = (String::new(), 2);
        for line in &lines[2..] {
            let line = line.trim();
            if is_rule(line) || text.is_empty() && !line.starts_with('|') {
                return used;
            }
            text.push_str(line);
            if text.matches('|').count() > columns.len() {
                self.rows.push(Row::of(&columns, text.split('|').skip(1)));
                text.clear();
            }
            used += 1;
        }
        self.is_cut_off = true;
        used
    }

    /// A list of objects, on one line or on several.
    fn json(&mut self, lines: &[&str]) -> usize {
        let used =
            lines.iter().take(LONGEST).position(|line| line.trim_end().ends_with(']')).map_or(1, |last| last + 1);
        let objects: Vec<serde_json::Map<String, Value>> =
            serde_json::from_str(&lines[..used].concat()).unwrap_or_default();
        for object in &objects {
            let mut row = Row::default();
            for (key, value) in object {
                row.push(key, &value.as_str().map_or_else(|| value.to_string(), str::to_owned));
            }
            self.rows.push(row);
        }
        if objects.is_empty() { 1 } else { used }
    }

    /// The rows that have a column.
    pub fn with<'a>(&'a self, column: &'a str) -> impl DoubleEndedIterator<Item = &'a Row> {
        self.rows.iter().filter(move |row| row.get(column).is_some())
    }

    /// The latest value of a column, for a command may have been repeated.
    pub fn last<'a>(&'a self, column: &'a str) -> Option<&'a str> {
        self.with(column).next_back()?.get(column)
    }
}

/// A truth value as PostgreSQL or MySQL prints it.
pub(super) fn flag(text: &str) -> Option<bool> {
    match text.to_lowercase().as_str() {
        "t" | "true" | "1" | "on" => Some(true),
        "f" | "false" | "0" | "off" => Some(false),
        _ => None,
    }
}
