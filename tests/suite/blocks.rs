//! A document belongs to its author: an export changes only its blocks, and loses nothing.

use dsbench::api;
use dsbench::brief::Value;
use pulldown_cmark::{Event, Parser};

use crate::cli_support::{Ran, Sandbox};
use crate::support::random::{Dice, NASTY};

const BRIEF: &str = r#"schema = 5
[brief]
title = "Shop"
[workload.buy]
entry_service = "shop"
rate_peak = "100/s"
[service.shop]
[service.orders]
datasets = ["ledger"]
[call.shop-orders]
from = "shop"
to = "orders"
timeout = "300ms"
attempts = 1
[dataset.ledger]
rpo = "0s"
replication = { scheme = "consensus_raft", voters = 3 }
"#;
const DOCUMENT: &str = "docs/shop.md";
const STATUS: &str = "<!-- dsbench: status -->\n<!-- /dsbench -->\n";

fn folder() -> Sandbox {
    let folder = Sandbox::new();
    folder.write("shop.brief.toml", BRIEF);
    folder
}

fn export(folder: &Sandbox, flags: &str) -> Ran {
    folder.run(&["export", "shop.brief.toml"].into_iter().chain(flags.split_whitespace()).collect::<Vec<_>>())
}

fn slow_down(folder: &Sandbox) {
    folder.write("shop.brief.toml", &BRIEF.replace("300ms", "450ms"));
}

/// Text of an author, some of which looks like a marker.
const OWN: [&str; 8] = [
    "## Why  \n\nTrailing spaces stay.\t\n",
    "```markdown\n<!-- dsbench: no-such-block -->\n```\n",
    "Write `<!-- /dsbench -->` at the end.\n",
    "Code:\n\n    <!-- dsbench: indented -->\n",
    "<details>\n<summary>Größe 日本語</summary>\n</details>\n",
    "* one\n\n\n\n+ two\n",
    "<!-- a comment about dsbench -->\n",
    "|a|b|\n|-|-|\n",
];

/// The text before a block with its opening marker, its closing marker, and the text behind that.
const BLOCKS: [(&str, &str, &str); 7] = [
    ("<!-- dsbench: timeouts call.shop-orders -->", "\n<!-- /dsbench", " -->\n"),
    ("<!--dsbench: Promises-->", "<!-- /dsbench", " -->\n"),
    ("- item\n\n  <!-- dsbench: diagram -->", "\n  <!-- /dsbench", " -->\n"),
    ("> <!-- dsbench: numbers call.shop-orders -->", "\n> <!-- /dsbench", " -->\n"),
    ("{/* dsbench: status */}", "\n{/* /dsbench", " */}\n"),
    ("[//]: # (dsbench: replication dataset.ledger)", "\n[//]: # (/dsbench", ")\n"),
    ("It waits <!-- dsbench: call.shop-orders.timeout -->", "?<!-- /dsbench", " --> at most.\n"),
];

#[test]
fn no_byte_outside_the_blocks_changes_and_a_second_export_changes_nothing() {
    for seed in 0..24 {
        let (mut dice, folder) = (Dice::new(2 * seed + 1), folder());
        let mut outside = vec![(*dice.pick(&["", "\u{feff}", "---\nnote: <!-- dsbench: x -->\n---\n"])).to_owned()];
        let mut text = outside[0].clone();
        for (before, inside, after) in [*dice.pick(&BLOCKS), BLOCKS[0], *dice.pick(&BLOCKS), *dice.pick(&BLOCKS)] {
            let before = format!("\n{}\n{before}", dice.pick(&OWN));
            text.extend([&before, inside, after]);
            outside.last_mut().unwrap().push_str(&before);
            outside.push(after.to_owned());
        }
        let line_end = *dice.pick(&["\n", "\r\n"]);
        folder.write("rfc.md", &text.replace('\n', line_end));
        for timeout in ["300 ms", "450 ms"] {
            let ran = export(&folder, "--into rfc.md");
            let now = folder.read("rfc.md");
            assert!(ran.code == 0 && now.contains(timeout), "{}{now}", ran.err);
            assert_eq!(now.matches('\n').count(), now.matches(line_end).count());
            let mut rest = now.as_str();
            for (i, own) in outside.iter().enumerate() {
                if i > 0 {
                    rest = &rest.split_once("/dsbench ").unwrap().1["01234567".len()..];
                }
                rest = rest.strip_prefix(&own.replace('\n', line_end)).unwrap_or_else(|| panic!("{own:?} in {now}"));
            }
            assert_eq!(rest, "");
            assert_eq!(export(&folder, "--into rfc.md").out, "unchanged rfc.md\n", "{now}");
            slow_down(&folder);
        }
    }
}

