//! No edit loses a comment, and none is left where it would seem to be about another value.

use dsbench::brief::{self, Edit, Value};

use crate::cli_support::Sandbox;
use crate::properties::edited;
use crate::support::random::Dice;
use crate::support::sweep::sample;

const SHORT_FORMS: &str = include_str!("../released/fourth/files/short.brief.toml");
const EXAMPLE: &str = include_str!("../data/briefs/example.brief.toml");
const FULL: &str = include_str!("../data/briefs/full.brief.toml");

/// The text with its lists in several lines and a comment behind and above each line, and the number of those comments.
fn commented(text: &str) -> (String, usize) {
    use toml_parser::lexer::TokenKind;
    let (mut out, mut count) = (String::new(), 0);
    for token in toml_parser::Source::new(text).lex() {
        if !matches!(token.kind(), TokenKind::Comment | TokenKind::Newline) {
            out += &text[token.span().start()..token.span().end()];
        }
        if matches!(token.kind(), TokenKind::Comma | TokenKind::Newline) {
            out += &format!(" # remark {count}\n# remark {}\n", count + 1);
            count += 2;
        }
    }
    (out, count)
}

#[test]
fn no_edit_loses_or_repeats_a_comment() {
    for (source, seeds) in [(SHORT_FORMS, 24), (EXAMPLE, 4), (FULL, 2)] {
        let (start, count) = commented(source);
        let stated = brief::read(&start).unwrap();
        for seed in sample(0..seeds, 1) {
            let (want, edits) = edited(&mut Dice::new(2 * seed + 1), &stated, 40);
            let mut text = start.clone();
            for save in edits.chunks(10) {
                text = brief::rewrite(&text, save).unwrap();
            }
            let mut found: Vec<usize> =
                text.lines().filter_map(|line| line.split_once("# remark ")?.1.parse().ok()).collect();
            found.sort_unstable();
            assert!(found.into_iter().eq(0..count), "seed {seed}: {edits:?}\n{text}");
            assert!(brief::read(&text).unwrap() == want, "seed {seed}: {edits:?}\n{text}");
        }
    }
}

#[test]
fn a_comment_stays_with_what_it_is_about() {
    const LIST: &str = "[service.a]\ndatasets = [\n  \"x\", # old\n  \"y\", # new\n]\n";
    for (before, edit, after) in [
        (
            "[service.a]\nowner = \"#ops\" # ask\nreplicas = 3 # ask\nexternal = false\n",
            Edit::unset("service.a.replicas"),
            "[service.a]\nowner = \"#ops\" # ask\n# was: replicas = 3 # ask\nexternal = false\n",
        ),
        (
            "[service.a]\n\n# until March\n[service.b]\nreplicas = 2\n\n[service.c]\n",
            Edit::unset("service.b"),
            "[service.a]\n\n# until March\n# was: [service.b]\n\n[service.c]\n",
        ),
        (
            "[service]\n# the front\na = { replicas = 2 }\n",
            Edit::Rename { path: "service.a".into(), to: "web".into() },
            "[service]\n# the front\nweb = { replicas = 2 }\n",
        ),
        (
            "[brief]\n\n# too slow\n[[option]]\nname = \"A\"\n\n[[option]]\nname = \"B\"\n",
            Edit::unset("option[0]"),
            "[brief]\n\n# too slow\n# was: [[option]]\n\n[[option]]\nname = \"B\"\n",
        ),
        (
            LIST,
            Edit::append("service.a.datasets", Value::from("z")),
            "[service.a]\ndatasets = [\n  \"x\", # old\n  \"y\", # new\n  \"z\",\n]\n",
        ),
        (
            LIST,
            Edit::unset("service.a.datasets[1]"),
            "[service.a]\n# was: \"y\", # new\ndatasets = [\n  \"x\", # old\n]\n",
        ),
    ] {
        let text = brief::rewrite(&format!("schema = 4\n{before}"), &[edit]).unwrap();
        assert_eq!(text, format!("schema = 4\n{after}"));
    }
}

#[test]
fn a_plan_keeps_the_comments_of_replaced_fields_and_of_short_forms() {
    let folder = Sandbox::new();
    let (text, count) = commented(SHORT_FORMS);
    folder.write("a.brief.toml", &text.replace('\n', "\r\n"));
    let ran = folder.run(&["plan", "a.brief.toml", "--clients", "eu-west-1", "--survive", "zone", "--apply", "1"]);
    assert_eq!(ran.code, 0, "{}{}", ran.out, ran.err);
    let saved = folder.read("a.brief.toml");
    assert!(saved.contains("# was: ack_level = \"k_fsync\" # remark"), "{saved}");
    assert_eq!(saved.matches("# remark ").count(), count, "{saved}");
    assert_eq!(saved.matches('\n').count(), saved.matches("\r\n").count());
}
