//! An edit of the parts or of a product carries only the values that still fit.

use super::{BLANK, Dice, answered, assess, row, rows};
use crate::app::cards::interview::apply_answers;
use crate::app::cards::{Answer, Row, brief_with_parts};
use crate::model::brief::{self, Brief, StoreProduct};
use crate::sweep::{rounds, sample};

/// Each service gets its own number of instances, from 11 on, and then the line changes.
fn edited(before: &str, after: &str) -> Answer {
    let mut brief = answered(&[("Parts", before)]);
    let instances = rows(&brief).into_iter().filter(|row| row.header == "Instances");
    for (row, count) in instances.zip(11..) {
        brief = row.answer(&brief, &format!("{count}")).unwrap().brief;
    }
    row(&brief, "Parts").answer(&brief, after).unwrap()
}

fn instances(brief: &Brief) -> String {
    let mut all = Vec::new();
    for (id, service) in &brief.service {
        all.extend(service.replicas.map(|count| format!("{id} {count}")));
    }
    all.join(", ")
}

#[test]
fn a_part_is_renamed_only_where_its_neighbours_match() {
    for (before, after, kept, said) in [
        ("web -> orders", "web -> shop", "web 11, shop 12", "Renamed orders to shop."),
        (
            "web -> orders, search",
            "ui -> buy, search",
            "ui 11, buy 12, search 13",
            "Renamed web to ui and orders to buy.",
        ),
        ("a -> b -> c -> db", "a -> x -> y -> db", "a 11, x 12, y 13", "Renamed b to x and c to y."),
        ("web -> a, b", "web -> x, y", "web 11, x 12, y 13", "Renamed a to x and b to y."),
        ("web -> orders, thumbs", "web -> orders -> fraud", "web 11, orders 12", "Removed thumbs."),
        ("web -> a -> b", "web -> x -> y, z", "web 11", "Removed a and b."),
        ("web -> a, b", "web -> x", "web 11", "Removed a and b."),
        ("web -> billing", "web -> stripe", "web 11", "Removed billing."),
    ] {
        let answer = edited(before, after);
        assert_eq!((&*instances(&answer.brief), &*answer.remarks.join(" ")), (kept, said), "{before} to {after}");
    }
}

#[test]
fn a_name_of_another_product_or_provider_is_a_new_part() {
    for (parts, header, value, after, is_kept) in [
        ("api -> stripe", "Rate limit", "100/s", "api -> adyen", false),
        ("api -> stripe", "Rate limit", "100/s", "api -> stripe-api", true),
        ("api -> db", "Product", "rds postgres", "api -> mongodb", false),
        ("api -> db", "Product", "rds postgres", "api -> mysql", false),
        ("api -> db", "Product", "rds postgres", "api -> postgres", true),
        ("api -> mysql, db", "Size", "3 TB", "api -> mysql, mail -> s3", false),
    ] {
        let before = answered(&[("Parts", parts), (header, value)]);
        let brief = row(&before, "Parts").answer(&before, after).unwrap().brief;
        assert_eq!(row(&brief, header).value == row(&before, header).value, is_kept, "{parts} to {after}");
    }
}

fn with_product(product: StoreProduct) -> Brief {
    let parts = if product.carries_messages() { "api -> data:queue -> worker" } else { "api -> data:database" };
    answered(&[("Parts", parts), ("Regions", "east, west"), ("Zones", "3"), ("Product", product.word())])
}

/// The rows of the store's settings and replicas.
fn settings(brief: &Brief) -> Vec<Row> {
    let mut all = rows(brief);
    all.retain(|row| !row.is_proposal && row.path.starts_with("dataset.data.replication."));
    all
}

