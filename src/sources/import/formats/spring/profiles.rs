//! The files and documents of one Spring application, and which of them its active profiles select.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::doc::Node;
use crate::sources::import::formats::Project;
use crate::sources::import::formats::cloud::choose;
use crate::sources::import::report::listed;
use crate::sources::import::resources::{Kept, Name, Remark, RemarkKind, Resources};
use crate::sources::import::settings::{Settings, flattened, variables_of};
use crate::sources::import::{File, environment, text};

const KIND: &str = "Spring";

/// Keys at the top of a settings file of Spring.
const TOP: [&str; 9] =
    ["spring", "eureka", "zuul", "feign", "ribbon", "hystrix", "resilience4j", "management", "server"];

/// Profiles that do not run in production.
const ELSEWHERE: [&str; 8] = ["test", "tests", "local", "dev", "development", "default", "h2", "it"];

/// The name of the application that a file is for, or `application`, and the profile in the name of the file.
fn named(file: &str) -> (&str, Option<&str>) {
    let name = file.rsplit('/').next().unwrap_or(file);
    let stem = name.split('.').next().unwrap_or(name);
    match (stem.split_once('-').unwrap_or((stem, "")), stem.rsplit_once('-')) {
        (("application" | "bootstrap", profile), _) => ("application", Some(profile).filter(|p| !p.is_empty())),
        (_, Some((name, profile))) if environment::named(stem) == Some(profile) => (name, Some(profile)),
        _ => (stem, None),
    }
}

fn fits(node: Node<'_>) -> bool {
    // `server:` and `management:` alone are in many other files.
    let top = if named(node.file()).0 == "application" { &TOP[..] } else { &TOP[..7] };
    node.entries().iter().any(|(key, _)| key.split('.').next().is_some_and(|first| top.contains(&first)))
}

/// One project for each file, with its documents as they are; [`applications`] combines them.
pub(super) fn read(files: &[File<'_>], wanted: Option<&str>) -> Vec<Project> {
    let mentions = |file: &&File<'_>| {
        file.text.lines().any(|line| TOP.iter().any(|top| line.trim_start_matches([' ', '"', '{']).starts_with(top)))
    };
    let project = |file: &File<'_>, of_application: bool| {
        let mut project = Project::new(&file.name);
        let documents = text::documents(&file.name, file.text).into_iter();
        // A document that cannot be parsed is reported with all others.
        let docs = documents.filter_map(|(line, part)| text::parse(&file.name, line, part, false).ok()?).collect_vec();
        (of_application || docs.iter().any(|doc| fits(doc.root()))).then_some(())?;
        for root in docs.iter().map(crate::sources::import::doc::Doc::root) {
            let stated = ["spring.config.activate.on-profile", "spring.config.activate.onProfile", "spring.profiles"];
            let stated: Vec<&str> = stated
                .iter()
                .filter_map(|key| root.at(key))
                .flat_map(Node::one_or_more)
                .filter_map(Node::text)
                .collect_vec();
            let parts = [named(&file.name).1.unwrap_or_default().to_owned(), stated.join("|")];
            let condition =
                parts.iter().filter(|part| !part.is_empty()).map(|part| format!("({part})")).collect_vec().join("&");
            if wanted.is_some_and(|wanted| words(&condition).any(|word| word == wanted)) {
                project.environment = wanted.map(ToOwned::to_owned);
            }
            project.found.kept.push(Kept {
                kind: KIND,
                name: Name::new("", &condition),
                place: root.place(),
                settings: flattened(root),
            });
        }
        Some(project)
    };
    let is_settings = |file: &&File<'_>| !file.text.contains("apiVersion") && !text::has_format(&file.name);
    let mut projects: Vec<Project> =
        files.iter().filter(is_settings).filter(mentions).filter_map(|file| project(file, false)).collect_vec();
    // The file of a profile may hold nothing but keys of the application itself.
    let known: BTreeSet<_> =
        projects.iter().map(|project| (home(&project.place.file).to_owned(), project.place.file.clone())).collect();
    let homes: BTreeSet<&str> = known.iter().map(|(home, _)| home.as_str()).collect();
    let is_profile = |file: &&File<'_>| {
        let home = home(&file.name);
        named(&file.name).0 == "application"
            && homes.contains(home)
            && !known.contains(&(home.to_owned(), file.name.clone()))
    };
    projects.extend(files.iter().filter(is_profile).filter_map(|file| project(file, true)));
    projects
}

/// Spring reads a folder and the folder `config` within it.
fn home(file: &str) -> &str {
    let folder = text::folder_of(file);
    folder.strip_suffix("resources/config").map_or(folder, |start| &folder[..start.len() + "resources".len()])
}

fn words(condition: &str) -> impl Iterator<Item = &str> {
    condition.split(['(', ')', '|', '&', '!', ',', ' ']).filter(|word| !word.is_empty())
}

/// Whether an expression such as `prod & !(eu | us)` holds. Spring allows `&` and `|` together only with brackets.
fn holds(rest: &mut &str, active: &[String], depth: usize) -> bool {
    let (mut all, mut any, mut and) = (true, false, false);
    loop {
        let operand = rest.trim_start_matches([' ', '!']);
        let negated = rest[..rest.len() - operand.len()].matches('!').count() % 2 == 1;
        let value = if let Some(inner) = operand.strip_prefix('(').filter(|_| depth < 16) {
            *rest = inner;
            holds(rest, active, depth + 1)
        } else {
            let (name, after) = operand.split_at(operand.find([')', '|', '&', ',']).unwrap_or(operand.len()));
            *rest = after;
            active.iter().any(|profile| profile == name.trim())
        };
        (all, any) = (all && value != negated, any || value != negated);
        let mut after = rest.trim_start().chars();
        let operator = after.next();
        *rest = after.as_str();
        and |= operator == Some('&');
        if matches!(operator, None | Some(')')) {
            return if and { all } else { any };
        }
    }
}

