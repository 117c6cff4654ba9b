//! The questions of earlier releases: one line of text for the services, and recommended answers that fit together.

use dsbench::brief::{self, Brief, Edit, NoteSource};
use dsbench::findings::{Finding, Severity, check_brief};

use dsbench::questions::{Given, Known, Route, Step, Walk, answer, find, skeleton};
use dsbench::templates::PRESETS;

use crate::support::sweep::sample;

/// Labels of the options for the first question.
const PURPOSES: [&str; 4] = ["Web or mobile app", "Orders or payments", "Event processing", "Internal platform"];

fn new_brief() -> Brief {
    brief::read(&skeleton("early_design", "")).expect("the skeleton reads")
}

/// Takes the recommended answer of every open question, except where `other` has one.
fn walk(brief: Brief, other: &dyn Fn(&Step) -> Option<Given>) -> (Brief, Vec<String>) {
    let (brief, asked) = walk_on("quick", brief, other);
    assert!(asked.len() <= 12, "more than twelve questions: {asked:?}");
    (brief, asked)
}

pub fn with_recommendations(parts: &str) -> Brief {
    walk(new_brief(), &on("Q50", Given::Other(parts.into()))).0
}

/// Like `walk`, on any path.
fn walk_on(path: &str, mut brief: Brief, other: &dyn Fn(&Step) -> Option<Given>) -> (Brief, Vec<String>) {
    let (mut memory, mut asked) = (Walk::default(), Vec::new());
    loop {
        let known = Known::new(&brief);
        let route = Route::new(&known, &memory, path).expect("a route");
        let Some(step) = route.next().cloned() else { return (brief, asked) };
        let given = other(&step).unwrap_or_else(|| Given::labels(step.recommended(&known)));
        let done = answer(&known, &memory, &step, &given).unwrap_or_else(|e| panic!("{}: {e:?}", step.key()));
        let mut next = brief.clone();
        brief::apply(&mut next, &done.edits).unwrap_or_else(|e| panic!("{}: {e:?}", step.key()));
        memory.remember(&step.key(), done.record);
        asked.push(step.question.id.to_owned());
        assert!(asked.len() <= 200, "the questions do not end: {asked:?}");
        brief = next;
    }
}

/// Errors of the design, without the gaps of its review.
fn errors(brief: &Brief) -> Vec<String> {
    contradictions(brief, |f| !f.rule.absence && f.rule.id != "MET-02")
}

/// Errors of some rules.
fn contradictions(brief: &Brief, counts: fn(&Finding) -> bool) -> Vec<String> {
    let report = check_brief(brief, None);
    let errors = report.open.iter().filter(|f| f.severity == Severity::Error && counts(f));
    errors.map(|f| format!("{}: {}", f.key(), f.text)).collect()
}

fn on(id: &'static str, given: Given) -> impl Fn(&Step) -> Option<Given> {
    move |step| (step.question.id == id).then(|| given.clone())
}

#[test]
fn recommended_answers_do_not_contradict_each_other() {
    for purpose in PURPOSES {
        let (brief, asked) = walk(new_brief(), &on("Q49", Given::labels(&[purpose])));
        assert!(asked.len() >= 10, "{purpose}: {asked:?}");
        assert_eq!(errors(&brief), Vec::<String>::new(), "{purpose}");

        let head = brief.brief.as_ref().expect("a head");
        assert_eq!((head.purpose.as_deref(), head.title.as_deref()), (Some(purpose), Some(purpose)));
    }
}

#[test]
fn recommended_answers_of_the_full_path_fit_together() {
    for purpose in PURPOSES {
        let (brief, _) = walk(new_brief(), &on("Q49", Given::labels(&[purpose])));
        let (brief, asked) = walk_on("full", brief, &|_| None);
        assert!(asked.len() > 10, "{purpose}: {asked:?}");
        let found = contradictions(&brief, |f| !f.rule.absence && f.rule.id != "MET-02");
        assert_eq!(found, Vec::<String>::new(), "{purpose}");
    }
}

