//! The document as the argument of its author: recommendation, ranked risks, changes, goals and dismissals.

mod dismissals;
mod misleading;
mod properties;
mod saying_less;
mod screens;

use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};
use crate::page::document_of;

/// Two ranked risks, one calculated risk on `mail`, and a dismissed one on the timeout of `charge`.
pub const RECEIPTS: &str = include_str!("../../data/effects/decisions.brief.toml");

const FILE: &str = "a.brief.toml";

fn folder(brief: &str) -> Sandbox {
    let folder = Sandbox::new();
    folder.write(FILE, brief);
    folder
}

#[track_caller]
fn changed(old: &str, new: &str) -> String {
    assert!(RECEIPTS.contains(old), "{old}");
    RECEIPTS.replace(old, new)
}

/// The first line of each numbered risk.
fn risks(document: &str) -> Vec<&str> {
    let is_numbered = |line: &&str| line.split_once(". ").is_some_and(|(number, _)| number.parse::<u32>().is_ok());
    document.lines().filter(is_numbered).collect()
}

#[test]
fn the_recommendation_opens_the_document_and_the_risks_of_the_author_come_first() {
    let document = document_of(RECEIPTS);
    assert!(
        document.starts_with("# Receipts\n\n**Not ready.** Queue the receipts first.\n\nRisk 3 has no decision yet.\n")
    );
    assert_eq!(
        risks(&document)[..2],
        [
            "1. **Payments wait for a thread.** The queue in front of the pool is unbounded. Threads for provider calls: \
             90 threads at the peak, against 80 threads.",
            "2. **We promise more than the provider does.** `available`: the objective is 99.95%, but every request needs \
             `provider`, which promises only 99.9%: 21.6 min too much downtime per 30 days from `provider` alone.",
        ]
    );
    assert!(risks(&document)[2].starts_with("3. **The peak load overloads `mail`.**"), "{document}");
    assert_eq!(risks(&document).len(), 3);
    assert_has(&document, &["*Fix:* Raise the pool to 40 threads.", "*Accepted:* The contract excludes its outages."]);
    assert_lacks(&document, &["higher SLA", "Requests enter at"]);
}

#[test]
fn the_order_of_the_file_is_the_rank() {
    let (first, second) = (RECEIPTS.find("[risk.threads]").unwrap(), RECEIPTS.find("[risk.promise]").unwrap());
    let moved = format!("{}{}\n{}", &RECEIPTS[..first], &RECEIPTS[second..], &RECEIPTS[first..second]);
    let document = document_of(&moved);
    assert!(risks(&document)[1].starts_with("2. **Payments wait for a thread.**"), "{document}");
    assert_has(&document, &["**113% at the peak** (risk 2)", "| Raise the pool to 40 threads | Risk 2 |"]);
}

#[test]
fn a_change_replaces_the_suggested_fix_in_the_document_and_in_check() {
    let own = "[risk.mail]\nheadline = 'Receipts are lost.'\nfindings = ['OVL-02/service.mail']\n";
    let undecided = format!("{RECEIPTS}{own}");
    assert_has(&document_of(&undecided), &["3. **Receipts are lost.**", "*Fix:* agree on a limit of 86/s"]);
    let decided = format!("{undecided}[change.queue]\nafter = 'Queue them in `outbox`'\nfor = ['mail']\n");
    let document = document_of(&decided);
    assert_has(&document, &["*Fix:* Queue them in `outbox`.", "| Queue them in `outbox` | Risk 3 |"]);
    assert_lacks(&document, &["86/s", "no decision yet"]);
    let checked = folder(&decided).run(&["check", FILE]).no();
    assert_has(&checked, &["error risk 3: Receipts are lost.", "fix: Queue them in `outbox`"]);
    assert_lacks(&checked, &["86/s"]);
    for flags in [&["--all"][..], &["--format", "github"], &["--format", "sarif"], &["--format", "junit"]] {
        let command = [&["check", FILE], flags].concat();
        assert_has(&folder(&undecided).run(&command).no(), &["a limit of 86/s"]);
        let checked = folder(&decided).run(&command).no();
        assert_has(&checked, &["fix: Queue them in `outbox`"]);
        assert_lacks(&checked, &["a limit of 86/s"]);
    }
}

#[test]
fn fix_leaves_a_risk_with_a_decision_alone_unless_its_rule_is_named() {
    let plain = &RECEIPTS[..RECEIPTS.find("[[dismissal]]").unwrap()];
    let undecided = format!("{plain}[risk.wait]\nheadline = 'Payers wait.'\nfindings = ['DDL-01']\n");
    let changes_timeout = |brief: &str, command: &[&str]| folder(brief).run(command).out.contains("fixed DDL-01");
    assert!(changes_timeout(&undecided, &["fix", FILE]));
    for decision in ["accepted = 'It is rare.'", "mitigation = 'A proxy ends it.'", "[change.cut]\nfor = ['wait']"] {
        let decided = format!("{undecided}{decision}\n");
        assert!(!changes_timeout(&decided, &["fix", FILE]), "{decision}");
        assert!(changes_timeout(&decided, &["fix", FILE, "--rule", "DDL-01"]), "{decision}");
    }
}

#[test]
fn a_change_that_is_too_small_is_not_reported_as_a_cure() {
    let document = document_of(&changed("pool = \"40 threads\"", "pool = \"21 threads\""));
    assert_has(
        &document,
        &[
            "**The changes are not enough for risk 1.**",
            "**That is not enough:** 90 threads at the peak, against 84 threads.",
            "(risk 1) | **Broken**: 90 threads at the peak, against 84 threads |",
        ],
    );
}

