//! Tells by its words whether SQL needs format 6. A miss does no harm to the brief: an older program names what it lacks.

use dsbench_flows::syntax;

use crate::collect::CollectVec;
use crate::model::brief::Date;

const LONGEST_TABLES_OF_5: usize = 100_000;
/// Functions, types and keywords: all that could stand before a parenthesis.
const CALLS_OF_5: &str = "count sum min max bool_and bool_or coalesce ifnull least greatest concat if date_add date_sub \
    now current_timestamp clock_timestamp statement_timestamp utc_timestamp uuid gen_random_uuid uuid_generate_v4 uuidv4 \
    cast char varchar varying numeric decimal timestamp timestamptz select distinct from join on where by having limit \
    values value conflict returning and or not in exists between like case when then else";
const COMMANDS_OF_6: [&str; 6] = ["delex", "delifeq", "with", "savepoint", "release", "rollback"];
const CLAUSES_OF_6: [&str; 17] = [
    "* interval",
    "* '",
    "interval :",
    "' *",
    "array",
    "offset",
    "union",
    "using",
    "ilike",
    "no key",
    "key share",
    "update of",
    "on constraint",
    ". *",
    "- >",
    "/",
    "[",
];
const DEFINITIONS_OF_6: [&str; 11] = [
    "unlogged",
    "references",
    "trigger",
    "function",
    "restrict",
    "drop",
    "rename",
    "view",
    "policy",
    "stored",
    "lower (",
];

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Its words and signs outside texts, in lower case.
fn tokens(sql: &str) -> Vec<String> {
    let code: Vec<char> =
        sql.to_lowercase().split('\'').step_by(2).flat_map(|part| part.chars().chain(['\''])).collect_vec();
    let all = code.chunk_by(|a, b| is_in_word(*a) && is_in_word(*b));
    all.filter(|token| !token[0].is_whitespace()).map(String::from_iter).collect_vec()
}

fn count(tokens: &[String], phrase: &str) -> usize {
    let words: Vec<&str> = phrase.split(' ').collect_vec();
    tokens.windows(words.len()).filter(|own| **own == *words).count()
}

/// Whether an update has a `from` of its own.
fn updates_from(tokens: &[String]) -> bool {
    let mut depth = 0;
    tokens.first().is_some_and(|verb| verb == "update")
        && tokens.windows(2).any(|pair| {
            depth += i32::from(pair[1] == "(") - i32::from(pair[1] == ")");
            depth == 0 && pair[1] == "from" && pair[0] != "distinct"
        })
}

fn has_new_clause(sql: &str) -> bool {
    let all = tokens(sql);
    let is_new_call = |place: usize| {
        let names_table = all[..place].last().is_some_and(|last| ["into", ".", "as"].contains(&last.as_str()));
        all[place + 1] == "("
            && all[place].starts_with(is_in_word)
            && !names_table
            && !CALLS_OF_5.split(' ').any(|known| known == all[place])
    };
    let is_decimal = |pair: &[String]| pair[0].parse::<u64>().is_ok() && pair[1] == ".";
    CLAUSES_OF_6.iter().any(|phrase| count(&all, phrase) > 0)
        || (0..all.len().saturating_sub(1)).any(is_new_call)
        || all.windows(2).any(is_decimal)
        || count(&all, ": : interval") > count(&all, "' : : interval")
        || updates_from(&all)
        || has_fixed_time(sql)
}

/// A date with a time of day. A date alone can be the value of a `date` column, which format 5 has.
fn is_fixed_time(text: &str) -> bool {
    text.contains(':') && text.get(..10).is_some_and(|date| date.parse::<Date>().is_ok())
}

fn has_fixed_time(sql: &str) -> bool {
    sql.split('\'').skip(1).step_by(2).any(is_fixed_time)
}

fn has_new_definition(sql: &str) -> bool {
    let all = tokens(sql);
    DEFINITIONS_OF_6.iter().any(|phrase| count(&all, phrase) > 0)
        || count(&all, "create table") > count(&all, "primary key")
        || has_fixed_time(sql)
}

fn has_new_step(steps: &str) -> bool {
    let body = syntax::parse(steps, 0).unwrap_or_default();
    syntax::flatten(&body).into_iter().filter_map(syntax::Item::request).any(|own| {
        matches!(own.form, syntax::Form::Command)
            && (COMMANDS_OF_6.contains(&own.verb().as_str()) || own.is_sql() && has_new_clause(&own.text.text))
    })
}

/// The oldest version whose programs understand the text of a field.
pub(crate) fn format_of_text(field: &str, text: &str) -> u64 {
    let is_newer = match field {
        "tables" => text.chars().count() > LONGEST_TABLES_OF_5 || has_new_definition(text),
        "steps" => has_new_step(text),
        "always" | "eventually" => has_new_clause(text),
        "with" => is_fixed_time(text),
        _ => false,
    };
    if is_newer { 6 } else { 1 }
}
