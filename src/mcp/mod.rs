//! The server for coding agents: a shell that offers tasks and reports over the Model Context Protocol.
//!
//! Only `server` knows the protocol and runs asynchronously. A tool is a record in `tools` with an ordinary function from
//! its arguments to a JSON object.

mod arguments;
mod edits;
mod fields;
mod form;
mod input;
mod pages;
mod prompts;
mod result;
mod root;
mod server;
mod tools;

pub(crate) use server::serve;
