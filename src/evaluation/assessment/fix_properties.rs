//! Properties of the recommended fixes, on seeded systems with several workloads and tight limits.

use std::fmt::Write;

use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use super::risks::Risk;
use super::{Assessment, of};
use crate::evaluation::numbers::sizing::Row;
use crate::evaluation::rules::{Fix, Grade, Listed, Touches};
use crate::model::brief::{self, Brief, Edit, Span, with_edits};
use crate::sweep::rounds;

/// A shop whose web tier calls a service, a database and a provider, for two or three kinds of request.
fn system(seed: u32) -> Brief {
    let mut dice = Xoshiro256PlusPlus::seed_from_u64(seed.into());
    let mut text = "schema = 7\nregion.eu.zones = ['a', 'b', 'c']\n".to_owned();
    let mut state = |path: &str, values: &[&str]| {
        let value = values.choose(&mut dice).unwrap();
        if !value.is_empty() {
            writeln!(text, "{path} = {value}").unwrap();
        }
    };
    for (name, rates) in
        [("browse", ["'100/s'", "'300/s'"]), ("pay", ["'10/s'", "'40/s'"]), ("report", ["'1/s'", "'4/s'"])]
    {
        state(&format!("workload.{name}.entry_service"), &["'web'"]);
        state(&format!("workload.{name}.rate_peak"), &rates);
        state(&format!("workload.{name}.deadline"), &["'2s'", "'10s'", "'60s'", ""]);
        state(&format!("workload.{name}.attempts"), &["2", "", "", ""]);
    }
    state("failure.zone", &["{ mode = 'zone_loss', stance = 'tolerate_degraded' }", ""]);
    for name in ["web", "orders"] {
        state(&format!("service.{name}.replicas"), &["3", "6"]);
        state(&format!("service.{name}.service_time"), &["'10ms'", "'40ms'"]);
        state(&format!("service.{name}.instance_capacity"), &["'100/s'", "'300/s'", ""]);
        let limit = |count: u32| {
            format!("{{ service = '{name}', kind = 'threads', scope = 'instance', waits = true, limit = {count} }}")
        };
        state(&format!("limit.{name}"), &[&limit(12), &limit(30), &limit(100)]);
    }
    state("service.bank.external", &["true"]);
    state("service.bank.latency", &["{ p50 = '200ms', p99 = '1500ms' }", "{ p50 = '1s', p99 = '6s' }"]);
    state("service.bank.capacity", &["'35/s'", "'200/s'", ""]);
    state("dataset.db.latency", &["{ p50 = '3ms', p99 = '40ms' }", "{ p50 = '20ms', p99 = '300ms' }"]);
    state("dataset.db.max_connections", &["100", "200", ""]);
    state("check.machines.test", &["'web.instances + orders.instances <= 14'", "'web.instances <= 30'"]);
    let calls =
        [("order", "web", "orders"), ("query", "orders", "db"), ("charge", "orders", "bank"), ("export", "web", "db")];
    for (name, from, to) in calls {
        state(&format!("call.{name}.from"), &[&format!("'{from}'")]);
        state(&format!("call.{name}.to"), &[&format!("'{to}'")]);
        state(&format!("call.{name}.timeout"), &["'1s'", "'8s'", "'30s'", "'none'"]);
        state(&format!("call.{name}.attempts"), &["1", "1", "3"]);
    }
    state("call.query.max_concurrency", &["3", "20", ""]);
    state("call.charge.workloads", &["['pay']"]);
    state("call.export.workloads", &["['report']"]);
    state("call.export.latency", &["{ p50 = '1s', p99 = '5s' }", "{ p50 = '100ms', p99 = '700ms' }"]);
    if dice.random_bool(0.5) {
        text += "slo.fast = { workload = 'browse', sli = 'latency', objective = '99%', threshold = '500ms' }\n";
    }
    brief::read(&text).unwrap()
}

/// The risks whose fix changes the system.
fn repaired(facts: &Assessment) -> Vec<(&Risk, &Fix)> {
    let all = facts.open_risks().iter().filter_map(|risk| Some((risk, risk.fix.as_ref()?)));
    all.filter(|(_, fix)| !fix.edits.is_empty() && fix.touches != Touches::Promise).collect()
}

