//! An event simulation of a system under a fault.
