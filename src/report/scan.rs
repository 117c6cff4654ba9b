//! The result of `dsbench scan`.
