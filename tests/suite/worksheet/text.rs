//! Figures and claims in the texts of a brief and in an author's file.

use super::*;

const DRAFT: &str = "# Payments

We take {= payments.rate}, which is {= payments.rate as payments/min}. They hold {= threads.need}, or
about {= threads.use @zone as %, 2 digits} of the pool without a zone, and {= threads.use @changed @slow} later.

The mail quota is enough. {holds mail}

`{= code}` and \\{= this} stay as they are.

<!-- dsbench: status --><!-- /dsbench -->
";

fn visible(text: &str) -> String {
    text.split("<!--").map(|part| part.split_once("-->").map_or(part, |(_, rest)| rest)).collect()
}

#[test]
fn with_half_as_much_load_again_each_figure_follows_and_a_false_claim_fails_at_its_line() {
    let folder = folder(PAYMENTS);
    folder.write("rfc.md", DRAFT);
    let into = |flags: &[&str]| folder.run(&[&["export", FILE, "--into", "rfc.md"], flags].concat());
    into(&["--check"]).no();
    into(&[]).ok();
    let text = visible(&folder.read("rfc.md"));
    assert_has(&text, "We take 60/s, which is 3,600 payments/min. They hold 117 threads, or about 120% of the pool");
    assert_has(&text, "and 42.3% later. The mail quota is enough. `{= code}` and \\{= this} stay");
    into(&["--check"]).ok();

    folder.write(FILE, &PAYMENTS.replace("1,728,000", "2,592,000"));
    into(&[]).ok();
    let text = visible(&folder.read("rfc.md"));
    assert_has(&text, "We take 90/s, which is 5,400 payments/min. They hold 176 threads, or about 180% of the pool");
    assert_has(&into(&["--check"]).no(), "rfc.md:6: the claim `holds mail` is false: after a year of growth");
}

#[test]
fn the_texts_of_a_brief_print_their_figures_and_a_false_claim_has_its_line_in_the_brief() {
    let folder = folder(PAYMENTS);
    folder.run(&["export", FILE]).ok();
    assert_has(
        &folder.read("docs/pay.md"),
        "117 threads wait for the provider. They fit into the pool, but not without",
    );
    folder.run(&["export", FILE, "--check"]).ok();
    folder.write(FILE, &PAYMENTS.replace("replicas = 4", "replicas = 6"));
    folder.run(&["export", FILE]).ok();
    let out = folder.run(&["export", FILE, "--check"]).no();
    assert_has(&out, "pay.brief.toml:8: the claim `fails threads @zone` is false");
}

#[test]
fn braces_stay_text_in_earlier_formats() {
    let problem = "It prints {= 1 + 1}, {holds on} and {= this is no formula";
    for schema in 5..=6 {
        let folder = folder(&format!("schema = {schema}\n[brief]\nproblem = \"{problem}\"\n[service.api]\n"));
        folder.run(&["export", FILE]).ok();
        assert_has(&folder.read("docs/pay.md").replace('\\', ""), problem);
        folder.write("rfc.md", "<!-- dsbench: status --><!-- /dsbench -->\n\nIt is {= 1 + 1}.\n");
        folder.run(&["export", FILE, "--into", "rfc.md"]).ok();
        assert_has(&folder.read("rfc.md"), "It is {= 1 + 1}.");
    }
}

#[test]
fn a_formula_in_a_diagram_is_named_and_a_wrong_one_stops_the_export() {
    let folder = folder(PAYMENTS);
    folder.write("rfc.md", "It is {= pool}.\n\n```mermaid\ngraph LR\n  a -- {= busy} --> b\n```\n");
    assert_has(&folder.run(&["export", FILE, "--into", "rfc.md"]).err, "rfc.md:5: `{= busy}` is not calculated");
    folder.write("rfc.md", "It is {= pool}; see [this](https://example.com/?max={= pool}).\n");
    assert_has(&folder.run(&["export", FILE, "--into", "rfc.md"]).err, "would break this address");
    assert_has(&folder.read("rfc.md"), "?max={= pool})");
    let wrong = "It is {= pool}.\nAnd {= pol x 2}.\n";
    folder.write("rfc.md", wrong);
    let message = folder.run(&["export", FILE, "--into", "rfc.md"]).wrong();
    assert_has(&message, "rfc.md:2:");
    assert_has(&message, "did you mean `pool`?");
    assert_eq!(folder.read("rfc.md"), wrong);
}

#[test]
fn the_words_of_a_check_and_of_a_scenario_stay_text() {
    let brief = PAYMENTS.replace("Threads for provider calls", "<b>a|b</b> *c*").replace("if the provider", "[x](y)");
    let folder = folder(&brief);
    folder.run(&["export", FILE]).ok();
    for file in ["docs/pay.md", "docs/pay/record.md"] {
        let (text, mut html) = (folder.read(file), String::new());
        for event in pulldown_cmark::Parser::new_ext(&text, pulldown_cmark::Options::ENABLE_TABLES) {
            match event {
                pulldown_cmark::Event::Text(text) => html += &text,
                pulldown_cmark::Event::InlineHtml(tag) => assert_ne!(&*tag, "<b>", "{file}"),
                _ => {}
            }
        }
        assert_eq!(html.matches("a|b").count(), html.matches("<b>a|b</b> *c*").count(), "{file}");
        assert_has(&html, "[x](y) takes 8 s");
    }
}

