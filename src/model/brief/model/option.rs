//! The fields of options that were considered: declarations only.

use super::prelude::*;
use crate::model::brief::scalars::MARKDOWN;
use crate::words;

words! {
    /// The decision about an option.
    OptionVerdict { Chosen = "chosen", Possible = "possible", Rejected = "rejected" }
}

record! {
    /// A design that was considered.
    DesignOption {
        /// Name of the option.
        name: String = O range (1.0, 80.0) effect Recorded;
        /// Fields of this brief that the option changes, with their new values.
        set: Changes = O;
        /// Whether the option was chosen, is possible or was rejected.
        verdict: OptionVerdict = O effect Recorded;
        /// Reason for the verdict, in Markdown.
        because: String = O range (1.0, MARKDOWN) was (1.0, 200.0) effect Recorded;
    }
}
