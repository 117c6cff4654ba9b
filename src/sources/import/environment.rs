//! Selects one environment where files hold several, such as the profiles of Spring and the overlays of Kustomize.

use std::collections::{BTreeSet, HashSet};

use super::Part;
use super::doc::Node;
use super::report::listed;
use super::resources::{Remark, RemarkKind};
use crate::collect::CollectVec;
use crate::sources::secrets::Masked;

/// The environment that a document is for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Environment {
    pub name: String,
    /// Whether it is a profile, which overrides values of the same file, rather than a separate description.
    profile: bool,
}

/// Profiles that do not run in production.
const ELSEWHERE: [&str; 8] = ["test", "tests", "local", "dev", "development", "default", "h2", "it"];

/// Names of environments at the end of a file name or of a folder.
const NAMES: [&str; 15] = [
    "prod",
    "production",
    "live",
    "staging",
    "stage",
    "preprod",
    "uat",
    "qa",
    "test",
    "testing",
    "dev",
    "develop",
    "development",
    "local",
    "sandbox",
];

/// Folders whose folders are environments.
const ABOVE: [&str; 5] = ["overlays", "environments", "envs", "env", "profiles"];

impl Environment {
    pub(super) fn new(name: String) -> Self {
        Self { name, profile: false }
    }

    /// The environment that a document names, or that its path does.
    pub fn of(node: Node<'_>) -> Option<Self> {
        let profile = ["spring.config.activate.on-profile", "spring.profiles"].iter().find_map(|key| node.text_at(key));
        if let Some(name) = profile.or_else(|| file_profile(node.file())) {
            return Some(Self { name: name.trim().to_owned(), profile: true });
        }
        named(node.file()).map(|name| Self { name: name.to_owned(), profile: false })
    }
}

/// `application-prod.yml` holds the values of one profile.
fn file_profile(file: &str) -> Option<&str> {
    let stem = file.rsplit('/').next()?.split('.').next()?;
    stem.strip_prefix("application-").or_else(|| stem.strip_prefix("bootstrap-"))
}

/// The environment that a path names: `overlays/prod/front.yaml`, `front-prod.yaml`, `.env.prod`.
pub fn named(file: &str) -> Option<&str> {
    let (folders, name) = file.rsplit_once('/').unwrap_or(("", file));
    let ending = |word: &&str| NAMES.contains(word);
    let in_name = || name.split('.').filter_map(|part| part.rsplit('-').next()).find(ending);
    let mut above = "";
    for folder in folders.split('/') {
        if ABOVE.contains(&above) || NAMES.contains(&folder) {
            // `live` is also the usual name for the folder of all environments.
            let inner = file.split_once("live/").filter(|_| folder == "live").and_then(|(_, rest)| named(rest));
            return inner.or(Some(folder));
        }
        above = folder;
    }
    in_name()
}

/// How well a path fits the system that counts, the best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Standing {
    Wanted,
    Production,
    /// It names no environment.
    Plain,
    /// Another environment, an example or a test.
    Aside,
}

pub(crate) const PRODUCTION: [&str; 4] = ["prod", "production", "prd", "live"];

/// `idfprod` names production too.
fn is_production(word: &str) -> bool {
    PRODUCTION.contains(&word) || word.ends_with("prod") && !word.ends_with("preprod") && !word.ends_with("nonprod")
}

/// Whether a path lies in a folder beside the one that makes another path production, as `ops/qa7` beside `ops/prod`.
pub(super) fn is_beside_production(path: &str, production: &str) -> bool {
    let (own, other): (Vec<_>, Vec<_>) = (path.split('/').collect_vec(), production.split('/').collect_vec());
    let at = other.iter().position(|name| PRODUCTION.contains(name)).filter(|at| *at > 0 && *at < own.len());
    at.is_some_and(|at| {
        own[..at] == other[..at]
            && !own[at].contains('.')
            && Standing::of(own[at], None) != Standing::Production
            && own[at + 1..] == other[at + 1..]
    })
}

/// Whether two paths part at a name that only the second one has for production, as `ops/anna` and `ops/prod-eu` do.
pub(super) fn parts_from_production(path: &str, production: &str) -> bool {
    let fork = path.split('/').zip(production.split('/')).find(|(own, other)| own != other);
    let names_it = |name: &str| Standing::of(name, None) == Standing::Production;
    fork.is_some_and(|(own, other)| names_it(other) && !names_it(own))
}

/// Words in a path that mark it as not being the real deployment.
const ASIDE: &str = "old legacy deprecated archive archived test tests testing docs doc example examples sample samples \
    extras training tutorial tutorials staging stage stg dev develop development local qa uat sandbox preprod nonprod \
    preview e2e ci hack demo benchmark benchmarks debug devcontainer minikube contrib ephemeral pentest loadtest";

/// Words that say nothing beside one of `ASIDE`: `test-data`, `dev-blue`.
const GENERIC: &str = "app apps data env cluster setup stack deploy deployment manifests k8s config configs compose infra \
    values environment resources blue green a b c eu us east west";

/// Whether the name of a folder or file marks it as not being the real deployment. `test-results` may be a product.
fn is_aside(name: &str) -> bool {
    let among = |list: &str, word: &str| list.split_whitespace().any(|one| one == word);
    name.to_ascii_lowercase().split('.').any(|part| {
        let words: Vec<&str> = part.split(['-', '_']).map(|word| word.trim_end_matches(char::is_numeric)).collect_vec();
        let before_production = words.windows(2).any(|pair| matches!(pair, ["pre" | "non", "prod" | "production"]));
        before_production
            || words
                .iter()
                .rfind(|word| !word.is_empty() && !among(GENERIC, word))
                .is_some_and(|word| among(ASIDE, word))
    })
}