#[test]
fn recommended_answers_fit_the_services_that_were_typed() {
    let mut unexpected = Vec::new();
    let lines = [
        "web -> orders -> payments, postgres",
        "web -> orders, search -> elasticsearch; orders -> postgres, redis",
        "web, admin -> api -> db",
        "shop -> kafka -> mail, stats -> clickhouse; shop -> db",
        "api",
        "web -> redis",
        "web -> sessions -> memcached",
        "events -> clickhouse",
        "search -> elasticsearch",
        "cart -> cassandra",
        "sdk -> flags -> etcd",
        "ingest -> kafka -> writer -> clickhouse",
        "web -> booking -> payments, postgres; booking -> redis",
        "api -> mongo",
        "api -> dynamodb, s3",
        "a -> b -> c -> d -> e -> db",
    ];
    for text in sample(lines, 2) {
        for purpose in PURPOSES {
            let (brief, _) = walk(new_brief(), &|step| match step.question.id {
                "Q49" => Some(Given::labels(&[purpose])),
                "Q50" => Some(Given::Other(text.into())),
                _ => None,
            });
            let found = errors(&brief);
            // By default these products do not keep the promise that fits the purpose, and the guide says so.
            let cannot = text == "web -> redis"
                || text.contains("dynamodb")
                || text.contains("cassandra") && PURPOSES[1..].contains(&purpose);
            if !cannot && !found.is_empty() {
                unexpected.push(format!("{purpose}: {text}: {found:?}"));
            }
            assert!(text != "web -> redis" || found.iter().any(|f| f.starts_with("FLV-02")), "{purpose}: {found:?}");
        }
    }
    assert!(unexpected.is_empty(), "{unexpected:#?}");
}

#[test]
fn recommended_answers_add_no_error_to_a_preset() {
    for preset in PRESETS {
        let before = brief::read(preset.text).expect("the preset reads");
        let published = contradictions(&before, |f| !f.rule.absence && f.rule.id != "MET-02");
        let (after, _) = walk(before, &|_| None);
        let mut found = contradictions(&after, |f| !f.rule.absence && f.rule.id != "MET-02");
        found.retain(|error| !published.contains(error));
        assert_eq!(found, Vec::<String>::new(), "{}", preset.name);
    }
}

/// Answers a question of a brief, without memory of the answers before.
fn say(brief: &Brief, id: &str, given: &Given) -> Brief {
    let known = Known::new(brief);
    let question = find(id).expect("a question");
    let step = dsbench::questions::flow::steps_of(&known, &Walk::default(), question, "quick").remove(0);
    let done = answer(&known, &Walk::default(), &step, given).unwrap_or_else(|e| panic!("{id}: {e:?}"));
    let mut next = brief.clone();
    brief::apply(&mut next, &done.edits).unwrap_or_else(|e| panic!("{id}: {e:?}"));
    next
}

fn services(brief: &Brief, text: &str) -> Brief {
    say(brief, "Q50", &Given::Other(text.into()))
}

fn names<'a>(ids: impl Iterator<Item = &'a brief::Id>) -> String {
    let mut ids: Vec<String> = ids.map(ToString::to_string).collect();
    ids.sort();
    ids.join(" ")
}

fn shape(brief: &Brief) -> [String; 4] {
    [names(brief.service.keys()), names(brief.call.keys()), names(brief.dataset.keys()), names(brief.queue.keys())]
}

#[test]
fn one_line_of_text_replaces_the_placeholders() {
    let brief = services(&new_brief(), "web -> orders -> payments, postgres");
    assert_eq!(shape(&brief), ["orders payments web", "orders-payments web-orders", "postgres", ""]);
    let value = |path: &str| brief.get(path).map(|v| v.to_string().replace('"', "")).unwrap_or_default();
    for (path, want) in [
        ("workload.main.entry_service", "web"),
        ("workload.main.datasets", "[postgres]"),
        ("service.orders.datasets", "[postgres]"),
        ("service.web.datasets", "[]"),
        ("call.web-orders.operations", "[postgres.read, postgres.write]"),
        ("call.orders-payments.operations", ""),
        ("call.orders-payments.fallback", ""),
    ] {
        assert_eq!(value(path), want, "{path}");
    }
    let source = |path: &str| brief.notes.get(path).and_then(|n| n.source).map(NoteSource::word);
    assert_eq!(source("call.orders-payments.from"), Some("user"));

    let queued = services(&brief, "web -> orders -> kafka -> mail; orders -> postgres");
    assert_eq!(shape(&queued), ["mail orders web", "orders-mail web-orders", "postgres", "kafka"]);
}

