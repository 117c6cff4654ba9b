//! HAProxy: the servers of its backends, with timeouts, retries and connection limits.

use super::lookup::{Lookup, Open};
use super::open::Writer;
use super::{Format, Project, ProjectReader, nginx};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::File;
use crate::sources::import::address::addresses;
use crate::sources::import::expand::filled;
use crate::sources::import::resources::{About, Entry, Link, Name, Party, Rank, Remark, RemarkKind, Resources};
use crate::sources::import::source::Place;
use crate::sources::import::text::folder_of;
use crate::sources::import::units::{count, go_duration, number, span, table, whole};

pub const FORMAT: Format = super::in_projects("HAProxy", super::nothing_more);

pub(super) const READER: ProjectReader = ProjectReader { owns, read };

const SECTIONS: &str = "global defaults frontend backend listen resolvers peers userlist mailers cache ring program \
                        http-errors fcgi-app log-forward crt-store traces acme";

fn owns(name: &str) -> bool {
    let name = name.trim_end_matches(".template").trim_end_matches(".tmpl");
    name.rsplit('.').next() == Some("cfg") || name.ends_with("haproxy.conf")
}

struct Line<'t> {
    words: Vec<&'t str>,
    place: Place,
    /// Whether it is within `.if`, or within a condition of a template.
    conditional: bool,
}

struct Section<'t> {
    head: Line<'t>,
    lines: Vec<Line<'t>>,
    /// The position of the `defaults` section that it inherits from.
    defaults: Option<usize>,
}

impl Section<'_> {
    fn is(&self, kinds: &[&str]) -> bool {
        kinds.contains(&self.head.words[0])
    }

    fn all(&self, keyword: &'static str) -> impl Iterator<Item = &Line<'_>> {
        self.lines.iter().filter(move |line| line.words[0] == keyword)
    }
}

fn sections<'t>(file: &File<'t>) -> Vec<Section<'t>> {
    let (mut out, mut depth) = (Vec::<Section<'t>>::new(), 0_usize);
    for (line, text) in (1..).zip(file.text.lines()) {
        let words = text.split('#').next().unwrap_or_default().split_whitespace();
        let words: Vec<&str> = words.map(|word| word.trim_matches(['"', '\''])).collect_vec();
        let Some(first) = words.first().copied() else { continue };
        let control = if first.starts_with("{{") || first.starts_with("{%") {
            words.get(1).copied()
        } else {
            first.strip_prefix('.')
        };
        let line = Line { words, place: Place { file: file.name.clone(), line }, conditional: depth > 0 };
        match control {
            Some("if") => depth += 1,
            Some("endif" | "end") => depth = depth.saturating_sub(1),
            Some(_) => {}
            None if SECTIONS.split_whitespace().any(|kind| kind == first) => {
                // Without `from`, a proxy takes the latest defaults, and those start anew.
                let from = line.words.iter().skip_while(|word| **word != "from").nth(1);
                let fits = |s: &Section<'_>| {
                    s.is(&["defaults"]) && from.map_or(first != "defaults", |name| s.head.words.get(1) == Some(name))
                };
                out.push(Section { defaults: out.iter().rposition(fits), head: line, lines: Vec::new() });
            }
            None => {
                if let Some(section) = out.last_mut() {
                    section.lines.push(line);
                }
            }
        }
    }
    out
}

