//! A mistake in a worksheet has its line, its column and its cause.

use super::*;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

#[test]
fn a_mistake_is_reported_at_its_column_with_its_cause() {
    let deep = format!("values.a = \"{}1{}\"", "(".repeat(33), ")".repeat(33));
    let long = format!("values.a = \"{}1\"", "1 + ".repeat(250));
    for (line, column, words) in [
        ("values.a = \"2 s + 150/s\"", 17, "2 s (a duration) beside 150/s (a rate)"),
        ("values.a = \"1,5 s\"", 13, "write `1.5` in place of a decimal comma"),
        ("values.a = \"2 x poool\"", 17, "did you mean `pool`?"),
        ("values.a = \"pool-1\"", 13, "a minus needs spaces"),
        ("values.a = \"api.replicas\"", 13, "use `api.instances` or `api.load`"),
        ("values.a = \"a + 1\"", 13, "the cycle a -> a"),
        ("values.Pool = 2", 8, "a second `pool`"),
        ("check.c.test = \"pool x 1 s <= 5\"", 28, "units that fit together"),
        ("check.c.test = \"pool < 5\"", 22, "`<=`"),
        ("check.c.test = \"pool\"", 21, "a formula without a limit"),
        ("scenario.s.set = { pol = 3 }", 20, "did you mean `pool`?"),
        ("service.web.replicas = \"= pool / 3\"", 25, "round it with `ceil(...)`"),
        ("service.web.capacity = \"= pool\"", 25, "a formula that gives 50"),
        ("service.web.replicas = \"= api.instances\"", 27, "a formula over `[values]` alone"),
        ("brief.purpose = \"It has {= pool @zome}.\"", 33, "a scenario or a failure"),
        ("brief.purpose = \"It fits {holds c}.\"", 33, "the name of a check"),
        (&deep, 45, "more than 32 levels"),
        (&long, 13, "at most 1000"),
    ] {
        let problems =
            dsbench::brief::read(&format!("schema = 7\nservice.api = {{}}\nvalues.pool = 50\n{line}\n")).unwrap_err();
        let [problem] = &problems[..] else { panic!("{line}: {problems:?}") };
        assert_eq!((problem.line, problem.column), (4, column), "{problem}");
        assert_has(&problem.to_string(), words);
    }
}

#[test]
fn a_mistake_keeps_its_column_beside_short_forms_and_gives_one_message() {
    for (sound, wrong, at) in [
        ("authorise = \"1.5 s\"", "authorise = \"2 x 1,5 s\"", "1,5"),
        ("busy <= connector", "busy <= conector", "conector"),
        ("= daily / 1 day", "= 2 x dayly / 1 day", "dayly"),
        ("{= busy} wait", "{= busy @zome} wait", "@zome"),
    ] {
        let text = PAYMENTS.replace(sound, wrong);
        let problems = dsbench::brief::read(&text).unwrap_err();
        let [problem] = &problems[..] else { panic!("{problems:?}") };
        let line = text.lines().nth(problem.line - 1).unwrap();
        assert!(line[problem.column - 1..].starts_with(at), "{problem}");
    }
}

#[test]
fn a_brief_takes_five_thousand_values_in_one_chain_and_no_more() {
    let chain = |length: usize| {
        let links = (1..length).map(|i| format!("v{i} = \"(v{0} + v{0}) / 2\"", i - 1)).collect::<Vec<_>>().join("\n");
        format!("schema = 7\ncheck.c.test = \"v{} <= 3 s\"\n[values]\nv0 = \"2 s\"\n{links}", length - 1)
    };
    let check = &checked(&folder(&chain(5000)))["checks"][0];
    assert_eq!(results(check), [("peak", 2.0, 3.0)]);
    assert!(check["because"].as_str().unwrap().len() < 200);
    assert_has(&folder(&chain(5001)).run(&["check", FILE]).wrong(), "found 5001 values, expected at most 5000");
}

#[test]
fn a_worksheet_needs_format_7_and_an_edit_raises_the_format() {
    let old = "schema = 6\n[service.api]\nreplicas = 2\n";
    let folder = folder(old);
    folder.run(&["limit", "outlast", FILE, "time=2 s", "lifetime=3 s"]).ok();
    assert!(folder.read(FILE).starts_with("schema = 7\n"));
}

#[test]
fn no_text_between_braces_stops_the_reader_or_the_calculation() {
    let pieces = [
        "{= ", "{holds ", "{fails ", "}", "}", " @", "@zone", "@changed", " as ", "%", "digits", ", ", "2", "pool",
        "threads", ".use", " x ", "/", "é", "İ", "≤", "\u{a0}", " ", "`", "\\", "min",
    ];
    let (dice, mut valid) = (&mut Dice::new(7), 0);
    for _ in 0..rounds(20_000, 300) {
        let text: String = (0..dice.below(7)).map(|_| *dice.pick(&pieces)).collect();
        let brief = format!(
            "schema = 7\nvalues.pool = 5\ncheck.threads = {{ test = 'pool <= 9', text = '{{= pool{text}}}' }}\n\
             failure.zone.mode = 'zone_loss'\n"
        );
        match dsbench::brief::read(&brief) {
            Ok(brief) => valid += dsbench::api::promises(&brief, None).len().min(1),
            Err(problems) => assert!(problems.iter().all(|problem| problem.line == 3), "{text}: {problems:?}"),
        }
    }
    assert!(valid > 30, "{valid}");
}
