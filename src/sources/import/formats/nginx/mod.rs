//! nginx: its upstream servers, timeouts and attempts.

mod syntax;

use std::collections::HashSet;
use std::sync::Arc;

use self::syntax::{Directive, Parsed};
use super::lookup::{Lookup, Open};
use super::open::Writer;
use super::{Format, Project, ProjectReader};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::File;
use crate::sources::import::address::addresses;
use crate::sources::import::join::{Service, System};
use crate::sources::import::resources::{About, Entry, Fact, Link, Name, Party, Rank, Resources};
use crate::sources::import::source::Source;
use crate::sources::import::text::folder_of;
use crate::sources::import::units::{count, go_duration, number, span, table, whole};

pub const FORMAT: Format = super::in_projects("nginx", values);

/// A name in compose has one address for each replica, and nginx tries each of them.
fn values(system: &System, found: &Resources, facts: &mut Vec<Fact>) {
    facts.retain(|fact| {
        let is_default = matches!(fact.source, Source::Default { product: "nginx", .. });
        let About::Calls { to, .. } = &fact.about else { return true };
        let is_single = fact.field == "attempts" && is_default && fact.value.as_integer() == Some(1);
        !(is_single && system.party(to).is_some_and(|to| has_replicas(&system.services[to], found)))
    });
}

fn has_replicas(service: &Service, found: &Resources) -> bool {
    service.composed && found.workloads[service.workloads[0]].replicas.as_ref().is_none_or(|(n, _)| *n > 1)
}

