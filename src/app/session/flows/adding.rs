//! Adds a pattern, an empty flow or an invariant.

use dsbench_flows::design::Claim;

use crate::app::session::dialog::{Dialog, Pick, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Effect, Error, Session};
use crate::collect::CollectVec;
use crate::evaluation::questions::skeleton::UNTITLED;
use crate::model::brief::flows::patterns::{BLANK, PATTERNS};
use crate::model::brief::{Edit, to_id};
use crate::text::clip::whole_parts;

const CLAIMS: [Claim; 6] = [Claim::Once, Claim::Final, Claim::Temporary, Claim::Copy, Claim::Always, Claim::Eventually];

impl Session {
    pub(in crate::app::session) fn ask_pattern(&mut self) {
        self.dialogs.push(Dialog::Pick(Pick {
            title: "Add a flow".into(),
            hint: "Choose the mechanism that is nearest to yours, and adapt its steps.".into(),
            items: PATTERNS.iter().map(|pattern| (pattern.title.to_owned(), pattern.about.to_owned())).collect_vec(),
            purpose: Purpose::Pattern,
            ..Pick::default()
        }));
    }

    pub(in crate::app::session) fn add_pattern(&mut self, number: usize) -> Vec<Effect> {
        let (pattern, brief) = (PATTERNS[number], self.doc.brief());
        let known = brief.flow.len();
        if pattern == BLANK && known > 0 {
            let entry =
                self.entry("Name of the flow".into(), "Such as cancel-order".into(), String::new(), Purpose::NameFlow);
            self.dialogs.push(Dialog::Entry(entry));
            return Vec::new();
        }
        let is_untitled =
            pattern != BLANK && brief.get("brief.title").is_some_and(|title| title.as_str() == Some(UNTITLED));
        let effects = match pattern.edits(brief) {
            Ok(mut edits) => {
                edits.extend(is_untitled.then(|| Edit::set("brief.title", pattern.title)));
                self.change_or_report(pattern.title, &edits)
            }
            Err(taken) => {
                self.status = Status::problem(taken);
                return Vec::new();
            }
        };
        self.flows.selected = self.flow_texts().get(known).copied();
        effects
    }

    /// Adds an entity, and opens its text in the editor.
    fn add_text(&mut self, entity: &str, edits: &[Edit]) -> Result<Vec<Effect>, Error> {
        let effects = self.change(&format!("addition of {entity}"), edits)?;
        self.flows.selected = self.flow_texts().into_iter().find(|field| field.field("").reads(entity));
        self.edit_flow_text();
        Ok(effects)
    }

    pub(in crate::app::session) fn add_flow(&mut self, name: &str) -> Result<Vec<Effect>, Error> {
        let path = self.free_path("flow", name)?;
        let service = self.doc.brief().flow.values().find_map(|flow| flow.service.as_deref());
        let fields = service.map(|id| ("service", id)).into_iter().chain([("steps", "")]);
        self.add_text(&path, &fields.map(|(field, text)| Edit::set(format!("{path}.{field}"), text)).collect_vec())
    }

    pub(super) fn ask_claim(&mut self) {
        self.dialogs.push(Dialog::Pick(Pick {
            title: "Add an invariant".into(),
            hint: "Choose the kind of thing that must hold.".into(),
            items: CLAIMS.iter().map(|claim| (claim.meaning().to_owned(), claim.example().to_owned())).collect_vec(),
            purpose: Purpose::Claim,
            ..Pick::default()
        }));
    }

    pub(in crate::app::session) fn ask_sentence(&mut self, claim: usize) {
        let (title, hint) = ("The invariant, in one sentence", "Such as: An order is charged at most once");
        let entry = self.entry(title.into(), hint.into(), String::new(), Purpose::Sentence(CLAIMS[claim].word()));
        self.dialogs.push(Dialog::Entry(entry));
    }

    pub(in crate::app::session) fn add_invariant(&mut self, field: &str, sentence: &str) -> Result<Vec<Effect>, Error> {
        let sentence = Some(sentence.trim()).filter(|text| !text.is_empty()).ok_or(Error::Empty("a sentence"))?;
        let words: Vec<&str> = sentence
            .split(' ')
            .filter(|word| !["a", "an", "the", "is", "are"].contains(&&*word.to_lowercase()))
            .collect_vec();
        let numbered = || self.free_path("invariant", &format!("rule-{}", self.doc.brief().invariant.len() + 1));
        let path =
            self.free_path("invariant", whole_parts(&to_id(&words.join(" ")), 24, "-")).or_else(|_| numbered())?;
        self.add_text(&path, &[Edit::set(format!("{path}.text"), sentence), Edit::set(format!("{path}.{field}"), "")])
    }
}
