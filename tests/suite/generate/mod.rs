//! `dsbench generate`.
