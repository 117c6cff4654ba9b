//! External reviews: the package and the prompt for `clink`, the read-only clients, and the parser of replies. The
//! caller handles files and processes.

mod clients;
mod envelope;
mod package;
mod prompt;
mod reply;
mod verdict;

pub use clients::{CLIENTS, Client, client};
pub use envelope::document;
pub use package::{Package, SENTENCE_FILES, package};
pub use prompt::{About, Input, PROMPT_LIMIT, Role, prompt};
pub use reply::{Point, Reply, notes, parse};
