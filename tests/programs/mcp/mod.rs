//! `dsbench mcp` with the real programs.
