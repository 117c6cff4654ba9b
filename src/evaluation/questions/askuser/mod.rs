//! The AskUserQuestion shape: questions out as its input, answers in from its output. The shape belongs to the client,
//! so it is written exactly as published, without a schema name of ours.

mod inward;
mod outward;

pub use super::answer_text::RECOMMENDED;
pub use inward::Applied;
pub(crate) use inward::{Further, Taken, apply_with};
pub(crate) use outward::{Asked, Offered};
pub use outward::{PreviewOf, questions_json};
