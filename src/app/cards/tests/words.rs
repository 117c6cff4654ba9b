//! Typed values are taken as they are meant, or refused with the word that was not understood.

use std::collections::BTreeSet;

use super::{Dice, SYSTEMS, answered, assess, row, rows};
use crate::app::cards::interview::apply_answers;
use crate::app::cards::{Row, typed};
use crate::model::brief::{self, Brief, StoreProduct};
use crate::sweep::{rounds, sample};

#[test]
fn a_row_takes_what_people_type() {
    let brief = answered(&[("Parts", "api -> postgres")]);
    for (header, texts, shown) in [
        (
            "Peak load",
            &["20k rps", "20K RPS", "20,000/s", "20k events/s", "about 20000 requests per second"][..],
            "20,000/s",
        ),
        ("Timeout", &["70ms", "70 MS", "70 milliseconds"], "70 ms"),
        ("Size", &["3 TB", "3tb", "3T"], "3 TB"),
        ("Size", &["20M x 4 KB", "20 million rows of 4kb"], "80 GB"),
        ("Availability", &["99.99", "99.99 %", "four nines"], "99.99%"),
        ("Write share", &["20%", "80% reads", "0.2"], "20%"),
        ("Attempts", &["3", "three", "2 retries"], "3"),
        ("Retention", &["2 weeks", "14d"], "14 days"),
        ("Latency", &["p95 200ms", "200 ms at P95"], "p95 200 ms"),
    ] {
        for text in texts {
            let after = row(&brief, header).answer(&brief, text).unwrap_or_else(|why| panic!("{text}: {why}")).brief;
            assert_eq!(row(&after, header).value, shown, "{text}");
        }
    }
    for (header, text, expected) in
        [("Timeout", "70", "a duration"), ("Size", "3 ms", "a size"), ("Peak load", "3 MB/s", "a rate")]
    {
        let why = row(&brief, header).answer(&brief, text).unwrap_err().to_string();
        assert!(why.contains(expected) && why.len() < 60, "{why}");
    }
}

#[test]
fn a_word_that_changes_a_value_is_never_ignored() {
    let brief = answered(&[("Parts", "api -> cassandra"), ("Regions", "east, west"), ("Zones", "3 + 2")]);
    for (header, text, shown) in [
        ("Instances", "2 per AZ", Some("6 + 4")),
        ("Replicas", "one in each zone", Some("3 in east, 2 in west")),
        ("Nodes", "4 nodes per availability zone", Some("20")),
        ("Nodes", "6 Per DC", Some("12")),
        ("Zones", "3 zones per region", Some("3")),
        ("Instances", "2 to 6 per zone", None),
        ("Instances", "2 per zone in east", None),
        ("Threads", "4 per core", None),
        ("Threads", "16 per pod", Some("16")),
        ("Capacity", "30% headroom", None),
        ("Capacity", "70% idle", None),
        ("Backup", "daily, no PITR", None),
        ("Backup", "daily + WAL", Some("point in time")),
        ("Backup", "Hourly Snapshots", Some("every 1 h")),
        ("Survives", "machines and a zone", Some("machine, zone")),
        ("Survives", "two nodes or a zone", None),
        ("Attempts", "3 including retries", Some("3")),
        ("Attempts", "2 retries with backoff", Some("3")),
        ("Key", "tenant_id (uuid)", Some("tenant_id")),
        ("Key", "HASH (tenant_id)", Some("tenant_id")),
        ("Time", "40 ms, P99 1 s", Some("40 ms")),
    ] {
        let after = row(&brief, header).answer(&brief, text).ok();
        assert_eq!(after.map(|own| row(&own.brief, header).value).as_deref(), shown, "{text}");
    }
}

