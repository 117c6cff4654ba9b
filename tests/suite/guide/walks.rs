//! The systems of `examples/` by keys alone, and what holds for every walk.

use super::keys::{
    CHANGE, NEW, answer, assert_documents, assert_shows, begun, document, finish, go_to, question, session, type_text,
};
use crate::cli_support::Sandbox;
use crate::support::app::{EXAMPLE, app_with, shown, walk};

pub const PROFILES: &str = "document called = User profiles
    owns this design = identity
    Which parts = gateway -> profile-api -> cassandra
    which regions = east, west
    serve requests = active
    round trip = 70ms
    at the peak = 20k rps
    writes? = 80% reads
    must succeed = 99.99
    answer 99% = 50ms
    Which losses = node, data centre
    instances of profile-api = 6
    readers of cassandra = their own writes
    replication factor = 3
    cassandra written = LOCAL_QUORUM
    cassandra read = local_quorum
    How many nodes = 6 each
    How much data = 3 TB
    a row or an item = 2kb
    gateway wait = 1s
    gateway try = 3
    gateway limit = none
    from gateway twice = yes
    profile-api wait = 200ms
    profile-api try = 2
    profile-api limit = none
    from profile-api twice = yes
    which phases = canary, full
    phase canary get = 5%
    canary observed = 2 days
    canary ends = The objectives hold
    canary rolled back = Route to east
    phase full get = 50%
    full rolled back = Route to east";

pub const INVOICING: &str = "document called = Invoicing
    owns this design = billing
    Which parts = rails -> postgres, stripe, redis; redis -> sidekiq -> postgres, stripe; stripe -> rails
    which regions = eu
    many zones = 3
    at the peak = 150/s
    writes? = 10%
    must succeed = 99.9%
    answer 99% = 500 ms
    Which losses = zone
    failure lose = 5 min
    usable again = 1h
    instances of rails = 6
    at once = 10
    instances of sidekiq = 2
    at once = 10
    product is postgres = RDS
    readers of postgres = latest
    deployed = RDS Multi-AZ
    reads of postgres = primary
    How much data = 200 GB
    many connections = 400
    product is redis = ElastiCache
    Which nodes = one node
    the message reach = after the commit
    acknowledge a message = after the work
    keeps failing = 26
    first delivery = 20 days
    rails try a call to postgres = 1
    many connections = 10
    rails call stripe = 2%
    rails wait = 80s
    rails try = 1
    from rails twice = no
    rails call redis = 2%
    sidekiq try a call to postgres = 1
    many connections = 10
    attempt at stripe = 80s
    sidekiq try = 1
    from sidekiq twice = no
    never happen = An invoice is never charged twice";

pub const ANALYTICS: &str = "document called = Product analytics
    owns this design = data
    Which parts = collector -> kafka -> ingester -> clickhouse; dashboard -> clickhouse
    reach collector at = 50k events/s
    on average = 15k
    writes? = 100%
    must succeed = 99.9
    Which losses = machine
    failure lose = none
    reach dashboard at = 20 qps
    writes? = 0%
    instances of collector = 8
    instances of ingester = 6
    together = 10,000
    replication factor of clickhouse = 2
    insert_quorum = off
    keep an item = 395 days
    a row or an item = 1 kB
    replication factor of kafka = 3
    Which acks = acks=all
    min.insync.replicas = 2
    many brokers = 3
    many partitions = 24
    Which field = tenant_id
    largest key = 20%
    keep a message = 3 days
    large is a message = 1 kB
    acknowledge a message = after the work
    twice = applied twice
    99% of the messages = 60 s
    ingester send = 10k";

/// The headlines of the numbered risks.
fn risks(document: &str) -> Vec<&str> {
    let numbered = document.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit()));
    numbered.filter_map(|line| line.split("**").nth(1)).collect()
}

/// The walk gives the risks of the example and some of its figures. Each answer that is missing then has a row.
fn assert_gives(script: &str, example: &str, figures: &[&str]) {
    let mut app = session(NEW, script);
    assert_eq!(risks(&document(&app)), risks(example), "{}", document(&app));
    assert!(figures.iter().all(|figure| example.contains(figure)));
    assert_documents(&app, figures);
    let text = app.session.doc.text().unwrap();
    assert!(!text.contains("notes") && !text.contains(".zone."), "{text}");
    for _ in 0..4 {
        if !shown(&mut app, 80, 24).contains("Complete") {
            break;
        }
        walk(&mut app, "<down><down><cr>");
        while let Some(step) = app.session.guide.step().cloned().filter(|step| !step.text.is_empty()) {
            assert!(app.session.guide.steps.iter().any(|stop| stop.key == step.key), "no card has {}", step.key);
            let typed = [("duration", "2s"), ("rate", "100k/s"), ("size", "1 TB"), ("number", "3"), ("", "id")];
            let typed = typed.iter().find(|(kind, _)| step.hint.contains(kind)).unwrap().1;
            type_text(&mut app, step.options.first().map_or(typed, |option| &option.label));
            walk(&mut app, "<cr>");
            assert!(app.session.dialogs.is_empty(), "{}", shown(&mut app, 80, 24));
        }
    }
    let folder = Sandbox::new();
    let checked = folder.write("x.brief.toml", &app.session.doc.text().unwrap()).run(&["check", "--all"]).out;
    assert_eq!(app.session.counts().required, 0, "{checked}");
}

