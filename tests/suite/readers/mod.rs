//! The readers of configuration formats, against the behaviour of their products.
