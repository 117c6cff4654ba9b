//! The fields of the author's checks and scenarios: declarations only.

use super::prelude::*;
use crate::model::brief::worksheet::CheckTest;

record! {
    /// A limit of the author, which is calculated in every scenario.
    OwnCheck {
        /// The thing that is limited, as a noun phrase: "Threads for provider calls".
        text: String = O range (1.0, 200.0) unstated "its name" effect Recorded;
        /// NEED <= LIMIT, or LIMIT >= NEED; both sides are formulas.
        test: CheckTest = O remark "the check stays open without it";
    }
}

record! {
    /// A situation in which the checks and the built-in limits are calculated.
    OwnScenario {
        /// Words that can follow a result: "if the provider takes 8 s".
        text: String = O range (1.0, 200.0) unstated "its name";
        /// Factor on all rates.
        load: f64 = O range (0.0, 1000000.0) unstated "1";
        /// Values and fields that differ in it.
        set: Changes = O since 7;
        /// Failure that happens at the same time.
        during: Ref<ToFailure> = O unstated "none";
        /// Whether a miss is an error; otherwise it is only shown.
        required: bool = O unstated "true";
        /// Checks to which it is confined.
        checks: Vec<Ref<ToCheck>> = O unstated "all checks and built-in limits";
    }
}
