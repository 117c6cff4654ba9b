//! The defaults of the stack on the cards: confirming them, and names that mean a product.

use super::*;
use crate::evaluation::rules::{Finding, Grade, Listed};
use crate::model::brief::catalogue::stack::{Component, ComponentKind};
use crate::model::system::System;
use crate::model::system::stack::with_defaults;

fn some(dice: &mut Dice, kinds: &[ComponentKind]) -> &'static str {
    let all: Vec<&Component> = Component::all().filter(|own| kinds.contains(&own.kind)).collect();
    all[dice.below(all.len())].name()
}

fn seeded(seed: u64) -> Brief {
    let dice = &mut Dice(seed);
    let line = format!(
        "edge:{} -> api:{} -> {}, vendor:{}, inner:{}; api -> {} -> worker:{} -> bank:external",
        some(dice, &[ComponentKind::Proxy]),
        some(dice, &[ComponentKind::Framework, ComponentKind::Platform, ComponentKind::Server]),
        ["postgres", "mysql", "dynamodb", "redis -> postgres"][dice.below(4)],
        some(dice, &[ComponentKind::Provider]),
        some(dice, &[ComponentKind::Framework, ComponentKind::Client]),
        ["sqs", "rabbitmq"][dice.below(2)],
        some(dice, &[ComponentKind::Jobs]),
    );
    // A list of callees cannot go on behind a cache.
    let line = line.replace("redis -> postgres,", "redis -> postgres; api ->");
    answered(&[("Parts", &line), ("Peak load", ["5/s", "300/s"][dice.below(2)])])
}

fn findings(brief: &Brief) -> Vec<Finding> {
    crate::evaluation::assessment::of(brief, None).report().open.clone()
}

#[test]
fn a_confirmed_default_is_the_same_as_its_value_typed_by_hand() {
    let mut confirmed = 0;
    for seed in 0..rounds(60, 2) {
        let brief = seeded(seed.into());
        let system = System::new(&brief);
        assert!(with_defaults(&system).is_some(), "seed {seed}");
        for row in rows(&brief).into_iter().filter(|row| !row.confirms.is_empty() && !row.is_decision) {
            let default = system.presumed().iter().find(|own| own.at.reads(&row.path)).unwrap();
            let by_key = row.answer(&brief, &row.confirms).unwrap_or_else(|why| panic!("{}: {why}", row.path)).brief;
            assert!(row.value.is_empty() && by_key.has(&row.path), "seed {seed}: {}", row.path);
            // The row of a detail offers only the usual kinds.
            if default.aspect.is_some() {
                let by_hand = brief::with_edits(&brief, &default.edits()).unwrap();
                let stated = |brief: &Brief| crate::app::cards::typed::stated(brief, &row.path);
                assert_eq!(stated(&by_key), stated(&by_hand), "seed {seed}");
                assert_eq!(assess(&by_key).keys, assess(&by_hand).keys, "seed {seed}: {}", row.path);
                confirmed += 1;
            }
        }
    }
    assert!(confirmed > 20, "{confirmed}");
}

#[test]
fn a_conditional_risk_is_proven_in_the_same_words_once_its_defaults_are_confirmed() {
    let mut proven = 0;
    for seed in 0..rounds(60, 6) {
        let brief = seeded(seed.into());
        let before = findings(&brief);
        assert!(before.iter().all(|own| own.grade() != Grade::Error), "seed {seed}");
        let after = findings(&with_defaults(&System::new(&brief)).unwrap());
        assert!(after.iter().all(|own| !own.is_conditional()), "seed {seed}");
        for risk in before.iter().filter(Listed::is_conditional) {
            // Another finding can report the same cause.
            let Some(same) = after.iter().find(|own| own.key() == risk.key()) else {
                assert!(!risk.rule.suppressed_by.is_empty(), "seed {seed}: {}", risk.text);
                continue;
            };
            assert!(same.grade().is_proven() && risk.text.ends_with(&same.text), "{}\n{}", risk.text, same.text);
            proven += 1;
        }
    }
    assert!(proven > 10, "{proven}");
}

