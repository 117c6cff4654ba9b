//! `dsbench fix`: applies the smallest reversible fix of each finding, and keeps the comments in the file.

use std::collections::HashMap;

use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::collect::OptionalList;
use crate::evaluation::assessment;
use crate::evaluation::assessment::fixing::{Fixed, Made};
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::rules::{RULES, Touches, rule};
use crate::model::brief::Edit;

/// Apply suggested fixes to a brief
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief.
    #[arg(add = complete::briefs())]
    pub file: PathBuf,

    /// Fix only findings of this rule; also applies fixes that need code, state a fact or weaken a requirement.
    #[arg(long, value_name = "ID", add = complete::rules())]
    pub rule: Option<String>,

    /// Show the changes without writing them.
    #[arg(long)]
    pub dry_run: bool,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,

    #[command(flatten)]
    pub at: crate::cli::phases::At,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    not_stdin(&args.file)?;
    let only = match &args.rule {
        Some(name) => Some(rule(name).ok_or_else(|| no_such_rule(name))?),
        None => None,
    };
    let today = Some(context.today()?);
    let loaded = load(&args.file)?.at_named(args.at.name())?;
    let apply = |loaded: &Loaded| {
        let (fixed, edits) = Progress::during("trying fixes", || report::fix::plan(&loaded.brief, only, today));
        Ok((loaded.edited(&edits)?, fixed))
    };
    let (_, fixed) = if args.dry_run { apply(&loaded)? } else { change(loaded, &args.file, context, apply)? };
    if args.json {
        let name = shown(&args.file);
        context.out.json(&Progress::during("comparing", || report::fix::report(&name, &fixed, only, args.dry_run)))?;
        return Ok(Verdict::Yes);
    }
    let (mut difference, not_applied) = Progress::during("comparing", || {
        (assessment::difference(&fixed.before, &fixed.after), report::fix::not_applied(&fixed, only))
    });
    write_fixes(&fixed.made, fixed.before.brief(), &args.file, (only.map(|rule| rule.id), args.dry_run), context)?;
    write_not_applied(&not_applied, &mut context.out)?;
    (difference.appear, difference.go) = (by_rule(&difference.appear), by_rule(&difference.go));
    effects::write(&difference, &mut context.out)?;
    if only.is_some() {
        write_weakened(&fixed, &mut context.out)?;
    }
    Ok(Verdict::Yes)
}

/// Where no edit repairs the design, `--rule` weakens the requirement, although `check` has recommended the repair.
fn write_weakened(fixed: &Fixed, out: &mut Out) -> io::Result<()> {
    let (before, fixes) = (&fixed.before, fixed.made.iter().flat_map(|together| &together.fixes));
    let applied: HashMap<_, _> = fixes.map(|(key, _, edits)| (key, edits)).collect();
    let keys = before.keys.open.iter().filter(|key| applied.contains_key(&key.text())).collect_vec();
    for finding in before.in_full(&keys) {
        let (weakening, repairs): (Vec<_>, Vec<_>) =
            finding.fixes.iter().partition(|fix| fix.touches == Touches::Promise);
        let Some(fix) = weakening.iter().find(|fix| applied.get(&finding.key()) == Some(&&fix.edits)) else { continue };
        writeln!(out, "{}", out.paint(Style::Red, "This weakens a requirement, and does not repair the design."))?;
        for path in fix.edits.iter().map(Edit::path) {
            if let Some(value) = before.brief().get(path) {
                paragraph(2, &format!("before: {path} = {value}"), out)?;
            }
        }
        if let Some(repair) = repairs.first() {
            paragraph(2, &format!("to keep it instead: {}", repair.text), out)?;
        }
    }
    Ok(())
}

/// One row for each rule, because a fix often settles dozens of findings.
fn by_rule(found: &[Found]) -> Vec<Found> {
    let row = |group: &[Found]| match group {
        [one] => Found { key: one.rule.clone(), ..one.clone() },
        _ => Found { key: format!("{} x{}", group[0].rule, group.len()), ..group[0].clone() },
    };
    found.chunk_by(|a, b| a.rule == b.rule).map(row).collect_vec()
}

fn paragraph(indent: usize, text: &str, out: &mut Out) -> io::Result<()> {
    writeln!(out, "{}", wrapped(indent, text.split(' ')).join("\n"))
}

fn write_not_applied(rules: &[&str], out: &mut Out) -> std::io::Result<()> {
    if rules.is_empty() {
        return Ok(());
    }
    let text = format!(
        "not applied: {}. These fixes need code or topology changes, state a fact, weaken a requirement or cause another \
         error; choose one with --rule ID.",
        rules.join(", ")
    );
    paragraph(0, &text, out)
}

fn write_fixes(
    made: &[Made],
    before: &crate::model::brief::Brief,
    file: &Path,
    (only, dry): (Option<&str>, bool),
    context: &mut Context,
) -> std::io::Result<()> {
    let (out, name) = (&mut context.out, shown(file));
    if made.is_empty() {
        let rule = only.map(|id| format!(" for {id}")).unwrap_or_default();
        return writeln!(out, "{name}: no automatic fixes{rule}");
    }
    // Fixes can share edits.
    let mut printed = HashMap::new();
    for (key, text, edits) in made.iter().flat_map(|together| &together.fixes) {
        let key = out.paint(Style::Bold, key);
        writeln!(out, "{} {key}", if dry { "would fix" } else { "fixed" })?;
        paragraph(2, text, out)?;
        for edit in edits.iter().filter(|edit| printed.insert(edit.path(), *edit) != Some(*edit)) {
            paragraph(4, &edit.headline(), out)?;
            edit.changed_lines(before).elements().try_for_each(|line| writeln!(out, "    {}", clean(line)))?;
        }
    }
    let n = made.iter().map(|together| together.fixes.len()).sum::<usize>();
    let n = count(n, "fix");
    if dry { writeln!(out, "{n} possible; {name} is unchanged") } else { writeln!(out, "wrote {name}: {n}") }
}

fn no_such_rule(name: &str) -> Failure {
    Failure::new(format_args!("unknown rule \"{name}\"")).near(
        name,
        RULES.iter().flat_map(|r| [r.id, r.slug]),
        "`dsbench reference rules` lists them",
    )
}
