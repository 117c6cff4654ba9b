//! Configuration files read from disk and imported: for the command and for the session.

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use indexmap::IndexSet;

use super::error::{Error, shown};
use super::render::{Prepared, Renderer, TIME_LIMIT};
use super::sources::{counts, is_within, relative, sources_within};
use super::traces;
use crate::collect::CollectVec;
use crate::model::brief::to_id;
use crate::order::Order;
use crate::sources::import::render::Texts;
use crate::sources::import::text::folder_of;
use crate::sources::import::{File, Found, Map, Options, Remark, RemarkKind, import_rendered, report};
use crate::sources::traces::Traces;

/// The input of an import.
#[derive(Debug, Clone, Default)]
pub struct Request {
    /// Files and folders.
    pub paths: Vec<PathBuf>,
    /// A text that was read already, with its name.
    pub text: Option<(&'static str, String)>,
    /// The folder of the brief: notes name files from there.
    pub base: PathBuf,
    /// Rows for private formats; by default `import.map.toml` in `base`.
    pub map: Option<PathBuf>,
    /// The environment that counts, where the files hold several.
    pub environment: Option<String>,
    /// A folder without links in its path; nothing outside it is read.
    pub within: Option<PathBuf>,
    /// Files of values for Helm charts, in place of those of the environment.
    pub values: Vec<PathBuf>,
    /// Whether `kustomize`, `kubectl` and `helm` must not be run.
    pub no_render: bool,
    /// The time that one run of them may take; by default 20s.
    pub render_limit: Option<Duration>,
}

/// An import with the texts that its places refer to.
pub(crate) struct Read {
    pub found: Found,
    pub texts: Texts,
    /// The other systems in production.
    pub peers: Vec<Found>,
}

/// Reads the files and what they say. A file that cannot be read becomes a remark.
pub fn import(request: Request) -> Result<Found, Error> {
    Ok(read(request, false)?.found)
}

/// The same with the texts of the files, and on request with the other systems.
pub(crate) fn read(request: Request, with_peers: bool) -> Result<Read, Error> {
    let base = if request.base.as_os_str().is_empty() { Path::new(".") } else { &request.base };
    let (border, map) = (request.within.as_deref(), map(request.map.as_deref(), base, request.within.as_deref())?);
    let (mut large, paths): (Vec<_>, Vec<_>) =
        request.paths.iter().cloned().partition(|path| is_within(path, border) && traces::has_traces(path));
    for (in_folder, _) in
        paths.iter().filter(|path| path.is_dir() && !with_peers).filter_map(|path| traces::files(path, border).ok())
    {
        large.extend(in_folder);
    }
    let mut streamed = Traces::default();
    large.iter().try_for_each(|path| traces::add(&mut streamed, path, &relative(base, path), &mut |_| ()))?;
    let mut read = sources_within(&[&paths[..], &request.values].concat(), border)?;
    read.files.retain(|file| !large.contains(&file.path));
    read.unread.retain(|(path, _)| !large.contains(path));
    let (mut texts, mut given) = (Texts::new(), HashSet::<Arc<str>>::new());
    for file in read.files {
        let name: Arc<str> = relative(base, &file.path).into();
        given.extend((file.given && !request.values.contains(&file.path)).then(|| name.clone()));
        texts.insert(name, file.text);
    }
    let count = texts.len() + large.len() + usize::from(request.text.is_some());
    let renderer = Renderer {
        base,
        border,
        environment: request.environment.as_deref(),
        values: request.values.iter().map(|path| relative(base, path).into()).collect_vec(),
        limit: (!request.no_render).then(|| request.render_limit.unwrap_or(TIME_LIMIT)),
    };
    let Prepared { rendering, replaced, others, gaps, superseded, unread } = renderer.prepare(&mut texts);
    if let Some((name, text)) = request.text {
        given.insert(name.into());
        texts.insert(name.into(), text);
    }
    // A kustomization can name files of any kind, such as a script for a ConfigMap.
    let readable = |name: &str| given.contains(name) || counts(name.rsplit('/').next().unwrap_or(name));
    let plain = texts.iter().filter(|(name, _)| !replaced.contains(*name) && readable(name));
    let mut files: Vec<File<'_>> =
        plain.map(|(name, text)| File { name: name.clone(), text, given: given.contains(name) }).collect_vec();
    let outputs = rendering.outputs.iter().map(|one| File::new(one.input.output_name(), &one.text));
    files.extend(outputs.filter(|file| !superseded.contains(&file.name)));
    files.order_by(|a, b| a.name.cmp(&b.name));
    let options = Options { map, environment: request.environment };
    let located = |mut found: Found| {
        // The gaps of a chart that was not chosen do not matter.
        let is_chosen = |name: &Arc<str>| found.scope.parts.is_empty() || found.files.contains(name);
        let own: IndexSet<_> = gaps
            .iter()
            .filter(|(name, ..)| is_chosen(name) && !superseded.contains(name))
            .map(|(_, what, why)| (what, why))
            .collect();
        own.into_iter().for_each(|(what, why)| found.missed(what.clone(), why.clone()));
        rendering.relocate(&mut found, &texts);
        found
    };
    let mut found = located(import_rendered(&files, &options, &rendering.failures, unread, streamed));
    let peer = |(_, own): &(String, Vec<Arc<str>>)| {
        let beside = |file: &&File<'_>| own.iter().any(|one| folder_of(one) == folder_of(&file.name));
        let files: Vec<File<'_>> = files
            .iter()
            .filter(beside)
            .map(|file| File { given: own.contains(&file.name), ..file.clone() })
            .collect_vec();
        located(import_rendered(&files, &options, &rendering.failures, Vec::new(), Traces::default()))
    };
    let peers = found.scope.peers.iter().filter(|_| with_peers).map(peer).collect_vec();
    found.read = count;
    found.scope.others.extend(others);
    found.title = found.title.or_else(|| title(&request.paths));
    for (path, why) in read.unread {
        found.missed(relative(base, &path), why);
    }
    if !read.skipped.is_empty() {
        let names: Vec<String> = read.skipped.iter().map(|path| shown(path)).collect_vec();
        found.remarks.push(Remark {
            kind: RemarkKind::LeftOut,
            what: report::listed(&names.iter().map(String::as_str).collect_vec()),
            text: "dependencies, build output, test data or a link to a parent folder. To read one, give its path"
                .into(),
            question: None,
        });
    }
    Ok(Read { found, texts, peers })
}

fn map(given: Option<&Path>, base: &Path, border: Option<&Path>) -> Result<Map, Error> {
    let usual = base.join("import.map.toml");
    let path = match given {
        Some(path) => path,
        None if usual.exists() && is_within(&usual, border) => &usual,
        None => return Ok(Map::default()),
    };
    let text = super::load::read(path)?;
    Map::parse(&text.body).map_err(|why| Error::Broken { path: path.into(), why })
}

/// Why nothing was imported, where no file has a known format.
pub fn nothing(found: &Found, paths: &[PathBuf]) -> Option<String> {
    let given = || paths.iter().map(|p| shown(p)).collect_vec().join(", ");
    let what = match (found.not_read().next(), found.read) {
        (Some(first), _) if !found.scope.others.is_empty() => {
            format!("{} was not read, and no other file describes production", first.what)
        }
        (Some(first), _) => format!("{} was not read, and no other file has a known format", first.what),
        (None, 0) => "no configuration files found".to_owned(),
        (None, _) if !found.files.is_empty() => {
            let files = report::listed(&found.files.iter().map(|file| &**file).collect_vec());
            format!("no service is deployed by {files}; also give the files that deploy the services")
        }
        (None, n) => format!("{} read, none has a known format", report::count(n, "file")),
    };
    found.values.is_empty().then(|| format!("{}: {what}", given()))
}

/// The first folder given, else the current one.
fn folder(paths: &[PathBuf]) -> PathBuf {
    let given = paths.iter().find(|p| p.is_dir()).cloned().unwrap_or_else(|| ".".into());
    std::fs::canonicalize(&given).unwrap_or(given)
}

/// Generic folder names, which do not identify a system.
const PLACES: [&str; 12] = [
    "k8s",
    "kubernetes",
    "deploy",
    "deployment",
    "manifests",
    "config",
    "docker",
    "compose",
    "infra",
    "ops",
    "release",
    "src",
];

/// A title for a new brief where the files have none: the name of the system's folder.
fn title(paths: &[PathBuf]) -> Option<String> {
    let whole = folder(paths);
    let names = whole.ancestors().filter_map(|p| Some(p.file_name()?.to_string_lossy().into_owned()));
    names.into_iter().find(|name| !PLACES.contains(&name.as_str()) && !to_id(name).is_empty())
}

/// A name for a new brief: that of the first folder given, else of the current one.
pub fn name(paths: &[PathBuf]) -> String {
    let whole = folder(paths);
    let name = whole.file_name().unwrap_or_default().to_string_lossy().into_owned();
    if to_id(&name).is_empty() { "system".to_owned() } else { name }
}
