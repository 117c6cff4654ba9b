//! The units of Terragrunt: a module with the inputs of one environment. No function of Terragrunt is run.

use std::collections::BTreeMap;

use super::graph::{Graph, Scope, Sources};
use super::syntax::{self, Module};
use crate::collect::CollectVec;
use crate::sources::import::File;
use crate::sources::import::environment::Standing;
use crate::sources::import::formats::cloud::Val;
use crate::sources::import::source::Place;
use crate::sources::import::text::{below, folder_of};

pub(super) struct Unit<'m> {
    pub file: &'m File<'m>,
    /// None if its source is not among the files.
    pub module: Option<&'m Module>,
    pub is_chosen: bool,
}

/// The module of a source such as `../../modules//db` or `${get_repo_root()}/modules/db`.
fn module_of<'m>(source: &str, folder: &str, modules: &'m BTreeMap<String, Module>) -> Option<&'m Module> {
    let path = source.trim().trim_matches('"').split('?').next()?;
    let local = modules.get(&below(folder, path)).filter(|_| !path.contains(['$', ':']));
    let end = path.rsplit('}').next()?;
    let end = below(
        "",
        if end.contains(':') { end.rsplit_once("//").filter(|(host, _)| !host.ends_with(':'))?.1 } else { end },
    );
    let end = end.trim_start_matches("../");
    let ends = |own: &&Module| own.folder == end || own.folder.ends_with(&format!("/{end}"));
    local.or_else(|| modules.values().filter(ends).min_by_key(|own| own.folder.len()))
}

pub(super) fn units<'m>(sources: &Sources<'m>) -> Vec<Unit<'m>> {
    let unit = |file: &'m File<'m>| {
        let (body, _) = syntax::parse(&file.name, file.text).ok()?;
        let source = body.get_blocks("terraform").find_map(|block| block.body.get_attribute("source"));
        let module = match source {
            Some(source) => module_of(&source.value.to_string(), folder_of(&file.name), sources.modules),
            None => Some(sources.modules.get(folder_of(&file.name))?),
        };
        Some(Unit { file, module, is_chosen: Standing::of(&file.name, sources.environment) != Standing::Aside })
    };
    let mut all: Vec<Unit<'m>> =
        sources.files.iter().filter(|file| file.name.ends_with("terragrunt.hcl")).filter_map(unit).collect_vec();
    if all.iter().all(|unit| !unit.is_chosen) {
        for unit in &mut all {
            unit.is_chosen = true;
        }
    }
    all
}

/// The variables of the module of a unit. One that an included file may set is unknown.
pub(super) fn inputs(sources: &Sources<'_>, file: &File<'_>, module: &Module) -> Vec<(String, Val)> {
    let mut own = Module { folder: folder_of(&file.name).to_owned(), ..Module::default() };
    own.add(&file.name, file.text);
    let Ok((body, lines)) = syntax::parse(&file.name, file.text) else { return Vec::new() };
    let scope = Scope { instance: 0, lines, names: Vec::new() };
    let stated = body.get_attribute("inputs").map(|inputs| Graph::new(sources, &own).eval(&inputs.value, &scope));
    let is_shared = |other: &&File<'_>| {
        let is_above = file.name.starts_with(folder_of(&other.name))
            || !other.name.ends_with("terragrunt.hcl") && other.name.contains("common");
        other.name.ends_with(".hcl") && other.name != file.name && is_above
    };
    let shared: Vec<&File<'_>> = sources.files.iter().filter(is_shared).collect_vec();
    let sets = |name: &str| {
        let line_of = |other: &&File<'_>| {
            let line = other.text.lines().position(|line| line.split('=').next().unwrap_or_default().trim() == name)?;
            Some(Place { file: other.name.clone(), line: line as u32 + 1 })
        };
        stated
            .as_ref()
            .filter(|all| !all.is_known())
            .map(|all| all.place.clone())
            .or_else(|| shared.iter().find_map(line_of))
    };
    let names = module.blocks.keys().filter_map(|name| name.strip_prefix("var."));
    let unknown = names.filter_map(|name| {
        Some((name.to_owned(), Val::unknown(format!("Terragrunt may set var.{name}"), sets(name)?)))
    });
    unknown.chain(stated.iter().flat_map(Val::entries).cloned()).collect_vec()
}
