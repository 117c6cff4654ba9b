//! The document against the results that it is written from: its numbers, its verdict, its options, and what it does if the brief
//! changes.

use std::collections::BTreeSet;

use dsbench::brief::{self, Brief, Edit, Fraction, Rate, Span, apply};
use dsbench::decision::prose::{self, Number, Second};
use dsbench::decision::{Argument, Design};
use dsbench::export::{self, Overrides};
use dsbench::findings::required::required;
use dsbench::numbers::{Amount, Figure, System, derive_whole};
use dsbench::rules::{Severity, check_brief, keys};
use dsbench::templates::DEMO;

use crate::page::{EXPORTED, prose_of, sentences};
use crate::support::random::Dice;
use crate::support::sweep::sample;

fn read(text: &str) -> Brief {
    brief::read(text).unwrap_or_else(|p| panic!("{}", p[0]))
}

/// A brief after some edits.
fn changed(brief: &Brief, edits: &[Edit]) -> Brief {
    let mut after = brief.clone();
    apply(&mut after, edits).unwrap();
    after
}

/// Calls a function with everything that the document of a brief argues from.
fn argued<T>(brief: &Brief, of: impl FnOnce(&Argument<'_>) -> T) -> T {
    let world = System::new(brief);
    let figures = derive_whole(&world);
    let report = export::report(&world, &figures, None);
    let checked = export::searched(&world, &figures);
    let design = Design::new(&world, &figures, &report, &checked, None);
    of(&Argument::new(&design))
}

fn document(brief: &Brief) -> String {
    argued(brief, |argument| dsbench::decision::opening(argument, "x.brief.toml", "x/record.md"))
}

const UNITS: [&str; 10] = ["ms", "s", "min", "minutes", "minute", "h", "hours", "hour", "days", "day"];

/// The numbers with a unit in a sentence, as they are printed: "1.6 s", "270%", "2,400 calls/s".
fn measured(sentence: &str) -> Vec<String> {
    let words: Vec<&str> =
        sentence.split_whitespace().map(|w| w.trim_matches(|c: char| "(),.;:*".contains(c))).collect();
    let number = |w: &str| w.starts_with(|c: char| c.is_ascii_digit()) && !w.contains(char::is_alphabetic);
    let mut found = Vec::new();
    for (i, word) in words.iter().enumerate().filter(|(_, w)| number(w)) {
        let next = words.get(i + 1).copied().unwrap_or_default();
        if word.ends_with('%') {
            found.push((*word).to_owned());
        } else if UNITS.contains(&next) || next.ends_with("/s") {
            found.push(format!("{word} {next}"));
        } else if next == "million" {
            found.push(format!("{word} million {}", words.get(i + 2).copied().unwrap_or_default()));
        }
    }
    found
}

/// The values with units that a brief states, as the document prints them.
fn stated(text: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for value in text.split(['"', ' ', ',', '{', '}', '\n', '[', ']']) {
        if let Ok(span) = Span::parse(value) {
            found.extend([prose::stated_time(span).to_string(), prose::stated_time(span).cell().to_owned()]);
        }
        if let Ok(rate) = Rate::parse(value) {
            found.extend(["requests", "calls", "messages"].map(|what| prose::stated_rate(rate, what).to_string()));
        }
        if let Ok(share) = Fraction::parse(value) {
            found.insert(prose::stated_share(share).to_string());
        }
    }
    found
}

#[test]
fn every_calculated_number_stands_beside_another() {
    let mut alone = Vec::new();
    for e in EXPORTED.iter() {
        let stated = stated(&e.text);
        for line in prose_of(&e.document).lines().filter(|l| !l.starts_with(['|', '#'])) {
            for sentence in sentences(line) {
                let numbers = measured(&sentence);
                let calculated = numbers.iter().find(|n| !stated.contains(*n));
                // A value that stays is its own second number, and a turning point follows the value that it is about.
                let digits =
                    sentence.split_whitespace().filter(|w| w.starts_with(|c: char| c.is_ascii_digit())).count();
                if digits == 1
                    && calculated.is_some()
                    && !sentence.contains("stays at")
                    && !sentence.starts_with("If it is ")
                {
                    alone.push(format!("{}: {sentence}", e.name));
                }
            }
        }
    }
    assert!(alone.is_empty(), "{}", alone.join("\n"));
}

/// Every number that `derive` shows, in the words of the document.
fn derived(figures: &[Figure]) -> BTreeSet<String> {
    let rates = |x: f64| ["requests", "calls", "writes", "reads", "messages"].map(|what| prose::rate(x, what));
    let mut all: Vec<Number> = Vec::new();
    for amount in figures.iter().flat_map(|f| std::iter::once(&f.amount).chain(&f.target)) {
        match amount {
            Amount::Ms(ms) => all.push(prose::time(*ms)),
            Amount::PerSecond(x) => all.extend(rates(*x)),
            Amount::Availability { down, .. } => all.push(prose::time(down * 30.0 * 86_400_000.0)),
            other => all.extend(other.number().into_iter().flat_map(|x| rates(x).into_iter().chain([prose::time(x)]))),
        }
    }
    all.iter().flat_map(|number| [number.text().to_owned(), number.cell(number).to_owned()]).collect()
}

#[test]
fn times_and_rates_are_those_of_derive() {
    for e in sample(EXPORTED.iter(), 3) {
        let brief = read(&e.text);
        let known = argued(&brief, |argument| {
            let design = argument.design;
            let mut known = derived(design.figures);
            for s in design.world.services() {
                let held = s.load_peak().zip(design.number("D20", "budgeted", &s.at));
                known.extend(held.map(|(load, factor)| prose::rate(load * factor, "calls").text().to_owned()));
                known.extend(s.load_peak().map(|load| prose::rate(load, "requests").text().to_owned()));
                let zone_down = s.load_peak().zip(design.number("D19", "factor", &s.at));
                known.extend(zone_down.map(|(load, factor)| prose::rate(load * factor, "requests").text().to_owned()));
            }
            // The 1% of a canary burn a budget of 0.1% ten times too fast; the alert needs six times over six hours.
            known.insert(prose::time(6.0 * 3_600_000.0 * 6.0 / 10.0).text().to_owned());
            // The longest time of a call is rounded up.
            for ms in design.world.calls().filter_map(|call| design.number("D24", "worst", &call.at)) {
                let unit = if ms < 60_000.0 { 1.0 } else { 60_000.0 };
                let step = unit * 10_f64.powf((ms / unit).log10().floor() - 1.0);
                known.insert(prose::time((ms / step).ceil() * step).text().to_owned());
            }
            // A risk may quote the message of its finding.
            known.extend(design.report.open.iter().flat_map(|finding| stated(&finding.text)));
            // The delay before the second retry.
            for backoff in brief.call.iter().filter_map(|(_, c)| c.backoff.as_ref()) {
                let second = backoff.base.map(|base| prose::time(base.get() * backoff.factor.unwrap_or(2.0)));
                known.extend(second.map(|n| n.text().to_owned()));
            }
            // The effects of the fixes are numbers of the changed brief.
            for fix in &argument.fixes {
                let after = changed(&brief, &fix.edits);
                known.extend(derived(&derive_whole(&System::new(&after))));
                known.extend(fix.edits.iter().flat_map(|edit| stated(&edit.to_string())));
            }
            known
        });
        let (stated, record) = (stated(&e.text), &e.record);
        for line in prose_of(&e.document).lines().filter(|l| !l.starts_with(['#', '|'])) {
            // The times of a write from other regions are those of the plan, which has its own tests.
            let line = line.split_once(" ms from `").map_or(line.to_owned(), |(first, others)| {
                format!("{first} ms {}", others.split_once("`.").map_or("", |(_, rest)| rest))
            });
            for number in measured(&line).into_iter().filter(|n| !n.ends_with('%')) {
                let found = stated.contains(&number) || known.contains(&number) || record.contains(&number);
                assert!(found, "{}: nothing calculates {number}: {line}", e.name);
            }
        }
    }
}

#[test]
fn the_verdict_is_that_of_the_findings() {
    for e in sample(EXPORTED.iter(), 3) {
        let brief = read(&e.text);
        let page = document(&brief);
        let errors: Vec<&str> = check_brief(&brief, None)
            .open
            .iter()
            .filter(|f| f.severity == Severity::Error)
            .map(|f| f.rule.id)
            .collect();
        argued(&brief, |argument| {
            let violated = argument.design.checked.iter().any(|c| c.steps().is_some());
            let ready = page.contains("**Ready for review.") || page.contains("**Approved by");
            assert!(!ready || (errors.is_empty() && !violated), "{}: {errors:?}\n{page}", e.name);
            let headline = page.split("**").nth(1).unwrap();
            assert!(!headline.contains("answers") && !headline.contains("protection"), "{}: {headline}", e.name);
            let Some(lead) = argument.lead().filter(|lead| lead.blocks()) else { return };
            if lead.claims.is_empty() && lead.findings.iter().all(|f| f.rule.reports_missing()) {
                assert!(page.contains(&format!("**Gap for the review: {}.**", lead.words.headline)), "{page}");
            } else {
                assert_eq!(headline, format!("Not ready: {}.", lead.words.headline), "{}", e.name);
            }
            let known = lead.findings.iter().all(|f| errors.contains(&f.rule.id) || f.severity == Severity::Warn);
            assert!(known && (!lead.findings.is_empty() || !lead.claims.is_empty()), "{}: {errors:?}", e.name);
        });
    }
    // Without its error, the demo is ready, and an approval says by whom.
    let demo = read(DEMO);
    let fixed = changed(&demo, &[Edit::set("call.gateway-orders.attempts", 1)]);
    let ready = "**Ready for review. Largest risk: \"A card is charged twice for one order\".** No errors are open.";
    assert!(document(&fixed).contains(ready), "{}", document(&fixed));
    // A review also needs a change list, and objectives that can be checked.
    let changes: Vec<Edit> = fixed.change.keys().map(|id| Edit::unset(format!("change.{id}"))).collect();
    let latencies: Vec<Edit> = fixed.service.keys().map(|id| Edit::unset(format!("service.{id}.latency"))).collect();
    for edits in [changes, latencies] {
        let page = document(&changed(&fixed, &edits));
        assert!(page.contains("**Not ready"), "{page}");
    }
    let approval = toml::Table::from_iter([
        ("by".to_owned(), brief::Value::from("platform")),
        ("on".to_owned(), brief::Value::from("2026-10-01".parse::<toml::value::Datetime>().unwrap())),
    ]);
    let approved = changed(&fixed, &[Edit::set("brief.approval", approval.clone())]);
    assert!(document(&approved).contains("**Approved by platform on 2026-10-01."), "{}", document(&approved));
    let page = document(&changed(&demo, &[Edit::set("brief.approval", approval)]));
    assert!(page.contains("Approved on 2026-10-01, before this error."), "{page}");
}

#[test]
fn a_missing_answer_is_counted_and_named() {
    let demo = read(DEMO);
    let world = System::new(&demo);
    let open = |brief: &Brief| -> Vec<String> {
        required(&System::new(brief)).into_iter().filter(|r| !r.met).map(|r| r.path).collect()
    };
    assert!(open(&demo).is_empty(), "{:?}", open(&demo));
    let record = |brief: &Brief| {
        let world = System::new(brief);
        let figures = derive_whole(&world);
        let report = export::report(&world, &figures, None);
        export::markdown(&world, &figures, &report, "x.brief.toml", &Overrides::new()).unwrap()
    };
    let known = record(&demo).matches("not stated").count();
    let mut dice = Dice::new(11);
    let mut named = 0;
    for path in required(&world).into_iter().map(|r| r.path).filter(|path| demo.get(path).is_some()) {
        let mut after = demo.clone();
        if apply(&mut after, &[Edit::unset(path.clone())]).is_err() {
            continue;
        }
        let missing = open(&after);
        // A field that only counts beside another one is not asked for without it.
        if missing.is_empty() {
            continue;
        }
        // An export takes its time: some of them show that the document says so.
        if dice.one_in(6) {
            let page = document(&after);
            let count = format!("{} answer{} missing", missing.len(), if missing.len() == 1 { " is" } else { "s are" });
            assert!(page.contains(&count), "{path}: {missing:?}\n{page}");
            let said = record(&after).matches("not stated").count();
            assert!(said > known, "the record does not say that {path} is not stated");
            named += 1;
        }
    }
    assert!(named > 5, "only {named} documents");
}

#[test]
fn waivers_stand_where_they_apply() {
    for (finding, topic) in [
        ("RTY-02/call.gateway-orders+call.orders-payments", "**Timeouts and retries.**"),
        ("CON-18/dataset.orders", "**CAP stance.**"),
        ("QUO-05/dataset.orders", "**Replication and quorums.**"),
        ("SLO-05/slo.checkout-latency", "**Goals.**"),
        ("OVL-12/service.orders", "**Overload.**"),
        ("ROL-05/phase.canary", "**Phases.**"),
        ("CHG-04/dataset.orders", "## 5 Change list"),
        ("TXN-04/transaction.order-and-charge", "**Idempotency and transactions.**"),
    ] {
        let row = format!(
            "\n[[waiver]]\nfinding = \"{finding}\"\njustification = \"the load test of May has shown that it holds\"\n\
             approver = \"platform\"\ngranted = 2026-11-30\nexpires = 2027-01-31\n"
        );
        let brief = read(&format!("{DEMO}{row}"));
        let world = System::new(&brief);
        let figures = derive_whole(&world);
        let report = export::report(&world, &figures, None);
        let text = export::document(&world, &figures, &report, &[], "x.brief.toml", &Overrides::new(), "x.md").unwrap();
        let of_topic = text.split(topic).nth(1).unwrap_or_else(|| panic!("no {topic}"));
        let of_topic = of_topic.split("\n**").next().unwrap().split("\n## ").next().unwrap();
        assert!(of_topic.contains("Waived until 2027-01-31 by platform: "), "{finding}: {of_topic}");
        let why = "Reason: \"the load test of May has shown that it holds";
        assert!(of_topic.contains(why), "{finding}: {of_topic}");
        if finding.starts_with("RTY-02") {
            let risks = text.split("**Largest calculated risks**").nth(1).unwrap();
            assert!(risks.starts_with("\n\n1. **In an outage, retries overload `payments`.**"), "{risks}");
        }
    }
}

/// The words of each line in the order of the alphabet, and the lines too: what a text says, without its order.
fn unordered(text: &str) -> Vec<Vec<String>> {
    let words = |line: &str| {
        let mut words: Vec<String> =
            line.split_whitespace().map(|w| w.trim_matches(|c: char| ",.;:".contains(c)).to_lowercase()).collect();
        words.sort();
        words
    };
    let mut lines: Vec<Vec<String>> = prose_of(text).lines().map(words).collect();
    lines.sort();
    lines
}

#[test]
fn the_order_of_the_file_changes_no_statement() {
    for text in [DEMO, include_str!("../data/briefs/example.brief.toml")] {
        // The tables of the file from the last to the first; a table stays before its parts.
        let mut tables: Vec<(String, String)> = Vec::new();
        for part in text.split("\n[") {
            let name: String = part.trim_start_matches('[').split([']', '\n']).next().unwrap_or_default().into();
            let entity = name.split('.').take(2).collect::<Vec<_>>().join(".");
            match tables.last_mut() {
                Some((last, rows)) if *last == entity => *rows += &format!("\n[{part}"),
                Some(_) => tables.push((entity, format!("\n[{part}"))),
                None => tables.push((String::new(), part.to_owned())),
            }
        }
        let turned: String =
            tables[..1].iter().chain(tables[1..].iter().rev()).map(|(_, rows)| rows.as_str()).collect();
        assert_ne!(text, turned);
        let (before, after) = (document(&read(text)), document(&read(&turned)));
        assert_eq!(unordered(&before), unordered(&after), "{before}\n{after}");
    }
}

#[test]
fn options_are_assessed_as_check_does() {
    let mut seen = BTreeSet::new();
    for e in EXPORTED.iter() {
        let brief = read(&e.text);
        let before = keys(&System::new(&brief), &derive_whole(&System::new(&brief)), None);
        argued(&brief, |argument| {
            for (edits, assessment) in argument.options.assessed() {
                let after = changed(&brief, edits);
                let world = System::new(&after);
                let after = keys(&world, &derive_whole(&world), None);
                let new =
                    after.contradictions().filter(|k| !before.open.iter().any(|b| b.rule == k.rule && b.at == k.at));
                let errors: Vec<&str> = new.map(|k| k.rule.id).collect();
                let verdict = assessment.split([':', ',']).next().unwrap_or_default();
                match verdict {
                    "rejected" => assert!(!errors.is_empty(), "{}: {assessment} without an error", e.name),
                    "possible" | "no advantage" | "no calculated difference" | "insufficient" | "recommended" => {
                        assert!(errors.is_empty(), "{}: {assessment}, but {errors:?}", e.name);
                    }
                    _ => panic!("{}: {assessment}", e.name),
                }
                seen.insert(verdict.to_owned());
            }
        });
    }
    assert!(seen.contains("rejected") && seen.contains("possible"), "{seen:?}");
}

#[test]
fn a_change_of_the_brief_changes_the_lines_that_depend_on_it() {
    let demo = read(DEMO);
    let before = document(&demo);
    for (edit, places) in [
        (Edit::set("call.gateway-orders.attempts", 2), &["**Worst problem", "**Fixes.**"][..]),
        (Edit::set("risk.double-charge.mitigation", "a unique index"), &["- A card is charged twice"]),
        (Edit::set("service.orders.capacity", "3100/s"), &["**Fixes.**", "**Inputs to confirm.**"]),
        (Edit::set("brief.problem", "Customers pay twice."), &["**Problem.**"]),
    ] {
        // The chart of the simulation follows every capacity.
        let page = prose_of(&document(&changed(&demo, std::slice::from_ref(&edit))));
        let lines: Vec<&str> = page.lines().filter(|line| !before.lines().any(|old| old == *line)).collect();
        let unexpected: Vec<&&str> = lines.iter().filter(|l| !places.iter().any(|p| l.starts_with(p))).collect();
        assert!(!lines.is_empty() && unexpected.is_empty(), "{edit} changes {lines:#?}");
    }
}

#[test]
fn the_work_for_a_document_is_limited() {
    for e in sample(EXPORTED.iter(), 3) {
        argued(&read(&e.text), |argument| {
            let variants = argument.design.variants();
            assert!(variants <= 400, "{}: {variants} variants", e.name);
            for c in argument.design.checked {
                let states = c.found.as_ref().map_or(0, |(_, states)| *states);
                assert!(states <= 200_000, "{}: {states} states for {}", e.name, c.claim.id);
            }
        });
    }
}

#[test]
fn every_brief_in_the_repository_gives_a_document() {
    let rules = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/rules")).unwrap();
    let mut folders: Vec<_> = rules.flatten().map(|e| e.path()).collect();
    folders.sort();
    for folder in sample(folders, 24) {
        let brief = read(&std::fs::read_to_string(folder.join("fires.brief.toml")).unwrap());
        let page = document(&brief);
        let world = System::new(&brief);
        let figures = derive_whole(&world);
        let (report, checked) = (export::report(&world, &figures, None), export::searched(&world, &figures));
        let text =
            export::document(&world, &figures, &report, &checked, "x.brief.toml", &Overrides::new(), "x.md").unwrap();
        for paragraph in page.trim_end().split("\n\n").filter(|paragraph| !paragraph.starts_with('|')) {
            assert!(text.contains(paragraph), "{}: {paragraph}", folder.display());
        }
        for line in prose_of(&text).lines().filter(|l| !l.starts_with('|')) {
            let own: String = line.split(['"', '`']).step_by(2).collect::<Vec<_>>().join("x");
            for wrong in ["  ", "..", " .", " ,", "()", " = ", "~", "one replicas", "one calls"] {
                assert!(!own.contains(wrong), "{}: {wrong:?} in {line}", folder.display());
            }
        }
    }
}

#[test]
fn the_document_and_the_overview_lead_with_the_most_overloaded_service() {
    let capacity = |name: &str, rate: &str| {
        [Edit::set(format!("service.{name}.capacity"), rate), Edit::unset(format!("service.{name}.util_peak"))]
    };
    let brief = changed(&read(DEMO), &[capacity("gateway", "890/s"), capacity("orders", "300/s")].concat());
    let facts = dsbench::session::analysis::of(&brief, None);
    assert_eq!(facts.overview().first.as_ref().unwrap().key, "OVL-02/service.orders");
    let page = document(&brief);
    assert!(page.contains("**Not ready: the peak load overloads `orders`"), "{page}");
}

#[test]
fn an_option_that_the_product_lacks_says_so() {
    let redis = read(dsbench::templates::preset("redis-sentinel").unwrap().text);
    assert!(document(&redis).contains("Redis does not do this in its usual setup."), "{}", document(&redis));
    assert!(document(&redis).contains("Recommended: use a store that can acknowledge a write"));
    let postgres = document(&changed(&redis, &[Edit::set("dataset.sessions.product", "patroni")]));
    assert!(postgres.contains("Recommended: acknowledge a write") && !postgres.contains("usual setup"), "{postgres}");
}