/// How many names in a path mark it as not being the real deployment.
pub(super) fn aside(path: &str) -> usize {
    path.split('/').filter(|name| is_aside(name)).count()
}

impl Standing {
    pub(crate) fn of(path: &str, wanted: Option<&str>) -> Self {
        let words = || path.split(['/', '-', '_', '.']);
        let production = aside(path) == 0 && words().any(is_production);
        let is_named = |name: &str| {
            let ends = |part: &str| part.strip_suffix(name).is_some_and(|rest| rest.is_empty() || rest.ends_with('-'));
            path.split(['/', '.']).any(ends) || words().any(|word| word == name)
        };
        match wanted {
            Some(name) if is_named(name) || production && PRODUCTION.contains(&name) => Self::Wanted,
            None if production => Self::Production,
            _ if production || aside(path) > 0 => Self::Aside,
            _ => Self::Plain,
        }
    }
}

/// Each word of a path with the text before it.
fn words_after(path: &str) -> impl Iterator<Item = (&str, &str)> {
    let starts = path.match_indices(['/', '-', '_', '.']).map(|(i, _)| i + 1);
    std::iter::once(0).chain(starts).filter_map(|i| Some((&path[..i], path[i..].split(['/', '-', '_', '.']).next()?)))
}

/// Leaves out the resources whose path names another environment where that of production names its own, whatever
/// follows: `app-staging-canary` beside `app-production`.
pub(super) fn without_branches(
    parts: &mut Vec<Part>,
    given: &HashSet<&str>,
    wanted: Option<&str>,
    scope: &mut super::Scope,
) {
    let is_chosen = |word: &str| wanted.map_or_else(|| is_production(word), |name| name == word);
    let running = parts.iter().filter(|part| !part.found.workloads.is_empty());
    let forks = running.flat_map(|part| words_after(&part.place.file)).filter(|(_, word)| is_chosen(word));
    let forks: HashSet<String> = forks.map(|(before, _)| before.to_owned()).collect();
    let is_branch = |part: &mut Part| {
        let file = &*part.place.file;
        words_after(file).any(|(before, word)| forks.contains(before) && is_aside(word))
            // `live` is also the usual name for the folder of all environments.
            && Standing::of(&file.replacen("live/", "", 1), wanted) == Standing::Plain
            && !given.contains(file)
            && part.found.workloads.iter().all(|own| !own.layered)
    };
    for part in parts.extract_if(.., is_branch) {
        let file = &*part.place.file;
        scope.others.push(super::render::source_of(file).map_or(file, |(folder, _)| folder).to_owned());
    }
    scope.others.dedup();
}

/// Keeps the parts of one environment, and those that hold for all.
pub(super) fn choose(parts: &mut Vec<Part>, wanted: Option<&str>, scope: &mut super::Scope, remarks: &mut Vec<Remark>) {
    let known: BTreeSet<&Environment> = parts.iter().filter_map(|p| p.environment.as_ref()).collect();
    let mut unclear = |what: String, text: String| {
        remarks.push(Remark { kind: RemarkKind::Unclear, what, text, question: None });
    };
    if let Some(wanted) = wanted {
        let is_for_it = |part: &Part| {
            part.environment.is_none() && Standing::of(&part.place.file, Some(wanted)) == Standing::Wanted
        };
        if !known.iter().any(|e| e.name == wanted) && !parts.iter().any(is_for_it) {
            let names: BTreeSet<&str> = known.iter().map(|e| e.name.as_str()).collect();
            let names: Vec<&str> = names.into_iter().collect_vec();
            let those = if names.is_empty() { "none".to_owned() } else { listed(&names) };
            let text = format!("no file is for this environment; the files name {those}");
            scope.unknown_environment = Some(Masked::message(&format!("--env {wanted}: {text}")));
            unclear(format!("--env {wanted}"), text);
        }
        parts.retain(|p| p.environment.as_ref().is_none_or(|e| e.name == wanted));
        return;
    }
    // Other descriptions of a system are compared as a whole; profiles only change a few values.
    let running = |e: &&&Environment| e.profile && !ELSEWHERE.contains(&e.name.as_str());
    let profiles: Vec<&str> = known.iter().filter(running).map(|e| e.name.as_str()).collect_vec();
    let only = match profiles.as_slice() {
        [only] => Some((*only).to_owned()),
        _ => None,
    };
    if profiles.len() > 1 {
        let file = parts.iter().find(|p| p.environment.as_ref().is_some_and(|e| e.name == profiles[0]));
        let file = file.map_or_else(String::new, |p| p.place.file.to_string());
        unclear(file, format!("profiles {}. Choose one: --env {}", listed(&profiles), profiles[0]));
    }
    parts.retain(|p| p.environment.as_ref().is_none_or(|e| !e.profile || Some(&e.name) == only.as_ref()));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_name_environments_in_the_usual_ways() {
        for (file, want) in [
            ("overlays/eu-prod/front.yaml", Some("eu-prod")),
            ("deploy/staging/front.yaml", Some("staging")),
            ("deploy/front-prod.yaml", Some("prod")),
            (".env.production", Some("production")),
            ("docker-compose.dev.yml", Some("dev")),
            ("deploy/front.yaml", None),
            ("overlays/kustomization.yaml", None),
        ] {
            assert_eq!(named(file), want, "{file}");
        }
    }
}
