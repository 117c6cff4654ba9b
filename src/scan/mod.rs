//! The findings that the configuration of a system proves.
