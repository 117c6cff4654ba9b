//! The picture of the regions of the main dataset.

use super::Page;
use crate::documents::decision::price;
use crate::evaluation::assessment::statements::Picture;
use crate::evaluation::map::sites::{Scenario, picture};
use crate::model::brief::Scheme;
use crate::model::system::facts::DatasetView;

/// The width of the picture in characters.
const WIDTH: usize = 110;

/// The place of a leader decides the latency. For other stores the table says as much, so only a block of its own draws them.
pub(in crate::documents::export) fn sites(p: &Page<'_>) -> String {
    let is_drawn = |d: &DatasetView<'_>| {
        let r = d.replication();
        r.stated().placement().is_some()
            && r.spans_regions()
            && !Picture::Sites.is_dismissed(p.system())
            && (p.places("sites") || r.scheme().value.is_some_and(Scheme::has_leader))
    };
    let Some(d) = &p.design.data.clone().into_iter().chain(p.system().datasets()).find(is_drawn) else {
        return String::new();
    };
    let canvas = picture(d, p.design.figures, &Scenario::default(), WIDTH, true).canvas;
    super::paragraphs([format!("```text\nReplicas of {}\n{}```", d.id, canvas.text()), price(d).unwrap_or_default()])
}
