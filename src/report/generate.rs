//! The result of `dsbench generate`.
