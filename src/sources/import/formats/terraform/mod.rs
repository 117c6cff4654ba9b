//! Terraform, OpenTofu and Terragrunt. Each root module and each unit is a project; nothing is executed or downloaded.

mod expression;
mod functions;
mod graph;
mod registry;
mod state;
mod syntax;
mod terragrunt;

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use self::graph::{Graph, Scope, Sources};
use self::syntax::Module;
use super::cloud::{self, Stack, Tool, Val};
use super::lookup::Open;
use super::{Format, Project, ProjectReader};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::doc::{Doc, Node, Unreadable};
use crate::sources::import::environment::{PRODUCTION, Standing};
use crate::sources::import::resources::{Remark, RemarkKind, Resources};
use crate::sources::import::source::Place;
use crate::sources::import::text::{below, folder_of};
use crate::sources::import::{File, ledger, roles};
use crate::text::{count, some_of};

pub const FORMAT: Format =
    Format { name: "Terraform", kinds: &[], fits: state::fits, read: shown, values: cloud::values };

pub(super) const READER: ProjectReader = ProjectReader { owns, read };

const ENDINGS: [&str; 9] =
    [".tf", ".tofu", ".tf.json", ".tfvars", ".tfvars.json", ".tftpl", ".json.tpl", ".json.tmpl", ".hcl"];

fn owns(name: &str) -> bool {
    ENDINGS.iter().any(|end| name.ends_with(end))
}

fn shown(node: Node<'_>, out: &mut Resources) {
    let stack = Stack::new(Tool::TerraformState, state::resources(node), Vec::new());
    out.extend(cloud::read(&stack, folder_of(node.file())));
}

fn read(files: &[File<'_>], environment: Option<&str>) -> Vec<Project> {
    let mut modules: BTreeMap<String, Module> = BTreeMap::new();
    // Terraform ignores hidden files.
    let visible = files.iter().filter(|file| !file.name.rsplit('/').next().is_some_and(|name| name.starts_with('.')));
    for file in visible.filter(|file| ENDINGS[..3].iter().any(|end| file.name.ends_with(end))) {
        let folder = folder_of(&file.name);
        let module = modules
            .entry(folder.to_owned())
            .or_insert_with(|| Module { folder: folder.to_owned(), ..Module::default() });
        if file.name.ends_with(ENDINGS[2]) {
            let reason = "the JSON syntax of Terraform is not read; import the output of `terraform show -json`".into();
            module.files.push(file.name.clone());
            module.unreadable.push((file.name.clone(), Unreadable { line: 1, column: 1, reason }));
        } else {
            module.add(&file.name, file.text);
        }
    }
    let local = |module: &Module| -> Vec<String> {
        let calls = module.calls().filter(|(_, source)| source.starts_with('.'));
        calls.map(|(_, source)| below(&module.folder, source)).filter(|folder| *folder != module.folder).collect_vec()
    };
    let called: HashSet<String> = modules.values().flat_map(local).collect();
    let used: Vec<String> =
        modules.values().flat_map(Module::calls).filter_map(|(_, source)| registry::name(source)).collect_vec();
    let registry = registry::outlines(|name| used.iter().any(|one| name.starts_with(one)));
    let sources = Sources { modules: &modules, registry: &registry, files, environment };
    let units = terragrunt::units(&sources);
    let in_units: HashSet<&str> = units.iter().filter_map(|unit| Some(&*unit.module?.folder)).collect();
    let roots =
        modules.values().filter(|module| !called.contains(&module.folder) && !in_units.contains(&*module.folder));
    let of_unit = |unit: &terragrunt::Unit<'_>| {
        unit.module.map_or_else(|| remote(unit.file), |module| project(&sources, module, Some(unit.file)))
    };
    let all =
        roots.map(|root| project(&sources, root, None)).chain(units.iter().filter(|unit| unit.is_chosen).map(of_unit));
    let (mut projects, mut empty): (Vec<_>, Vec<_>) = all.partition(|project| !cloud::is_empty(&project.found));
    // A module of a library that no root module calls is not deployed.
    let in_library = |project: &Project| folder_of(&project.place.file).split('/').any(|folder| folder == "modules");
    if !projects.iter().all(in_library) {
        projects.retain(|project| !in_library(project));
    }
    let without: Vec<&Project> =
        empty.iter().filter(|p| p.unreadable.is_empty() && p.found.remarks.is_empty()).collect_vec();
    let folders = without.iter().map(|p| Some(folder_of(&p.place.file)).filter(|f| !f.is_empty()).unwrap_or("."));
    let what = format!(
        "{} in {}",
        count(without.iter().map(|p| p.files.len()).sum::<usize>(), "Terraform file"),
        some_of(folders, 2)
    );
    if !without.is_empty() {
        let text = "no service or store of AWS, Google Cloud or Azure in them".to_owned();
        empty[0].found.remarks.push(Remark { kind: RemarkKind::LeftOut, what, text, question: None });
    }
    projects.append(&mut empty);
    let of_units = files.iter().filter(|file| file.name.ends_with("terragrunt.hcl") || file.name.ends_with("root.hcl"));
    projects.extend(
        of_units.filter_map(|file| Some(Project::broken(&file.name, syntax::parse(&file.name, file.text).err()?))),
    );
    projects
}