/// Makes the servers of each upstream one service, because a request needs only one of them.
fn pools(servers: &[Server<'_>], out: &mut Resources) {
    if let [first, _, ..] = servers
        && first.upstream.is_some()
    {
        out.pools.push(servers.iter().map(|server| server.host.clone()).collect_vec());
    }
}

pub(super) const READER: ProjectReader = ProjectReader { owns: |name| name.ends_with("proxy_params"), read };

/// The modules that pass a request on. Each has directives such as `proxy_pass` and `proxy_read_timeout`.
const MODULES: [&str; 5] = ["proxy", "grpc", "uwsgi", "fastcgi", "scgi"];

/// Files of nginx, Debian and Certbot that set no timeout and no retries.
const HARMLESS: [&str; 5] = ["mime.types", "_params", "fastcgi.conf", "options-ssl-nginx.conf", "modules"];

/// The limit on the routes to one host that are compared, which keeps a file with thousands of locations quick.
const MOST_RIVALS: usize = 32;

fn passes(text: &str) -> bool {
    MODULES.iter().any(|module| text.contains(&format!("{module}_pass")))
}

fn read(files: &[File<'_>], _: Option<&str>) -> Vec<Project> {
    let is_conf = |file: &&File<'_>| crate::sources::import::text::is_conf(&file.name) || (READER.owns)(&file.name);
    if !files.iter().filter(is_conf).any(|file| passes(file.text)) {
        return Vec::new();
    }
    let (mut parsed, mut projects) = (Vec::<Parsed>::new(), Vec::new());
    for file in files.iter().filter(is_conf) {
        match syntax::parse(&file.name, file.text) {
            Ok(directives) => parsed.push((file.name.clone(), directives)),
            Err(why) if passes(file.text) => projects.push(Project::broken(&file.name, why)),
            Err(_) => {}
        }
    }
    let expand = |(file, directives): &Parsed| {
        let mut used = Vec::new();
        (file.clone(), syntax::expanded(directives, file, &parsed, &mut used, 0), used)
    };
    let whole = parsed.iter().map(expand).collect_vec();
    let included: HashSet<&Arc<str>> = whole.iter().flat_map(|(.., used)| used).collect();
    for (file, directives, used) in whole.iter().filter(|(file, ..)| !included.contains(file)) {
        let mut project = Project::new(file);
        let mut routes = Vec::new();
        collect(directives, &mut vec![], &mut routes);
        // The sites of one folder share their upstreams.
        let beside = whole.iter().filter(|(other, ..)| folder_of(other) == folder_of(file)).flat_map(|(_, all, _)| all);
        let upstreams: Vec<&Directive> = beside.filter(|directive| directive.name == "upstream").collect_vec();
        let targets: Vec<Vec<Server<'_>>> = routes.iter().map(|route| route.servers(&upstreams)).collect_vec();
        for (route, servers) in routes.iter().zip(&targets) {
            pools(servers, &mut project.found);
            for server in servers {
                let same = || routes.iter().zip(&targets).filter(|(_, all)| all.iter().any(|s| s.host == server.host));
                // A location for some paths says nothing about the others, if one location takes the rest.
                let counts = route.takes_all() || !same().any(|(other, _)| other.takes_all());
                let rivals: Vec<&Route<'_>> = same()
                    .map(|(other, _)| other)
                    .filter(|other| other.takes_all() == route.takes_all())
                    .take(MOST_RIVALS)
                    .collect_vec();
                let mut owners = vec![Party::Owner(file.clone()), Party::Owner(route.pass.place.file.clone())];
                owners.dedup();
                for owner in owners {
                    route.write(&owner, server, counts.then_some(&rivals), &mut project.found);
                }
            }
        }
        if let Some(route) = routes.first() {
            project.files.extend(used.iter().cloned());
            let listens = routes.iter().find_map(|route| route.directive("listen"));
            let owners = [file, &route.pass.place.file].map(|file| Party::Owner(file.clone()));
            let entry = |to: Party| Some(Entry { to, place: listens?.place.clone(), rank: 3 });
            project.found.entries.extend(owners.into_iter().filter_map(entry));
            projects.push(project);
        }
    }
    projects
}

/// A directive that passes requests on, with the blocks around it, the innermost last.
struct Route<'d> {
    pass: &'d Directive,
    module: &'d str,
    blocks: Vec<(Option<&'d Directive>, &'d [Directive])>,
}

fn collect<'d>(
    all: &'d [Directive],
    around: &mut Vec<(Option<&'d Directive>, &'d [Directive])>,
    out: &mut Vec<Route<'d>>,
) {
    if around.is_empty() {
        around.push((None, all));
    }
    for directive in all {
        if let Some(module) = directive.name.strip_suffix("_pass").filter(|module| MODULES.contains(module)) {
            out.push(Route { pass: directive, module, blocks: around.clone() });
        }
        around.push((Some(directive), &directive.inside));
        collect(&directive.inside, around, out);
        around.pop();
    }
}

/// A server that a route leads to, with its line in its upstream.
struct Server<'d> {
    host: String,
    port: Option<u16>,
    upstream: Option<(&'d Directive, &'d Directive)>,
}

fn live(upstream: &Directive) -> impl Iterator<Item = &Directive> {
    upstream.inside.iter().filter(|line| line.name == "server" && !line.args.iter().any(|arg| arg == "down"))
}

