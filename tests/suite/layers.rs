//! Each layer of `src` uses only the layers that are listed for it.

use std::collections::BTreeSet;
use std::path::Path;

use crate::borders::{code, program};

/// The modules that every layer may use. Only unit tests have `sweep`.
const HELPERS: [&str; 5] = ["text", "collect", "order", "parallel", "sweep"];

/// The layers from the bottom up, each with the layers that it may use.
const LAYERS: &[(&str, &str)] = &[
    ("text", ""),
    ("parallel", ""),
    ("order", ""),
    ("collect", ""),
    ("arithmetic", ""),
    ("formulas", ""),
    ("geography", ""),
    ("templates", ""),
    ("brief", "geography"),
    ("system", "brief formulas geography"),
    ("secrets", ""),
    ("traces", "secrets"),
    ("status", "brief"),
    ("import", "brief formulas geography secrets traces"),
    ("model_check/models", ""),
    ("numbers", "templates brief formulas geography system"),
    ("simulation", "brief formulas system numbers"),
    ("reference", "numbers"),
    ("model_check/claims", "brief model_check/models system numbers"),
    ("flows", "brief system"),
    (
        "rules",
        "flows templates brief formulas model_check/models system numbers simulation reference model_check/claims",
    ),
    ("map", "brief system numbers rules"),
    ("promises", "flows brief formulas model_check/models system numbers simulation model_check/claims rules"),
    ("plan", "brief geography system numbers simulation rules promises"),
    ("questions", "brief geography system numbers"),
    ("diagnose", "brief system numbers secrets traces status"),
    ("coverage", "brief system rules promises"),
    ("whatif", "templates brief system numbers rules"),
    (
        "assessment",
        "flows templates brief formulas system numbers simulation rules promises plan questions model_check/claims",
    ),
    // Stored answers, documents and scripts name the old questions.
    ("released/questions", ""),
    ("scan", "brief system rules secrets import assessment"),
    ("decision", "brief formulas system numbers simulation rules promises model_check/claims assessment"),
    (
        "export",
        "flows brief formulas model_check/models system numbers reference rules promises questions diagnose coverage \
         model_check/claims simulation assessment decision map plan released/questions",
    ),
    ("generate", "brief formulas model_check/models system numbers rules assessment decision export"),
    ("review/handoff", "brief model_check/models system numbers rules promises coverage model_check/claims"),
    ("review", "brief system numbers rules promises assessment export review/handoff"),
    ("store", "brief import secrets traces"),
    (
        "cards",
        "brief geography system numbers map rules promises plan questions assessment decision released/questions",
    ),
    (
        "report",
        "cards flows templates brief formulas model_check/models system numbers reference rules promises questions diagnose import coverage \
         whatif model_check/claims assessment decision export review/handoff review scan simulation generate plan released/questions",
    ),
    (
        "tasks",
        "cards flows brief formulas system numbers reference rules questions diagnose export generate review/handoff review store \
         assessment report geography plan traces status import promises",
    ),
    (
        "session",
        "cards flows templates brief secrets model_check/models system numbers reference rules promises questions diagnose import coverage whatif \
         model_check/claims assessment decision export review map simulation generate plan",
    ),
    (
        "tui",
        "cards flows templates brief secrets model_check/models system numbers reference rules promises questions whatif model_check/claims export \
         assessment store session report tasks map simulation generate",
    ),
    (
        "mcp",
        "cards flows templates brief secrets model_check/models system numbers simulation reference rules promises questions diagnose import scan \
         model_check/claims assessment export review/handoff review store report tasks plan",
    ),
    (
        "cli",
        "cards flows templates brief formulas model_check/models system numbers reference rules promises questions diagnose import whatif \
         model_check/claims assessment decision export review/handoff review store report tui scan simulation generate tasks mcp geography plan released/questions",
    ),
    ("api", "flows brief model_check/models system numbers rules promises import model_check/claims assessment export"),
];

/// The wings from the bottom up.
const WINGS: [&str; 5] = ["model", "sources", "evaluation", "documents", "app"];

/// The position of the wing whose folder holds a layer.
fn wing_of(layer: &str) -> Option<usize> {
    let folder = layer.split('/').next().unwrap();
    WINGS.iter().position(|wing| {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(wing).join(folder);
        path.is_dir() || path.with_extension("rs").is_file()
    })
}

/// Exported macros have a path at the root of the crate, but belong to a layer.
const MACROS: [(&str, &str); 5] =
    [("record", "brief"), ("words", "brief"), ("facts", "system"), ("number", "numbers"), ("rule", "rules")];

/// The layer of a path from the root of the crate. An alias such as `findings` is no layer, so no list allows it.
fn layer(path: &[&str]) -> String {
    let path = match path {
        [wing, rest @ ..] if WINGS.contains(wing) => rest,
        [first, ..] if wing_of(first).is_some() => return format!("released::{first}"),
        _ => path,
    };
    if let ["model_check", "scene" | "lifelines", ..] = path {
        return "model_check/models".to_owned();
    }
    let nested = path[..path.len().min(2)].join("/");
    if LAYERS.iter().any(|(name, _)| *name == nested) {
        return nested;
    }
    let first = path.first().copied().unwrap_or("crate");
    MACROS.iter().find(|(name, _)| *name == first).map_or(first, |(_, layer)| layer).to_owned()
}