/// A unit whose module is in another repository.
fn remote(unit: &File<'_>) -> Project {
    let mut project = Project::new(&unit.name);
    project.found.remarks.push(cloud::remote(project.place.to_string()));
    project
}

/// The workspace of production, if the module names one.
fn workspace<'m>(sources: &Sources<'m>, root: &Module) -> Option<&'m str> {
    let files = sources
        .files
        .iter()
        .filter(|file| folder_of(&file.name) == root.folder && file.text.contains("terraform.workspace"));
    let lines: Vec<&str> = files.flat_map(|file| file.text.lines()).collect_vec();
    let is_compared = |line: &str, name: &str| line.contains(&format!("workspace == \"{name}\""));
    let is_key = |line: &str, name: &str| {
        line.split(['{', ','])
            .filter_map(|entry| entry.split_once('='))
            .any(|(key, _)| key.trim().trim_matches('"') == name)
    };
    let is_default = lines.iter().any(|line| is_compared(line, "default") && line.contains("prod"));
    let named =
        PRODUCTION.into_iter().find(|name| lines.iter().any(|line| is_compared(line, name) || is_key(line, name)));
    is_default.then_some("default").or(named)
}

/// `unit` is the file of Terragrunt that deploys the module.
fn project(sources: &Sources<'_>, root: &Module, unit: Option<&File<'_>>) -> Project {
    let main = root.files.iter().min_by_key(|file| (!file.ends_with("main.tf"), file.len())).unwrap_or(&root.files[0]);
    let mut project = Project::new(unit.map_or(main, |unit| &unit.name));
    let mut graph = Graph::new(sources, root);
    graph.workspace = graph.workspace.or_else(|| workspace(sources, root));
    inputs(&mut graph, root, unit.is_some(), &mut project);
    graph.inputs.extend(unit.into_iter().flat_map(|unit| terragrunt::inputs(sources, unit, root)));
    // Terragrunt copies the files of a unit to its module, where they outrank its inputs.
    if let Some(folder) = unit.map(|unit| folder_of(&unit.name)) {
        let is_loaded = |file: &&File<'_>| {
            folder_of(&file.name) == folder && file.name.rsplit('/').next().is_some_and(is_automatic)
        };
        let pairs = load(&mut graph, sources.files.iter().filter(is_loaded).collect_vec(), &mut project);
        graph.inputs.extend(pairs);
    }
    let unread_inputs = project.unreadable.first().map(|(file, _)| file.clone());
    if let Some(file) = &unread_inputs {
        let unknown = Val::unknown("a file that was not read may set it", Place { file: file.clone(), line: 1 });
        graph.inputs.extend(
            root.blocks.keys().filter_map(|name| Some((name.strip_prefix("var.")?.to_owned(), unknown.clone()))),
        );
    }
    graph.expand();
    let mut folders = HashSet::new();
    let (mut others, mut repeated) = (Vec::new(), Vec::new());
    for module in graph.modules().filter(|module| folders.insert(&module.folder)) {
        let is_unread = |name: &str| {
            let kind = name.split('.').next().unwrap_or(name);
            cloud::Kind::from_type(kind) == cloud::Kind::Other && ledger::runs(kind) && !name.contains("bastion")
        };
        let blocks = module.blocks.iter().filter(|(name, blocks)| {
            is_unread(name) || installs_remote_chart(name, blocks) || applies_workload(name, blocks)
        });
        others.extend(blocks.map(|(name, blocks)| (name.clone(), blocks[0].1.place(&blocks[0].0))));
        project.files.extend(module.files.iter().cloned());
        project.unreadable.extend(module.unreadable.iter().cloned());
        repeated.extend(module.repeated.iter().cloned());
    }
    project.files.append(&mut graph.read);
    project.files.sort_unstable();
    project.files.dedup();
    if graph.fuel == 0 {
        let reason = "the module is too large to evaluate; import the output of `terraform show -json`".to_owned();
        project.unreadable.push((main.clone(), Unreadable { line: 1, column: 1, reason }));
    }
    let unread = |(file, why): &(Arc<str>, Unreadable)| {
        let folder = Some(folder_of(file)).filter(|folder| *folder != root.folder).unwrap_or_default();
        (
            folder.to_owned(),
            Open::new(Place { file: file.clone(), line: why.line }, "a file that was not read may set it"),
        )
    };
    let unread = project.unreadable.iter().map(unread).collect_vec();
    // A repeated block cannot add to its original, so it leaves no field open.
    project.unreadable.append(&mut repeated);
    let stack = Stack::new(Tool::Terraform, graph.resources, unread);
    project.found = cloud::read(&stack, folder_of(&project.place.file));
    let counts = Standing::of(&project.place.file, sources.environment) != Standing::Aside;
    project.found.remarks.extend(ledger::unknown(&others).filter(|_| counts));
    project.others =
        root.other_environments(sources.environment).iter().map(|name| format!("module.{name}")).collect_vec();
    if !project.others.is_empty() {
        project.environment = sources.environment.map(ToOwned::to_owned);
    }
    project.found.remarks.extend(project.others.iter().map(|name| Remark {
        kind: RemarkKind::LeftOut,
        what: name.clone(),
        text: "it is for another environment. Choose one with --env".to_owned(),
        question: None,
    }));
    project
}

