//! The topology as a Mermaid flowchart. Labels are escaped; node names are generated.

use std::fmt::Write;

use crate::collect::CollectVec;
use crate::documents::export::diagram;
use crate::documents::export::escape::mermaid as label;
use crate::model::system::System;

/// Regions, zones and their replicas.
pub fn topology(w: &System<'_>) -> String {
    let Some(map) = diagram::topology(w) else { return String::new() };
    let mut out = String::from("flowchart LR\n");
    let mut zones = 0;
    for (i, region) in map.regions.iter().enumerate() {
        let _ = writeln!(out, "  subgraph r{i}[\"region {}\"]", label(&region.id));
        for zone in &region.zones {
            let copies: Vec<String> = zone.copies.iter().map(|c| label(&c.words())).collect_vec();
            let inside = if copies.is_empty() { String::new() } else { format!("<br/>{}", copies.join("<br/>")) };
            let _ = writeln!(out, "    z{zones}[\"{}{inside}\"]", label(&zone.name));
            zones += 1;
        }
        if region.zones.is_empty() {
            let _ = writeln!(out, "    z{zones}[\"no zone stated\"]");
            zones += 1;
        }
        out.push_str("  end\n");
    }
    for link in &map.links {
        let _ = writeln!(out, "  r{} ---|\"{}\"| r{}", link.ends.0, label(&link.label), link.ends.1);
    }
    out
}