#[test]
fn profiles() {
    assert_gives(PROFILES, include_str!("../../../examples/docs/profiles.md"), &["120,000", "2 + 2 - 3 = 1", "1.5 TB"]);
}

#[test]
fn invoicing() {
    assert_gives(
        INVOICING,
        include_str!("../../../examples/docs/invoicing.md"),
        &["Multi-AZ", "1 min to 2 min", "never charged twice"],
    );
}

#[test]
fn analytics() {
    assert_gives(
        ANALYTICS,
        include_str!("../../../examples/docs/analytics.md"),
        &["`min.insync.replicas=2`", "24 partitions by `tenant_id`"],
    );
}

#[test]
fn enter_alone_reaches_a_document_and_states_nothing() {
    for script in ["", "Which parts = web -> api -> postgres, stripe; api -> kafka -> mail"] {
        let mut app = begun(NEW, script);
        let before = app.session.doc.text().unwrap();
        finish(&mut app);
        assert_eq!((app.session.doc.text().unwrap(), app.session.counts().errors), (before, 0));
        walk(&mut app, "<cr>");
        assert_eq!(app.session.screen, dsbench::session::Screen::Brief);
    }
}

#[test]
fn enter_keeps_every_answer() {
    let mut app = app_with(EXAMPLE);
    walk(&mut app, &"<pageup>".repeat(30));
    finish(&mut app);
    assert_eq!(app.session.doc.text().unwrap(), EXAMPLE);
}

#[test]
fn a_refused_text_stays_and_so_does_one_that_was_left() {
    let mut app = begun(NEW, "Which parts = api -> postgres");
    go_to(&mut app, "at the peak");
    walk(&mut app, "lots<cr>");
    assert_shows(&mut app, &["> lots", "`lots` is not understood; type a rate"]);
    walk(&mut app, "<esc><tab>");
    assert_shows(&mut app, &["Peak load lots (not saved)"]);
    walk(&mut app, "<left>900/s<cr><left><delete>");
    assert!(!app.session.doc.brief().has("workload.clients.rate_peak"));
    walk(&mut app, "<ctrl-r>");
    assert_eq!(app.session.doc.brief().get("workload.clients.rate_peak"), Some("900/s".into()));
}

#[test]
fn unsure_and_skipped_stay_so() {
    for (keys, word) in [("<ctrl-u>", "Peak load unsure"), ("<ctrl-k><cr>nobody knows<cr>", "Peak load skipped")] {
        let mut app = begun(NEW, "Which parts = api -> postgres");
        go_to(&mut app, "at the peak");
        walk(&mut app, keys);
        let text = app.session.doc.text().unwrap();
        walk(&mut app, "<left><cr>");
        assert_shows(&mut app, &[word]);
        assert_eq!(app.session.doc.text().unwrap(), text);
    }
}

#[test]
fn the_picture_follows_each_key_before_anything_is_stored() {
    let mut app = begun(NEW, "Which parts = web -> api -> db\nat the peak = 100/s\nweb try = 3");
    go_to(&mut app, "api try");
    let before = app.session.doc.text().unwrap();
    walk(&mut app, "<down><down>");
    assert_shows(&mut app, &["600/s x3 x2"]);
    walk(&mut app, "5");
    assert_shows(&mut app, &["1,500/s x3 x5"]);
    assert!(shown(&mut app, 80, 24).contains("[5       ]"), "typing widens the column");
    assert_eq!(app.session.doc.text().unwrap(), before);
}

#[test]
fn twenty_parts_keep_the_question_in_sight_and_one_key_fills_a_column() {
    let parts: Vec<String> = (1..20).map(|number| format!("app{number}")).collect();
    let mut app = begun(NEW, &format!("Which parts = {} -> postgres\ninstances of app1 = 4", parts.join(" -> ")));
    go_to(&mut app, "instances of app2");
    walk(&mut app, "=");
    assert!(app.session.doc.brief().service.values().all(|service| service.replicas == Some(4)));
    answer(&mut app, "instances of app19 = 2\napp19 wait = 1s");
    let screen = shown(&mut app, 80, 24);
    assert!(screen.contains("Timeout") && screen.contains("19 of 19"), "{screen}");
}

