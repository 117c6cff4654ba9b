//! Docker compose: services with their variables. Later files add to the services of the first.

use std::collections::{HashMap, HashSet};

use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::environment::Standing;
use crate::sources::import::join::System;
use crate::sources::import::resources::{
    About, Behind, Entry, Fact, Host, Mount, Name, Party, Port, Rank, Remark, RemarkKind, Resources, Text, Use,
    Workload,
};
use crate::sources::import::source::Source;
use crate::sources::import::text::{below, has_ending};
use crate::sources::import::{Part, Scope};
use crate::text::some_of;

pub const FORMAT: Format = Format { name: "Docker compose", kinds: &[], fits, read, values: nothing_more };

/// Marks a service with settings that only a swarm reads, among its keys.
pub(in crate::sources::import) const OF_SWARM: &str = "deploy.placement";

/// Follows the key `restart` where it turns restarts off.
const NO_RESTART: &str = "restart: no";

fn fits(node: Node<'_>) -> bool {
    let name = node.file().rsplit('/').next().unwrap_or_default();
    let parts = ["image", "build", "environment", "depends_on", "command", "ports", "extends"];
    let service = |service: Node<'_>| parts.iter().any(|part| service.get(part).is_some());
    name.contains("compose") && node.get("include").is_some()
        || node.get("services").is_some_and(|services| {
            services.is_map() && (name.contains("compose") || services.entries().iter().any(|(_, s)| service(*s)))
        })
}

fn read(node: Node<'_>, out: &mut Resources) {
    // The services of one folder see each other.
    let folder = node.file().rsplit_once('/').map_or("", |(folder, _)| folder);
    out.titles.extend(node.text_at("name").map(ToOwned::to_owned));
    for file in node.get("include").into_iter().flat_map(Node::items) {
        let paths = file.get("path").into_iter().flat_map(Node::one_or_more).chain(file.text().map(|_| file));
        for path in paths.filter_map(Node::text) {
            if path.contains("://") || path.starts_with("git@") {
                let text =
                    "it includes a remote file, and nothing is downloaded. Run: docker compose config | dsbench scan -";
                out.remarks.push(crate::sources::import::stock::not_read(file.place().to_string(), text.to_owned()));
                continue;
            }
            let path = below(folder, path);
            let part = path.rsplit_once('/').map_or("", |(part, _)| part);
            out.included.push((part.to_owned(), folder.to_owned()));
        }
    }
    for (id, service) in node.get("services").map(Node::entries).unwrap_or_default() {
        if service.is_map() {
            one(folder, id, service, out);
        }
    }
}

