//! `dsbench import`: writes or updates a brief from the configuration files of a system.

use std::io::IsTerminal;

use crate::app::store::imports::{self, Request};
use crate::app::store::{create_new, schema_beside, sources};
use crate::cli::prelude::*;
use crate::model::brief::schema::with_directive;
use crate::model::brief::{Brief, to_id};
use crate::sources::import::merge::files_of;
use crate::sources::import::report::{self as import_report, Line};
use crate::sources::import::{Choices, FORMATS, Found, Merge, merge, new_brief};
use crate::text::diff::difference;

/// Write or update a brief from configuration files
///
/// Reads Kubernetes manifests and other configuration of a system, and writes its services, calls, replicas, retries and
/// timeouts with the line that states each. Traces give the calls that really run. Values that you stated or changed in the brief are kept.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Files and folders; - reads stdin.
    #[arg(required = true, value_name = "PATH")]
    pub paths: Vec<PathBuf>,

    /// Brief to write or update; by default the only one in the current folder, otherwise a new one. - prints it.
    #[arg(long, value_name = "FILE")]
    pub brief: Option<PathBuf>,

    /// Rows for private formats; by default import.map.toml beside the brief.
    #[arg(long, value_name = "FILE")]
    pub map: Option<PathBuf>,

    /// Environment to read where the files hold several: an overlay, a Spring profile, a suffix such as -prod.
    #[arg(long, value_name = "NAME")]
    pub env: Option<String>,

    #[command(flatten)]
    pub(crate) rendering: super::scan::Rendering,

    /// Use the value of the files for this field, even if the brief states another one; all for every field.
    #[arg(long, value_name = "FIELD")]
    pub take: Vec<String>,

    /// Remove imported services and calls that the files no longer contain; nothing is removed while a file is not read.
    #[arg(long)]
    pub prune: bool,

    /// Show what would be written, and write nothing.
    #[arg(long)]
    pub dry_run: bool,

    /// Write nothing, and exit with 1 if the files differ from the brief or one is not read.
    #[arg(long, conflicts_with = "dry_run")]
    pub check: bool,

    /// Print one JSON document instead of lines.
    #[arg(long)]
    pub json: bool,
}

const STDIN: &str = "stdin";

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let to_stdout = args.brief.as_deref() == Some(Path::new("-"));
    if to_stdout && args.json {
        return Err(Failure::new("--brief - prints the brief, so --json has no place to print to"));
    }
    let (path, new) = match &args.brief {
        Some(path) => (path.clone(), to_stdout || !path.exists()),
        None => default_brief(&args.paths)?,
    };
    let found = read(args, path.parent().unwrap_or(Path::new("")))?;
    let base = path.parent().unwrap_or(Path::new(""));
    let choices = |brief: &Brief, take: &[String]| {
        let deleted = files_of(brief).into_iter().filter(|file| matches!(base.join(file).try_exists(), Ok(false)));
        let deleted = deleted.map(ToOwned::to_owned).collect();
        Choices { take: take.to_vec(), prune: args.prune, deleted, ..Choices::default() }
    };
    let write = !args.dry_run && !args.check;
    let name = if to_stdout { STDIN.to_owned() } else { shown(&path) };
    let (mut schema, mut change_in_text, mut asked) = (None, String::new(), false);
    let (mut consequences, mut is_chance) = (Vec::new(), false);
    let merged = if new {
        let merged = merge(&Brief::default(), &found, &Choices::default());
        let text = new_brief(&found, &imports::name(&args.paths)).map_err(Failure::new)?;
        if to_stdout {
            write!(context.out, "{text}")?;
        } else if write {
            let text = with_directive(&text);
            create_new(&path, text.as_bytes(), false)?;
            context.wrote(&path);
            schema = schema_beside(&path, &text)?;
        }
        merged
    } else {
        let loaded = load(&path)?.at(crate::model::brief::states::Stage::Today);
        if !found.measured.files.is_empty() {
            consequences = crate::app::tasks::drift::consequences(&loaded.brief, &found, context.today()?);
        }
        let mut take = args.take.clone();
        if write && take.is_empty() && !args.json && io::stdin().is_terminal() && io::stdout().is_terminal() {
            (asked, take) = ask(&merge(&loaded.brief, &found, &choices(&loaded.brief, &[])), context)?;
        }
        let make = |loaded: &Loaded| -> Result<(Loaded, Merge), Failure> {
            let merged = merge(&loaded.brief, &found, &choices(&loaded.brief, &take));
            Ok((loaded.edited(&merged.edits)?, merged))
        };
        if write {
            change(loaded, &path, context, make)?.1
        } else {
            let (after, merged) = make(&loaded)?;
            is_chance = found.measured.differs_by_chance(&loaded.brief, &merged);
            change_in_text = difference(&loaded.text.body, &after.text.body);
            merged
        }
    };
    let mut lines = import_report::lines(&found, &merged);
    // The prompt has already listed the differences.
    lines.retain(|line| !asked || line.word != "differs");
    let after =
        lines.iter().rposition(|line| matches!(line.word, "differs" | "updated")).map_or(lines.len(), |i| i + 1);
    lines.splice(
        after..after,
        consequences.iter().map(|text| Line { word: "therefore", what: String::new(), text: text.clone() }),
    );
    lines.extend(schema.map(|path| Line {
        word: "wrote",
        what: String::new(),
        text: format!("{}, which lets editors complete and check briefs", shown(&path)),
    }));
    lines.extend(is_chance.then(|| Line {
        word: "no drift",
        what: String::new(),
        text: "only rare requests differ, which chance explains".to_owned(),
    }));
    lines.push(summary_line(&name, &merged, found.is_complete(), new, write));
    if args.json {
        let mut report = import_report::json(&name, &found, &merged);
        report["consequences"] = consequences.into();
        context.out.json(&report)?;
    } else if to_stdout {
        context.out.flush()?;
        for Line { word, what, text } in &lines[..lines.len() - 1] {
            context.say(&format!("{word:<9}  {what}  {text}"));
        }
    } else {
        print(&lines, context)?;
        if args.dry_run && !change_in_text.is_empty() {
            write!(context.out, "\n{}", clean(&change_in_text))?;
        }
    }
    Ok(if args.check && !((merged.is_done() || is_chance) && found.is_complete()) { Verdict::No } else { Verdict::Yes })
}

