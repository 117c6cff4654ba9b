//! A repository often describes one system several times: for Kubernetes and for compose, with and without a mesh, once
//! for each environment. One description is read: that for production, else the largest.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use super::address::addresses;
use super::environment::{PRODUCTION, Standing, aside, is_beside_production, parts_from_production};
use super::formats::compose::{OF_SWARM, is_default_file as usual};
use super::resources::{Remark, RemarkKind, Workload};
use super::{Part, Scope, copies, products, render, roles};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::text::count;

/// Namespace and name of each workload.
type Starts = Vec<(String, String)>;

/// Files with the workloads that each starts.
type Files<'p> = BTreeMap<&'p Arc<str>, Vec<&'p Workload>>;

/// Files that describe workloads together.
struct Description {
    /// The folder, or the only file.
    path: String,
    files: BTreeSet<Arc<str>>,
    /// Namespace and name of the workloads that they start.
    starts: Starts,
    /// The folder of a compose project: of several files that each define the whole project, one is in use.
    project: Option<String>,
    format: &'static str,
    /// The workloads that are neither stores nor tools.
    programs: usize,
    /// The images of those, without registries and tags.
    images: BTreeSet<String>,
    /// Of a compose project: whether nothing restarts its programs, and they are built from the checkout.
    is_local: bool,
    /// Whether most of them are restarted.
    is_hosted: bool,
    /// Whether they also mount their source, or run a development server. Of a cluster: whether all need the machine of
    /// a developer.
    is_for_development: bool,
}

impl Description {
    /// Whether it is a system by itself, so that only an address joins it with another description.
    fn is_whole(&self) -> bool {
        self.project.is_some() || self.format == "Helm"
    }

    fn is_release(&self) -> bool {
        render::TOOLS[2..].iter().any(|(_, format)| *format == self.format)
    }

    fn is_cloud(&self) -> bool {
        matches!(self.format, "Terraform" | "Terragrunt" | "CloudFormation" | "Serverless")
    }

    /// Whether it runs most workloads of production again in a cluster, in whichever namespace.
    fn is_environment_of(&self, other: &Self) -> bool {
        let repeats = |(_, name): &&(String, String)| other.starts.iter().any(|(_, same)| same == name);
        self.project.is_none()
            && !self.is_cloud()
            && self.format == other.format
            && parts_from_production(&self.path, &other.path)
            && 2 * self.starts.iter().filter(repeats).count() > self.starts.len()
    }

    fn shown(&self) -> &str {
        render::source_of(&self.path).map_or(&self.path, |(folder, _)| folder)
    }
}

/// The host names that some files define, and the others that they have an address of.
#[derive(Default)]
struct Names {
    defined: HashSet<String>,
    used: HashSet<String>,
}

impl Names {
    fn add(&mut self, files: &BTreeSet<Arc<str>>, parts: &HashMap<&Arc<str>, Vec<&Part>>) {
        let found = || files.iter().filter_map(|file| parts.get(file)).flatten().map(|part| &part.found);
        self.defined.extend(found().flat_map(|found| &found.hosts).map(|host| host.name.name.clone()));
        let texts =
            found().flat_map(|f| f.workloads.iter().flat_map(|w| &w.texts).chain(f.maps.iter().flat_map(|m| &m.texts)));
        for text in texts {
            addresses(&text.text, |address| {
                if address.sure || super::calls::names_a_host(&text.name) {
                    self.used.extend(address.host.split('.').next().map(ToOwned::to_owned));
                }
            });
        }
    }

    fn needs(&self, other: &Self) -> bool {
        self.used.iter().any(|host| !self.defined.contains(host) && other.defined.contains(host))
    }
}