fn one(folder: &str, id: &str, service: Node<'_>, out: &mut Resources) {
    let name = Name::new(folder, id);
    let env = below(folder, ".env");
    let mut workload = Workload::new(name.clone(), service.place());
    workload.layered = true;
    workload.keys = service.entries().into_iter().map(|(key, _)| key.to_owned()).collect_vec();
    workload.keys.extend(service.at("deploy.restart_policy").map(|_| "restart".to_owned()));
    if matches!(service.text_at("restart"), Some("no" | "false"))
        || service.text_at("deploy.restart_policy.condition") == Some("none")
    {
        workload.keys.push(NO_RESTART.to_owned());
    }
    if ["deploy.placement", "deploy.update_config"].iter().any(|path| service.at(path).is_some()) {
        workload.keys.push(OF_SWARM.to_owned());
    }
    workload.scope = Some(env.clone());
    workload.images.extend(service.text_at("image").map(ToOwned::to_owned));
    let count = service.at("deploy.replicas").or_else(|| service.get("scale"));
    let variable = count.filter(|n| n.text().is_some_and(|text| text.contains('$')));
    workload.replicas_from = variable.and_then(|n| Some((n.text()?.to_owned(), n.place())));
    workload.replicas = match count {
        Some(_) if variable.is_some() => None,
        Some(n) => n.whole().map(|count| (count, Source::at(n.place()))),
        None if service.text_at("deploy.mode") == Some("global") => None,
        None => Some((1, Source::Default { product: "Compose", because: service.place() })),
    };
    if let Some(base) = service.get("extends") {
        let file = base.text_at("file").map_or_else(|| service.file().to_owned(), |file| below(folder, file));
        workload.extends = base.text().or_else(|| base.text_at("service")).map(|base| (file, base.to_owned()));
    }
    let profiles = service.get("profiles").into_iter().flat_map(Node::items);
    workload.profiles = profiles.filter_map(Node::text).map(ToOwned::to_owned).collect_vec();
    variables(service, &env, &mut workload);
    for file in service
        .get("env_file")
        .into_iter()
        .flat_map(|f| f.items().chain((f.text().is_some() || f.is_map()).then_some(f)))
    {
        if let Some(path) = file.text().or_else(|| file.text_at("path")) {
            workload.uses.push(Use {
                map: below(folder, path),
                key: None,
                place: file.place(),
                trust: Confidence::Low,
            });
        }
    }
    for words in ["command", "entrypoint"] {
        for word in service.get(words).into_iter().flat_map(Node::one_or_more) {
            let text = word.text().unwrap_or_default().to_owned();
            workload.texts.push(Text { name: String::new(), text, place: word.place(), trust: Confidence::High });
        }
    }
    if let Some(build) = service.get("build") {
        let context = below(folder, build.text().or_else(|| build.text_at("context")).unwrap_or("."));
        // An argument may name the settings file that the image gets.
        let files = build.get("args").map(Node::entries).unwrap_or_default();
        let files = files.into_iter().filter_map(|(_, value)| value.text());
        let files = files.filter(|file| has_ending(file, &[".yaml", ".yml", ".json", ".conf"]));
        workload.files.extend(files.map(|file| below(&context, file)));
        if context != folder {
            workload.files.push(context);
        } else if workload.files.is_empty() {
            workload.shares = Some(context);
        }
    }
    for volume in service.get("volumes").into_iter().flat_map(Node::items) {
        let source = volume.text().map_or_else(|| volume.text_at("source"), |v| v.split(':').next());
        workload.files.extend(source.filter(|s| s.starts_with('.')).map(|path| below(folder, path)));
        let target = volume.text().map_or_else(|| volume.text_at("target"), |v| v.split(':').nth(1));
        workload.mounts.extend(source.zip(target).map(|(source, target)| Mount {
            source: if source.starts_with('.') { below(folder, source) } else { source.to_owned() },
            target: target.to_owned(),
            place: volume.place(),
        }));
    }
    let after = service.get("depends_on");
    let after = after.into_iter().flat_map(|a| a.items().filter_map(|n| Some((n.text()?, n))).chain(a.entries()));
    workload.after.extend(after.map(|(other, node)| (Name::new(folder, other), node.place())));
    let conditions = service.get("depends_on").map(Node::entries).unwrap_or_default().into_iter();
    let ended = conditions.filter(|(_, node)| node.text_at("condition") == Some("service_completed_successfully"));
    workload.awaits_end = ended.map(|(other, _)| other.to_owned()).collect_vec();
    workload.is_for_development = is_for_development(folder, service, &workload);
    ports(service, &name, &mut workload, out);
    let mut host = |host: &str| {
        out.hosts.push(Host {
            name: Name::new(folder, host),
            place: service.place(),
            behind: Behind::Workload(id.to_owned()),
            ports: Vec::new(),
            layered: true,
        });
    };
    host(id);
    for key in ["hostname", "container_name"] {
        if let Some(other) = service.text_at(key).filter(|other| *other != id) {
            host(other);
        }
    }
    for network in service.get("networks").map(Node::entries).unwrap_or_default() {
        for alias in network.1.get("aliases").into_iter().flat_map(Node::items).filter_map(Node::text) {
            host(alias);
        }
    }
    // `links: ["orders-db:db"]` gives another service a name that only this one uses.
    for link in service.get("links").into_iter().flat_map(Node::items) {
        let text = link.text().unwrap_or_default();
        let (target, alias) = text.split_once(':').unwrap_or((text, text));
        workload.after.push((Name::new(folder, target), link.place()));
        if alias != target {
            workload.aliases.push((alias.to_owned(), target.to_owned()));
        }
    }
    out.workloads.push(workload);
}

