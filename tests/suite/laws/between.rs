//! The answer for a changed brief differs as the change demands.

use serde_json::Value;

use super::design::Design;
use super::{Answer, Trial, good, holds, text, texts};
use crate::page::{document_of, without_markers};

/// Each name with an ordinary word of the document in its place.
const WORDS: [(&str, &str); 6] = [
    ("front", "clients"),
    ("orders", "primary"),
    ("maindb", "reads"),
    ("hotset", "store"),
    ("jobs", "writes"),
    ("ranker", "requests"),
];

fn renamed(text: &str) -> String {
    WORDS.iter().fold(text.to_owned(), |text, (name, word)| text.replace(name, word))
}

/// The words of the prose and the tables of a document, whose columns and diagrams depend on the length of names.
fn words(document: &str) -> Vec<String> {
    let document = without_markers(document.splitn(3, "---\n").last().unwrap());
    let prose = document.split("```").step_by(2).collect::<Vec<_>>().join(" ");
    let mut all: Vec<String> =
        prose.split_whitespace().filter(|word| !word.starts_with("--")).map(str::to_owned).collect();
    // Equal rows are listed by name.
    all.sort();
    all
}

#[test]
fn names_that_are_ordinary_words_change_nothing_else() {
    holds(40, |answer, trial| {
        let brief = answer.design.text();
        let document = document_of(&brief);
        let pieces = document.split('`').enumerate();
        // Code has an odd place, also between three backticks.
        let pieces = pieces.map(|(place, piece)| if place % 2 == 1 { renamed(piece) } else { piece.to_owned() });
        let expected = words(&pieces.collect::<Vec<_>>().join("`"));
        let found = words(&document_of(&renamed(&brief)));
        trial.expect(expected == found, || format!("{:?}", expected.iter().zip(&found).find(|(a, b)| a != b)));
    });
}

#[test]
fn calls_that_have_the_names_of_their_callees_change_no_word() {
    holds(40, |answer, trial| {
        let brief = answer.design.text();
        let (mut alike, mut taken) = (brief.clone(), Vec::new());
        for call in answer.design.entities("call") {
            let callee = answer.design.get(&format!("{call}.to")).unwrap().trim_matches('\'');
            if !taken.contains(&callee) && !brief.contains(&format!("'{}'", &call["call.".len()..])) {
                alike = alike.replace(&format!("{call}."), &format!("call.{callee}."));
                taken.push(callee);
            }
        }
        let (expected, found) = (words(&document_of(&brief)), words(&document_of(&alike)));
        trial.expect(expected == found, || format!("{:?}", expected.iter().zip(&found).find(|(a, b)| a != b)));
    });
}

#[test]
fn every_link_within_a_document_has_its_heading() {
    holds(40, |answer, trial| {
        let document = document_of(&answer.design.text());
        let headings = document.lines().filter_map(|line| line.strip_prefix('#'));
        let anchors: Vec<String> =
            headings.map(|line| line.trim_start_matches(['#', ' ']).to_lowercase().replace(' ', "-")).collect();
        for link in document.split("](#").skip(1) {
            let anchor = link.split(')').next().unwrap();
            trial.expect(anchors.iter().any(|own| own == anchor), || format!("no heading for #{anchor}"));
        }
    });
}

/// Expects the same states of the promises and the same good requests, in the rows that `is_compared` accepts.
fn expect_alike(old: &Answer, new: &Answer, is_compared: fn(&Value) -> bool, trial: &mut Trial) {
    for row in old.list("failures").iter().filter(|row| is_compared(row)) {
        let Some((before, after)) = good(row).zip(new.row(text(&row["id"])).and_then(good)) else { continue };
        trial.expect((before[0] - after[0]).abs() < 0.02, || format!("{row} becomes {after:?}"));
    }
    for promise in old.list("promises").iter().filter(|promise| promise["state"] != "open") {
        let state = new.state(text(&promise["id"]));
        trial.expect(state == promise["state"].as_str(), || format!("{promise} becomes {state:?}"));
    }
}

