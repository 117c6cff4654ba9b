//! The inverse of a formula that has none in closed form.

/// These narrow a value down to nine digits.
const STEPS: usize = 30;

/// The value between 0 and `most` up to which a condition holds.
pub(super) fn highest_that(most: f64, holds: impl Fn(f64) -> bool) -> f64 {
    let (mut low, mut high) = (0.0, most);
    for _ in 0..STEPS {
        let middle = f64::midpoint(low, high);
        *(if holds(middle) { &mut low } else { &mut high }) = middle;
    }
    high
}
