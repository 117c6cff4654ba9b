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
