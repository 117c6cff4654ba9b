//! The guide, on systems that users bring.