/// The settings that take effect in one application.
pub(super) struct Application {
    pub files: Vec<Arc<str>>,
    pub name: Option<String>,
    pub settings: Settings,
    /// How many of the settings, which come first, are variables of its container.
    pub variables: usize,
}

fn profile_list(settings: &Settings, path: &str) -> Vec<String> {
    let all = settings.within(path);
    all.iter()
        .flat_map(|one| one.text.split(','))
        .map(|name| name.trim().to_owned())
        .filter(|name| !name.is_empty() && !name.contains('$'))
        .collect_vec()
}

/// The profiles of `--env`, of the container or of the files, else the one that may be production.
fn active(
    documents: &[&Kept],
    variables: &Settings,
    base: &Settings,
    wanted: Option<&str>,
    remarks: &mut Vec<Remark>,
) -> Vec<String> {
    const KEY: &str = "spring.profiles.active";
    let running = |name: &str| !ELSEWHERE.contains(&name);
    let mut stated = profile_list(variables, KEY);
    if stated.is_empty() {
        stated = profile_list(base, KEY).into_iter().filter(|name| running(name)).collect_vec();
    }
    let mut active = match wanted {
        Some(wanted) if !stated.iter().any(|name| name == wanted) => vec![wanted.to_owned()],
        _ => stated,
    };
    if active.is_empty() {
        let positive = documents.iter().filter(|document| !document.name.name.contains('!'));
        let known: BTreeSet<&str> =
            positive.flat_map(|document| words(&document.name.name)).filter(|name| running(name)).collect();
        let known: Vec<&str> = known.into_iter().collect_vec();
        let chosen = choose(&known, None).or((known.len() == 1).then_some(0));
        if let (None, [first, ..]) = (chosen, known.as_slice()) {
            let file = documents.iter().find(|document| words(&document.name.name).any(|name| name == *first));
            let text = format!("profiles {}. Choose one: --env {first}", listed(&known));
            if remarks.iter().all(|remark| remark.text != text) {
                let what = file.map(|document| document.place.file.to_string()).unwrap_or_default();
                remarks.push(Remark { kind: RemarkKind::Unclear, what, text, question: None });
            }
        }
        active.push(chosen.map_or("default", |i| known[i]).to_owned());
    }
    let groups: Vec<String> =
        active.iter().flat_map(|name| profile_list(base, &format!("spring.profiles.group.{name}"))).collect_vec();
    [profile_list(base, "spring.profiles.include"), active, groups].concat()
}

/// Combines the documents of each application: variables, then files of profiles, then later documents.
pub(super) fn applications(found: &mut Resources, wanted: Option<&str>) -> Vec<Application> {
    let all: Vec<Kept> = found.kept.extract_if(.., |kept| kept.kind == KIND).collect_vec();
    let mut groups: BTreeMap<(&str, &str), Vec<&Kept>> = BTreeMap::new();
    for document in &all {
        groups.entry((home(&document.place.file), named(&document.place.file).0)).or_default().push(document);
    }
    let mut out = Vec::new();
    for ((folder, stem), own) in &groups {
        let layered = |mut settings: Settings, documents: &[&Kept]| {
            for document in documents {
                settings.add_below(&document.settings, true);
            }
            settings.fill_placeholders();
            settings
        };
        // A configuration server keeps one file for each service, named after it, and `application.yml` for all.
        let names_itself = |document: &&Kept| document.get(".spring.application.name").is_some();
        let shared = groups
            .get(&(*folder, "application"))
            .filter(|shared| *stem != "application" && !shared.iter().any(names_itself));
        let mut documents: Vec<&Kept> = own.iter().chain(shared.into_iter().flatten()).copied().collect_vec();
        let plain: Vec<&Kept> =
            documents.iter().copied().filter(|document| document.name.name.is_empty()).collect_vec();
        let base = layered(Settings::default(), &plain);
        let name = base.text("spring.application.name").filter(|name| !name.contains('$'));
        let name = name.or(Some(*stem).filter(|stem| *stem != "application"));
        let variables = Settings::from_variables(&variables_of(found, &own[0].place.file, name), "_");
        let active = active(&documents, &variables, &base, wanted, &mut found.remarks);
        documents
            .retain(|document| document.name.name.is_empty() || holds(&mut document.name.name.as_str(), &active, 0));
        documents.order_by_key(|document| {
            let (file, (name, profile)) = (&document.place.file, named(&document.place.file));
            let profile = profile.map(|profile| active.iter().position(|one| one == profile));
            let order = (
                profile,
                name == *stem,
                !file.contains("bootstrap"),
                text::folder_of(file).len(),
                file.ends_with(".properties"),
            );
            std::cmp::Reverse((order, document.place.line))
        });
        let mut files: Vec<Arc<str>> = own.iter().map(|document| document.place.file.clone()).collect_vec();
        files.order_by_key(|file| (file.len(), file.clone()));
        files.dedup();
        let (name, count) = (name.map(ToOwned::to_owned), variables.iter().count());
        out.push(Application { files, name, settings: layered(variables, &documents), variables: count });
    }
    out
}
