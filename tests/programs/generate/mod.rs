//! `dsbench generate` with the real programs.
