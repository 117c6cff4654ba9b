//! The questions as lines are the questions of the session: the same answers, given either way, are asked for in the same
//! words and leave the same file.

use crate::cli_support::Sandbox;
use crate::guide::keys::type_text;
use crate::support::app::{app_with, press};
use crate::support::random::Dice;
use crate::support::sweep::sample;

#[test]
fn the_same_answers_leave_the_same_file_and_the_journal_restores_it() {
    for seed in sample(1..=8_u64, 1) {
        let dice = &mut Dice::new(seed * 7919);
        let text = "schema = 1\n\n[brief]\ntitle = \"Checkout\"\n";
        let mut app = app_with(text);
        let (mut stdin, mut questions, mut journal) = (String::new(), Vec::new(), Vec::new());
        while let Some(step) = app.session.guide.step().cloned().filter(|step| step.group != "Data") {
            // The prompts ask what is open; a card also visits the rows with a value.
            if step.text.is_empty() || !step.answer.is_empty() {
                press(&mut app, "<cr>");
                continue;
            }
            let line = match dice.below(6) {
                _ if step.header == "Parts" => &dice.pick(&step.options).label,
                _ if step.text.starts_with("What kind") => "cache",
                0 => "unsure",
                1 => "skip: later",
                _ => step.options.get(dice.below(4)).map_or("", |option| &option.label),
            };
            type_text(&mut app, line);
            let edits = |effect| if let dsbench::session::Effect::Journal(edits) = effect { Some(edits) } else { None };
            journal.extend(press(&mut app, "<cr>").into_iter().filter_map(edits));
            assert!(app.session.dialogs.is_empty(), "{line} is refused at {}", step.text);
            stdin = stdin + line + "\n";
            questions.push(step.text);
        }
        let w = Sandbox::new();
        let out = w.write("b.brief.toml", text).run_with(&["--plain", "b.brief.toml"], &stdin).ok();
        let asked: Vec<&str> = out.split(" left\n").skip(1).filter_map(|rest| rest.lines().next()).collect();
        assert_eq!(asked[..questions.len()], questions[..], "seed {seed}");
        let mut again = app_with(text);
        again.update(dsbench::session::Msg::Recovered(journal));
        assert!(again.session.doc.brief() == app.session.doc.brief(), "seed {seed}");
        assert_eq!(w.read("b.brief.toml"), app.session.doc.text().expect("a text"), "seed {seed}");
    }
}
