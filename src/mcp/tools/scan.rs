//! The tool `scan`: the findings that the configuration files of a project prove.

use std::path::{Path, PathBuf};

use super::prelude::*;
use crate::app::store::imports::{self, Read, Request};
use crate::evaluation::rules::Grade;
use crate::evaluation::scan::Finding;
use crate::evaluation::scan::survey::Survey;
use crate::mcp::arguments::Parameter;
use crate::text::clip::clip;

pub(super) const ENVIRONMENT: Parameter =
    optional("env", Kind::Text, "The environment to read where the files hold several. Default: production.");

pub(super) static SCAN: Tool = Tool {
    name: "scan",
    title: "Scan a repository",
    description: "Find reliability problems in deployment configuration (Kubernetes, Kustomize, Helm, compose, Terraform, \
                  CloudFormation, proxies and meshes), such as single instances, exhausted connection pools and \
                  multiplying retries. Each finding cites its lines and has a fix. Needs no brief; does not read code.",
    access: Access::Reads,
    parameters: &[
        optional("paths", Kind::Texts, "Folders and files. Default: the whole project."),
        ENVIRONMENT,
        OFFSET,
    ],
    run,
};

/// Notes of one kind, and the length of each.
const NOTES: usize = 5;
const NOTE_LENGTH: usize = 200;

fn run(call: &Call) -> Outcome {
    let mut given = call.arguments.texts("paths");
    if given.is_empty() {
        given.push(".".to_owned());
    }
    let (Read { found, texts, peers }, paths) = read(call, &given, Path::new("."), true)?;
    let scan = Survey::new(&found, &peers, &texts);
    let (findings, mut following) = call.page(&scan.findings, finding)?;
    if call.arguments.count("offset").is_some_and(|offset| offset > 0) {
        return done(json!({ "findings": findings, "next": following }));
    }
    let brief = format!("{}.brief.toml", crate::model::brief::to_id(&imports::name(&paths)));
    following.push(if Path::new(&brief).exists() {
        next("check", json!({ "brief": brief }), "judge the brief of this system as well")
    } else {
        let arguments = compact(json!({ "brief": brief, "from": given, "env": call.arguments.text("env") }));
        next("new", arguments, "only to add load, objectives or values from the code, and to simulate")
    });
    let notes = |texts: &[String]| first(texts.iter().map(|text| clip(text, NOTE_LENGTH)), NOTES);
    done(json!({
        "system": scan.systems[0].system,
        "further_systems": notes(&scan.systems[1..].iter().map(|one| one.system.clone()).collect_vec()),
        "errors": scan.count(Grade::Error),
        "warnings": scan.count(Grade::Warning),
        "findings": findings,
        "not_read": notes(&scan.unread()),
        "notes": notes(&scan.all_notes()),
        "other_systems": notes(&scan.others),
        "commands": notes(&scan.systems[0].commands),
        "next": following,
    }))
}

fn finding(f: &Finding) -> Value {
    let evidence = f.evidence.iter().map(|e| format!("{}:{} {}", e.place.file, e.place.line, e.quote));
    compact(json!({
        "rule": f.rule.id,
        "grade": f.grade.word(),
        "title": f.title,
        "detail": f.detail,
        "path": f.path,
        "fix": f.fix,
        "evidence": first(evidence, LISTED),
    }))
}

/// Imports the files at some paths, and names them as seen from `base`. Fails if they describe no system.
pub(super) fn read(
    call: &Call,
    given: &[String],
    base: &Path,
    with_peers: bool,
) -> Result<(Read, Vec<PathBuf>), Failure> {
    let paths = given.iter().map(|path| call.root.admit(path)).collect::<Result<Vec<_>, _>>()?;
    let read = imports::read(
        Request {
            paths: paths.clone(),
            base: base.to_owned(),
            environment: call.arguments.text("env").map(Into::into),
            within: Some(call.root.path().to_owned()),
            ..Request::default()
        },
        with_peers,
    )?;
    let Some(why) = imports::nothing(&read.found, &paths) else { return Ok((read, paths)) };
    let mut failure = Failure::new(why);
    failure.lines.extend(read.found.not_read().map(|remark| format!("{}: {}", remark.what, remark.text)));
    Err(failure.hint("without configuration, read the code and describe the system with new and set"))
}