#[test]
fn another_text_changes_names_and_keeps_what_was_answered() {
    let (first, _) = walk(new_brief(), &on("Q50", Given::Other("web -> orders -> payments, postgres".into())));
    let renamed = services(&first, "shop -> orders -> billing, postgres");
    assert_eq!(shape(&renamed), ["billing orders shop", "orders-billing shop-orders", "postgres", ""]);
    assert_eq!(renamed.get("call.orders-billing.timeout"), first.get("call.orders-payments.timeout"));
    let fewer = services(&renamed, "shop -> orders -> postgres");
    assert_eq!(shape(&fewer), ["orders shop", "shop-orders", "postgres", ""]);
    assert!(!fewer.notes.keys().any(|of| of.contains("billing")));
    let more = services(&fewer, "shop -> orders -> mail, postgres");
    assert_eq!(errors(&more), Vec::<String>::new());
    // A renamed service keeps its stated values.
    let mut stated = renamed.clone();
    brief::apply(&mut stated, &[Edit::set("service.billing.capacity", "500/s")]).expect("applies");
    assert_eq!(shape(&services(&stated, "shop -> orders -> postgres"))[0], "billing orders shop");
}

#[test]
fn a_service_that_is_added_gets_no_placement_from_the_others() {
    let (first, _) = walk(new_brief(), &on("Q50", Given::Other("web -> orders -> postgres".into())));
    assert!(first.has("service.web.placement"));
    let more = services(&first, "web -> orders -> mail, postgres");
    assert_eq!(["mail", "orders"].map(|id| more.has(&format!("service.{id}.placement"))), [false, true]);
}

#[test]
fn recommended_quorum_reads_are_not_promised_during_a_partition() {
    let (brief, _) = walk(new_brief(), &on("Q50", Given::Other("api -> cassandra".into())));
    assert_eq!(brief.get("dataset.cassandra.operation.read.under_partition"), Some("fail".into()));
}

#[test]
fn the_fix_for_an_overload_also_survives_the_loss_of_a_zone() {
    let (mut brief, _) = walk(new_brief(), &|_| None);
    let overload = [Edit::set("workload.main.rate_peak", "800/s"), Edit::set("service.api.capacity", "700/s")];
    brief::apply(&mut brief, &overload).expect("applies");
    let about_capacity = |brief: &Brief| -> Vec<Finding> {
        check_brief(brief, None).open.into_iter().filter(|f| ["OVL-02", "PRT-09"].contains(&f.rule.id)).collect()
    };
    let found = about_capacity(&brief);
    assert_eq!(found.iter().map(|f| f.rule.id).collect::<Vec<_>>(), ["OVL-02"], "one finding for one fix");
    brief::apply(&mut brief, &found[0].fixes[0].edits).expect("applies");
    // Two of three zones carry 800/s at 90%.
    assert_eq!(brief.get("service.api.capacity"), Some("1334/s".into()));
    assert_eq!(about_capacity(&brief), []);
    brief::apply(&mut brief, &[Edit::set("service.api.capacity", "1300/s")]).expect("applies");
    assert_eq!(about_capacity(&brief).iter().map(|f| f.rule.id).collect::<Vec<_>>(), ["PRT-09"]);
}

#[test]
fn the_availability_of_a_service_behind_a_queue_is_not_asked_for() {
    let (brief, _) = walk(new_brief(), &on("Q50", Given::Other("web -> api -> postgres; api -> kafka -> mail".into())));
    let optional = dsbench::questions::facts::Missing::optional(&dsbench::session::analysis::of(&brief, None));
    assert!(optional.contains(&"service.api.availability".to_owned()), "{optional:?}");
    assert!(!optional.contains(&"service.mail.availability".to_owned()), "{optional:?}");
}

#[test]
fn losses_are_combined_and_lead_to_their_failure() {
    use crate::support::app::{app_with, press, shown};
    let mut app = app_with(dsbench::templates::DEMO);
    press(&mut app, "<f1>Lj");
    assert!(shown(&mut app, 80, 24).contains("orders keeps 2 of 3 replicas"));
    press(&mut app, "<space>j");
    let screen = shown(&mut app, 80, 24);
    assert!(
        screen.contains("Without zone home/b, zone home/c") && screen.contains("reads and writes of orders stop"),
        "{screen}"
    );
    press(&mut app, "<cr>");
    assert_eq!(app.session.outline.row().unwrap().path, "failure.zone.stance");
}
