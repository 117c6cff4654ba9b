//! A proposal as every output shows it: a table, a figure and some sentences.

use crate::collect::CollectVec;
use crate::model::brief::Edit;
use crate::model::brief::escape::markdown;

#[derive(Debug, Clone, Default, serde::Serialize)]
pub(crate) struct Sheet {
    pub title: String,
    /// With the heads in the first row.
    #[serde(skip)]
    pub table: Vec<Vec<String>>,
    /// The same rows as values.
    pub rows: serde_json::Value,
    /// Each bar with its label, its start and its end as shares of the width, and its value.
    #[serde(skip)]
    pub bars: Vec<(String, [f64; 2], String)>,
    pub notes: Vec<String>,
    /// The edits of each proposal, the best first; none if nothing fits.
    pub choices: Vec<Vec<Edit>>,
}

impl Sheet {
    pub fn figure(&self) -> Vec<String> {
        const WIDTH: usize = 30;
        let left = self.bars.iter().map(|(label, ..)| label.chars().count()).max().unwrap_or(0);
        let line = |(label, ends, value): &(String, [f64; 2], String)| {
            let [start, end] = ends.map(|share| ((share * WIDTH as f64).round() as usize).min(WIDTH));
            let bar = " ".repeat(start.min(WIDTH - 1)) + &"#".repeat(end.saturating_sub(start).max(1));
            format!("{label:left$} |{bar:WIDTH$}| {value}")
        };
        self.bars.iter().map(line).collect_vec()
    }

    pub fn markdown(&self) -> String {
        let row =
            |cells: &Vec<String>| format!("| {} |", cells.iter().map(|cell| markdown(cell)).collect_vec().join(" | "));
        let mut rows: Vec<String> = self.table.iter().map(row).collect_vec();
        if let Some(head) = self.table.first() {
            rows.insert(1, "| --- ".repeat(head.len()) + "|");
        }
        let figure = (!self.bars.is_empty()).then(|| format!("```text\n{}\n```", self.figure().join("\n")));
        let parts = [markdown(&self.title), rows.join("\n")]
            .into_iter()
            .chain(figure)
            .chain(self.notes.iter().map(|text| markdown(text)));
        parts.filter(|text| !text.is_empty()).collect_vec().join("\n\n")
    }
}
