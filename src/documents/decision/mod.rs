//! The opening page of a document, in Markdown: the verdict, the decision needed, the design and its reasons, the main
//! risks and the action items. Everything is calculated from the brief.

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
mod page;
mod placement;
pub mod prose;
mod recovery;
mod risks;
mod rollout_budget;
mod sides;
mod status;
mod system_summary;
mod variants;

pub use argument::Argument;
pub(crate) use choices::{Choice, every_choice, violated};
pub use design::Design;
pub(crate) use design::class_rank;
pub(crate) use missing::fields_in_words;
pub use missing::{Wanted, most_important};
pub(crate) use options::options;
pub use page::opening;
pub(crate) use risks::largest_risk;
pub use risks::{by_pause, lost_at_once, warns};
pub use rollout_budget::{PhaseCost, alerts, of_phase};
pub use sides::in_partition;
pub(crate) use sides::session_limit;
pub(crate) use system_summary::paragraph as system_summary;