#[test]
fn the_phases_of_a_change_are_shown_before_they_are_stored_and_can_be_changed() {
    let mut app = begun(CHANGE, "Which parts = api -> mysql\nafter the change = 1 to 4 shards");
    go_to(&mut app, "which phases");
    walk(&mut app, "<down>");
    let screen = shown(&mut app, 120, 40);
    walk(&mut app, "<cr>");
    let phases = &app.session.doc.brief().phase;
    assert!(phases.len() == 10 && phases.keys().all(|id| screen.contains(&format!("   {id} "))), "{screen}");
    answer(&mut app, "+backfill observed = 2 days");
    assert_eq!(app.session.doc.brief().get("phase.backfill.bake"), Some("2d".into()));
}

#[test]
fn a_value_of_the_target_leaves_that_of_today() {
    let mut app = begun(CHANGE, "Which parts = api -> mysql\ninstances of api = 4");
    go_to(&mut app, "after the change");
    walk(&mut app, "<pagedown><pagedown>");
    answer(&mut app, "+instances of api = 8");
    assert_shows(&mut app, &["4 > 8"]);
    assert!(app.session.doc.text().unwrap().contains("[service.api]\nreplicas = 4\n"));
}

#[test]
fn a_risk_is_fixed_or_accepted_on_its_card() {
    for (text, stored) in [("fix", "retry_budget"), ("accept: The gateway is replaced next month", "accepted = ")] {
        let mut app = begun(
            NEW,
            "owns this = sre\nWhich parts = web -> api -> db\nweb try = 3\nweb limit = none\napi try = 3\napi limit = none",
        );
        let before = app.session.doc.text().unwrap();
        answer(&mut app, &format!("Retries multiply = {text}"));
        let after = app.session.doc.text().unwrap();
        assert!(after != before && after.contains(stored) && !question(&app).unwrap().contains("multiply"), "{after}");
    }
}

#[test]
fn a_card_and_the_import_of_the_same_configuration_agree() {
    for (file, configuration, script, fields) in [
        (
            "main.tf",
            "resource \"aws_db_instance\" \"db\" {\nengine = \"postgres\"\nmulti_az = true\nbackup_retention_period = 7\n}\n",
            "Which parts = web -> rds postgres\ndeployed = RDS Multi-AZ\nbacked up = point in time",
            &["product", "replication.scheme", "backup.kind"][..],
        ),
        (
            "main.tf",
            "resource \"google_sql_database_instance\" \"db\" {\ndatabase_version = \"MYSQL_8_0\"\nsettings {\navailability_type = \"REGIONAL\"\n}\n}\n",
            "Which parts = web -> cloudsql\navailability type = REGIONAL",
            &["replication.scheme"],
        ),
        (
            "main.tf",
            "resource \"aws_elasticache_replication_group\" \"db\" {\nnum_cache_clusters = 2\nautomatic_failover_enabled = false\n}\n",
            "Which parts = web -> elasticache\neach shard of = no failover",
            &["replication.n", "replication.failover.mode"],
        ),
        (
            "topic.yaml",
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: kafka}\nspec: {partitions: 12, replicas: 3, config: {min.insync.replicas: 2}}\n",
            "Which parts = web -> kafka -> mail\nreplication factor = 3\nmin.insync.replicas = 2\nmany partitions = 12",
            &["product", "replication.n", "replication.in_sync.min", "partitioning.shards"],
        ),
        (
            "cluster.yaml",
            "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: db}\nspec: {instances: 3, postgresql: {synchronous: {method: any, number: 1}}}\n",
            "Which parts = web -> postgres\nmany replicas = 3\nsynchronous_standby_names = ANY 1",
            &["replication.n", "replication.scheme", "replication.k"],
        ),
    ] {
        let folder = Sandbox::new();
        folder.write(file, configuration).run(&["import", file, "--brief", "x.brief.toml"]).ok();
        let values = |text: &str| {
            let brief = dsbench::brief::read(text).unwrap();
            let id = brief.dataset.keys().next().unwrap_or_else(|| panic!("no store in {text}"));
            fields
                .iter()
                .map(|field| {
                    brief.get(&format!("dataset.{id}.{field}")).unwrap_or_else(|| panic!("no {field} in {text}"))
                })
                .collect::<Vec<_>>()
        };
        assert_eq!(values(&begun(NEW, script).session.doc.text().unwrap()), values(&folder.read("x.brief.toml")));
    }
}
