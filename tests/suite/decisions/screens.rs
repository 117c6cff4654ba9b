//! The screen of findings agrees with the document.

use super::RECEIPTS;
use crate::examples::{assert_has, assert_lacks};
use crate::support::app::{app_with, press, shown};

/// The screen on the overload of `mail`, which the third risk stands for, and whether its key for fixes has an effect.
fn on_overload(decision: &str) -> (String, bool) {
    let own = "[risk.mail]\nheadline = 'Receipts are lost.'\nfindings = ['OVL-02/service.mail']\n";
    let mut app = app_with(&format!("{RECEIPTS}{own}{decision}"));
    press(&mut app, "3");
    let session = &app.session;
    let found = session.findings.rows.iter().rposition(|row| session.worst_of(row).is_some_and(|f| f.rule == "OVL-02"));
    app.session.findings.cursor = found.unwrap();
    let has_fix = app.session.worst_of(app.session.finding_row().unwrap()).unwrap().fix.is_some();
    (shown(&mut app, 80, 40), has_fix)
}

#[test]
fn a_decision_replaces_the_suggested_fix() {
    let (undecided, has_fix) = on_overload("");
    assert!(has_fix);
    assert_has(&undecided, &["86/s"]);
    for (decision, said) in [
        ("accepted = 'Payers can download them.'", "accepted: Payers can download them."),
        ("mitigation = 'Send them at night.'", "fix: Send them at night."),
        ("[change.queue]\nafter = 'Queue them'\nfor = ['mail']", "fix: Queue them"),
    ] {
        let (screen, has_fix) = on_overload(decision);
        assert!(!has_fix, "{decision}");
        assert_has(&screen, &["You have decided on this, as risk 3:", said]);
        assert_lacks(&screen, &["86/s"]);
    }
}

#[test]
fn a_decision_replaces_the_advice_too() {
    for (brief, has_advice) in [(RECEIPTS.to_owned(), false), (RECEIPTS.replace("accepted = ", "text = "), true)] {
        let mut app = app_with(&brief);
        press(&mut app, "3");
        let screen = shown(&mut app, 80, 40);
        assert_eq!(screen.contains("add a second provider"), has_advice, "{screen}");
    }
}