#[test]
fn confirming_a_risk_makes_it_count() {
    let brief = answered(&[("Parts", "alb -> api:fastapi -> openai"), ("Peak load", "50/s")]);
    let risk = crate::app::cards::rows::risks::decisions(&assess(&brief)).remove(0);
    let confirmed = risk.answer(&brief, &risk.confirms).unwrap().brief;
    let errors: Vec<String> =
        findings(&confirmed).iter().filter(|own| own.grade() == Grade::Error).map(Finding::key).collect();
    assert_eq!(errors, ["DDL-01/call.api-openai+call.alb-api"]);
    assert_eq!(confirmed.get("call.api-openai.attempts"), Some(Value::Integer(3)));
}

#[test]
fn a_managed_proxy_is_not_asked_for_instances_or_threads() {
    for proxy in ["alb", "cloudfront", "edge:cloudflare"] {
        let brief = answered(&[("Parts", &format!("{proxy} -> api")), ("Regions", "eu"), ("Zones", "3")]);
        let name = proxy.split(':').next().unwrap();
        let headers = |line: &str| -> Vec<&str> {
            let own = rows(&brief).into_iter().filter(|row| row.cell == Some(("services", line.to_owned())));
            own.map(|row| row.header).collect()
        };
        assert_eq!(headers(name), ["Built with", "p99", "Uptime"]);
        assert!(headers("api").contains(&"Instances") && !brief.has(&format!("service.{name}.placement")));
    }
}

#[test]
fn an_unknown_stack_is_kept_without_defaults_and_the_nearest_is_offered() {
    let brief = answered(&[("Parts", "api -> postgres")]);
    for (header, text) in [("Parts", "api:djnago -> postgres"), ("Built with", "Djnago")] {
        let answer = row(&brief, header).answer(&brief, text).unwrap();
        assert_eq!(answer.reading, "No defaults are known for djnago. Did you mean django?");
        assert_eq!(answer.brief.get("service.api.built_with"), Some(vec!["djnago"].into()));
        assert!(System::new(&answer.brief).presumed().is_empty());
    }
    for refused in ["api -> ledger:databse", "api:8080 -> db", "api -> ledger:postgres", "api -> orders-db:cobol"] {
        assert!(row(&brief, "Parts").answer(&brief, refused).is_err(), "{refused}");
    }
}

#[test]
fn the_line_of_parts_shows_the_stack_and_keeps_the_rest_of_its_list() {
    let brief = answered(&[("Parts", "api -> postgres"), ("Built with", "Flask on gunicorn, Spring Boot 3")]);
    assert_eq!(row(&brief, "Parts").value, "api:flask -> postgres");
    let changed = row(&brief, "Parts").answer(&brief, "api (Django) -> postgres").unwrap().brief;
    assert_eq!(row(&changed, "Built with").value, "django, gunicorn, spring_boot");
}

#[test]
fn a_job_runner_gets_a_queue_whose_card_shows_its_defaults() {
    let brief = answered(&[("Parts", "web:rails -> sidekiq -> stripe")]);
    assert_eq!(row(&brief, "Parts").value, "web:rails -> sidekiq-queue -> sidekiq -> stripe");
    for (header, default) in [("Acknowledges", "on receipt"), ("Deliveries", "26")] {
        let row = row(&brief, header);
        assert!(row.is_shown() && row.value.is_empty() && row.default == default, "{header}: {}", row.default);
    }
}

#[test]
fn a_plus_without_spaces_lists_the_components_of_one_service() {
    let brief = answered(&[("Parts", "api:django+uvicorn -> search + celery:python")]);
    assert_eq!(brief.get("service.api.built_with"), Some(vec!["django", "uvicorn"].into()));
    assert_eq!(brief.service.len(), 3);
    assert_eq!(answered(&[("Parts", "api -> auth:go+search")]).service.len(), 3);
}

#[test]
fn a_job_runner_before_a_worker_is_its_queue() {
    for (runner, deliveries) in [("celery", "1"), ("sidekiq", "26"), ("bullmq", "1")] {
        let line = format!("api -> {runner} -> mail-worker");
        let brief = answered(&[("Parts", &line)]);
        assert_eq!(brief.get(&format!("queue.{runner}.on")), Some("mail-worker".into()));
        assert_eq!(row(&brief, "Deliveries").default, deliveries);
        let again = row(&brief, "Parts").answer(&brief, &row(&brief, "Parts").value).unwrap().brief;
        assert_eq!(again, brief);
    }
}
