//! The layout of a system as boxes and arrows.
