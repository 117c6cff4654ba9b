//! The picture of the regions of the main dataset.

use super::{Page, focus};
use crate::evaluation::map::sites::{Scenario, picture};

/// The width of the picture in characters.
const WIDTH: usize = 110;

pub(super) fn sites(p: &Page<'_>) -> String {
    let data = focus::datasets(p.system());
    let Some(d) =
        data.iter().find(|d| d.replication().stated().placement().is_some() && d.replication().spans_regions())
    else {
        return String::new();
    };
    let canvas = picture(d, p.figures, &Scenario::default(), WIDTH, true).canvas;
    format!("```text\nReplicas of {}\n{}```", d.id, canvas.text())
}