fn is_for_development(folder: &str, service: Node<'_>, workload: &Workload) -> bool {
    const SERVERS: [&str; 7] = ["run dev", "yarn dev", "pnpm dev", "runserver", "--reload", "--watch", "nodemon"];
    let words = service.get("command").into_iter().flat_map(Node::one_or_more).filter_map(Node::text);
    let command = words.collect_vec().join(" ");
    let context = service
        .get("build")
        .map(|build| below(folder, build.text().or_else(|| build.text_at("context")).unwrap_or(".")));
    let is_source =
        |mount: &Mount| context.as_ref().is_some_and(|own| mount.source == *own || mount.source == below(own, "src"));
    SERVERS.iter().any(|server| command.contains(server)) || workload.mounts.iter().any(is_source)
}

/// Joins a folder whose files mostly add to the services of a project above it, as `docker/prod.yml` does, with that one.
pub(in crate::sources::import) fn join_layers(parts: &mut [Part]) {
    let is_whole =
        |w: &Workload| !w.images.is_empty() || w.extends.is_some() || w.keys.iter().any(|key| key == "build");
    let layers = || parts.iter().flat_map(|part| &part.found.workloads).filter(|w| w.layered);
    let whole: HashSet<Name> = layers().filter(|w| is_whole(w)).map(|w| w.name.clone()).collect();
    for part in parts {
        let own: Vec<&Workload> = part.found.workloads.iter().filter(|w| w.layered).collect_vec();
        let Some(folder) = own.first().map(|w| w.name.space.clone()) else { continue };
        let mut above = folder.rmatch_indices('/').map(|(i, _)| &folder[..i]).chain([""]).filter(|at| *at != folder);
        let adds_to = |project: &&str| {
            let adds = |w: &&&Workload| !whole.contains(&w.name) && whole.contains(&Name::new(project, &w.name.name));
            2 * own.iter().filter(adds).count() > own.len()
        };
        if let Some(project) = above.find(adds_to).map(ToOwned::to_owned) {
            part.found.included.push((folder.clone(), project));
        }
    }
}

/// The longest chain of `extends` that is followed.
const DEPTH: usize = 8;

/// Gives each service the settings of the one that it extends, and removes the files that only serve as a base.
pub(in crate::sources::import) fn inherit(parts: &mut Vec<Part>) {
    let layers = || parts.iter().flat_map(|part| &part.found.workloads).filter(|w| w.layered);
    let wanted: HashSet<(String, String)> = layers().filter_map(|w| w.extends.clone()).collect();
    if wanted.is_empty() {
        return;
    }
    let key = |w: &Workload| (w.place.file.to_string(), w.name.name.clone());
    let bases: HashMap<_, Workload> =
        layers().filter(|w| wanted.contains(&key(w))).map(|w| (key(w), w.clone())).collect();
    let from_another = |w: &Workload| w.extends.clone().map(|(file, _)| file).filter(|file| *file != *w.place.file);
    let shared: HashSet<String> = layers().filter_map(from_another).collect();
    parts.retain(|part| !shared.contains(&*part.place.file) || is_default_file(&part.place.file));
    for workload in parts.iter_mut().flat_map(|part| &mut part.found.workloads) {
        for _ in 0..DEPTH {
            let Some(base) = workload.extends.take() else { break };
            match bases.get(&base) {
                Some(base) => *workload = workload.clone().extending(base),
                // The base that was not read may state the number of replicas.
                None => drop(workload.replicas.take_if(|(_, source)| matches!(source, Source::Default { .. }))),
            }
        }
    }
}

/// Whether `docker compose up` reads the file by default.
pub(in crate::sources::import) fn is_default_file(file: &str) -> bool {
    let name = file.rsplit('/').next().unwrap_or(file);
    matches!(name.split_once('.'), Some(("compose" | "docker-compose", "yaml" | "yml")))
}