/// Prompts for the values that differ between the brief and the files. Returns whether any differ, and the fields to
/// overwrite.
fn ask(merged: &Merge, context: &mut Context) -> Result<(bool, Vec<String>), Failure> {
    let differ: Vec<Line> = import_report::differences(merged);
    if differ.is_empty() {
        return Ok((false, Vec::new()));
    }
    print(&differ, context)?;
    let answer = |question: &str, context: &mut Context| -> Result<char, Failure> {
        write!(context.out, "{question} ")?;
        context.out.flush()?;
        let mut line = String::new();
        io::stdin().read_line(&mut line)?;
        Ok(line.trim().chars().next().unwrap_or('n').to_ascii_lowercase())
    };
    match answer("Use the values of the files? [n]o, [a]ll, [o]ne by one", context)? {
        'a' => Ok((true, differ.into_iter().map(|line| line.what).collect_vec())),
        'o' => {
            let mut take = Vec::new();
            for Line { what, text, .. } in differ {
                if answer(&format!("{what}: {text}. Use it? [n]o, [y]es"), context)? == 'y' {
                    take.push(what);
                }
            }
            Ok((true, take))
        }
        _ => Ok((true, Vec::new())),
    }
}

/// Aligns the lines in columns, except those without a subject, such as the first and the last.
fn print(lines: &[Line], context: &mut Context) -> io::Result<()> {
    let mut table = Table::new();
    for Line { word, what, text } in lines {
        if what.is_empty() {
            table.write(&mut context.out, 0, None)?;
            table = Table::new();
            writeln!(context.out, "{word:<9}  {}", clean(text))?;
        } else {
            table.row([&format!("{word:<9}"), what, text]);
        }
    }
    table.write(&mut context.out, 0, None)
}

fn summary_line(name: &str, merged: &Merge, complete: bool, new: bool, write: bool) -> Line {
    let text = match (merged.edits.is_empty(), write) {
        (true, _) if complete => format!("{name} is up to date"),
        (true, _) => format!("{name} is unchanged, and may differ from the files that were not read"),
        (false, false) => format!("{name} would change: {}", count(merged.edits.len(), "edit")),
        (false, true) => {
            let questions = match merged.questions {
                0 => String::new(),
                n => format!(", with {}", count(n, if new { "open question" } else { "new open question" })),
            };
            format!("{name}{questions}. Next: dsbench check {name}")
        }
    };
    let word = if write && !merged.edits.is_empty() { "wrote" } else { "brief" };
    Line { word, what: String::new(), text }
}

/// The only brief of the current folder, else a new one, named after the first folder given.
fn default_brief(paths: &[PathBuf]) -> Result<(PathBuf, bool), Failure> {
    let here = std::fs::read_dir(".").map_err(|e| Failure::new(format_args!("cannot read the current folder: {e}")))?;
    let mut briefs: Vec<PathBuf> = here.filter_map(|e| Some(PathBuf::from(e.ok()?.file_name()))).collect_vec();
    briefs.retain(|p| p.to_string_lossy().ends_with(".brief.toml") && p.is_file());
    briefs.sort_unstable();
    match briefs.as_slice() {
        [] => Ok((PathBuf::from(format!("{}.brief.toml", to_id(&imports::name(paths)))), true)),
        [one] => Ok((one.clone(), false)),
        [first, ..] => {
            let hint = format!("choose one: --brief {}", shown(first));
            Err(Failure::new(format_args!("{} briefs in this folder", briefs.len())).hint(hint))
        }
    }
}

/// Imports the files; paths in notes are relative to `base`.
fn read(args: &Args, base: &Path) -> Result<Found, Failure> {
    let (stdin, paths): (Vec<_>, Vec<_>) = args.paths.iter().cloned().partition(|p| p == Path::new("-"));
    let mut text = None;
    if !stdin.is_empty() {
        text = Some((STDIN, sources::stream(io::stdin().lock(), Path::new(STDIN))?));
    }
    if text.as_ref().is_some_and(|(_, text)| text.trim().is_empty()) {
        let hint = "kubectl get deploy,svc,cm -o yaml | dsbench import -";
        return Err(Failure::new("stdin is empty").hint(hint));
    }
    let request = Request {
        paths,
        text,
        base: base.to_owned(),
        map: args.map.clone(),
        environment: args.env.clone(),
        ..args.rendering.request()
    };
    let found = crate::app::tasks::progress::Progress::during("reading", || imports::import(request))?;
    match imports::nothing(&found, &args.paths) {
        None => Ok(found),
        Some(why) => {
            let mut failure = Failure::new(why);
            failure.lines.extend(found.remarks.iter().map(|r| format!("{}: {}", r.what, r.text)));
            let formats = FORMATS.iter().map(|f| f.name).collect_vec().join(", ");
            Err(failure.hint(format!("known formats: {formats}; describe a private format in import.map.toml")))
        }
    }
}