#[test]
fn the_order_of_facts_changes_no_verdict_and_that_of_regions_only_rows_that_say_so() {
    holds(40, |answer, trial| {
        expect_alike(answer, &Answer::of(answer.design.clone().reversed()), |_| true, trial);
        let is_placed = |row: &Value| {
            text(&row["id"]).contains("/region.")
                && texts(&row["assumed"]).iter().all(|path| !path.ends_with("placement"))
        };
        expect_alike(answer, &Answer::of(answer.design.clone().with_us_first()), is_placed, trial);
    });
}

#[test]
fn more_capacity_or_less_load_makes_nothing_worse() {
    holds(40, |answer, trial| {
        let design = || answer.design.clone();
        for better in [design().times(2.0, &["capacity", "instance_capacity"]), design().times(0.5, &["rate_peak"])] {
            let better = Answer::of(better);
            for promise in better.list("promises").iter().filter(|promise| promise["state"] == "broken") {
                trial.expect(answer.state(text(&promise["id"])) != Some("kept"), || format!("with more, {promise}"));
            }
            for row in better.list("failures").iter().filter(|_| answer.serves_its_peak()) {
                let Some(([_, most], [least, _])) = good(row).zip(answer.row(text(&row["id"])).and_then(good)) else {
                    continue;
                };
                trial.expect(most >= least - 0.01, || format!("{least} are good, and with more: {row}"));
            }
        }
    });
}

#[test]
fn ordinary_values_for_what_is_left_out_break_no_kept_promise() {
    holds(40, |answer, trial| {
        let mut design = answer.design.clone();
        for call in answer.design.entities("call") {
            for (field, value) in [("attempts", "1"), ("timeout", "'1s'")] {
                if design.get(&format!("{call}.{field}")).is_none() {
                    design = design.with(&format!("{call}.{field}"), value);
                }
            }
        }
        let stated = Answer::of(design);
        for promise in answer.list("promises").iter().filter(|promise| promise["state"] == "kept") {
            trial.expect(stated.state(text(&promise["id"])) != Some("broken"), || format!("no longer {promise}"));
        }
    });
}

#[test]
fn no_finding_and_no_row_prints_a_load_that_is_only_a_default() {
    holds(20, |answer, trial| {
        let mut unrated = answer.design.clone();
        for workload in answer.design.entities("workload") {
            unrated = unrated.without(&format!("{workload}.rate_peak"));
        }
        let unrated = Answer::of(unrated);
        for item in ["findings", "failures", "promises"].into_iter().flat_map(|list| unrated.list(list)) {
            let words = ["text", "users", "because", "evidence"].map(|key| text(&item[key])).join(" ");
            let is_invented = ["10000/s", "10,000/s", "10000 requests/s"].iter().any(|rate| words.contains(rate));
            trial.expect(!is_invented, || words.clone());
        }
        for finding in answer.list("findings").iter().filter(|finding| text(&finding["text"]).contains("from 60%")) {
            let capacity = format!("{}.instance_capacity", text(&finding["entities"][0]));
            trial.expect(answer.design.get(&capacity).is_some(), || finding.to_string());
        }
    });
}

#[test]
fn plenty_of_threads_and_connections_help_where_their_lack_is_the_cause() {
    holds(80, |answer, trial| {
        let is_blamed = |row: &&Value| row["cause"]["lacks"] == "concurrency" && answer.serves_its_peak();
        let blamed: Vec<&Value> = answer.list("failures").iter().filter(is_blamed).collect();
        if blamed.is_empty() {
            return;
        }
        let mut plenty = answer.design.clone().times(1000.0, &["max_concurrency"]);
        for limit in answer.design.entities("limit") {
            plenty = plenty.with(&format!("{limit}.limit"), 200_000);
        }
        let plenty = Answer::of(plenty);
        for row in blamed {
            let Some((before, after)) = good(row).zip(plenty.row(text(&row["id"])).and_then(good)) else { continue };
            trial.expect(after[1] > before[0] || after[0] > before[0], || format!("{row} stays at {after:?}"));
        }
    });
}