fn read(files: &[File<'_>], _: Option<&str>) -> Vec<Project> {
    let all: Vec<(&File<'_>, Vec<Section<'_>>)> =
        files.iter().filter(|f| owns(&f.name)).map(|f| (f, sections(f))).collect_vec();
    let mut projects = Vec::new();
    for (file, sections) in &all {
        let (mut project, owner) = (Project::new(&file.name), Party::Owner(file.name.clone()));
        // HAProxy reads all files of a folder in turn, and their defaults carry over.
        let others =
            all.iter().filter(|(other, _)| other.name != file.name && folder_of(&other.name) == folder_of(&file.name));
        let elsewhere = others.flat_map(|(_, sections)| sections).find(|section| section.is(&["defaults"]));
        let uses = || {
            sections
                .iter()
                .flat_map(|s| s.all("use_backend").chain(s.all("default_backend")))
                .filter_map(|l| l.words.get(1))
        };
        for section in sections.iter().filter(|s| s.is(&["backend", "listen"]) && s.all("disabled").next().is_none()) {
            let used = |name: &&str| Some(name) == section.head.words.get(1) || name.contains(['%', '$']);
            if section.is(&["listen"]) || uses().next().is_none() || uses().any(used) {
                let unread = elsewhere.filter(|_| section.defaults.is_none());
                let unread =
                    unread.map(|other| Open::new(other.head.place.clone(), "the defaults of another file may apply"));
                Backend { sections, section, unread }.write(&owner, &mut project.found);
            }
        }
        if !project.found.links.is_empty() || !project.found.remarks.is_empty() {
            let binds = sections.iter().filter(|s| s.all("stats").next().is_none()).find_map(|s| s.all("bind").next());
            project.found.entries.extend(binds.map(|line| Entry { to: owner, place: line.place.clone(), rank: 3 }));
            projects.push(project);
        }
    }
    projects
}

struct Backend<'s> {
    sections: &'s [Section<'s>],
    section: &'s Section<'s>,
    unread: Option<Open>,
}

fn parsed<T>(line: &Line<'_>, text: &str, parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
    match parse(text).or_else(|| parse(&filled(text, &|_| None))) {
        _ if line.conditional => Lookup::Open(Open::new(line.place.clone(), "it depends on a condition")),
        Some(value) => Lookup::Stated(value, line.place.clone()),
        None => Lookup::Open(Open::unreadable(text, line.place.clone())),
    }
}

impl<'s> Backend<'s> {
    /// The lines of the backend and of its defaults, in the order of their precedence.
    fn lines(&self) -> impl Iterator<Item = &'s Line<'s>> {
        let chain = std::iter::successors(Some(self.section), |section| self.sections.get(section.defaults?));
        chain.flat_map(|section| section.lines.iter().rev())
    }

    fn setting<T>(&self, keyword: &[&str], parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
        let line = self.lines().find(|line| line.words.starts_with(keyword));
        line.map_or(Lookup::Absent, |line| parsed(line, &line.words[keyword.len()..].join(" "), parse))
            .unless(self.unread.clone())
    }

    /// An option of a server, from its own line or from a `default-server` before it.
    fn option(&self, server: &'s Line<'s>, name: &str) -> Lookup<u64> {
        let defaults =
            self.lines().filter(|line| line.words[0] == "default-server" && line.place.line < server.place.line);
        let value =
            |line: &'s Line<'s>| Some(parsed(line, line.words.iter().skip_while(|word| **word != name).nth(1)?, count));
        std::iter::once(server).chain(defaults).find_map(value).unwrap_or(Lookup::Absent).filter(|n| *n > 0)
    }

    /// Each server with its host, port and the number of servers that its line declares.
    fn servers(&self) -> Vec<(&'s Line<'s>, String, Option<u16>, Option<u64>)> {
        let mut out = Vec::new();
        for line in self.section.lines.iter().filter(|line| !line.words.contains(&"disabled")) {
            let (address, n) = match line.words.as_slice() {
                ["server", _, address, ..] => (address, Some(1)),
                // The name server decides how many of these slots are in use.
                ["server-template", _, _, address, ..] => (address, None),
                _ => continue,
            };
            let text = format!("tcp://{}", filled(address.rsplit('@').next().unwrap_or(address), &|_| None));
            addresses(&text, |address| out.push((line, address.host.to_owned(), address.port, n)));
            out.extend(nginx::guessed(&text).map(|host| (line, host, None, n)));
        }
        out
    }