/// Removes the services whose profiles are not active: those of `COMPOSE_PROFILES` in `.env`, and the environment.
pub(in crate::sources::import) fn without_inactive(found: &mut Resources, environment: Option<&str>) {
    let maps = &found.maps;
    let starts = |w: &Workload| {
        let env = maps.iter().filter(|map| Some(&map.name.name) == w.scope.as_ref()).flat_map(|map| &map.texts);
        let listed = env.filter(|text| text.name == "COMPOSE_PROFILES").flat_map(|text| text.text.split(','));
        w.profiles.is_empty() || listed.chain(environment).any(|one| one == "*" || w.profiles.iter().any(|p| p == one))
    };
    // A project in which every service has a profile is never started without one.
    // Nor is one that gives each of its hosts a profile.
    let (active, inactive): (Vec<_>, Vec<_>) = found.workloads.iter().filter(|w| w.layered).partition(|w| starts(w));
    if active.is_empty() || environment.is_none() && inactive.len() > 3 * active.len().max(2) {
        return;
    }
    let inactive: Vec<String> = found.workloads.extract_if(.., |w| !starts(w)).map(|w| w.name.name).collect_vec();
    if !inactive.is_empty() {
        let text = "no active profile starts this. To choose one: --env PROFILE".to_owned();
        found.remarks.push(Remark { kind: RemarkKind::LeftOut, what: some_of(&inactive, 3), text, question: None });
    }
}

/// Marks the services of a project in production that stay stopped after a crash.
pub(in crate::sources::import) fn restarts(system: &System, found: &Resources, scope: &Scope, facts: &mut Vec<Fact>) {
    if scope.on_one_host.is_empty() || scope.for_development.is_some() {
        return;
    }
    let awaited: HashSet<&String> = found.workloads.iter().flat_map(|w| &w.awaits_end).collect();
    let ends = |name: &String| {
        awaited.contains(name) || ["migrat", "init", "setup", "seed"].iter().any(|word| name.contains(word))
    };
    // Compose does not load a further file by itself, so one that restarts nothing may be run once.
    let has_default = found.workloads.iter().any(|w| is_default_file(&w.place.file));
    let is_extra = |file: &str| {
        let restarts = |w: &Workload| *w.place.file == *file && w.keys.iter().any(|key| key == "restart");
        has_default
            && !is_default_file(file)
            && Standing::of(file, None) == Standing::Plain
            && !found.workloads.iter().any(restarts)
    };
    for service in &system.services {
        let first = &found.workloads[service.workloads[0]];
        let is_job = ends(&first.name.name) || first.ports.is_empty() && is_extra(&first.place.file);
        let last = first.keys.iter().rfind(|key| ["restart", NO_RESTART].contains(&key.as_str()));
        // Without a port, a service that is stated not to restart is a job.
        let stays_down = last.is_none_or(|key| key == NO_RESTART && !first.ports.is_empty());
        if first.layered && stays_down && !is_job {
            facts.push(Fact {
                about: About::Entity(format!("service.{}", service.id)),
                field: "restart".into(),
                value: false.into(),
                source: Source::Default { product: "Docker", because: service.place.clone() },
                confidence: Confidence::High,
                rank: Rank::Default,
            });
        }
    }
}

/// `NAME=value`, `NAME: value`, and `NAME` alone, whose value is in `.env`.
fn variables(service: Node<'_>, env: &str, workload: &mut Workload) {
    let Some(all) = service.get("environment") else { return };
    let named = all.entries().into_iter().map(|(name, value)| (name, value.text(), value));
    let listed = all.items().filter_map(|item| {
        let text = item.text()?;
        Some(text.split_once('=').map_or((text, None, item), |(name, value)| (name, Some(value), item)))
    });
    for (name, value, node) in named.chain(listed) {
        match value {
            Some(value) => workload.texts.push(Text {
                name: name.to_owned(),
                text: value.to_owned(),
                place: node.place(),
                trust: Confidence::High,
            }),
            None => workload.uses.push(Use {
                map: env.to_owned(),
                key: Some((name.to_owned(), name.to_owned())),
                place: node.place(),
                trust: Confidence::High,
            }),
        }
    }
}

/// Ports inside the container, and whether one is reached from outside.
fn ports(service: Node<'_>, name: &Name, workload: &mut Workload, out: &mut Resources) {
    for port in service.get("ports").into_iter().chain(service.get("expose")).flat_map(Node::items) {
        let (target, published) = match port.text() {
            Some(text) => {
                let text = text.split('/').next().unwrap_or(text);
                (text.rsplit(':').next(), text.contains(':'))
            }
            None => (port.text_at("target"), port.get("published").is_some()),
        };
        let number = target.and_then(|t| t.parse().ok());
        workload.ports.push(Port { number, name: String::new(), protocol: String::new() });
        if published {
            out.entries.push(Entry { to: Party::Name(name.clone()), place: port.place(), rank: 4 });
        }
    }
}
