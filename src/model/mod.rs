//! The design as it is stated.
//!
//! `brief` is the file format: fields, units, reading and editing. `system` is a brief with its defaults applied: the
//! values in use, their origin, and the call graph. `templates` holds the presets and the demo.

pub mod brief;
pub mod system;
pub mod templates;
