//! Plans from a file or from requirements alone, and writes the design that is chosen.

use std::path::Path;

use super::briefs::{self, WriteLog};
use super::failure::Failure;
use super::new::{create, title};
use crate::collect::CollectVec;
use crate::evaluation::plan::{self, Plan, Request, requirements, rollout::Rollout, sheet::Sheet};
use crate::evaluation::questions::skeleton::{for_plan, region_to_name};
use crate::model::brief::comments;
use crate::model::brief::{self, Brief, Date, Edit};

/// The file for a design whose requirements name none.
pub(crate) const NEW_FILE: &str = "design.brief.toml";

impl From<plan::Error> for Failure {
    fn from(error: plan::Error) -> Self {
        if error.hint.is_empty() { Self::new(error.message) } else { Self::new(error.message).hint(error.hint) }
    }
}

fn invalid(problems: Vec<brief::Problem>) -> Failure {
    Failure::new(crate::text::join(problems, "and"))
}

pub(crate) struct Task<'a> {
    /// The brief; one that does not exist is created when a design is applied.
    pub file: Option<&'a Path>,
    /// By name; they replace those of the brief.
    pub requirements: Vec<(String, String)>,
    pub request: Request<'a>,
    /// The number of the design to write.
    pub apply: Option<usize>,
}

impl Task<'_> {
    /// The plan, and the edits if a design is to be written and one exists.
    fn planned(&self, brief: &Brief) -> Result<(Plan, Vec<Edit>), Failure> {
        let provider = self.request.provider.map(|name| ("provider".to_owned(), name.to_owned()));
        let given: Vec<(String, String)> = self.requirements.iter().cloned().chain(provider).collect_vec();
        // The placeholder region of a new brief is that of the first clients.
        let clients = given
            .iter()
            .filter(|(name, _)| name == "clients")
            .filter_map(|(_, text)| text.split([',', '=', ' ']).next());
        let first: Vec<String> =
            clients.filter(|name| crate::geography::region(name).is_some()).map(String::from).collect_vec();
        let mut stated = Vec::from_iter(region_to_name(brief, &first).map(|(path, to)| Edit::Rename { path, to }));
        stated.extend(requirements::edits(
            &brief::with_edits(brief, &stated).map_err(invalid)?,
            self.request.dataset,
            &given,
        )?);
        let required = crate::model::brief::with_edits(brief, &stated).map_err(invalid)?;
        let plan = plan::plan(&required, self.request)?;
        let edits = match self.apply.filter(|_| !plan.designs.is_empty()) {
            Some(number) => [stated, plan.edits(&required, number)?].concat(),
            None => Vec::new(),
        };
        Ok((plan, edits))
    }

    /// The plan, and the file if a design was written to it.
    pub fn run(&self, log: &mut dyn WriteLog) -> Result<(Plan, Option<&Path>), Failure> {
        let path = self.file.unwrap_or(Path::new(NEW_FILE));
        let has_clients = self.requirements.iter().any(|(name, _)| name == "clients");
        let plan = if self.file.is_some_and(|file| file.exists() || file == Path::new("-") || !has_clients) {
            let loaded = briefs::load(path)?;
            self.apply.map_or(Ok(()), |_| briefs::not_stdin(path))?;
            let edited = |loaded: &briefs::Loaded| {
                let (plan, edits) = self.planned(&loaded.brief)?;
                Ok((loaded.edited(&edits)?, plan))
            };
            briefs::change(loaded, path, log, edited)?.1
        } else {
            let text = for_plan(&title(path.file_name()));
            let blank = brief::read(&text).map_err(invalid)?;
            let (plan, edits) = self.planned(&blank)?;
            if !edits.is_empty() {
                create(path, &brief::rewrite(&text, &edits).map_err(Failure::new)?, false, log)?;
            }
            plan
        };
        let is_written = self.apply.is_some() && !plan.designs.is_empty();
        Ok((plan, is_written.then_some(path)))
    }
}

/// The proposed phases of a change, and whether they were written; unsafe ones are not.
pub(crate) fn rollout(
    path: &Path,
    applies: bool,
    today: Date,
    log: &mut dyn WriteLog,
) -> Result<(Rollout, bool), Failure> {
    if applies {
        briefs::not_stdin(path)?;
    }
    let proposed = |loaded: &briefs::Loaded| {
        let found = plan::rollout::rollout(&loaded.brief, Some(today))?;
        let writes = applies && found.at_risk.is_empty();
        let mut planned = loaded.edited(if writes { &found.edits } else { &[] })?;
        for id in found.replaced.iter().rev().filter(|_| writes) {
            comments::add_former(&mut planned.text.body, loaded.brief.as_filed(), "phase", id);
        }
        Ok((planned, (found, writes)))
    };
    Ok(briefs::change(briefs::load(path)?, path, log, proposed)?.1)
}

/// The values for the calls or else the comparison of shard keys, and whether the choice `apply` was written.
pub(crate) fn settings(
    path: &Path,
    of_calls: bool,
    request: Request<'_>,
    apply: Option<usize>,
    log: &mut dyn WriteLog,
) -> Result<(Sheet, bool), Failure> {
    apply.map_or(Ok(()), |_| briefs::not_stdin(path))?;
    let proposed = |loaded: &briefs::Loaded| {
        let sheet = if of_calls {
            plan::calls::calls(&loaded.brief, request.today)
        } else {
            plan::shard_keys::shard_keys(&loaded.brief, request.dataset)
        }?;
        let chosen = |number: usize| {
            let wrong = || {
                Failure::new(format_args!("no proposal that fits has the number {number}"))
                    .hint(format_args!("the last one is {}", sheet.choices.len()))
            };
            sheet.choices.get(number.wrapping_sub(1)).cloned().ok_or_else(wrong)
        };
        let edits = apply.filter(|_| !sheet.choices.is_empty()).map(chosen).transpose()?;
        Ok((loaded.edited(edits.as_deref().unwrap_or_default())?, (sheet, edits.is_some())))
    };
    Ok(briefs::change(briefs::load(path)?, path, log, proposed)?.1)
}
