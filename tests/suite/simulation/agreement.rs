//! `check`, the quick simulation and a long one at the full size, on generated designs. `benches/agreement.rs` runs more.

#[path = "../../../benches/support/designs.rs"]
mod designs;

use dsbench::rules::Severity;

use crate::support::sweep::{is_exhaustive, sample};

#[test]
fn check_and_the_quick_simulation_agree_with_a_long_one() {
    let mut failing = 0;
    for seed in sample(0..16, 2) {
        let text = designs::design(seed, &[60, 150]);
        let found = designs::verdicts(&text).unwrap();
        assert_eq!(found.check == Some(Severity::Error), found.long.fails(), "{found:?}\n{text}");
        assert_eq!(found.quick.fails(), found.long.fails(), "{found:?}\n{text}");
        failing += usize::from(found.long.fails());
    }
    assert!((3..=13).contains(&failing) || !is_exhaustive(), "the designs are too much alike: {failing} fail");
}
