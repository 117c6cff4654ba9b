//! The guide, on systems that users bring.

mod keys;
mod options;
mod parts;
mod review;
mod tasks;