/// Markdown that could end a block, or hide its end.
const BREAKING: [&str; 12] = [
    "<!-- /dsbench -->",
    "{/* /dsbench */}",
    "[//]: # (/dsbench)",
    "<!-- dsbench: status -->",
    "~~~~",
    "`",
    "<pre>",
    "- ",
    "    ",
    "<<<<<<< HEAD",
    "\r",
    "---",
];

#[test]
fn every_stated_text_arrives_and_none_can_end_a_block() {
    let comments = |document: &str| {
        let html = Parser::new(document).filter(|event| matches!(event, Event::Html(_) | Event::InlineHtml(_)));
        html.count()
    };
    let markers = comments(&api::export(&api::read(BRIEF).unwrap(), "shop").unwrap()[0].text);
    for seed in 0..40 {
        let (mut dice, mut words) = (Dice::new(2 * seed + 1), Vec::new());
        let mut text = || {
            let mut text = String::new();
            for _ in 0..4 {
                words.push(format!("word{}x", words.len()));
                let piece = if dice.one_in(3) { dice.pick(NASTY) } else { dice.pick(&BREAKING) };
                text.extend([
                    piece,
                    *dice.pick(&[" ", "\n", "\n\n"]),
                    words.last().unwrap(),
                    *dice.pick(&[" ", "\n", "\n\n"]),
                ]);
            }
            Value::from(text)
        };
        let head =
            ["problem", "purpose", "alternatives", "risks"].map(|field| format!("{field} = {}\n", text())).concat();
        let mut brief = BRIEF.replace("[workload", &format!("{head}[workload"));
        for i in 0..4 {
            brief += &format!("[risk.r{i}]\ntext = {}\nmitigation = {}\ndetection = {}\n", text(), text(), text());
            brief += &format!("[[option]]\nname = 'o{i}'\nbecause = {}\n", text());
        }
        let folder = folder();
        folder.write("shop.brief.toml", &brief);
        export(&folder, "").ok();
        let document = folder.read(DOCUMENT);
        assert!(words.iter().all(|word| document.contains(word)), "{document}");
        assert_eq!(comments(&document), markers, "{document}");
        assert!(!document.contains(|c: char| c.is_control() && !"\n\t".contains(c)));
        folder.write(DOCUMENT, &format!("{document}\nMine.\n"));
        assert_eq!(export(&folder, "--check").ok(), "docs/shop.md: up to date\n");
    }
}

#[test]
fn every_goal_rollback_and_backup_appears() {
    let mut brief = format!("{BRIEF}backup = {{ kind = 'snapshot', interval = '6h' }}\n");
    for i in 1..=10 {
        brief += &format!("[goal.g{i}]\ntext = 'goal{i}x'\n[change.c{i}]\nrollback = 'revert{i}x'\n");
        brief += &format!("[phase.p{i}]\norder = {i}\nrollback.how = 'flag{i}x'\n");
    }
    let document = api::export(&api::read(&brief).unwrap(), "shop").unwrap().remove(0).text;
    for word in (1..=10).flat_map(|i| ["goal", "revert", "flag"].map(|word| format!("{word}{i}x"))) {
        assert!(document.contains(&word), "{word}: {document}");
    }
    assert!(document.contains("`ledger` gets a snapshot every 6 hours."), "{document}");
}

#[test]
fn an_exported_document_keeps_added_text_and_a_check_prints_old_and_new() {
    let folder = folder();
    export(&folder, "").ok();
    let own = "## Why\n\nWe wait <!-- dsbench: D24/call.shop-orders#worst --><!-- /dsbench -->.\n\n## 2 Design";
    folder.write(DOCUMENT, &folder.read(DOCUMENT).replace("## 2 Design", own));
    export(&folder, "").ok();
    export(&folder, "--check").ok();
    slow_down(&folder);
    let out = export(&folder, "--check").no();
    assert!(out.contains("`D24/call.shop-orders#worst` is out of date\n  - 300 ms\n  + 450 ms\n"), "{out}");
    export(&folder, "--force").ok();
    assert!(folder.read(DOCUMENT).contains("## Why\n\nWe wait <!-- dsbench: D24/call.shop-orders#worst -->450 ms<!--"));
    assert!(!folder.exists("docs/shop.md.bak"));
    assert!(folder.run(&["review", DOCUMENT, "--json"]).json()["changed"].is_null());
}