#[test]
fn a_figure_can_be_that_of_the_worst_scenario_or_of_an_option_but_not_of_two_scenarios() {
    let folder = folder(PAYMENTS);
    let calc = |line: &str| folder.run(&["calc", line]);
    assert_has(&calc("threads.need @worst").ok(), "= 507 threads");
    assert_has(&calc("threads.limit @zone @more-instances").ok(), "6 x 50 threads");
    calc("{ holds: threads @more-instances }").ok();
    assert_has(&calc("busy @slow - busy").wrong(), "a scenario applies to the whole formula");
    assert_has(&calc("busy @worst").wrong(), "`@worst` without a check");
}

#[test]
fn decision_records_and_review_packages_have_figures_in_the_place_of_braces() {
    let option = "name = \"More instances\"\nverdict = \"chosen\"\nbecause = \"They have {= pool} each\"";
    let folder =
        folder(&PAYMENTS.replace("name = \"More instances\"", option).replace("\"Payments\"", "\"At {= daily}\""));
    assert_eq!(folder.run(&["generate", "adr", FILE]).code, 0);
    assert_eq!(folder.run(&["handoff", FILE, "--to", "clink", "--out", "package"]).code, 0);
    let texts = folder.shell("cat docs/pay/adr/*.md package/prompt.txt; dsbench review pay.brief.toml").out;
    assert!(!texts.contains("{=") && !texts.contains("{holds"), "{texts}");
    assert_has(&texts, "They have 50 threads each");
    assert_has(&texts, "Review of At 1.728 million");
}

#[test]
fn a_typed_figure_is_reported_unless_its_formula_rounds_to_it() {
    let folder = folder(PAYMENTS);
    for (formula, typed, is_wrong) in [
        ("busy", "117 threads", false),
        ("busy", "~120", false),
        ("busy", "110 threads", true),
        ("busy", "100", true),
        ("payments.rate", "3,600 payments per minute", false),
        ("payments.rate", "3,600/h", true),
        ("threads.use", "59%", false),
        ("authorise", "1500 ms", false),
        ("authorise", "1.6 s", true),
    ] {
        let text = format!("Intro.\n\nIt is <!-- dsbench: = {formula} -->{typed}<!-- /dsbench --> today.\n");
        folder.write("rfc.md", &text);
        let out = folder.run(&["export", FILE, "--into", "rfc.md", "--check"]).out;
        assert_eq!(out.contains("rfc.md:3: the text says"), is_wrong, "{typed}: {out}");
        assert_eq!(folder.read("rfc.md"), text);
        let report: Value =
            serde_json::from_str(&folder.run(&["export", FILE, "--into", "rfc.md", "--json"]).ok()).unwrap();
        assert_eq!(report["files"][0]["wrong_figures"].is_array(), is_wrong, "{report}");
        assert_eq!(folder.run(&["export", FILE, "--into", "rfc.md", "--check"]).code, 0);
    }
}

#[test]
fn a_line_that_begins_with_a_figure_or_a_claim_stays_markdown() {
    let folder = folder(PAYMENTS);
    let draft =
        "We have\n{= pool} *each*.\n\n- {= busy} *wait*\n\n1. {holds mail}It *fits*.\n\n> {= authorise} *pass*\n";
    folder.write("rfc.md", draft);
    let ran = folder.run(&["export", FILE, "--into", "rfc.md"]);
    assert_eq!((ran.code, ran.err.as_str()), (0, ""));
    let text = folder.read("rfc.md");
    let is_emphasis = |event: &_| matches!(event, pulldown_cmark::Event::Start(pulldown_cmark::Tag::Emphasis));
    assert_eq!(pulldown_cmark::Parser::new(&text).filter(is_emphasis).count(), 4, "{text}");
    folder.run(&["export", FILE, "--into", "rfc.md", "--check"]).ok();
}

#[test]
fn a_figure_can_be_a_time_of_day_or_a_bare_number() {
    let folder = folder(PAYMENTS);
    for (line, result) in [
        ("2 h + 20 min as time of day", "= 02:20"),
        ("23 h + 59.6 min as time of day", "= 00:00 the next day"),
        ("1 h - 90 min as time of day", "= 23:30 the day before"),
        ("busy as no unit", "= 117"),
        ("90 min x 1 as h, no unit", "= 1.5"),
        ("$0.1/h x 4 as no unit", "= $0.40"),
    ] {
        let out = folder.run(&["calc", line]).ok();
        assert!(out.trim_end().ends_with(result), "{line}: {out}");
    }
    folder.run(&["calc", "busy as time of day"]).wrong();
}

#[test]
fn a_typed_figure_keeps_its_unit_when_it_follows_the_brief() {
    for (formula, typed, grown) in [
        ("payments.rate / 100/s", "60%", "90%"),
        ("payments.rate x 1 kB", "5.18 GB/day", "7.78 GB/day"),
        ("payments.rate x 1 day", "5.18 million payments", "7.78 million payments"),
        ("payments.rate x $0.001", "$216/h", "$324/h"),
    ] {
        let folder = folder(PAYMENTS);
        folder.write("rfc.md", &format!("It is <!-- dsbench: = {formula} -->{typed}<!-- /dsbench -->.\n"));
        let exported = || {
            assert_eq!(folder.run(&["export", FILE, "--into", "rfc.md"]).code, 0);
            visible(&folder.read("rfc.md")).replace('\\', "")
        };
        assert_eq!(exported(), format!("It is {typed}.\n"));
        folder.write(FILE, &PAYMENTS.replace("1,728,000", "2,592,000"));
        assert_eq!(exported(), format!("It is {grown}.\n"));
    }
}
