//! The result of `dsbench simulate`.
