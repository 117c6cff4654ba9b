//! The record of a product as a page, for `explain`.

use super::record::{Ability, Fact, Parsed};
use super::{AidStep, IncidentKind};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::text::join;

impl StoreProduct {
    pub(crate) fn page(self) -> String {
        let record = self.record();
        let names = join(record.names.iter().map(|name| format!("`{}`", name.0)), "or");
        let engine = self.engine().map_or_else(String::new, |engine| format!(" It is based on `{engine}`."));
        let facts: Vec<String> = self.facts().map(item).collect_vec();
        let facts =
            if facts.is_empty() { "It has no defaults: state its replication.".to_owned() } else { facts.join("\n") };
        let settings: Vec<String> =
            self.settings().iter().filter(|own| !own.source.is_empty()).map(setting).collect_vec();
        let settings =
            if settings.is_empty() { String::new() } else { format!("\n\n## On its card\n\n{}", settings.join("\n")) };
        format!(
            "# {} ({})\n\nThe `product` of a dataset: {names}. Kind: {}.{engine}\n\n{facts}{settings}{}",
            record.title,
            record.version,
            record.kind.in_prose(),
            IncidentKind::ALL.iter().filter_map(|kind| self.first_aid_section(*kind)).collect::<String>()
        )
    }

    fn first_aid_section(self, kind: IncidentKind) -> Option<String> {
        let sourced = |step: &AidStep| format!("{}\n\n{}", step.markdown(), step.provenance());
        let steps: Vec<String> = self.first_aid(kind).iter().map(sourced).collect_vec();
        (!steps.is_empty()).then(|| format!("\n\n## First aid: {}\n\n{}", kind.in_prose(), steps.join("\n\n")))
    }
}

fn item(fact: &Fact) -> String {
    let listed = |label: &str, all: Vec<String>| (!all.is_empty()).then(|| format!("{label}: {}", all.join(", ")));
    let abilities = |all: &[Parsed<Ability>]| all.iter().map(|ability| ability.0.in_prose()).collect_vec();
    let times = |all: &[Parsed<crate::model::brief::Span>; 2]| format!("Failover: up to {}", all[1].0);
    let details = [
        fact.when.as_ref().map(|when| format!("Only with {when}")),
        listed("Defaults", fact.defaults().map(|(field, value)| format!("`{field} = {value}`")).collect_vec()),
        listed("Yes", abilities(&fact.can)),
        listed("No", abilities(&fact.cannot)),
        fact.failover.as_ref().map(times),
        fact.failover_later.map(|later| format!("Failover: up to {} beyond its timers", later.0)),
        fact.rare.as_ref().map(|rare| format!("{} more if {}", rare.adds.0, rare.cause)),
        Some(format!("Source: {}", fact.source)),
    ];
    details.into_iter().flatten().fold(format!("- {}", fact.says), |text, detail| text + "\n  - " + &detail)
}

fn setting(setting: &super::Setting) -> String {
    let labels = join(setting.options.iter().map(|option| format!("`{}`", option.label)), "or");
    format!("- {} {labels}\n  - Source: {}", setting.question.replace("{}", "the store"), setting.source)
}