/// Whether the trial of a fix has added a price or a reservation to it.
fn has_verdict(risk: &Risk, fix: &Fix) -> bool {
    !risk.words_of(fix).verdict.is_empty()
}

fn usage(row: &Row) -> Option<f64> {
    Some(row.need? / row.has?).filter(|_| row.relief.is_none() && row.trace.is_proven())
}

#[test]
fn no_fix_makes_a_row_or_a_check_worse_without_saying_so() {
    let (mut silent, mut priced) = (0, 0);
    for seed in 0..rounds(60, 3) {
        let before = of(&system(seed), None);
        for (risk, fix) in repaired(&before) {
            if has_verdict(risk, fix) {
                priced += 1;
                continue;
            }
            silent += 1;
            let after = of(&with_edits(before.brief(), &fix.edits).unwrap(), None);
            let mut uses = Vec::new();
            for (row, new) in after.capacity().rows.iter().filter_map(|row| Some((row, usage(row)?))) {
                let old = before.capacity().rows.iter().find(|own| (own.at, own.subject) == (row.at, row.subject));
                uses.extend(old.and_then(usage).map(|old| (row.at, old, new)));
            }
            for (old, new) in before.worksheet().checks.iter().zip(&after.worksheet().checks) {
                uses.push((
                    new.at,
                    old.worst.as_ref().unwrap().outcome.usage,
                    new.worst.as_ref().unwrap().outcome.usage,
                ));
            }
            for (at, old, new) in uses {
                assert!(new <= (1.05 * old).max(0.5), "seed {seed}: \"{}\" takes {at} from {old} to {new}", fix.text);
            }
        }
    }
    assert!(
        silent >= rounds(100, 1) && priced >= rounds(5, 0),
        "{silent} fixes without a price, and {priced} with one"
    );
}

#[test]
fn the_fixes_together_remove_their_risks_and_cause_no_error() {
    let mut combined = 0;
    for seed in 0..rounds(60, 3) {
        let before = of(&system(seed), None);
        let mut all = repaired(&before);
        all.retain(|(risk, fix)| !has_verdict(risk, fix));
        let edits: Vec<Edit> = all.iter().flat_map(|(_, fix)| fix.edits.clone()).collect();
        for edit in &edits {
            assert!(edits.iter().all(|other| other.path() != edit.path() || other == edit), "seed {seed}: {edit:?}");
        }
        let after = of(&with_edits(before.brief(), &edits).unwrap(), None);
        let texts: Vec<&str> = all.iter().map(|(_, fix)| fix.text.as_str()).collect();
        for key in after.keys.open.iter().filter(|key| key.grade().is_proven()) {
            let is_fixed = all.iter().any(|(risk, _)| risk.lead().key() == key.text());
            let is_new = before.keys.open.iter().all(|old| old.id() != key.id());
            assert!(
                !(is_fixed || is_new && key.grade() == Grade::Error),
                "seed {seed}: {} after {texts:#?}",
                key.text()
            );
        }
        combined += u32::from(all.len() > 1);
    }
    assert!(combined >= rounds(30, 1), "only {combined} systems have several fixes");
}

#[test]
fn no_timeout_of_any_fix_falls_below_a_stated_p99() {
    let mut timeouts = 0;
    for seed in 0..rounds(200, 20) {
        let facts = of(&system(seed), None);
        let p99 = |path: &str| facts.brief().get(path).unwrap().as_str().unwrap().parse::<Span>().unwrap().get();
        let (bank, db) = (p99("service.bank.latency.p99"), p99("dataset.db.latency.p99"));
        for edit in facts.report().open.iter().flat_map(|finding| &finding.fixes).flat_map(|fix| &fix.edits) {
            let Edit::Set { path, value } = edit else { continue };
            let least = match path.as_str() {
                // Every payment waits for the bank behind this call.
                "call.order.timeout" | "call.charge.timeout" => bank,
                "call.query.timeout" => db,
                "call.export.timeout" => p99("call.export.latency.p99"),
                _ => continue,
            };
            timeouts += 1;
            assert!(value.as_str().unwrap().parse::<Span>().unwrap().get() >= least, "seed {seed}: {edit:?}");
        }
    }
    assert!(timeouts >= rounds(200, 10), "only {timeouts} timeouts were suggested");
}