/// Whether a block installs a chart of the product that is not among the files.
fn installs_remote_chart(name: &str, blocks: &syntax::Blocks) -> bool {
    let text = |key| syntax::attribute(blocks, key).and_then(|(value, _)| value.as_str()).unwrap_or_default();
    name.starts_with("helm_release.")
        && (syntax::attribute(blocks, "repository").is_some() || text("chart").contains("://"))
        && !roles::is_add_on(text("chart").rsplit('/').next().unwrap_or_default(), text("namespace"))
}

/// Whether a block applies a manifest of Kubernetes that is written in it, and has containers or replicas.
fn applies_workload(name: &str, blocks: &syntax::Blocks) -> bool {
    let key = match name.split('.').next() {
        Some("kubernetes_manifest") => "manifest",
        Some("kubectl_manifest") => "yaml_body",
        _ => return false,
    };
    syntax::attribute(blocks, key).is_some_and(|(manifest, _)| ledger::is_embedded_workload(&manifest.to_string()))
}

/// The root module that a file of variables is for: the nearest one above it, else one beside its folder.
fn is_for(file: &str, root: &Module, sources: &Sources<'_>) -> bool {
    let mut folders =
        std::iter::successors(Some(folder_of(file)), |folder| (!folder.is_empty()).then(|| folder_of(folder)));
    match folders.clone().find(|folder| sources.modules.contains_key(*folder)) {
        Some(folder) => folder == root.folder,
        None => folders.any(|folder| folder == folder_of(&root.folder)),
    }
}