impl<'d> Route<'d> {
    fn within(&self, name: &str) -> Option<&'d Directive> {
        self.blocks.iter().rev().filter_map(|(block, _)| *block).find(|block| block.name == name)
    }

    fn takes_all(&self) -> bool {
        self.within("location").is_none_or(|location| location.args == ["/"])
    }

    fn directive(&self, name: &str) -> Option<&'d Directive> {
        self.blocks.iter().rev().find_map(|(_, all)| all.iter().find(|directive| directive.name == name))
    }

    /// The innermost directive of a name counts, unless a file that was not found is included further inside.
    fn setting<T>(&self, name: &str, parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
        let name = format!("{}_{name}", self.module);
        self.blocks.iter().rev().fold(Lookup::Absent, |found, (_, all)| {
            let stated = all.iter().find(|directive| directive.name == name);
            let unread = |d: &&Directive| {
                d.name == "include" && !d.first().contains('*') && !HARMLESS.iter().any(|end| d.first().contains(end))
            };
            found
                .or(|| {
                    stated.map_or(Lookup::Absent, |directive| {
                        Lookup::parsed(&directive.args.join(" "), &directive.place, &parse)
                    })
                })
                .unless(all.iter().find(unread).map(|d| Open::new(d.place.clone(), "the included file was not read")))
        })
    }

    fn servers(&self, beside: &[&'d Directive]) -> Vec<Server<'d>> {
        let host_of =
            |text: &'d str| text.rsplit("://").next().unwrap_or(text).split(['/', ':']).next().unwrap_or_default();
        let visible = || self.blocks.iter().rev().flat_map(|(_, all)| all.iter());
        // `set $target http://orders:80;`
        let set =
            visible().find(|d| d.name == "set" && d.first() == host_of(self.pass.first())).and_then(|d| d.args.get(1));
        let text = set.map_or(self.pass.first(), String::as_str);
        let upstream =
            visible().chain(beside.iter().copied()).find(|d| d.name == "upstream" && d.first() == host_of(text));
        let lines: Vec<(&str, Option<_>)> = match upstream {
            Some(upstream) => live(upstream).map(|line| (line.first(), Some((upstream, line)))).collect_vec(),
            None => vec![(text, None)],
        };
        let mut out: Vec<Server<'_>> = Vec::new();
        for (text, upstream) in lines {
            // A server without a port is a host all the same.
            let text = if text.contains("://") { text.to_owned() } else { format!("http://{text}") };
            addresses(&text, |a| out.push(Server { host: a.host.to_owned(), port: a.port, upstream }));
            out.extend(guessed(&text).map(|host| Server { host, port: None, upstream }));
        }
        out
    }

    /// Adds the call. With `rivals`, which are the routes to the same host, its settings too.
    fn write(&self, owner: &Party, server: &Server<'_>, rivals: Option<&Vec<&Self>>, out: &mut Resources) {
        let (to, place) = (Party::Name(Name::new("", &server.host)), self.pass.place.clone());
        let confidence = if self.pass.first().contains("${") { Confidence::Med } else { Confidence::High };
        out.links.push(Link {
            from: owner.clone(),
            to: to.clone(),
            port: server.port,
            place: place.clone(),
            confidence,
        });
        let Some(rivals) = rivals else { return };
        let about = About::Calls { from: Some(owner.clone()), to: to.clone() };
        let mut set = |field: &'static str, directive: &str, value: Lookup<Value>, default: Option<Value>| {
            // The default of one location competes with the setting of another.
            let contested = rivals.iter().any(|other| !other.setting(directive, |_| Some(())).is_absent());
            let fields = Writer::new(&mut out.facts, about.clone(), Rank::Route, "nginx", place.clone());
            let mut fields = fields.defaults_at(if contested { Rank::Route } else { Rank::Program });
            match default {
                Some(default) => fields.set_or(field, value, default),
                None => fields.set(field, value),
            }
        };
        let stream =
            self.within("stream").is_some() || self.within("location").is_none() && !self.pass.first().contains("://");
        let (waits, usual) =
            if stream && self.module == "proxy" { ("timeout", "10min") } else { ("read_timeout", "1min") };
        set("timeout", waits, self.setting(waits, duration).span(), Some(usual.into()));
        set(
            "connect_timeout",
            "connect_timeout",
            self.setting("connect_timeout", duration).span(),
            Some("1min".into()),
        );
        let peers = server.upstream.map_or(1, |(upstream, _)| live(upstream).count() as u64);
        let conditions = self.setting("next_upstream", retry_on);
        let tries = self.setting("next_upstream_tries", count).filter(|n| *n > 0).map(|n| n.min(peers));
        // No attempt starts after this time, which counts the attempts that wait for their timeout.
        let (each, most) =
            (self.setting(waits, duration).stated().unwrap_or(60_000.0), tries.clone().stated().unwrap_or(peers));
        let in_time = self
            .setting("next_upstream_timeout", duration)
            .map(|ms| (ms / each).ceil() as u64)
            .filter(|n| (1..most).contains(n));
        let attempts = conditions.clone().filter(Vec::is_empty).map(|_| 1).or(|| in_time).or(|| tries);
        set(
            "attempts",
            "next_upstream_tries",
            if peers > 1 { attempts.whole() } else { Lookup::Absent },
            Some(whole(peers)),
        );
        let Some((upstream, line)) = server.upstream else { return };
        let inner = |name: &str| upstream.inside.iter().find(|directive| directive.name == name);
        if inner("keepalive").is_some() {
            let idle =
                inner("keepalive_timeout").map_or(Lookup::Absent, |d| Lookup::parsed(d.first(), &d.place, duration));
            set("idle_timeout", "", idle.span(), Some("1min".into()));
        }
        if peers > 1 {
            set("retry_on", "", conditions.filter(|words| !words.is_empty() && !stream).map(Into::into), None);
            set("peers", "", Lookup::Stated(whole(peers), upstream.inside[0].place.clone()), None);
            match ejection(line) {
                Ok(Some(value)) if !line.args.iter().any(|arg| arg.contains("fail")) => {
                    set("outlier_ejection", "", Lookup::Absent, Some(value));
                }
                Ok(Some(value)) => set("outlier_ejection", "", Lookup::Stated(value, line.place.clone()), None),
                Ok(None) => {}
                Err(open) => set("outlier_ejection", "", Lookup::Open(open), None),
            }
        }
        let methods = [("least_conn", "least_loaded"), ("ip_hash", "hash"), ("hash", "hash"), ("random", "random")];
        if let Some((directive, word)) = methods.iter().find_map(|(name, word)| Some((inner(name)?, *word))) {
            let word = if directive.first() == "two" { "two_choices" } else { word };
            Writer::new(&mut out.facts, About::Service(to), Rank::Service, "nginx", place).stated(
                "balancing",
                word,
                directive.place.clone(),
            );
        }
    }
}