    fn write(&self, owner: &Party, out: &mut Resources) {
        let servers = self.servers();
        if let Some(line) = self.section.all("server").next().filter(|_| servers.is_empty() && out.remarks.is_empty()) {
            let text = "servers of HAProxy without a host name give no calls. State the calls in the brief".to_owned();
            out.remarks.push(Remark { kind: RemarkKind::LeftOut, what: line.place.to_string(), text, question: None });
        }
        out.pools.extend((servers.len() > 1).then(|| servers.iter().map(|(_, host, ..)| host.clone()).collect_vec()));
        let http = self.setting(&["mode"], |mode| Some(mode == "http")).value_or(false) == Ok(true);
        let connect = self.setting(&["timeout", "connect"], duration).filter(|ms| *ms > 0.0);
        let redispatch =
            self.lines().find(|line| line.words.contains(&"redispatch")).is_some_and(|line| line.words[0] != "no");
        for (line, host, port, _) in &servers {
            let (to, place) = (Party::Name(Name::new("", host)), line.place.clone());
            out.links.push(Link {
                from: owner.clone(),
                to: to.clone(),
                port: *port,
                place,
                confidence: Confidence::High,
            });
            let about = About::Calls { from: Some(owner.clone()), to: to.clone() };
            let head = self.section.head.place.clone();
            let mut fields =
                Writer::new(&mut out.facts, about, Rank::Route, "HAProxy", head.clone()).defaults_at(Rank::Route);
            let timeout = self.setting(&["timeout", "server"], duration).filter(|ms| *ms > 0.0);
            fields.set_or("timeout", timeout.span(), "none");
            fields.set("connect_timeout", connect.clone().span());
            let conditions = if http { self.setting(&["retry-on"], retry_on) } else { Lookup::Absent };
            let retries = conditions.clone().filter(Vec::is_empty).map(|_| 0).or(|| self.setting(&["retries"], count));
            fields.set_or("attempts", retries.map(|n| n + 1).whole(), 4);
            // Only a new connection to the same server is delayed.
            if let Some(ms) = connect.value_or(1000.0).ok().filter(|_| !redispatch && conditions.is_absent()) {
                fields.default(
                    "backoff",
                    table([("kind", "fixed".into()), ("base", span(ms.min(1000.0)).into()), ("jitter", "none".into())]),
                );
            }
            fields.set_or("retry_on", conditions.filter(|words| !words.is_empty()), vec!["connect_fail"]);
            if redispatch && servers.len() > 1 {
                fields.stated("peers", whole(servers.len() as u64), head.clone());
            }
            let same = servers.iter().filter(|(_, other, ..)| other == host).collect_vec();
            for (field, option) in [("max_concurrency", "maxconn"), ("max_pending", "maxqueue")] {
                let each = same.iter().map(|(line, .., n)| Some(self.option(line, option).stated()? * (*n)?));
                let first = self.option(same[0].0, option);
                fields.set(
                    field,
                    first.and_then(|_, place| {
                        each.sum::<Option<u64>>().map_or(Lookup::Absent, |n| Lookup::<Value>::Stated(whole(n), place))
                    }),
                );
            }
            let method = self.setting(&["balance"], balancing);
            Writer::new(&mut out.facts, About::Service(to), Rank::Service, "HAProxy", head).set("balancing", method);
        }
    }
}

/// A number without a unit is in milliseconds.
fn duration(text: &str) -> Option<f64> {
    number(text).or_else(|| go_duration(text))
}

fn balancing(text: &str) -> Option<&'static str> {
    Some(match text.split([' ', '(']).next()? {
        "roundrobin" | "static-rr" => "round_robin",
        "leastconn" => "least_loaded",
        "random" if text == "random(1)" => "random",
        "random" => "two_choices",
        "source" | "uri" | "url_param" | "hdr" | "hash" | "rdp-cookie" => "hash",
        _ => return None,
    })
}

/// The conditions of `retry-on`; none are left of `none`.
fn retry_on(text: &str) -> Option<Vec<&'static str>> {
    let mut out = Vec::new();
    for word in text.split(' ') {
        let words: &[&str] = match word {
            "none" => &[],
            "conn-failure" => &["connect_fail"],
            "0rtt-rejected" | "421" | "425" => &["unavailable"],
            "empty-response" | "junk-response" | "500" | "501" | "502" | "503" | "504" => &["unavailable_after_send"],
            "response-timeout" | "408" => &["timeout"],
            "429" => &["throttled"],
            "401" | "403" | "404" => &["permanent"],
            "all-retryable-errors" => &["connect_fail", "unavailable", "unavailable_after_send", "timeout"],
            _ => return None,
        };
        out.extend(words.iter().filter(|word| !out.contains(*word)).collect_vec());
    }
    Some(out)
}
