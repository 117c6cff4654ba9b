//! The phases of a change.

use super::document;
use crate::examples::{assert_has, assert_lacks};

/// A call to a provider that is too small gives way to a queue.
fn queued(share: &str, phase: &str) -> String {
    let more = format!(
        "[service.carrier]\nexternal = true\ncapacity = '1000/s'\n[service.sender]\nadded = 'build'\n\
         [queue.labels]\non = 'sender'\nkind = 'broker_queue'\nadded = 'build'\n\
         [call.direct]\nfrom = 'tracker'\nto = 'carrier'\ntimeout = 'none'\nremoved = 'all'\n\
         [call.enqueue]\nfrom = 'tracker'\nto = 'labels'\nadded = 'canary'\n\
         [call.later]\nfrom = 'sender'\nto = 'carrier'\ntimeout = '5s'\nadded = 'build'\n\
         [phase.build]\norder = 1\n[phase.all]\norder = 3\n\
         [phase.canary]\norder = 2\nkind = 'canary'\nshare = '{share}'\n{phase}"
    );
    document(&[("schema = 6", "schema = 6\nbrief.trigger = 'change'")], &more)
}

#[test]
fn a_stated_share_is_not_called_missing() {
    for share in ["1%", "5%", "50%"] {
        let text = queued(share, "");
        assert_has(&text, &[&format!("{share} of the traffic")]);
        assert_lacks(&text, &["the share of"]);
    }
}

#[test]
fn a_phase_shows_its_flag_its_entry_gate_and_the_time_of_its_rollback() {
    let phase = "flag = 'async_labels'\nentry_gate = 'The queue is empty'\nrollback = { how = 'Turn the flag off', time = '5min' }";
    assert_has(
        &queued("5%", phase),
        &["| `async_labels` |", "| The queue is empty |", "| Turn the flag off, within 5 min |"],
    );
    assert_lacks(&queued("5%", ""), &["| Flag |", "Entry gate"]);
}