#[test]
fn another_product_states_what_a_fresh_card_with_the_same_answers_does() {
    let products: Vec<StoreProduct> =
        StoreProduct::ALL.iter().copied().filter(|own| !own.record().rows.is_empty() && own.usual() == *own).collect();
    let mut wrong = Vec::new();
    for seed in sample(0..150, 6) {
        let mut dice = Dice(seed);
        let former = products[dice.below(products.len())];
        let mut alike = products.clone();
        alike.retain(|own| *own != former && own.carries_messages() == former.carries_messages());
        let new = alike[dice.below(alike.len())];
        let mut brief = with_product(former);
        for place in 0..6 {
            if let Some(row) = settings(&brief).get(place).filter(|row| !row.choices.is_empty())
                && let Ok(answer) = row.answer(&brief, &row.choices[dice.below(row.choices.len())].label)
            {
                brief = answer.brief;
            }
        }
        let changed = row(&brief, "Product").answer(&brief, new.word()).unwrap().brief;

        // A later answer can bring up an earlier row.
        let mut fresh = with_product(new);
        for shown in [settings(&changed), settings(&changed)].concat().iter().filter(|row| !row.value.is_empty()) {
            // A stated value has its row even where a fresh card would wait for more replicas.
            let own = settings(&fresh).into_iter().find(|own| own.question == shown.question);
            let own = own.unwrap_or_else(|| Row { value: String::new(), ..shown.clone() });
            if let Ok(answer) = own.answer(&fresh, &shown.value) {
                fresh = answer.brief;
            }
        }
        let [carried, typed] = [&changed, &fresh].map(|brief| {
            let facts = assess(brief);
            let mut all = std::collections::BTreeMap::new();
            facts
                .system()
                .used()
                .get("dataset.data.replication")
                .iter()
                .for_each(|own| super::leaves("", own, &mut all));
            all
        });
        if carried != typed {
            wrong.push(format!("{former} to {new}: {carried:?}, and fresh {typed:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_hosted_failover_does_not_follow_to_a_product_that_the_team_runs() {
    for (former, deployment, new) in
        [("rds", "Multi-AZ", "postgres"), ("cloud sql", "REGIONAL", "mysql"), ("elasticache", "Multi-AZ", "redis")]
    {
        let brief =
            answered(&[("Parts", "api -> db"), ("Zones", "3"), ("Product", former), ("Deployment", deployment)]);
        let after = row(&brief, "Product").answer(&brief, new).unwrap().brief;
        let stated = after.get("dataset.db.replication").unwrap().to_string();
        assert!(stated.contains("n = 2") && !stated.contains("managed") && !stated.contains("provider"), "{stated}");
    }
}

#[test]
fn a_value_without_a_row_on_the_new_card_is_removed_and_named() {
    let brief = answered(&[("Parts", "api -> kafka -> mail"), ("Partitions", "24"), ("Retention", "30 days")]);
    let answer = row(&brief, "Product").answer(&brief, "SQS").unwrap();
    assert!(!answer.brief.has("dataset.kafka.partitioning.shards") && !answer.brief.has("dataset.kafka.retention"));
    assert_eq!(answer.remarks, ["Removed the settings of Apache Kafka: Partitions and Retention."]);

    let brief = answered(&[("Parts", "web -> orders"), ("Timeout", "10 s")]);
    let answer = row(&brief, "Parts").answer(&brief, "web -> gateway -> orders").unwrap();
    assert_eq!(answer.remarks, ["Removed the call from web to orders, with its values."]);
}

fn random_line(dice: &mut Dice) -> String {
    const SERVICES: [&str; 6] = ["web", "Order Service", "api", "заказы", "mail", "admin"];
    const CALLEES: [&str; 9] = [
        "postgres",
        "rds mysql",
        "redis -> db",
        "sqs -> job",
        "kafka -> billing, search",
        "stripe",
        "bank:external",
        "ledger:database",
        "mongodb -> debezium -> events (kafka) -> index",
    ];
    let mut paths = Vec::new();
    for _ in 0..=dice.below(3) {
        let first = dice.below(SERVICES.len());
        let mut path = SERVICES[first..].iter().step_by(2 + dice.below(4)).copied().collect::<Vec<_>>();
        path.push(CALLEES[dice.below(CALLEES.len())]);
        paths.push(path.join([" -> ", "→", " --> "][dice.below(3)]));
    }
    paths.join(["; ", "\n"][dice.below(2)])
}

#[test]
fn a_new_brief_has_the_parts_that_the_card_writes() {
    let blank = brief::read(BLANK).unwrap();
    let card = row(&blank, "Parts");
    let mut written = 0;
    for seed in 0..rounds(300, 30) {
        let line = random_line(&mut Dice(seed.into()));
        match (brief_with_parts("Test", &line), card.answer(&blank, &line)) {
            (Ok((text, _)), Ok(answer)) => {
                let new = brief::read(&text).unwrap();
                for table in ["service", "dataset", "queue", "cache", "call", "transaction"] {
                    assert_eq!(new.get(table), answer.brief.get(table), "{line}");
                }
                assert!(new.workload.values().eq(answer.brief.workload.values()) && new.notes.is_empty(), "{line}");
                written += 1;
            }
            (new, answer) => assert_eq!(new.err(), answer.err(), "{line}"),
        }
    }
    assert!(written > rounds(250, 20), "{written}");
}

#[test]
fn answers_about_the_operations_of_an_earlier_new_brief_still_apply() {
    let (text, _) = brief_with_parts("Test", "web -> orders -> postgres").unwrap();
    let before = brief::read(&text).unwrap();
    let answers = serde_json::json!({ "answers": {
        "Is it safe to repeat the operation postgres.write?": "keyed",
        "What is the peak request rate of traffic?": "400/s",
    }});

    let applied = apply_answers(&assess(&before), &answers).unwrap();

    let after = brief::with_edits(&before, &applied.edits).unwrap();
    assert_eq!(after.get("dataset.postgres.operation.write.idempotent"), Some("keyed".into()));
    assert_eq!(after.get("workload.traffic.rate_peak"), Some("400/s".into()));
}

#[test]
fn no_two_rows_of_a_move_have_the_same_question() {
    let mut brief = brief::read(&BLANK.replace("early_design", "change").replace("schema = 1", "schema = 6")).unwrap();
    for (place, line) in ["api -> mysql", "api -> postgres"].into_iter().enumerate() {
        let parts = rows(&brief).into_iter().filter(|row| row.is_line_of_parts).nth(place).unwrap();
        brief = parts.answer(&brief, line).unwrap().brief;
    }
    let mut seen = std::collections::BTreeSet::new();
    let repeated: Vec<String> =
        rows(&brief).into_iter().map(|row| row.question).filter(|own| !seen.insert(own.clone())).collect();
    assert!(brief.has("move.mysql") && repeated.is_empty(), "{repeated:#?}");
}

#[test]
fn several_edits_of_the_line_are_saved_at_once() {
    let mut renames = 0;
    for seed in 0..rounds(150, 12) {
        let mut dice = Dice(seed.into());
        let mut brief = brief::read(BLANK).unwrap();
        let mut edits = Vec::new();
        let first = random_line(&mut dice);
        let renamed =
            first.replace("web", "shop").replace("mail", "post").replace("api", "core").replace("-> db", "-> maindb");
        for line in [&first, &renamed, &random_line(&mut dice)] {
            let Ok(answer) = row(&brief, "Parts").answer(&brief, line) else { continue };
            renames += usize::from(answer.remarks.iter().any(|remark| remark.starts_with("Renamed")));
            edits.extend(answer.edits);
            brief = answer.brief;

            let text = brief::rewrite(BLANK, &edits).unwrap_or_else(|why| panic!("{first} to {line}: {why}"));
            let saved = brief::read(&text).unwrap_or_else(|why| panic!("{first} to {line}: {why:?}"));
            for table in ["workload", "service", "dataset", "queue", "cache", "call", "transaction"] {
                assert_eq!(saved.get(table), brief.get(table), "{first} to {line}");
            }
        }
    }
    assert!(renames > rounds(100, 6) as usize, "{renames}");
}

#[test]
fn a_strongly_consistent_global_table_has_one_replica_in_each_region() {
    let strong =
        answered(&[("Parts", "api -> dynamodb"), ("Regions", "three"), ("Zones", "3"), ("Global table", "MRSC")]);
    let replicas = |brief: &Brief| crate::app::cards::places::replicas(brief, "dynamodb".into());
    assert_eq!((replicas(&strong), &*row(&strong, "Global table").value), (Some(vec![1, 1, 1]), "strong"));

    let local = row(&strong, "Global table").answer(&strong, "no").unwrap().brief;
    assert_eq!(replicas(&local), None);
}

#[test]
fn a_setting_keeps_its_value_when_another_answer_changes_its_effect() {
    for (before, commit, after, shown, stored) in [
        ("asynchronous", "on", "ANY 1", "on", "k_fsync"),
        ("asynchronous", "off", "ANY 2", "off", "leader_mem"),
        ("ANY 1", "on", "asynchronous", "on", "leader_fsync"),
        ("ANY 1", "remote_apply", "asynchronous", "on", "leader_fsync"),
        ("ANY 1", "local", "ANY 2", "local", "leader_fsync"),
    ] {
        let brief = answered(&[
            ("Parts", "api -> postgres"),
            ("Replicas", "3"),
            ("Replication", before),
            ("Commit", commit),
            ("Replication", after),
        ]);
        let level = brief.get("dataset.postgres.replication.ack_level");
        assert_eq!((&*row(&brief, "Commit").value, level), (shown, Some(stored.into())), "{before}, {commit}, {after}");
    }
}
