//! `.env` files: variables that other files use by name.

use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{Name, Resources, Text, Variables};

pub const FORMAT: Format = Format { name: ".env", kinds: &[], fits, read, values: nothing_more };

fn fits(node: Node<'_>) -> bool {
    let name = node.file().rsplit('/').next().unwrap_or_default();
    name.starts_with(".env") || name.rsplit('.').next() == Some("env")
}

fn read(node: Node<'_>, out: &mut Resources) {
    let text = |(name, value): (&str, Node<'_>)| {
        Some(Text {
            name: name.to_owned(),
            text: value.text()?.to_owned(),
            place: value.place(),
            trust: Confidence::High,
        })
    };
    out.maps.push(Variables {
        name: Name::new("", node.file()),
        secret: false,
        texts: node.entries().into_iter().filter_map(text).collect_vec(),
    });
}
