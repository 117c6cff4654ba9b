//! The claims of Kubernetes whose volume only one node can mount.
//!
//! `ReadWriteOnce` alone does not show that: the mode binds only storage that is attached to a node. A network file
//! system is not attached, and the scheduler puts all pods of a local volume on its node.

use super::name_of;
use crate::collect::CollectVec;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{Kept, Setting};

const CLAIM: &str = "PersistentVolumeClaim";
const VOLUME: &str = "PersistentVolume";
const CLASS: &str = "StorageClass";

/// Starts of words that name such storage in a volume source, a driver or a class.
const UNATTACHED: &str =
    "nfs efs cephfs file azurefile smb cifs gluster fsx lustre juicefs gcsfuse manila local hostpath";

fn is_unattached(storage: &str) -> bool {
    let storage = storage.to_ascii_lowercase();
    let mut words = storage.split(|c: char| !c.is_ascii_alphanumeric());
    words.any(|word| UNATTACHED.split(' ').any(|start| word.starts_with(start)))
}

fn kept(kind: &'static str, node: Node<'_>, settings: &[(&str, Option<&str>)]) -> Kept {
    let setting = |(key, text): &(&str, Option<&str>)| {
        Some(Setting { key: (*key).to_owned(), text: (*text)?.to_owned(), place: node.place() })
    };
    Kept { kind, name: name_of(node), place: node.place(), settings: settings.iter().filter_map(setting).collect_vec() }
}

fn annotation<'d>(node: Node<'d>, key: &str) -> Option<Node<'d>> {
    node.at("metadata.annotations")?.get(key)
}

fn class_of(node: Node<'_>) -> Option<&str> {
    let older = annotation(node, "volume.beta.kubernetes.io/storage-class");
    older.or_else(|| node.at("spec.storageClassName"))?.text()
}

/// A claim for one node or one pod, a volume, or a class.
pub(super) fn read(node: Node<'_>) -> Option<Kept> {
    match node.text_at("kind")? {
        CLASS => {
            let default = annotation(node, "storageclass.kubernetes.io/is-default-class");
            let default = default.filter(|value| value.flag() == Some(true)).and_then(Node::text);
            let driver = node.text_at("provisioner").filter(|name| !name.ends_with("/no-provisioner"));
            Some(kept(CLASS, node, &[("storage", driver), ("default", default)]))
        }
        VOLUME => {
            let source = node.get("spec")?.entries().into_iter().map(|(key, _)| key).find(|key| is_unattached(key));
            let storage = node.text_at("spec.csi.driver").or(source);
            let (class, claim) = (class_of(node).or(Some("")), node.text_at("spec.claimRef.name"));
            Some(kept(VOLUME, node, &[("storage", storage), ("class", class), ("claim", claim)]))
        }
        _ => {
            let is_once = |mode: Node<'_>| mode.text().is_some_and(|mode| mode.starts_with("ReadWriteOnce"));
            let mode = node.list("spec.accessModes").next().filter(|_| node.list("spec.accessModes").all(is_once))?;
            let volume = node.text_at("spec.volumeName").filter(|name| !name.is_empty());
            let settings = [("mode", mode.text()), ("class", class_of(node)), ("volume", volume)];
            Some(Kept { place: mode.place(), ..kept(CLAIM, node, &settings) })
        }
    }
}

fn text<'k>(kept: &'k Kept, key: &str) -> Option<&'k str> {
    kept.get(key).map(|setting| setting.text.as_str())
}

/// The claims that keep a pod on a second node from starting.
pub(super) fn exclusive(all: &[Kept]) -> Vec<&Kept> {
    let of_kind = |kind: &str| all.iter().filter(|one| one.kind == kind).collect_vec();
    let (volumes, classes, mut claims) = (of_kind(VOLUME), of_kind(CLASS), of_kind(CLAIM));
    claims.retain(|claim| {
        let class = text(claim, "class");
        let may_bind = |volume: &&&Kept| match (text(claim, "volume"), text(volume, "claim")) {
            (Some(name), _) => volume.name.name == name,
            (None, Some(name)) => claim.name.name == name,
            (None, None) => text(volume, "class") == class,
        };
        let is_its_class =
            |one: &&&Kept| class.map_or_else(|| one.get("default").is_some(), |name| one.name.name == name);
        let mut storage = volumes.iter().filter(may_bind).map(|volume| text(volume, "storage")).collect_vec();
        if storage.is_empty() {
            storage.push(classes.iter().find(is_its_class).and_then(|one| text(one, "storage")).or(class));
        }
        text(claim, "mode") == Some("ReadWriteOncePod") || !storage.into_iter().flatten().any(is_unattached)
    });
    claims
}
