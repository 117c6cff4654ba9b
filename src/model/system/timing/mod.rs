//! The time of a request. Objectives, deadlines, timeouts and threads all take it from one [`Path`], each in its [`Reading`].

mod commit;
mod legs;
mod path;
mod reading;
mod usual;

pub(crate) use commit::{Route, write_route};
pub(crate) use legs::Inputs;
pub(crate) use path::{HEALTHY, Path, Scenario, Site, SiteId, Slowdown, Target, Wait};
pub(crate) use reading::{PLAUSIBLE, Reading};
