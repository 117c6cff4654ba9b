//! `dsbench scan`.