#[test]
fn a_share_is_read_against_an_earlier_answer() {
    let brief = answered(&[("Parts", "api -> postgres"), ("Regions", "east, west"), ("Size", "2 TB")]);
    let stored = |header, text| row(&brief, header).answer(&brief, text).unwrap().brief;
    for (header, short, long) in [
        ("Growth", "50% a year", "1000 GB/y"),
        ("Growth", "5%/month", "100 GB/month"),
        ("Clients", "60/40", "east 60%, west 40%"),
    ] {
        assert!(stored(header, short) == stored(header, long), "{short}");
    }
}

fn shop() -> Brief {
    answered(&[
        ("Parts", "api -> postgres"),
        ("Zones", "3"),
        ("Peak load", "1000/s"),
        ("Instances", "4"),
        ("Size", "2 TB"),
        ("Key", "tenant_id"),
    ])
}

#[test]
fn ordinary_forms_are_taken() {
    let brief = shop();
    let all = rows(&brief);
    let mut wrong = Vec::new();
    let forms = [
        ("Peak load", &["5 mil/day", "5 Mio. per day", "5mn a day", "5,000,000 daily"][..], "5 million/d"),
        ("Peak load", &["1,5k/s", "1.5k req/s at peak", "1-1.5k rps", "between 500 and 1500/s"], "1,500/s"),
        ("Peak load", &["900 per 15 min"], "60/min"),
        ("Timeout", &["1h30m", "1 hour and 30 minutes", "1h 30min", "60-90 min"], "90 min"),
        ("Timeout", &["0,2 s", "100ms to 0.2s", "timeout = 0.2 s"], "0.2 s"),
        ("RTO", &["15-30 mins", "≤ 15 min", "under 15 minutes"], "15 min"),
        ("Availability", &["99,95 %", "three and a half nines", "3.5 nines", ">= 99.95%", "99.95%+"], "99.95%"),
        ("Latency", &["p99.9 < 1s", "p999: 1 s", "99.9% of requests under 1 second"], "p99.9 1 s"),
        ("Write share", &["90/10", "9:1 read/write", "10% writes, 90% reads", "1 in 10", "100 writes/s"], "10%"),
        ("Write share", &["read-only", "no writes"], "0%"),
        ("Readers see", &["eventually consistent", "Eventual consistency"], "may be stale"),
        ("Repeatable", &["not idempotent", "no, not idempotent", "non-idempotent"], "no"),
        ("Repeatable", &["yes, with an idempotency key"], "with a key"),
        ("Survives", &["AZ outage, but not a region", "the loss of one availability zone"], "zone"),
        ("Replicas", &["RF=3", "1 primary + 2 read replicas", "a primary and two standbys", "1 per AZ"], "3"),
        ("Threads", &["4 workers x 8 threads", "128 in total", "32 per pod"], "32"),
        ("Pool", &["100 in total", "100 across all pods", "pool size 25"], "25"),
        ("Capacity", &["500/s/node", "500-800 qps per node"], "500/s each"),
        ("Attempts", &["1 + 2 retries", "retry twice", "up to 3 tries", "3x"], "3"),
        ("Size", &["1,5 TB", "1.5 terabytes"], "1.5 TB"),
        ("Disk", &["500Gi"], "500 GiB"),
        ("Growth", &["30% YoY", "600 GB a year"], "600 GB/y"),
        ("Key", &["PRIMARY KEY ((day), id)", "primary key (day, id)", "day (text)"], "day"),
        ("Regions", &["eu-west-1 us-east-1", "eu-west-1/us-east-1"], "eu-west-1, us-east-1"),
        ("Regions", &["single region"], "one"),
        ("Product", &["self-hosted mysql 8.0 on EC2", "MySQL v8"], "MySQL"),
        ("Product", &["ElastiCache for Valkey"], "Amazon ElastiCache"),
    ];
    for (header, texts, expected) in forms {
        let own = all.iter().rfind(|row| row.header == header).unwrap();
        for text in sample(texts, 2) {
            let shown = own.answer(&brief, text).map(|answer| row(&answer.brief, header).value);
            if shown.as_deref() != Ok(expected) {
                wrong.push(format!("{header} = {text}: {shown:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_text_with_two_readings_or_another_meaning_is_refused_with_its_cause() {
    let brief = shop();
    let all = rows(&brief);
    let mut wrong = Vec::new();
    for (header, text, cause) in [
        ("Peak load", "2 lakh/day", "`lakh`"),
        ("Peak load", "5000 users/day", "`users`"),
        ("Peak load", "10.000/s", "as 10 or as 10000"),
        ("Peak load", "5M/m", "/month"),
        ("Peak load", "300/s per pod", "the total"),
        ("Peak load", "more than 300/s", "lower bound"),
        ("Peak load", "300/s on average", "`average`"),
        ("Size", "1.500 GB", "as 1.5 or as 1500"),
        ("Size", "500 GB per shard", "the total"),
        ("Size", "500 GB compressed", "`compressed`"),
        ("Retention", "6m", "months"),
        ("Retention", "7-14 days", "no range"),
        ("Log rate", "100 Mb/s", "Mbit/s"),
        ("Write share", "1", "1% or as 100%"),
        ("Write share", "10/90", "which is which"),
        ("Write share", "80% reads, 30% writes", "100%"),
        ("Availability", "99.9% business hours", "`business`"),
        ("Latency", "p50 80ms, p99 400ms", "one percentile"),
        ("Timeout", "30 s in total", "a total"),
        ("Timeout", "2 s, 500 ms", "one value"),
        ("Capacity", "900 RCU", "`RCU`"),
        ("Capacity", "2000 WCU", "`WCU`"),
        ("Capacity", "5000 reads/s", "`reads`"),
        ("Threads", "10 in total", "one instance"),
        ("Pool", "5 per worker", "one instance"),
        ("Connections", "100 per node", "the total"),
        ("Instances", "up to 10", "upper bound"),
        ("Instances", "3 active + 1 standby", "`active`"),
        ("Replicas", "2 read replicas", "with the primary"),
        ("Replicas", "3 x 2", "one number"),
        ("Shards", "1-4", "no range"),
        ("Survives", "zone, region excluded", "`excluded`"),
        ("Survives", "machine and zone at once", "`at`"),
        ("Backup", "WAL disabled", "`disabled`"),
        ("Backup", "PITR 7 days", "retention"),
        ("Product", "postgres (no RDS)", "`no`"),
        ("Product", "mysql, not aurora", "`not`"),
        ("Product", "postgres or mysql", "`or`"),
        ("Product", "postgres, mysql", "one product"),
        ("Product", "managed postgres", "hosted product"),
        ("Product", "self-hosted aurora", "its provider"),
        ("Regions", "eu-west-1 (primary), us-east-1 (DR)", "`primary`"),
        ("Regions", "us-east-1a, us-east-1b", "a zone of us-east-1"),
        ("Regions", "Ashburn, VA", "without its state"),
        ("Regions", "Dublin, Portland, OR", "without its state"),
        ("Regions", "Frankfurt, DE", "without its state"),
        ("Regions", "europe-west4-a", "a zone of europe-west4"),
        ("Regions", "Frankfurt, DR in Dublin", "`dr`"),
        ("Timeout", "0", "as 0 s or as none"),
        ("Key", "tenant_id (not hashed)", "`not`"),
        ("Parts", "web -->|HTTP| orders", "`|HTTP|`"),
        ("Parts", "api -> postgres (no RDS)", "`no`"),
        ("Parts", "api -> postgres without rds", "`without`"),
        ("Parts", "api -> clickhouse <- grafana", "`<-`"),
        ("Parts", "api -> async mailer", "`async`"),
        ("Parts", "web - api - db", "`-`"),
        ("Parts", "web -> api. api -> db", "`api.`"),
        ("Parts", "lb -> 3 workers", "`3`"),
        ("Parts", "A[Web] --> B[Orders]", "`A[Web]`"),
        ("Parts", "api -> 工事, 公事", "Latin letters"),
    ] {
        let outcome = all.iter().rfind(|row| row.header == header).unwrap().answer(&brief, text);
        match outcome {
            Err(why) if why.to_string().contains(cause) => {}
            other => wrong
                .push(format!("{header} = {text}: {:?}", other.map(|own| own.edits).map_err(|why| why.to_string()))),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_reading_that_the_value_does_not_show_is_said() {
    let brief = shop();
    for (header, text, said) in [
        ("Peak load", "300-400 qps", "Read as 400/s, the unfavourable end of the range."),
        ("RTO", "15 to 30 min", "Read as 15 min, the stricter end of the range."),
        ("Write share", "100-200 writes/s", "Read as 200/s, the unfavourable end of the range."),
        ("Largest key", "50 to 80/s", "Read as 80/s, the unfavourable end of the range."),
        ("Pool", "100 in total", "Read as 25 for each of 4 instances."),
        ("Write share", "90/10", "Read as reads to writes, so 10% writes."),
        ("Peak load", "1M/day", "Read as spread evenly over the day; a real peak is usually higher."),
        ("Product", "Redis Cluster", "Only the product is stored; answer the row Failover for the rest."),
        (
            "Parts",
            "api -> postgres, redis sessions",
            "Read redis-sessions as a service; for a store, write `redis-sessions:database`.",
        ),
        ("Parts", "api x3 -> postgres", "Read x3 as the attempts of api, not its instances."),
    ] {
        let answer = row(&brief, header).answer(&brief, text).unwrap();
        assert_eq!((&*answer.reading, &*answer.remarks[0]), (said, said));
    }
}

#[test]
fn a_part_of_a_label_does_not_lose_its_negation() {
    let brief = answered(&[("Parts", "api -> elasticache:database")]);
    let deployment = row(&brief, "Deployment");
    assert!(deployment.answer(&brief, "no fail").is_ok() && deployment.answer(&brief, "failover").is_err());
}

#[test]
fn each_product_is_found_by_its_title_and_by_its_word() {
    for product in StoreProduct::ALL {
        for text in [product.title(), product.word()] {
            let found = typed::product(text).map(|(found, _)| found.title());
            assert_eq!(found, Ok(product.title()), "{text}");
        }
    }
}

/// The rows of names and of prose, which keep every word.
const OF_WORDS: [&str; 34] = [
    "Built with",
    "Limit",
    "Goal",
    "Add a case",
    "Scenario",
    "Add a risk",
    "Cause",
    "Change",
    "Recommend",
    "Title",
    "Purpose",
    "Owner",
    "Parts",
    "Regions",
    "Requests",
    "Locks",
    "Transactions",
    "Name",
    "Key",
    "Steps",
    "Compensation",
    "Invariant",
    "Other risks",
    "Alternatives",
    "Problem",
    "Phases",
    "Exit gate",
    "Entry gate",
    "Rollback",
    "Changes",
    "Where",
    "Guardrail",
    "Fencing",
    "Pattern",
];

const VALUES: [&str; 24] = [
    "3",
    "three",
    "2 per zone",
    "4 to 12",
    "1 primary + 2 replicas",
    "2 retries",
    "20k req/s",
    "5 million a day at the peak",
    "1-2k rps",
    "500/s per node",
    "300 ms",
    "1 h 30 min",
    "up to 2 s",
    "p95 200 ms",
    "40 ms, p99 1 s",
    "every 6 h",
    "daily + WAL",
    "20 %",
    "80% reads",
    "four nines",
    "20M rows x 4 kB",
    "60 GB a month",
    "aurora for mysql",
    "a machine and a zone",
];

/// A system with answers at random, so that it has the rows that only follow others.
fn walked(parts: &str, dice: &mut Dice) -> Brief {
    let mut brief = answered(&[
        ("Parts", parts),
        ("Regions", ["one", "east, west"][dice.below(2)]),
        ("Zones", "3"),
        ("Locks", "jobs"),
        ("Transactions", "pay"),
        ("Peak load", "50k/s"),
        ("Phases", "canary, full"),
    ]);
    for _ in 0..rounds(40, 10) {
        let mut open = rows(&brief);
        open.retain(|row| row.value.is_empty() && !row.is_proposal && !row.options().is_empty());
        let row = &open[dice.below(open.len())];
        if let Ok(answer) = row.answer(&brief, &row.choices[dice.below(row.choices.len())].label) {
            brief = answer.brief;
        }
    }
    brief
}

/// A change with a move and its phases, whose rows no new system has.
fn moving() -> Brief {
    let mut brief = brief::read("schema = 6\nbrief.trigger = 'change'").unwrap();
    for (place, line) in ["api -> mysql", "api -> postgres"].into_iter().enumerate() {
        let parts = rows(&brief).into_iter().filter(|row| row.is_line_of_parts).nth(place).unwrap();
        brief = parts.answer(&brief, line).unwrap().brief;
    }
    row(&brief, "Phases").answer(&brief, "replicate, backfill, switch reads, switch writes").unwrap().brief
}

fn accepted(row: &Row, brief: &Brief) -> Vec<String> {
    let mut texts = row.choices.iter().map(|choice| choice.label.clone()).collect::<Vec<_>>();
    texts.extend(VALUES.map(str::to_owned));
    texts.push(row.value.clone());
    texts.retain(|text| !text.is_empty() && row.answer(brief, text).is_ok());
    texts
}

#[test]
fn a_foreign_word_in_an_accepted_value_is_named_in_the_refusal() {
    let (mut wrong, mut refused) = (BTreeSet::new(), 0);
    for seed in sample(0..=SYSTEMS.len(), 1) {
        let mut dice = Dice(seed as u64);
        let brief = SYSTEMS.get(seed).map_or_else(moving, |parts| walked(parts, &mut dice));
        let facts = assess(&brief);
        let mut all = rows(&brief);
        // Their search takes seconds, and they take nothing but their options.
        all.retain(|row| !row.is_proposal);
        for row in sample(all, 40) {
            let mut last_refused = None;
            for value in accepted(&row, &brief) {
                let foreign = ["zebra", "Fahrrad", "lunar", "quilt"][dice.below(4)];
                let mut words: Vec<&str> = value.split(' ').collect();
                words.insert(dice.below(words.len() + 1), foreign);
                let text = words.join(" ");
                // In a formula, any noun is a unit or a name.
                let keeps_words = OF_WORDS.contains(&row.header) || row.takes_formula;
                match row.answer(&brief, &text) {
                    Ok(answer) => {
                        let stored = format!("{:?}", answer.edits).to_lowercase();
                        if !keeps_words || !stored.contains(&foreign.to_lowercase()) {
                            wrong.insert(format!("{} takes {text}", row.header));
                        }
                    }
                    Err(why)
                        if why
                            .to_string()
                            .to_lowercase()
                            .replace('"', "`")
                            .contains(&format!("`{}`", foreign.to_lowercase())) =>
                    {
                        refused += 1;
                        last_refused = Some(text);
                    }
                    Err(_) if keeps_words => {}
                    Err(why) => _ = wrong.insert(format!("{} = {text}: {why}", row.header)),
                }
            }
            // A question of an earlier release with the same wording must not take it instead.
            if let Some(text) = last_refused
                && apply_answers(&facts, &serde_json::json!({ "answers": { &row.question: text } })).is_ok()
            {
                wrong.insert(format!("`answer` takes {text} for: {}", row.question));
            }
        }
    }
    assert!(wrong.is_empty() && refused > rounds(2000, 80), "{refused}: {wrong:#?}");
}