fn ejection(line: &Directive) -> Result<Option<Value>, Open> {
    let setting = |name: &str| line.args.iter().find_map(|arg| arg.strip_prefix(name));
    let fails =
        setting("max_fails=").map_or(Lookup::Absent, |text| Lookup::parsed(text, &line.place, count)).value_or(1)?;
    let base = setting("fail_timeout=")
        .map_or(Lookup::Absent, |text| Lookup::parsed(text, &line.place, duration))
        .value_or(10_000.0)?;
    Ok((fails > 0).then(|| table([("consecutive", whole(fails)), ("base", span(base).into()), ("max", "100%".into())])))
}

/// The conditions of `proxy_next_upstream`; none are left of `off`.
fn retry_on(text: &str) -> Option<Vec<&'static str>> {
    let mut out = Vec::new();
    for word in text.split(' ') {
        let words: &[&str] = match word {
            "off" => return Some(Vec::new()),
            "on" | "error" => &["connect_fail", "unavailable_after_send"],
            "timeout" => &["timeout"],
            "invalid_header" | "http_500" | "http_502" | "http_503" | "http_504" => &["unavailable_after_send"],
            "http_429" => &["throttled"],
            "http_403" | "http_404" => &["permanent"],
            "non_idempotent" => &[],
            _ => return None,
        };
        out.extend(words.iter().filter(|word| !out.contains(*word)).collect_vec());
    }
    Some(out)
}

/// `${CART_HOST}` without a value in any file is probably the host `cart`.
pub(super) fn guessed(text: &str) -> Option<String> {
    let name = text.split_once("://")?.1.strip_prefix("${")?.split(['}', ':']).next()?.to_ascii_lowercase();
    let host =
        ["_host", "_hostname", "_addr", "_address", "_server", "_url"].iter().find_map(|end| name.strip_suffix(end))?;
    Some(host.trim_end_matches("_service").replace('_', "-"))
}

/// `60`, `60s`, `1m 30s`.
fn duration(text: &str) -> Option<f64> {
    let text = text.replace(' ', "");
    number(&text).map(|seconds| seconds * 1000.0).or_else(|| go_duration(&text))
}
