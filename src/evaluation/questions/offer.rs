//! A step as it is put to the user. The designs among its options depend on the brief, and are planned only here.

use super::facts::Known;
use super::record::{Choice, Question};
use super::step::Step;
use crate::collect::CollectVec;

/// An option that can be chosen now.
pub(crate) struct Offer {
    pub choice: &'static Choice,
    pub description: String,
}

impl Choice {
    /// The number of the design of the plan that it writes.
    pub(super) fn design(&self) -> Option<usize> {
        self.action?.strip_prefix("design ")?.parse().ok()
    }
}

impl Question {
    pub(crate) fn offers_designs(&self) -> bool {
        self.options.iter().any(|option| option.design().is_some())
    }
}

impl Step {
    fn designs(&self, known: &Known) -> (Vec<String>, Option<String>) {
        let planner = known.missing.filter(|_| self.question.offers_designs());
        planner.map(|planner| planner.designs(known.brief, &self.names.dataset)).unwrap_or_default()
    }

    /// The options without the designs that do not exist. A single option is no choice, so the unlisted ones join it.
    pub(crate) fn on_offer(&self, known: &Known) -> Vec<Offer> {
        let (designs, _) = self.designs(known);
        let offer = |choice: &'static Choice| {
            let description = match choice.design() {
                Some(number) => designs.get(number - 1)?.clone(),
                None => self.names.fill(known.brief, choice.description),
            };
            Some(Offer { choice, description })
        };
        let listed: Vec<Offer> = self.options().filter_map(offer).collect_vec();
        if listed.len() > 1 { listed } else { self.accepted().into_iter().filter_map(offer).collect_vec() }
    }

    /// Whether a label is that of a design that does not exist.
    pub(super) fn lacks(&self, known: &Known, label: &str) -> bool {
        let number = self.question.options.iter().filter(|option| option.label == label).find_map(Choice::design);
        number.is_some_and(|number| number > self.designs(known).0.len())
    }

    /// A sentence to read before the options, such as why two regions are not enough.
    pub(crate) fn remark(&self, known: &Known) -> Option<String> {
        self.designs(known).1
    }

    /// The question on screen, behind its remark.
    pub(crate) fn with_remark(&self, known: &Known) -> String {
        self.remark(known).into_iter().chain([self.spoken(known.brief)]).collect_vec().join(" ")
    }
}
