//! The commands as scripts use them: `commands.txt` lists calls with their exit codes and, below a call that prints JSON, the
//! keys of its document. `[]` stands for the elements of a list. Later code does not change that file.

use serde_json::Value;

use super::support::Folder;
use super::sweep;

const CALLS: &str = include_str!("commands.txt");

struct Call {
    args: Vec<String>,
    /// The file on standard input.
    stdin: Option<String>,
    code: i32,
    keys: Vec<&'static str>,
}

/// A blank line ends a scenario, whose calls share a folder.
fn scenarios(text: &'static str) -> Vec<Vec<Call>> {
    let mut all = vec![Vec::new()];
    for line in text.lines() {
        let calls = all.last_mut().unwrap();
        if line.is_empty() {
            all.push(Vec::new());
        } else if let Some(line) = line.strip_prefix("$ ") {
            let (args, stdin) =
                line.split_once(" < ").map_or((line, None), |(args, file)| (args, Some(file.to_owned())));
            calls.push(Call { args: words(args), stdin, code: 0, keys: Vec::new() });
        } else if let Some(code) = line.strip_prefix("exit ") {
            calls.last_mut().unwrap().code = code.parse().unwrap();
        } else if let Some(keys) = line.strip_prefix(' ') {
            calls.last_mut().unwrap().keys.extend(keys.split(' '));
        }
    }
    all
}

/// The words of a line; double quotes hold one together.
fn words(line: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    for (i, part) in line.split('"').enumerate() {
        let mut pieces = if i % 2 == 0 { part.split(' ').collect() } else { vec![part] }.into_iter();
        words.last_mut().unwrap().push_str(pieces.next().unwrap());
        words.extend(pieces.map(str::to_owned));
    }
    words
}

/// Whether a document has a key; of a list, whether one of its elements has it.
pub fn has(value: &Value, key: &str) -> bool {
    let (first, rest) = key.split_once('.').map_or((key, None), |(first, rest)| (first, Some(rest)));
    let name = first.trim_end_matches("[]");
    let Some(inner) = value.get(name) else { return false };
    match (inner, rest) {
        (Value::Array(all), Some(rest)) => all.iter().any(|one| has(one, rest)),
        (Value::Array(_), None) => name != first,
        (_, None) => name == first,
        (_, Some(rest)) => has(inner, rest),
    }
}

#[test]
fn commands_keep_their_flags_exit_codes_and_keys() {
    replay(CALLS, Folder::new);
}

/// Runs the calls of a script, each scenario in a new folder.
pub fn replay(text: &'static str, new_folder: fn() -> Folder) {
    let mut wrong = Vec::new();
    for scenario in sweep::sample(scenarios(text), 3) {
        let folder = new_folder();
        for call in scenario {
            let ran = folder.run(&call.args, &call.stdin.map_or_else(String::new, |file| folder.read(&file)));
            let (line, err) = (call.args.join(" "), String::from_utf8_lossy(&ran.stderr));
            if ran.status.code() != Some(call.code) {
                wrong.push(format!("{line}: {}, not {}\n{err}", ran.status, call.code));
            }
            // A flag that is unknown ends with 2, as a wrong value does.
            if err.contains("unexpected argument") && !line.contains("--no-such-flag") {
                wrong.push(format!("{line}: {err}"));
            }
            let document = serde_json::from_slice(&ran.stdout).unwrap_or(Value::Null);
            wrong.extend(call.keys.iter().filter(|key| !has(&document, key)).map(|key| format!("{line}: no {key}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn findings_annotate_a_workflow() {
    let folder = Folder::new();
    let ran = folder.run(&words("check two-copies.brief.toml --format github"), "");
    let out = String::from_utf8(ran.stdout).unwrap();
    assert!(!out.is_empty());
    for line in out.lines() {
        let kind = ["::error ", "::warning ", "::notice "].iter().find_map(|kind| line.strip_prefix(kind));
        assert!(kind.is_some_and(|rest| rest.starts_with("file=two-copies.brief.toml,")), "{line}");
    }
    assert!(out.contains(",title=RTY-04/call.web-store::"), "{out}");
}