#[test]
fn an_edited_block_is_named_and_replaced_only_by_force_with_a_backup() {
    let folder = folder();
    export(&folder, "").ok();
    let edited = folder.read(DOCUMENT).replace("**Goals.**", "**Goals.** Mine inside.") + "\nMine outside.\n";
    folder.write(DOCUMENT, &edited);
    let line = edited.lines().position(|line| line.contains("dsbench: goals")).unwrap() + 1;
    let err = export(&folder, "").wrong();
    assert!(
        err.contains(&format!("docs/shop.md:{line}: the block `goals` was edited"))
            && err.contains("delete the two markers"),
        "{err}"
    );
    assert_eq!(folder.read(DOCUMENT), edited);
    assert_eq!(export(&folder, "--force").code, 0);
    assert_eq!(folder.read(DOCUMENT), edited.replace(" Mine inside.", ""));
    assert_eq!(folder.read("docs/shop.md.bak"), edited);
    folder.write(DOCUMENT, "No markers.\n");
    assert_eq!(export(&folder, "--force").code, 0);
    assert_eq!(folder.read("docs/shop.md.2.bak"), "No markers.\n");
}

#[test]
fn a_fault_in_the_markers_has_its_line_and_its_repair_and_nothing_is_written() {
    for (text, repair) in [
        ("<!-- dsbench: promisses -->\n<!-- /dsbench -->", "did you mean"),
        ("<!-- dsbench: promises -->\nMine.", "Add <!-- /dsbench -->"),
        ("<!-- /dsbench -->", "ends no block"),
        ("<!-- dsbench: goals --><!-- /dsbench: ask first -->", "Move your remark"),
        ("<!-- dsbench: timeouts call.gone -->\n<!-- /dsbench -->", "has no call.gone"),
        ("A <!-- dsbench: D12/dataset.gone --><!-- /dsbench -->", "has no dataset.gone"),
        ("A <!-- dsbench: dataset.ledger.rto --><!-- /dsbench -->", "is not stated"),
        ("A <!-- dsbench: promises --><!-- /dsbench -->", "separate line"),
        ("<<<<<<< HEAD\nA\n=======\nB\n>>>>>>> main", "merge conflict"),
    ] {
        let (folder, text) = (folder(), format!("{STATUS}\n{text}\n\n{STATUS}"));
        folder.write(DOCUMENT, &text);
        let err = export(&folder, "--force").wrong();
        assert!(err.starts_with("docs/shop.md:4: ") && err.contains(repair), "{err}");
        assert!(folder.read(DOCUMENT) == text && !folder.exists("docs/shop/record.md"));
    }
}

#[test]
fn a_missing_status_is_named_and_a_file_without_markers_stays() {
    let folder = folder();
    folder.write("rfc.md", "# Mine\n");
    assert!(export(&folder, "--into rfc.md --force").wrong().contains("has no markers"));
    folder.write("rfc.md", &STATUS.replace("status", "promises"));
    assert!(export(&folder, "--into rfc.md").err.contains("has no block for status"));
    assert!(!folder.exists("docs"));
}

#[cfg(unix)]
#[test]
fn a_write_that_is_cut_off_leaves_the_file_whole() {
    let (folder, text) = (folder(), "Mine.\n\n".repeat(1000) + STATUS);
    folder.write("rfc.md", &text);
    // The limit on the size of files kills the program; with its signal ignored, the write fails as on a full disk.
    for trap in ["", "trap '' XFSZ;"] {
        let script = format!("{trap} ulimit -c 0; ulimit -f 2; exec \"$0\" export shop.brief.toml --into rfc.md");
        let mut shell = std::process::Command::new("sh");
        let ran =
            shell.args(["-c", &script, env!("CARGO_BIN_EXE_dsbench")]).current_dir(folder.path("")).output().unwrap();
        assert!(!ran.status.success());
        assert_eq!(folder.read("rfc.md"), text);
    }
    export(&folder, "--into rfc.md").ok();
}

#[test]
fn a_template_with_variables_gives_a_document_that_is_protected_as_a_whole() {
    let folder = folder();
    folder.write("home/.config/dsbench/templates/page.md.j2", "{{ topics.opening }}\n{% include 'page-2-design.md' %}");
    export(&folder, "").ok();
    let document = folder.read(DOCUMENT);
    assert!(document.contains("# Shop\n") && document.contains("300 ms") && !document.contains("<!--"), "{document}");
    folder.write(DOCUMENT, &format!("{document}Mine.\n"));
    assert!(export(&folder, "").wrong().contains("edited by hand"));
}

#[test]
fn attempts_that_are_not_stated_are_no_fact_in_any_block() {
    let folder = folder();
    let second = "[service.tax]\n[call.shop-tax]\nfrom = \"shop\"\nto = \"tax\"\ntimeout = \"1s\"\n";
    folder.write("shop.brief.toml", &(BRIEF.replace("attempts = 1\n", "") + second));
    export(&folder, "").ok();
    let text = folder.read(DOCUMENT);
    assert!(text.contains("attempts 3 (default)") && text.contains("within 300 ms per attempt"), "{text}");
}
