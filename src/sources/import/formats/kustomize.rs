//! Kustomize: maps of variables that a `kustomization.yaml` generates. Which files count is decided in `select.rs`.

use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{Name, Resources, Text, Variables};
use crate::sources::import::text::{below, variable};

pub const FORMAT: Format =
    Format { name: "Kustomize", kinds: &["kustomize.config.k8s.io/Kustomization"], fits, read, values: nothing_more };

fn fits(node: Node<'_>) -> bool {
    ["configMapGenerator", "secretGenerator"].iter().any(|key| node.any_case().get(key).is_some())
}

fn read(node: Node<'_>, out: &mut Resources) {
    let folder = node.file().rsplit_once('/').map_or("", |(folder, _)| folder);
    let generated =
        |key: &'static str| node.any_case().get(key).into_iter().flat_map(Node::items).map(move |map| (map, key));
    for (map, kind) in generated("configMapGenerator").chain(generated("secretGenerator")) {
        let Some(name) = map.text_at("name") else { continue };
        let name = Name::new(map.text_at("namespace").unwrap_or_default(), name);
        let literals = map.get("literals").into_iter().flat_map(Node::items);
        let texts = literals.filter_map(|literal| {
            let (key, value) = variable(literal.text()?)?;
            Some(Text {
                name: key.to_owned(),
                text: value.into_owned(),
                place: literal.place(),
                trust: Confidence::High,
            })
        });
        out.maps.push(Variables { name: name.clone(), secret: kind == "secretGenerator", texts: texts.collect_vec() });
        for files in ["envs", "env"] {
            for file in map.get(files).into_iter().flat_map(Node::one_or_more).filter_map(Node::text) {
                out.same.push((name.clone(), below(folder, file)));
            }
        }
    }
}