/// The design after the edits of a fix; `None` if it has none, or one that a path cannot express.
fn fixed(design: &Design, fix: &Value) -> Option<Design> {
    let mut design = design.clone();
    let edits = fix["edits"].as_array()?;
    for edit in edits {
        let path = text(&edit["path"]);
        design = match text(&edit["op"]) {
            "unset" => design.without(path),
            "set" if !edit["value"].is_object() => design.without(path).with(path, &edit["value"]),
            _ => return None,
        };
    }
    if edits.is_empty() { None } else { Some(design) }
}

fn differs(old: &Value, new: Option<&Value>) -> bool {
    new.is_none_or(|new| ["users", "because", "data", "good", "tolerated"].iter().any(|key| old[key] != new[key]))
}

#[test]
fn the_fix_of_a_risk_removes_it_and_changes_each_row_that_cites_it() {
    holds(60, |answer, trial| {
        for risk in answer.list("findings").iter().filter(|finding| finding["proven"] == true) {
            let citing: Vec<&Value> = answer.list("failures").iter().filter(|row| row["risk"] == risk["key"]).collect();
            let fix = &risk["fixes"][0];
            // Such a fix accepts the harm.
            if citing.is_empty() || fix["touches"] == "promise" {
                continue;
            }
            let Some(after) = fixed(&answer.design, fix).map(Answer::of) else { continue };
            let remains = after.finding(&risk["key"]).is_some_and(|own| own["grade"] == risk["grade"]);
            trial.expect(!remains || text(&fix["text"]).contains("not enough"), || format!("{} remains", risk["key"]));
            for row in citing {
                let is_changed = differs(row, after.row(text(&row["id"])));
                trial.expect(is_changed, || format!("\"{}\" of {} leaves {row}", text(&fix["text"]), risk["key"]));
            }
        }
    });
}

/// Two ordinary values of a field that a row assumes.
fn two_values(design: &Design, path: &str) -> [String; 2] {
    let (entity, field) = path.rsplit_once('.').unwrap();
    let copies = design.get(&format!("{entity}.n")).map_or(3, |n| n.parse().unwrap());
    let other =
        if design.get("region.us.zones").is_some() { ["us/b", "us/c", "us/a"] } else { ["eu/b", "eu/c", "eu/a"] };
    match field {
        "placement" => [["eu/a", "eu/b", "eu/c"], other].map(|zones| format!("{:?}", &zones[..copies])),
        "hit_ratio" => ["0.1", "0.95"].map(String::from),
        "attempts" => ["1", "3"].map(String::from),
        "backoff" => ["{ kind = 'none' }", "{ kind = 'fixed', base = '1s', jitter = 'none' }"].map(String::from),
        "timeout" => ["'20ms'", "'30s'"].map(String::from),
        "max_pending" => ["0", "1000"].map(String::from),
        _ => panic!("no values for {path}"),
    }
}

#[test]
fn a_row_that_depends_on_a_value_differs_for_two_values() {
    holds(40, |answer, trial| {
        let mut tried = Vec::new();
        for path in answer.list("failures").iter().flat_map(|row| texts(&row["assumed"])) {
            if tried.contains(&path) {
                continue;
            }
            tried.push(path);
            let [one, other] =
                two_values(&answer.design, path).map(|value| Answer::of(answer.design.clone().with(path, value)));
            let mut rows = answer.list("failures").iter().filter(|row| texts(&row["assumed"]).contains(&path));
            let is_changed = |id: &str| one.row(id).is_none_or(|row| differs(row, other.row(id)));
            trial.expect(rows.any(|row| texts(&row["ids"]).into_iter().any(is_changed)), || {
                format!("no row depends on {path}")
            });
        }
    });
}
