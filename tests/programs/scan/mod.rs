//! `dsbench scan` with the real programs.