#[test]
fn a_risk_whose_checks_hold_is_settled_and_stays() {
    let document = document_of(&changed("pool = \"20 threads\"", "pool = \"30 threads\""));
    assert_has(
        &document,
        &[
            "1. **Payments wait for a thread.**",
            "*Settled:*",
            "| No payment waits | Kept: 90 threads at the peak, against 120 threads",
        ],
    );
}

#[test]
fn a_goal_has_the_result_of_its_check_or_its_risk_and_replaces_the_calculated_row() {
    let document = document_of(&format!("{RECEIPTS}[goal.kind]\ntext = 'Support is kind'\n"));
    assert_has(
        &document,
        &[
            "| No payment waits | **Broken**: 90 threads at the peak, against 80 threads (risk 1) | Kept: 90 threads at the peak, against 160 threads |",
            "| Payments work | **Broken** (risk 2, accepted) | |",
            "| Support is kind | Not checked | |",
        ],
    );
    assert_lacks(&document, &["| Availability |", "| Peak load |"]);
    assert_has(&document_of(&changed("promises = [\"slo.available\"]", "")), &["| Availability | 99.95%"]);
}

#[test]
fn a_kept_goal_names_the_value_that_is_not_confirmed() {
    let asked = "[[open_question]]\npath = 'values.pool'\ntext = 'Is the pool that large?'\n";
    let document = document_of(&(changed("pool = \"20 threads\"", "pool = \"30 threads\"") + asked));
    assert_has(&document, &["Kept: 90 threads at the peak, against 120 threads, provided that `pool` is 30 threads"]);
}

#[test]
fn a_phase_names_the_fixes_that_it_needs_and_a_test_has_its_pass_mark() {
    let brief =
        changed("for = [\"threads\"]", "for = [\"threads\"]\nphase = \"half\"") + "[phase.half]\nshare = '50%'\n";
    assert_has(
        &document_of(&brief),
        &[
            "| `half` | 50% | The fix of risk 1 |",
            "| Replay the peak | Risk 1 | Threads for provider calls: at most 160 threads (calculated: 90 threads) |",
            "| Reproduce risk 2 | Risk 2 | Its outages are not counted |",
        ],
    );
}

#[test]
fn an_open_point_that_a_risk_stands_for_is_not_asked() {
    let stated = include_str!("../../../examples/statements.brief.toml").replace("idempotency.mode = \"none\"", "");
    assert_lacks(&document_of(&stated), &["Is a repeated call"]);
    assert_has(&document_of(&stated.replace("findings = [\"IDM-08/call.send\"]", "")), &["Is a repeated call"]);
}

#[test]
fn a_rollout_that_waits_for_no_fix_says_so() {
    assert_has(
        &document_of(&format!("{RECEIPTS}[phase.half]\nshare = '50%'\n")),
        &["**No phase is named for the fix of risk 1.**"],
    );
}

#[test]
fn a_name_that_means_nothing_gets_its_line_and_the_nearest_id() {
    for (old, new, nearest) in [
        ("checks = [\"threads\"]\ntest", "checks = [\"thread\"]\ntest", "`threads`"),
        ("for = [\"threads\"]", "for = [\"treads\"]", "`threads`"),
        ("risk = \"promise\"", "risk = \"promises\"", "`promise`"),
        ("[\"SLO-02\"]", "[\"SLO-02/slo.availible\"]", "`SLO-02/slo.available`"),
        ("[\"slo.available\"]", "[\"slo.availible\"]", "`slo.available`"),
        ("call.charge+workload.payments", "call.charge+workload.payment", "`DDL-01/call.charge+workload.payments`"),
    ] {
        let brief = changed(old, new);
        let line = brief[..brief.find(new).unwrap()].matches('\n').count() + 1;
        let ran = folder(&brief).run(&["check", FILE]);
        let said = format!("{}{}", ran.out, ran.err).split_whitespace().collect::<Vec<_>>().join(" ");
        assert_has(&said, &[&format!("{FILE}:{line}:"), &format!("did you mean {nearest}")]);
    }
}

#[test]
fn the_words_of_the_author_stay_text() {
    let hostile = "a | b <b>c</b> `d [e](javascript:f) <!-- /dsbench -->";
    let mut brief = RECEIPTS.to_owned();
    for text in
        ["Payments wait for a thread.", "The contract excludes its outages.", "Replay the peak", "No payment waits"]
    {
        brief = brief.replace(text, hostile);
    }
    brief = brief.replace("Raise the pool", hostile).replace("Queue the receipts first.", hostile);
    brief += "[dataset.log]\npartitioning = { shards = 4, shard_key = ['a` <b>c</b> `d'] }\n";
    let folder = folder(&brief);
    folder.run(&["export", FILE]).ok();
    folder.run(&["export", FILE, "--check"]).ok();
    let document = crate::page::without_markers(dsbench::export::unwrapped(&folder.read("docs/a.md")));
    assert_has(&document, &["4 shards by `a' <b>c</b> 'd`"]);
    for event in pulldown_cmark::Parser::new_ext(&document, pulldown_cmark::Options::ENABLE_TABLES) {
        match event {
            pulldown_cmark::Event::Html(html) | pulldown_cmark::Event::InlineHtml(html) => {
                panic!("{html} in {document}")
            }
            pulldown_cmark::Event::Start(pulldown_cmark::Tag::Link { dest_url, .. }) => {
                assert!(!dest_url.contains("script"));
            }
            _ => {}
        }
    }
}
