//! A document belongs to its author: an export changes only its blocks, and loses nothing.

use dsbench::api;
use dsbench::brief::Value;
use pulldown_cmark::{Event, Parser};

use crate::cli_support::{Ran, Sandbox};
use crate::support::random::{Dice, NASTY};
use crate::support::sweep::sample;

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
    for seed in sample(0..24, 6) {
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
    let introduced = api::read(&BRIEF.replace("[workload", "purpose = 'None.'\n[workload")).unwrap();
    let markers = comments(&api::export(&introduced, "shop").unwrap()[0].text);
    for seed in sample(0..40, 6) {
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
    assert!(document.contains("| Snapshot every 6 h |"), "{document}");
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
    let edited = folder.read(DOCUMENT).replace("**CAP stance.**", "**CAP stance.** Mine inside.") + "\nMine outside.\n";
    folder.write(DOCUMENT, &edited);
    let line = edited.lines().position(|line| line.contains("dsbench: architecture")).unwrap() + 1;
    let err = export(&folder, "").wrong();
    assert!(
        err.contains(&format!("docs/shop.md:{line}: the block `architecture` was edited"))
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

/// Ways to add a word, of which Markdown shows only some.
const REMARKS: [&str; 10] = [
    "WORD",
    " WORD",
    " | WORD |",
    " <!-- WORD -->",
    " # WORD",
    "\nWORD: yes",
    "\n\n[WORD]: https://example.com\n",
    "\n\n[ticket]: https://example.com \"WORD\"\n",
    "\n\n[//]: # (WORD)\n",
    "\n\n[^1]: WORD\n",
];

#[test]
fn a_word_that_is_inserted_anywhere_is_kept_or_stops_the_export() {
    let folder = folder();
    folder.write("rfc.md", &BLOCKS.map(|(before, inside, after)| format!("{before}{inside}{after}")).join("\n"));
    export(&folder, "").ok();
    export(&folder, "--into rfc.md").ok();
    let files = [(DOCUMENT, ""), ("docs/shop/record.md", ""), ("rfc.md", "--into rfc.md")];
    let exported = files.map(|(name, _)| folder.read(name));
    slow_down(&folder);
    let mut codes = std::collections::BTreeSet::new();
    for seed in sample(0..400, 16) {
        let mut dice = Dice::new(2 * seed + 1);
        for ((name, _), text) in files.iter().zip(&exported) {
            folder.write(name, text);
        }
        let (name, flags) = *dice.pick(&files);
        let mut text = folder.read(name);
        // Most remarks end a line, and the front matter is too short to be hit by chance.
        let (anywhere, lines) = (dice.one_in(4), if dice.one_in(5) { 7 } else { usize::MAX });
        let places: Vec<usize> = if anywhere {
            text.char_indices().map(|(at, _)| at).collect()
        } else {
            text.match_indices('\n').take(lines).map(|(at, _)| at).collect()
        };
        // The first word is also a hexadecimal number, like a checksum.
        let word = *dice.pick(&["defaced", "finance", "要確認"]);
        text.insert_str(*dice.pick(&places), &dice.pick(&REMARKS).replace("WORD", word));
        let ran = export(folder.write(name, &text), flags);
        let now = folder.read(name);
        assert!(if ran.code == 0 { now.contains(word) } else { now == text }, "seed {seed}: {text}");
        codes.insert(ran.code);
    }
    assert_eq!(Vec::from_iter(codes), [0, 2]);
}

#[test]
fn text_that_markdown_does_not_show_is_an_edit() {
    let folder = folder();
    export(folder.write("rfc.md", &(STATUS.replace("status", "numbers call.shop-orders") + STATUS)), "--into rfc.md")
        .ok();
    let exported = folder.read("rfc.md");
    slow_down(&folder);
    for remark in [" agreed with finance", " ? |", "\n\n[slo]: https://example.com", "\n\n[//]: # (ask first)"] {
        let edited = exported.replacen("|\n\n", &format!("|{remark}\n\n"), 1);
        let err = export(folder.write("rfc.md", &edited), "--into rfc.md").wrong();
        assert!(err.starts_with("rfc.md:1: the block `numbers call.shop-orders` was edited"), "{err}");
    }
}

#[test]
fn another_nesting_is_stale_in_the_brief_and_an_edit_in_the_document() {
    let folder = folder();
    let state = |problem: &str| {
        folder.write("shop.brief.toml", &BRIEF.replace("[workload", &format!("problem = {problem:?}\n[workload")));
    };
    state("- retries\n  - charges");
    export(folder.write("rfc.md", &(STATUS.replace("status", "problem") + STATUS)), "--into rfc.md").ok();
    state("- retries\n- charges");
    export(&folder, "--into rfc.md --check").no();
    export(&folder, "--into rfc.md").ok();
    let nested = folder.read("rfc.md").replace("\n- charges", "\n  - charges");
    let err = export(folder.write("rfc.md", &nested), "--into rfc.md").wrong();
    assert!(err.starts_with("rfc.md:1: the block `problem` was edited"), "{err}");
}

#[test]
fn the_front_matter_keeps_the_keys_and_comments_of_the_author() {
    for (old, new) in [
        ("\nbody:", "\nsidebar_position: 3\nbody:"),
        ("\nbody:", "\nsource: https://example.com/rfc\nbody:"),
        ("\nbody:", " # signed\nbody:"),
        ("\nbrief:", " # see git\nbrief:"),
    ] {
        let folder = folder();
        export(&folder, "").ok();
        slow_down(folder.write(DOCUMENT, &folder.read(DOCUMENT).replacen(old, new, 1)));
        export(&folder, "").ok();
        let document = folder.read(DOCUMENT);
        assert!(document.contains(new) && document.contains("450 ms"), "{document}");
        assert!(folder.run(&["review", DOCUMENT, "--json"]).json()["changed"].is_null());
    }
}

#[test]
fn a_sign_or_a_remark_beside_a_value_is_an_edit() {
    let folder = folder();
    assert_eq!(export(folder.write("rfc.md", VALUE), "--into rfc.md").code, 0);
    let with_sign = folder.read("rfc.md").replacen("-->", "-->>", 1);
    slow_down(&folder);
    let remarks =
        ["1 s (ask first)", "1s[^why]", "[TBD](x.md)", "先问一下支付团队"].map(|remark| VALUE.replace("1 s", remark));
    for edited in remarks.into_iter().chain([with_sign]) {
        let refused = export(folder.write("rfc.md", &edited), "--into rfc.md");
        assert_eq!((refused.code, folder.read("rfc.md")), (2, edited));
    }
}

#[test]
fn a_block_in_indented_html_can_be_exported_again() {
    let folder = folder();
    folder.write("rfc.md", "<Tabs>\n    <!-- dsbench: status -->\n    <!-- /dsbench -->\n</Tabs>\n");
    export(&folder, "--into rfc.md").ok();
    assert_eq!(export(&folder, "--into rfc.md --check").ok(), "rfc.md: up to date\n");
}

#[test]
fn a_marker_in_the_front_matter_or_in_another_comment_is_named() {
    for (text, cause) in [
        (format!("---\ntitle: {VALUE}\n---\n\n"), "front matter"),
        ("\n[//]: <> (dsbench: goals)\n[//]: <> (/dsbench)\n\n".to_owned(), "no marker"),
        ("A <!--\ndsbench: call.shop-orders.timeout -->1 s<!--\n/dsbench -->\n\n".to_owned(), "no marker"),
    ] {
        let err = export(folder().write("rfc.md", &(text + STATUS)), "--into rfc.md").err;
        assert!(err.starts_with("note: rfc.md:2: ") && err.contains(cause), "{err}");
    }
}

#[test]
fn a_record_stays_ours_with_a_byte_order_mark_and_trailing_spaces() {
    let (folder, record) = (folder(), "docs/shop/record.md");
    export(&folder, "").ok();
    folder.write(record, &format!("\u{feff}{}", folder.read(record).replacen('\n', " \n", 3)));
    slow_down(&folder);
    export(&folder, "").ok();
    assert!(folder.read(record).contains("450"));
}

const VALUE: &str = "Alert at <!-- dsbench: call.shop-orders.timeout -->1 s<!-- /dsbench -->.";

#[test]
fn markers_in_indented_prose_are_updated_and_its_code_is_left_alone() {
    for (container, indent) in [
        ("!!! warning\n\n", "    "),
        ("???+ note \"Größe\"\n", "\t"),
        ("=== \"Östlich\"\n\n    !!! tip\n\n", "        "),
        ("1. Step\n\n    !!! note\n\n", "        "),
        ("Timeout\n:   `orders` is slow.\n\n", "    "),
        ("[^1]: As agreed.\n\n", "    "),
    ] {
        let body = format!("{VALUE}\n\n```\n{VALUE}\n```\n\n{STATUS}\n{}", STATUS.replace("status", "diagram"));
        let lines: Vec<String> = body.lines().map(|line| format!("{indent}{line}\n")).collect();
        let folder = folder();
        export(folder.write("rfc.md", &(container.to_owned() + &lines.concat())), "--into rfc.md").ok();
        slow_down(&folder);
        let stale = export(&folder, "--into rfc.md --check").no();
        assert!(stale.contains(&format!("rfc.md:{}: `call.", container.lines().count() + 1)), "{stale}");
        export(&folder, "--into rfc.md").ok();
        let text = folder.read("rfc.md");
        assert_eq!([text.matches("-->450 ms<!--").count(), text.matches(VALUE).count()], [1, 1], "{text}");
        assert!(text[container.len()..].lines().all(|line| line.is_empty() || line.starts_with(indent)), "{text}");
    }
}

#[test]
fn a_marker_that_may_be_code_by_accident_is_named_with_its_line() {
    for (above, cause) in [("Text\n\n    ", "indented"), ("<details>\n\n\t", "indented"), ("```sh\nls\n", "not closed")]
    {
        let folder = folder();
        let alone = export(folder.write("rfc.md", &format!("{above}{VALUE}\n")), "--into rfc.md").wrong();
        assert!(alone.starts_with("rfc.md:3: ") && alone.contains(cause), "{alone}");
        assert!(
            export(folder.write("rfc.md", &format!("{STATUS}\n{above}{VALUE}\n")), "--into rfc.md").err.contains(cause)
        );
        let line = folder.read("rfc.md").lines().position(|line| line.ends_with(VALUE)).unwrap() + 1;
        let checked = export(&folder, "--into rfc.md --check");
        assert_eq!((checked.code, &*checked.out), (0, "rfc.md: 1 block not checked; the others are up to date\n"));
        assert!(checked.err.starts_with(&format!("note: rfc.md:{line}: ")), "{}", checked.err);
    }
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
    assert!(
        text.contains("| 300 ms |\n")
            && text.contains("Not stated: the attempts of `shop` → ")
            && !text.contains("3 attempts"),
        "{text}"
    );
}

#[test]
fn a_new_risk_reaches_a_file_once_whichever_blocks_it_has() {
    for blocks in
        ["status", "status worst-problem", "worst-problem calculated-risks", "status failure-modes calculated-risks"]
    {
        let folder = folder();
        let markers: Vec<String> = blocks.split(' ').map(|name| STATUS.replace("status", name)).collect();
        assert_eq!(export(folder.write("rfc.md", &markers.join("\nMine.\n\n")), "--into rfc.md").code, 0);
        let repeated = "attempts = 3\nretry_on = ['timeout']\nidempotency.mode = 'none'\noperations = ['ledger.post']";
        let unreplicated =
            BRIEF.replace("attempts = 1", repeated).replace("consensus_raft\", voters", "single_leader_async\", n")
                + "operation.post.kind = 'write'\n";
        assert_eq!(export(folder.write("shop.brief.toml", &unreplicated), "--into rfc.md").code, 0);
        let text = folder.read("rfc.md");
        let risks = ["`ledger` can lose acknowledged writes", "can take effect at `orders` twice"];
        assert_eq!(risks.map(|risk| text.matches(risk).count()), [1, 1], "{text}");
    }
}

#[test]
fn a_member_that_is_placed_by_itself_leaves_its_section() {
    let folder = folder();
    folder.write("rfc.md", &["status", "timeouts", "design"].map(|name| STATUS.replace("status", name)).join("\n"));
    export(&folder, "--into rfc.md").ok();
    let text = folder.read("rfc.md");
    let (own, section) = text.split_once("dsbench: design").unwrap();
    assert!(
        own.contains("| `shop` → `orders` |") && !section.contains("| Call |") && section.contains("| Store |"),
        "{text}"
    );
}