fn folder(file: &str) -> &str {
    file.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// Keeps one description of each workload and reports the others in one remark. `given` files are always kept.
/// `has_unread` says that the files hold a deployment that was not read.
pub(super) fn choose(
    mut parts: Vec<Part>,
    given: &HashSet<&str>,
    wanted: Option<&str>,
    has_unread: bool,
    scope: &mut Scope,
    remarks: &mut Vec<Remark>,
) -> Vec<Part> {
    let all = descriptions(&parts, given);
    // Compose files are mostly for the machine of a developer, and those never stand in for a deployment.
    let deploys = |part: &&Part| {
        let found = &part.found;
        let is_cloud = part.defines.is_empty()
            && found.facts.iter().any(|fact| fact.field == "kind" && fact.value.as_str() == Some("broker_queue"));
        is_cloud
            || found.workloads.iter().any(|w| !w.layered && roles::counts(w))
            || found.remarks.iter().any(|r| r.kind == RemarkKind::NotRead)
    };
    let deployment =
        parts.iter().filter(deploys).map(|part| aside(&part.place.file)).chain(has_unread.then_some(0)).min();
    let is_local_project = |d: &Description| {
        let is_beside =
            |least: usize| least < aside(&d.path) || least == aside(&d.path) && (d.is_local || d.programs == 0);
        d.project.is_some() && deployment.is_some_and(is_beside)
    };
    // Neither do manifests for a cluster on that machine.
    let real = all.iter().filter(|d| d.programs > 0 && !d.is_local && (d.project.is_none() || d.is_hosted));
    let real = real.filter(|d| !is_local_project(d)).map(|d| aside(&d.path)).chain(has_unread.then_some(0)).min();
    let is_stand_in = |d: &Description| {
        let is_local_cluster = d.project.is_none() && d.is_for_development;
        is_local_project(d) || is_local_cluster && real.is_some_and(|least| least <= aside(&d.path))
    };
    let largest = all.iter().filter(|d| d.project.is_some() && !is_stand_in(d)).map(|d| d.programs).max().unwrap_or(0);
    let deployed = all.iter().filter(|d| d.project.is_none() && aside(&d.path) == 0);
    let cluster_first = 2 * deployed.map(|d| d.programs).sum::<usize>() >= largest;
    let mut order: Vec<&Description> = all.iter().collect_vec();
    let named = |d: &Description| d.files.iter().any(|file| given.contains(&**file));
    let is = |d: &Description, standing| Standing::of(&d.path, wanted) == standing;
    order.order_by_cached_key(|d| {
        (
            !named(d),
            d.project.is_some() == cluster_first,
            // The name of the environment that was asked for does not count against its folder.
            aside(&d.path)
                .saturating_sub(usize::from(wanted.is_some_and(|name| aside(name) > 0) && is(d, Standing::Wanted))),
            (d.programs == 0, d.is_for_development, !d.is_release()),
            d.files.iter().map(|file| Standing::of(file, wanted)).min(),
            // `live/production` comes before `live/anna`.
            d.files.iter().map(|file| Standing::of(&file.replacen("live/", "", 1), wanted)).min(),
            (!d.files.iter().any(|file| usual(file)), copies::is_marked(&d.path)),
            Reverse(d.starts.len()),
            d.path.matches('/').count(),
            // `production` comes before its variant `production-eu`.
            d.path.trim_end_matches(|c| c != '/').len(),
            d.path.clone(),
        )
    });
    let mut by_file: HashMap<&Arc<str>, Vec<&Part>> = HashMap::new();
    for part in &parts {
        by_file.entry(&part.place.file).or_default().push(part);
    }
    let (any_whole, mut names) = (all.iter().any(Description::is_whole), Names::default());
    let mut taken: HashMap<&str, Vec<&str>> = HashMap::new();
    let mut projects: BTreeSet<Option<&str>> = BTreeSet::new();
    let (mut kept, mut others): (Vec<&Description>, Vec<&Description>) = (Vec::new(), Vec::new());
    let mut of_peers = HashSet::new();
    for one in order {
        let again = |(space, name): &&(String, String)| {
            let near = |other: &&str| other.is_empty() || space.is_empty() || *other == space.as_str();
            taken.get(name.as_str()).is_some_and(|spaces| spaces.iter().any(near))
        };
        // A cluster and a compose project are never parts of one system, and neither are two whole projects in one
        // folder.
        let apart = match &one.project {
            Some(project) => projects.contains(&None) || projects.contains(&Some(project.as_str())),
            None => projects.iter().any(Option::is_some),
        };
        // Workloads among examples and tests are not part of the system.
        let beside = kept.first().is_some_and(|k| aside(&k.path) < aside(&one.path))
            || is(one, Standing::Aside) && kept.first().is_some_and(|k| is(k, Standing::Wanted))
            || kept.iter().any(|k| is_beside_production(&one.path, &k.path) || one.is_environment_of(k));
        // Resources of a cloud complement a cluster.
        let unrelated = kept.iter().find(|k| !k.is_cloud()).is_some_and(|first| {
            (first.is_whole() || one.is_whole()) && !one.is_cloud() && {
                let mut own = Names::default();
                own.add(&one.files, &by_file);
                !own.needs(&names) && !names.needs(&own)
            }
        });
        // Many projects call their program `api`.
        let is_distinct = one.is_hosted
            && !one.images.is_empty()
            && kept
                .iter()
                .chain(&others)
                .all(|other| !other.images.is_empty() && other.images.is_disjoint(&one.images));
        let is_variant = beside
            || is_stand_in(one)
            || !is_distinct && 2 * one.starts.iter().filter(again).count() > one.starts.len();
        if !named(one) && (apart || unrelated || is_variant) {
            // Where releases say what is installed, another chart is not.
            let is_installed = one.format != "Helm" || kept.iter().all(|k| !k.is_release());
            let standing = one.files.iter().map(|file| Standing::of(file, wanted)).min();
            let is_new = is_distinct || !one.starts.iter().all(|(space, name)| of_peers.contains(&(space, name)));
            if is_new
                && !is_variant
                && (!apart || is_distinct && !projects.contains(&None))
                && (one.project.is_none() || one.is_hosted)
                && one.programs > 0
                && is_installed
                && standing != Some(Standing::Aside)
            {
                scope.peers.push((one.shown().to_owned(), one.files.iter().cloned().collect_vec()));
                of_peers.extend(one.starts.iter().map(|(space, name)| (space, name)));
            }
            let is_rival = |k: &&&Description| {
                [**k, one].iter().all(|d| d.format == "Kubernetes" && d.files.contains(&*d.path) && !named(d))
                    && copies::are_rivals(&one.path, &k.path, wanted)
                    && one.starts.iter().any(|start| k.starts.contains(start))
            };
            let rival = kept.iter().find(is_rival).filter(|_| !beside && !is_stand_in(one));
            scope.open.extend(rival.map(|k| copies::unjudged(&one.path, &k.path)));
            others.push(one);
            continue;
        }
        for (space, name) in &one.starts {
            taken.entry(name).or_default().push(space);
        }
        projects.insert(one.project.as_deref());
        if any_whole {
            names.add(&one.files, &by_file);
        }
        kept.push(one);
    }
    scope.parts = kept
        .iter()
        .map(|d| (d.shown().to_owned(), d.format))
        .collect::<indexmap::IndexSet<_>>()
        .into_iter()
        .collect_vec();
    let local = kept.first().filter(|d| d.project.is_some() && d.is_for_development && !named(d));
    scope.for_development = local.map(|d| d.path.clone());
    scope.others.extend(others.iter().map(|d| d.shown().to_owned()));
    let out: HashSet<&Arc<str>> = others.iter().flat_map(|d| &d.files).collect();
    // Settings belong to the workloads in the same folder.
    let home: HashSet<&str> = kept.iter().flat_map(|d| &d.files).map(|file| folder(file)).collect();
    let mut defined: HashMap<String, BTreeSet<u64>> = HashMap::new();
    let mut at_home: HashSet<String> = HashSet::new();
    for part in parts.iter().filter(|p| !p.defines.is_empty() && !out.contains(&p.place.file)) {
        defined.entry(part.defines.clone()).or_default().insert(part.hash);
        if home.contains(folder(&part.place.file)) {
            at_home.insert(part.defines.clone());
        }
    }
    let left: HashSet<String> = out.iter().map(|file| folder(file).to_owned()).collect();
    let usual = kept.first().map_or(usize::MAX, |d| aside(&d.path));
    let elsewhere = |part: &Part| {
        let again =
            defined.get(&part.defines).is_some_and(|hashes| hashes.len() > 1) && at_home.contains(&part.defines);
        // An autoscaler among examples is not the one that runs.
        let file = &part.place.file;
        let apart = !part.defines.is_empty() && aside(file) > usual;
        let by_name = apart && aside(file) > aside(folder(file));
        // The budgets and routes of another description apply to its own workloads.
        let foreign = left.contains(folder(&part.place.file)) && !part.defines.is_empty();
        (by_name || (again || apart || foreign) && !home.contains(folder(file))) && !given.contains(&**file)
    };
    if let Some(first) = kept.first().filter(|_| !others.is_empty()) {
        let more = if others.len() > 1 { format!(" and {} more", others.len() - 1) } else { String::new() };
        remarks.push(Remark {
            kind: RemarkKind::LeftOut,
            what: count(others.len(), "other description"),
            text: format!(
                "{}{more}: {} was read instead. To read another one, give only its path",
                others[0].shown(),
                first.shown()
            ),
            question: None,
        });
    }
    let out: HashSet<Arc<str>> = out.into_iter().cloned().collect();
    parts.retain(|part| !out.contains(&part.place.file) && !elsewhere(part));
    parts
}

fn descriptions(parts: &[Part], given: &HashSet<&str>) -> Vec<Description> {
    // A compose file sees the services of those that it includes.
    let included: HashMap<&str, &str> =
        parts.iter().flat_map(|p| &p.found.included).map(|(part, whole)| (part.as_str(), whole.as_str())).collect();
    // The files of each folder and kind, with the workloads that they start.
    let mut folders: BTreeMap<(&str, bool), Files<'_>> = BTreeMap::new();
    for part in parts {
        let folder = folder(&part.place.file);
        for workload in part.found.workloads.iter().filter(|w| !w.job) {
            let project = included.get(folder).filter(|_| workload.layered).unwrap_or(&folder);
            folders.entry((project, workload.layered)).or_default().entry(&part.place.file).or_default().push(workload);
        }
    }
    let mut out = Vec::new();
    for ((folder, compose), files) in folders {
        let mut describe = |path: &str, files: &[(&Arc<str>, Vec<&Workload>)]| {
            let mut starts = starts(files.iter().flat_map(|(_, all)| all).copied());
            starts.sort_unstable();
            starts.dedup();
            let workloads = || files.iter().flat_map(|(_, all)| all);
            let is_program = |w: &&&Workload| {
                roles::counts(w) && super::stores::product(w).or_else(|| products::named(&w.name.name)).is_none()
            };
            let programs = workloads().filter(is_program).map(|w| &w.name.name).collect::<HashSet<_>>().len();
            let cloud = workloads().any(|w| w.labels.iter().any(|(key, _)| key == "dsbench/platform"));
            let format = match render::source_of(files[0].0) {
                Some((_, format)) => format,
                None if compose => "Docker compose",
                None if cloud && files[0].0.contains("serverless.y") => "Serverless",
                None if cloud && files[0].0.ends_with(".hcl") => "Terragrunt",
                None if cloud && files[0].0.contains(".tf") => "Terraform",
                None if cloud => "CloudFormation",
                None => "Kubernetes",
            };
            let with = |test: &dyn Fn(&Workload) -> bool| {
                workloads().filter(is_program).filter(|w| test(w)).map(|w| &w.name.name).collect::<HashSet<_>>().len()
            };
            let has = |key: &str| with(&|w| w.keys.iter().any(|own| own == key));
            let is_hosted = 2 * has("restart") > programs || has(OF_SWARM) > 0;
            let least = if compose { programs.div_ceil(2) } else { programs };
            let is_for_development = !is_hosted && with(&|w| w.is_for_development) >= least.max(1);
            out.push(Description {
                is_local: is_for_development || !is_hosted && has("build") > 0,
                is_for_development,
                is_hosted,
                format,
                programs,
                images: workloads()
                    .filter(is_program)
                    .flat_map(|w| &w.images)
                    .filter_map(|image| image.rsplit('/').next()?.split([':', '@']).next())
                    .map(str::to_owned)
                    .collect(),
                path: path.to_owned(),
                files: files.iter().map(|(file, _)| (*file).clone()).collect(),
                starts,
                project: compose.then(|| folder.to_owned()),
            });
        };
        let mut files = files.into_iter().collect_vec();
        let apart = if compose {
            // The shortest name comes first: `compose.yaml` before `compose.override.yaml`.
            files.order_by_key(|(file, _)| (!usual(file), file.len(), *file));
            let first = files[0].1.clone();
            let (base, usually) = (files[0].0, aside(files[0].0));
            // A file for development or tests is added only on request.
            // A file for production replaces the one that overrides by default.
            let is_production =
                |file: &str| file.rsplit('/').next().unwrap_or(file).split('.').any(|part| PRODUCTION.contains(&part));
            let has_production = files.iter().any(|(file, _)| is_production(file));
            let is_layer = |file: &str| aside(file) <= usually && (!has_production || is_production(file));
            let adds = |file: &Arc<str>| file == base || is_layer(file) || given.contains(&**file);
            let (layers, variants): (Vec<_>, Vec<_>) =
                std::mem::take(&mut files).into_iter().partition(|(file, all)| adds(file) && !replaces(&first, all));
            files = layers;
            variants
        } else {
            // Files for another environment may lie in the same folder, and name their workloads differently.
            let least = files.iter().map(|(file, _)| aside(file)).min().unwrap_or(0);
            let elsewhere = files.extract_if(.., |(file, _)| aside(file) > least).collect_vec();
            let mut seen = HashSet::new();
            let again = files.iter().any(|(_, all)| {
                let starts = starts(all.iter().copied());
                let again = starts.iter().any(|s| seen.contains(s));
                seen.extend(starts);
                again
            });
            if again { [std::mem::take(&mut files), elsewhere].concat() } else { elsewhere }
        };
        match files.as_slice() {
            [] => {}
            [one] => describe(one.0, &files),
            _ => describe(if folder.is_empty() { "." } else { folder }, &files),
        }
        for one in apart {
            describe(one.0, std::slice::from_ref(&one));
        }
    }
    out
}

/// Namespace and name of some workloads. Any project may have a `db`, so stores and tools count only if nothing else runs.
fn starts<'w>(all: impl Iterator<Item = &'w Workload> + Clone) -> Starts {
    let store = |w: &Workload| {
        w.store.is_some() || w.images.iter().any(|image| products::store(image).is_some()) || !roles::counts(w)
    };
    let only_stores = all.clone().all(store);
    let name = |w: &Workload| {
        let space = if w.layered { String::new() } else { w.name.space.clone() };
        (space, w.name.name.to_ascii_lowercase())
    };
    all.filter(|w| only_stores || !store(w)).map(name).collect_vec()
}

/// Whether a compose file defines most services that it shares with the first one anew, instead of adding to them.
fn replaces(first: &[&Workload], later: &[&Workload]) -> bool {
    let first: HashMap<&str, &Workload> = first.iter().map(|w| (w.name.name.as_str(), *w)).collect();
    let shared = later.iter().filter_map(|w| Some((*first.get(w.name.name.as_str())?, *w))).collect_vec();
    let anew = |(f, w): &&(&Workload, &Workload)| {
        let again = f.keys.iter().filter(|key| w.keys.contains(key)).count();
        f.place.file != w.place.file && 2 * again > f.keys.len()
    };
    2 * shared.iter().filter(anew).count() > shared.len()
}