/// Sets the variables of a root module in the order of Terraform: `terraform.tfvars`, `*.auto.tfvars`, `-var-file`.
fn inputs(graph: &mut Graph<'_>, root: &Module, has_unit: bool, project: &mut Project) {
    let sources = graph.sources;
    let all =
        sources.files.iter().filter(|f| f.name.contains(".tfvars") && owns(&f.name) && is_for(&f.name, root, sources));
    let short =
        |file: &File<'_>| file.name.strip_prefix(&root.folder).unwrap_or(&file.name).trim_start_matches('/').to_owned();
    let (automatic, mut others): (Vec<&File<'_>>, Vec<_>) = all.partition(|file| is_automatic(&short(file)));
    others.retain(|file| !["example", "sample", "backend"].iter().any(|word| short(file).contains(word)));
    let labels: Vec<String> = others.iter().map(|file| short(file)).collect_vec();
    let chosen =
        cloud::choose(&labels.iter().map(String::as_str).collect_vec(), sources.environment).map(|i| others.remove(i));
    if chosen.is_some() {
        project.environment = sources.environment.map(ToOwned::to_owned);
        others.retain(|file| crate::sources::import::environment::named(&file.name).is_none());
    }
    let [automatic, chosen] = [automatic, Vec::from_iter(chosen)].map(|files| load(graph, files, project));
    graph.inputs.extend(automatic);
    // A deployment may pass any other file, and a unit whose source is not known may pass its inputs.
    others.extend(sources.files.iter().filter(|file| !has_unit && file.name.ends_with("terragrunt.hcl")));
    for file in others {
        for (line, text) in (1..).zip(file.text.lines()) {
            let name = text.split(['=', ':']).next().unwrap_or_default().trim().trim_matches('"');
            if root.blocks.contains_key(&format!("var.{name}")) {
                let why = format!("var.{name} depends on the environment");
                graph.inputs.insert(name.to_owned(), Val::unknown(why, Place { file: file.name.clone(), line }));
            }
        }
    }
    graph.inputs.extend(chosen);
}

/// Whether Terraform loads a file of variables without being told to.
fn is_automatic(name: &str) -> bool {
    !name.contains('/') && owns(name) && (name.starts_with("terraform.tfvars") || name.contains(".auto.tfvars"))
}

fn load(graph: &mut Graph<'_>, mut files: Vec<&File<'_>>, project: &mut Project) -> Vec<(String, Val)> {
    files.order_by_key(|file| file.name.contains(".auto."));
    let mut all = Vec::new();
    for file in files {
        project.files.push(file.name.clone());
        match assignments(graph, &file.name, file.text) {
            Ok(pairs) => all.extend(pairs),
            Err(why) => project.unreadable.push((file.name.clone(), why)),
        }
    }
    all
}

fn assignments(graph: &mut Graph<'_>, file: &Arc<str>, text: &str) -> Result<Vec<(String, Val)>, Unreadable> {
    if file.ends_with(ENDINGS[4]) {
        return Ok(Val::from_node(Doc::parse(file, 1, text)?.root()).entries().to_vec());
    }
    let (body, lines) = syntax::parse(file, text)?;
    let scope = Scope { instance: 0, lines, names: Vec::new() };
    Ok(body.attributes().map(|one| (one.key.as_str().to_owned(), graph.eval(&one.value, &scope))).collect_vec())
}
