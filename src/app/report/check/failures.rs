//! A row of the table of failures in JSON.

use serde::Serialize;

use crate::app::report::list::strings;
use crate::evaluation::assessment::failures::Row;
use crate::evaluation::numbers::served::Lacking;
use crate::evaluation::promises::Promises;
use crate::evaluation::rules::Finding;
use crate::model::system::System;
use crate::text::Phrase;
use crate::text::number::rounded;

#[derive(Serialize)]
pub(crate) struct Failure<'a> {
    id: &'a str,
    ids: &'a [String],
    #[serde(rename = "if")]
    failures: &'a [Phrase],
    parts: &'a [String],
    users: &'a str,
    because: Option<&'a str>,
    data: &'a str,
    good: Option<[f64; 2]>,
    pause_ms: Option<f64>,
    harmful: bool,
    tolerated: bool,
    waits_for: Vec<String>,
    cause: Option<Cause>,
    assumed: Vec<String>,
    /// The key of the worst finding that reports it.
    risk: Option<String>,
}

#[derive(Serialize)]
struct Cause {
    part: String,
    lacks: Lacking,
}

impl<'a> Failure<'a> {
    /// `findings` are the proven ones, the worst first.
    pub fn new(row: &'a Row, findings: &[&Finding], promises: &Promises, w: &System<'_>) -> Self {
        let reports =
            |finding: &&Finding| row.shows_user_harm_of(finding, promises, w) || row.shows_data_harm_of(finding, w);
        Self {
            id: row.ids.first().map_or("", String::as_str),
            ids: &row.ids,
            cause: row.culprit.map(|own| Cause { part: own.part.to_string(), lacks: own.lacks }),
            assumed: row.assumed.iter().map(|own| own.field().to_string()).collect(),
            risk: findings.iter().copied().find(reports).map(Finding::key),
            failures: &row.failures,
            parts: &row.parts,
            users: &row.effect.users,
            because: row.effect.because.as_deref(),
            data: &row.effect.data,
            good: row.good.map(|ends| ends.map(|share| rounded(share, 4))),
            pause_ms: row.pause_ms,
            harmful: row.effect.is_harmful,
            tolerated: row.effect.is_tolerated,
            waits_for: strings(&row.waits_for),
        }
    }
}
