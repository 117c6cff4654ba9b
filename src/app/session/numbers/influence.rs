//! The page of the inputs with the largest effect on a number.

use std::fmt::Write;

use crate::app::session::dialog::{Dialog, Pager};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Screen, Session};
use crate::evaluation::numbers::Figure;
use crate::evaluation::numbers::sensitivity::Influence;

impl Session {
    /// Asks a worker which inputs affect a number most.
    pub(super) fn ask_influence(&mut self, figure: Figure) -> Vec<Effect> {
        self.status = Status::plain(format!("Calculating which inputs affect {} most", figure.label));
        vec![Effect::Influence { brief: Box::new(self.doc.brief().clone()), figure: Box::new(figure) }]
    }

    /// Shows the result of the worker, unless the screen has changed since.
    pub(in crate::app::session) fn show_influence(&mut self, figure: &Figure, found: &[Influence]) {
        if self.screen != Screen::Numbers || !self.dialogs.is_empty() {
            return;
        }
        self.status = Status::default();
        let now = self.facts.figures.iter().find(|f| f.key() == figure.key());
        let stale = now.is_none_or(|f| f.amount != figure.amount);
        let title = format!("Inputs with the largest effect on {}", figure.label);
        self.dialogs.push(Dialog::Pager(Pager { title, text: page(figure, found, stale) }));
    }
}

/// The inputs by how much they move the number.
fn page(figure: &Figure, found: &[Influence], stale: bool) -> String {
    let mut out = format!("**{}** for `{}`\n\n", figure.shown(), figure.at);
    if stale {
        out.push_str("These results are out of date: the brief has changed.\n\n");
    }
    if found.is_empty() {
        out.push_str("None of its inputs can be varied numerically.\n");
        return out;
    }
    out.push_str("| input | value | from | 10 % less | 10 % more | effect |\n|---|---|---|---|---|---|\n");
    for i in found {
        let _ = writeln!(
            out,
            "| `{}` | {} | {} | {} | {} | {:+.2} |",
            i.at,
            i.shown,
            i.origin.words(),
            i.less,
            i.more,
            i.elasticity
        );
    }
    out.push_str(
        "\nEach input is varied separately. The effect is the percentage change of the number when the input rises by \
          one per cent; for availabilities, the change of the unavailability.\n",
    );
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::numbers::{derive, sensitivity::sensitivity};

    const TEXT: &str = include_str!("../../../../tests/data/briefs/example.brief.toml");

    #[test]
    fn the_page_names_each_input_with_both_sides() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let figures = derive(&brief);
        let figure = figures.iter().find(|f| f.key() == "D24/call.gateway-orders#worst").unwrap();
        let text = page(figure, &sensitivity(&brief, figure), false);
        assert!(text.contains("| `call.gateway-orders.timeout` | 250ms | stated |"), "{text}");
        assert!(!text.contains("out of date") && page(figure, &[], true).contains("out of date"));
    }
}