/// Expands the path or group at the start of `text`, such as `a::{b, c::d}`, and returns the text behind it.
fn expand<'a>(text: &'a str, prefix: &[&'a str], paths: &mut Vec<Vec<&'a str>>) -> &'a str {
    let mut rest = text.trim_start();
    if rest.starts_with('{') {
        while rest.starts_with(['{', ',']) {
            // Skips a name behind `as`.
            rest = expand(&rest[1..], prefix, paths).trim_start_matches(|c| c != ',' && c != '}');
        }
        return rest.strip_prefix('}').unwrap_or(rest);
    }
    let end = rest.find(|c: char| !c.is_alphanumeric() && c != '_' && c != '*').unwrap_or(rest.len());
    let (name, rest) = rest.split_at(end);
    if name.is_empty() && rest.starts_with('}') {
        return rest;
    }
    let path = match name {
        "crate" => Vec::new(),
        "super" => prefix[..prefix.len().saturating_sub(1)].to_vec(),
        _ => [prefix, &[name]].concat(),
    };
    if let Some(rest) = rest.strip_prefix("::") {
        return expand(rest, &path, paths);
    }
    paths.push(path);
    rest
}

/// The layers that the source of a module names through `crate::` or `super::`.
fn used_layers(module: &[&str], source: &str) -> BTreeSet<String> {
    // A hidden alias keeps a released path, and nothing in the program uses it.
    let source = code(source).replace("#[doc(hidden)]\npub use crate::", "");
    let (mut module, mut paths, mut offset) = (module.to_vec(), Vec::new(), 0);
    // The last lines of the inline modules that are open, as rustfmt indents them.
    let mut ends: Vec<String> = Vec::new();
    for line in source.split('\n') {
        let words: Vec<&str> = line.split_whitespace().collect();
        if let [.., "mod", name, "{"] = words[..] {
            module.push(name);
            ends.push(format!("{}}}", &line[..line.len() - line.trim_start().len()]));
        } else if ends.pop_if(|end| end.as_str() == line).is_some() {
            module.pop();
        }
        for (at, _) in line.match_indices("crate::").chain(line.match_indices("super::")) {
            if !line[..at].ends_with("::") && !line[..at].ends_with(|c: char| c.is_alphanumeric() || "_$".contains(c)) {
                expand(&source[offset + at..], &module, &mut paths);
            }
        }
        offset += line.len() + 1;
    }
    paths.iter().map(|path| layer(path)).collect()
}

#[test]
fn each_layer_uses_only_the_layers_listed_for_it() {
    let mut wrong = Vec::new();
    for (path, source) in program() {
        let file = path.with_extension("");
        let mut module: Vec<&str> =
            file.iter().map(|part| part.to_str().unwrap()).filter(|part| *part != "mod").collect();
        // Each of these crates is one layer, and can name nothing but the state models.
        if crate::borders::CRATES.iter().any(|(_, name)| *name == module[0]) {
            continue;
        }
        // The crate of the state models has no wings.
        let mut source = source;
        if let ["flows" | "model_check", ..] = module[..] {
            source = source.replace(&format!("crate::{}", module[0]), &format!("crate::evaluation::{}", module[0]));
            module.insert(0, "evaluation");
        }
        // These files only declare, start or rename the layers.
        let is_wing = module.len() == 1 && WINGS.contains(&module[0]);
        if is_wing || matches!(module[..], ["lib" | "main"] | [_, "model_check"] | ["released", ..]) {
            continue;
        }
        let own = layer(&module);
        let Some((_, allowed)) = LAYERS.iter().find(|(name, _)| *name == own) else {
            wrong.push(format!("{} belongs to no layer", path.display()));
            continue;
        };
        for used in used_layers(&module, &source) {
            if used != own && !allowed.split_whitespace().chain(HELPERS).any(|name| name == used) {
                wrong.push(format!("{} uses {used}, which is not listed for {own}", path.display()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_lists_name_only_lower_layers() {
    for (i, (layer, allowed)) in LAYERS.iter().enumerate() {
        for name in allowed.split_whitespace() {
            assert!(LAYERS[..i].iter().any(|(lower, _)| *lower == name), "{name} is not below {layer}");
        }
    }
}

#[test]
fn no_layer_is_above_one_of_a_higher_wing() {
    assert!(LAYERS.iter().filter_map(|(layer, _)| wing_of(layer)).is_sorted());
}

#[test]
fn the_first_screen_of_the_manual_lists_the_wings_in_this_order_with_their_folders() {
    let mut rows = include_str!("../../CONTRIBUTING.md").lines().take(24);
    for (position, wing) in WINGS.iter().enumerate().rev() {
        let row = rows.find(|row| row.starts_with(&format!("| `src/{wing}`"))).expect(wing);
        for (layer, _) in LAYERS.iter().filter(|(layer, _)| wing_of(layer) == Some(position)) {
            assert!(row.contains(layer.split('/').next().unwrap()), "{layer} is not in {row}");
        }
    }
}

#[test]
fn aliases_groups_and_relative_paths_are_seen() {
    let used = |source| used_layers(&["evaluation", "rules", "fix"], source).into_iter().collect::<Vec<_>>().join(" ");
    assert_eq!(used("let report = crate::findings::check(&system);"), "findings");
    assert_eq!(
        used("use crate::{\n    cli as shell,\n    evaluation::model_check::{claims, models::CAP},\n};"),
        "cli model_check/claims model_check/models"
    );
    assert_eq!(used("use super::super::super::app::session::Session;"), "session");
    assert_eq!(used("use crate::brief::Brief;"), "released::brief");
    assert_eq!(used("mod tests {\n    use super::super::out;\n}\nuse super::super::super::tui;"), "rules tui");
    assert_eq!(used("use crate::*;\ncrate::number!();"), "* numbers");
    assert_eq!(used("// crate::cli\npub(crate) fn f() {}"), "");
}
