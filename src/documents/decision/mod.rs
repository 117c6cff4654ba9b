//! The calculated core of a document, in Markdown: the verdict, the worst problem with its fixes, the decisions and the
//! largest risks.

mod argument;
mod case;
mod choices;
mod design;
mod fixes;
mod flow_risks;
mod headlines;
mod inputs;
mod missing;
mod options;
pub(crate) mod page;
mod placement;
pub mod prose;
mod recovery;
mod risks;
mod rollout_budget;
mod sides;
mod status;
pub(crate) mod system_summary;
mod variants;

pub use argument::Argument;
pub(crate) use choices::{Choice, every_choice, violated};
pub use design::Design;
pub(crate) use design::class_rank;
pub(crate) use missing::fields_in_words;
pub use missing::{Wanted, most_important};
pub(crate) use options::options;
pub(crate) use risks::largest_risk;
pub use risks::{by_pause, lost_at_once, warns};
pub use rollout_budget::{PhaseCost, alerts, of_phase};
pub use sides::in_partition;
pub(crate) use sides::session_limit;
pub(crate) use status::left_for_review;
pub(crate) use system_summary::paragraph as system_summary;
