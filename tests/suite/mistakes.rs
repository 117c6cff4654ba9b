//! A file that is no brief is answered with the cause, its line and what to do, once for each cause.

const TEXT: &str = "schema = 1\n\n[brief]\ntitle = \"Orders\"\nowner = \"me\"\n";

/// The problems of a text, a line for each.
fn of(text: &str) -> String {
    let problems = dsbench::brief::read(text).expect_err("a problem");
    problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

/// The same after a part of the valid text was replaced.
fn with(old: &str, new: &str) -> String {
    assert!(TEXT.contains(old) && dsbench::brief::read(TEXT).is_ok());
    of(&TEXT.replace(old, new))
}

#[test]
fn one_cause_gives_one_message() {
    let cases = [
        (
            of(" \n\n"),
            "1:1: found an empty file, expected a brief; `dsbench new FILE --force` writes a brief to start from",
        ),
        (
            of(&format!("Here it is:\n\n```toml\n{TEXT}```\nGood luck!\n")),
            "3:1: found a code fence, expected the brief alone; delete the lines that begin with ``` and the text around them",
        ),
        (
            with("owner = \"me\"\n", "<<<<<<< HEAD\nowner = \"me\"\n=======\nowner = \"you\"\n>>>>>>> theirs\n"),
            "5:1: found merge conflict markers, expected one version; keep the lines that are right, and delete the \
             others and the markers `<<<<<<<`, `=======` and `>>>>>>>`",
        ),
        (
            with(" = ", "\u{a0}=\u{a0}"),
            "1:7: found a non-breaking space, expected an ordinary space; replace U+00A0; also on lines 4 and 5",
        ),
        (with("\"Orders\"", "\u{201c}Orders\u{201d}"), "4:9: found a curly quote, expected `\"`; replace `\u{201c}`"),
        (with("Orders\"", "Orders\u{201d}"), "4:16: found a curly quote, expected `\"`; replace `\u{201d}`"),
        (with("title", "ti\u{200b}tle"), "4:3: found an invisible character, expected none; replace U+200B"),
        (
            with("\n", "\r"),
            "1:11: found a carriage return without a line feed, expected a line feed; save the file with Unix line ends (LF)",
        ),
        (with("\"me\"", "# later"), "5:9: found no value, expected a value; write one behind `owner =`, or delete it"),
        (
            with("\"Orders\"", "Orders"),
            "4:9: found a text without quotes, expected a text in quotes; write `\"Orders\"`",
        ),
        (with("\"Orders\"", "\"\"\"Orders"), "4:9: found an unclosed string, expected `\"\"\"`"),
        (with("title", "the title"), "4:5: found a space in a key, expected `_`; write `the_title`"),
        (with("title =", "title"), "4:7: found no `=` after a key, expected `=`; write `title = \"Orders\"`"),
        (with("title =", "title:"), "4:6: found `:` after a key, expected `=`; write `title = ...`"),
        (
            of("schema: 1\nbrief:\n  title: A\n  owner: B\n  trigger: review\n"),
            "1:7: found `:` after a key, expected `=`; write `schema = ...`; also on lines 2, 3, 4 and 1 more",
        ),
        (
            of("{\"schema\": 1}"),
            "1:1: found a JSON document, expected a brief in TOML; `dsbench new` writes a brief to start from",
        ),
        (
            with("[brief]\n", ""),
            "3:1: title: found a key above the first table, expected `[brief]` before it; also on line 4",
        ),
        (
            of("[brief]\nschema = 1\n"),
            "2:1: brief.schema: found a key inside a table, expected `schema = 7` before the first table",
        ),
    ];
    for (said, want) in cases {
        assert_eq!(said, want);
    }
}

#[test]
fn what_is_inside_a_text_or_a_comment_is_no_mistake() {
    let text = TEXT.replace("Orders", "\u{201c}Orders\u{201d} \u{2013} a\u{a0}shop")
        + "# \u{201c}later\u{201d}\u{a0}<<<<<<< ``` \u{200b}\n";
    dsbench::brief::read(&text).unwrap();
    // Other mistakes are found beside those that have a name.
    let said = of(&text.replace("\"me\"", "\u{201c}me\u{201d}").replace("schema = 1", "schema = "));
    assert_eq!(said.lines().count(), 2, "{said}");
    assert!(said.starts_with("1:10: found no value") && said.contains("5:9: found a curly quote"), "{said}");
}

#[test]
fn references_to_one_missing_table_are_one_problem() {
    let calls: Vec<String> = (0..50).map(|i| format!("[call.c{i}]\nfrom = \"web\"\nto = \"stock\"\n")).collect();
    let said = of(&format!("{TEXT}[service.web]\n{}", calls.concat()));
    assert_eq!(said.lines().count(), 1, "{said}");
    assert!(
        said.starts_with("9:6: call.c0.to: found \"stock\"") && said.ends_with("also on lines 12, 15, 18 and 46 more"),
        "{said}"
    );
}

#[test]
fn a_value_in_another_form_is_told_the_right_one() {
    let said = of(&format!("{TEXT}[service.web]\nreplicas = \"3\"\n[call.a]\nfrom = \"WEB\"\ncritical = \"true\"\n"));
    for want in [
        "found \"3\", expected a whole number; write 3 without quotes",
        "did you mean `web`?",
        "write true without quotes",
    ] {
        assert!(said.contains(want), "no {want} in\n{said}");
    }
}

#[test]
fn a_key_in_the_wrong_table_is_told_where_it_belongs() {
    let said = of("schema = 1\n[workload.main]\ntitle = \"A\"\n");
    assert_eq!(
        said,
        "3:1: workload.main.title: found an unknown key, expected a key of this table; it belongs in `[brief]`, or in a comment"
    );
    let said = of(&format!("{TEXT}[service.web]\nhonour_retry_after = true\n"));
    assert_eq!(
        said,
        "7:1: service.web.honour_retry_after: found an unknown key, expected a key of this table; it belongs in `[call.ID]`, or in a comment"
    );
}
