//! Files that other tools run, generated from a brief.
