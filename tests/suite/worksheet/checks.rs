//! A check in its scenarios, and in each command that knows promises.

use super::*;
use crate::support::app::{app_with, press, shown};

#[test]
fn a_check_is_calculated_at_the_peak_in_each_failure_after_growth_and_in_own_scenarios() {
    let report = checked(&folder(PAYMENTS));
    let (threads, mail) = (&report["checks"][0], &report["checks"][1]);
    assert_eq!(
        results(threads),
        [
            ("peak", 117.0, 200.0),
            ("failure.zone", 117.0, 100.0),
            ("growth", 140.4, 200.0),
            ("scenario.slow", 507.0, 200.0),
            ("scenario.sale", 234.0, 100.0)
        ]
    );
    assert_eq!((&threads["state"], &threads["worst"]), (&"broken".into(), &"scenario.slow".into()));
    assert!((threads["reached_at"].as_f64().unwrap() - 200.0 / 507.0).abs() < 1e-5);
    assert_eq!(results(mail), [("peak", 54.0, 75.0), ("growth", 64.8, 75.0), ("scenario.sale", 108.0, 75.0)]);
    assert_eq!(mail["state"], "kept");
    assert_eq!(
        findings(&report),
        ["LIM-01/check.threads error", "LIM-01/check.mail info", "LIM-02/service.connector+scenario.sale info"]
    );
}

#[test]
fn a_broken_check_has_its_line_in_every_format() {
    let folder = folder(PAYMENTS);
    let line = 1 + PAYMENTS.lines().position(|line| line.starts_with("test = \"busy")).unwrap();
    for (format, place) in [
        ("text", format!("{FILE}:{line}:")),
        ("github", format!("line={line}")),
        ("sarif", format!("\"startLine\": {line}")),
    ] {
        let out = folder.run(&["check", FILE, "--design", "--format", format]).no();
        assert_has(&out, &place);
        assert_has(&out, "= 507 threads, and the limit is 4 x 50 threads = 200 threads");
    }
}

#[test]
fn uneven_sites_lose_the_share_of_the_larger_one() {
    let brief = r#"schema = 7
        region = { east.zones = ["a", "b"], west.zones = ["a"] }
        workload.web = { entry_service = "api", rate_peak = "100/s" }
        service.api.sites = [{ place = "west", replicas = 3 }, { place = "east", replicas = 9 }]
        failure.region = { mode = "region_loss", stance = "tolerate_degraded" }
        check.load.test = "web.rate <= api.instances x 25/s"
    "#;
    let check = &checked(&folder(brief))["checks"][0];
    assert_eq!(results(check), [("peak", 100.0, 300.0), ("failure.region", 100.0, 75.0)]);
    assert_has(check["because"].as_str().unwrap(), "east");

    // Without zones, the loss of a region would reach no instance.
    let report =
        checked(&folder(&brief.replace(r#".zones = ["a", "b"]"#, " = {}").replace(r#".zones = ["a"]"#, " = {}")));
    assert_eq!(
        report["checks"][0]["because"],
        "`api.instances` has no value without `region.west.zone` and `region.east.zone`"
    );
    assert!(report["promises"].as_array().unwrap().iter().all(|promise| promise["state"] == "open"), "{report:#}");
}

#[test]
fn instances_in_regions_without_zones_are_not_taken_to_survive() {
    for (regions, placement) in
        [("a = {}, b = {}", "'a/*', 'b/*'"), ("a.zones = ['x'], b = {}", "'a/*', 'b/*'"), ("a = {}, b = {}", "'*/*'")]
    {
        let brief = format!(
            "schema = 7
            region = {{ {regions} }}
            service.api = {{ replicas = 6, placement = [{placement}] }}
            failure.region = {{ mode = 'region_loss', stance = 'tolerate_degraded' }}
            check.left.test = '5 <= api.instances'"
        );
        assert_eq!(checked(&folder(&brief))["checks"][0]["state"], "open", "{brief}");
    }
}

#[test]
fn the_names_of_stores_calls_and_other_checks_have_their_values() {
    let brief = r#"schema = 7
        region.eu.zones = ["a", "b", "c"]
        workload.web = { entry_service = "api", rate_peak = "100/s", rate_avg = "40/s" }
        service.api = { replicas = 6, placement = ["eu/*"] }
        call.api-db = { from = "api", to = "db", per_request = 3, timeout = "2s" }
        dataset.db.replication = { n = 3, placement = ["eu/a", "eu/a", "eu/b"] }
        failure.zone = { mode = "zone_loss", stance = "tolerate_degraded" }
        scenario.double.load = 2
        check.waiting.test = "db.load x call.api-db.timeout <= db.nodes x 1000"
        check.half.test = "waiting.use <= 50% x web.mean_rate / (40/s)"
    "#;
    let report = checked(&folder(brief));
    let expected = [("peak", 600.0, 3000.0), ("failure.zone", 600.0, 1000.0), ("scenario.double", 1200.0, 3000.0)];
    assert_eq!(results(&report["checks"][0]), expected);
    let expected = [("peak", 0.2, 0.5), ("failure.zone", 0.6, 0.5), ("scenario.double", 0.4, 1.0)];
    assert_eq!(results(&report["checks"][1]), expected);
}

#[test]
fn a_name_without_a_value_leaves_the_check_open_and_takes_no_default() {
    for (stated, new, because) in [
        (
            "replicas = 4\nplacement = [\"eu/*\"]\ninstance_capacity = \"50/s\"",
            "",
            "`connector.instances` has no value without `service.connector.replicas`",
        ),
        ("\"50 threads\"", "\"?\"", "`pool` has no value"),
    ] {
        let check = &checked(&folder(&PAYMENTS.replace(stated, new)))["checks"][0];
        assert_eq!((&check["state"], &check["because"]), (&"open".into(), &because.into()));
    }
}

#[test]
fn without_a_placement_a_lost_zone_can_break_a_check_but_not_keep_it() {
    let brief = PAYMENTS.replace("placement = [\"eu/*\"]\n", "").replace("\"8 s\"", "\"1.6 s\"");
    assert_eq!(checked(&folder(&brief))["checks"][0]["state"], "broken");
    assert_eq!(checked(&folder(&brief.replace("50 threads", "90 threads")))["checks"][0]["state"], "open");
}

#[test]
fn an_overload_multiplies_the_peak_and_without_its_size_leaves_open_only_the_checks_on_a_rate() {
    let brief = r#"schema = 7
        workload.web.rate_peak = "1000/s"
        failure.spike = { mode = "overload", stance = "tolerate_degraded" }
        check.rate.test = "web.rate <= 1100/s"
        check.time.test = "1 s <= 2 s"
    "#;
    let report = checked(&folder(brief));
    assert_eq!(report["checks"][0]["because"], "`web.rate` has no value without `failure.spike.magnitude`");
    assert_eq!(report["checks"][1]["state"], "kept");
    let report = checked(&folder(&brief.replace("mode =", "magnitude = 3, mode =")));
    assert_eq!(results(&report["checks"][0])[1], ("failure.spike", 3000.0, 1100.0));
}

#[test]
fn the_outage_of_a_cache_passes_its_load_to_the_store() {
    for call in ["", "call.api-hot = { from = 'api', to = 'cache.hot' }"] {
        let brief = format!(
            r#"schema = 7
            workload.web = {{ entry_service = "api", rate_peak = "1000/s", mix.read = 1.0 }}
            service.api.datasets = ["db"]
            dataset = {{ db.product = "postgresql", hot.product = "redis" }}
            cache.hot = {{ on = "api", store = "db", hit_ratio = "90%" }}
            failure.cold = {{ mode = "dep_down", scope = ["dataset.hot"], stance = "tolerate_degraded" }}
            check.reads.test = "db.load <= 500/s"
            {call}"#
        );
        let report = checked(&folder(&brief));
        assert_eq!(results(&report["checks"][0]), [("peak", 100.0, 500.0), ("failure.cold", 1000.0, 500.0)], "{call}");
    }
}

#[test]
fn only_a_check_on_a_peak_rate_is_said_to_be_at_the_peak() {
    for (need, words) in [
        (
            "web.mean_rate",
            "at the mean rate, it needs 40/s, and the limit is 20/s (200%); it holds up to 50% of the mean rate",
        ),
        ("workload.web.rate_avg", "at the mean rate, it needs 40/s"),
        ("web.rate - web.mean_rate", "at the peak, it needs 100/s - 40/s"),
        ("30/s", "c: it needs 30/s"),
    ] {
        let brief = format!(
            "schema = 7\nworkload.web = {{ rate_peak = '100/s', rate_avg = '40/s' }}\ncheck.c.test = '{need} <= 20/s'"
        );
        assert_has(&folder(&brief).run(&["check", FILE, "--design"]).no(), words);
    }
}

#[test]
fn the_first_built_in_limit_is_not_said_to_come_before_a_check() {
    let out = folder(PAYMENTS).run(&["check", FILE, "--design"]).no();
    assert_has(&out, "This does not count the brief's own limits.");
}

#[test]
fn a_change_wins_over_the_brief_and_a_scenario_over_a_change() {
    let brief = PAYMENTS.replace("{ pool = \"300 threads\" }", "{ pool = \"300 threads\", authorise = \"0.55 s\" }");
    let report = checked(&folder(&brief));
    let changed = results(&report["variants"][0]["checks"][0]);
    assert_eq!((changed[0], changed[3]), (("peak", 60.0, 1200.0), ("scenario.slow", 507.0, 1200.0)));
    assert_eq!(report["variants"][1]["option"], "More instances");
    assert_eq!(results(&report["variants"][1]["checks"][0])[1], ("failure.zone", 117.0, 300.0));
}

#[test]
fn changes_that_are_not_enough_give_a_warning_and_one_risk() {
    let folder = folder(&PAYMENTS.replace("300 threads", "100 threads"));
    assert!(findings(&checked(&folder)).contains(&"LIM-03/check.threads warn".to_owned()));
    assert_has(&folder.run(&["check", FILE, "--design"]).no(), "LIM-03");
    folder.run(&["export", FILE]).ok();
    let document = folder.read("docs/pay.md");
    assert_eq!(document.matches("\"Threads for provider calls\" exceeds").count(), 1, "{document}");
    assert_has(&document, "the stated changes are not enough (127%)");
}

#[test]
fn a_set_of_a_value_moves_the_fields_that_use_it_and_the_built_in_limits() {
    let brief = format!("{PAYMENTS}[scenario.merchant]\nset = {{ daily = \"daily x 4\" }}\n");
    let report = checked(&folder(&brief));
    assert_eq!(results(&report["checks"][1]).last(), Some(&("scenario.merchant", 216.0, 75.0)));
    assert!(findings(&report).contains(&"LIM-02/service.connector+scenario.merchant error".to_owned()));
}

#[test]
fn a_scenario_that_is_milder_than_a_tolerated_failure_is_no_worst_case() {
    let brief = r#"schema = 7
        region.eu.zones = ["a", "b", "c"]
        failure.zone = { mode = "zone_loss", stance = "tolerate_degraded" }
        workload.web = { entry_service = "api", rate_peak = "1000/s" }
        service.api = {}
        service.writer = { replicas = 12, placement = ["eu/*"], instance_capacity = "100/s" }
        queue.events = { producer = "api", consumer = "writer" }
        scenario.mild.load = 1.1
        scenario.high.load = 2
    "#;
    let limits = checked(&folder(brief))["limits"].as_array().unwrap().clone();
    let of_writer = limits.iter().filter(|limit| limit["entity"] == "service.writer");
    assert_eq!(of_writer.map(|limit| &limit["scenario"]).collect::<Vec<_>>(), ["scenario.high"]);
}

#[test]
fn the_document_has_the_worst_scenario_the_changes_and_the_options() {
    let folder = folder(PAYMENTS);
    folder.run(&["export", FILE]).ok();
    let document = folder.read("docs/pay.md");
    assert_has(
        &document,
        "| Threads for provider calls | 507 threads | 200 threads \
         | **254% if the provider takes 8 s**; not required: 234% during a sale without a zone (risk 1) \
         | 39.4% of the peak | 42%: 507 threads of 1,200 threads \
         | 60/s x (8 s + 90% x 0.5 s) = 507 threads; 4 x 50 threads = 200 threads.",
    );
    assert_has(&document, "| Limit | As stated | More instances |");
    assert_has(&document, "*Fix:* Give the connector 300 threads.");
    assert_has(&document, "| Give the connector 300 threads | Risk 1 |");
    assert_has(&folder.read("docs/pay/record.md"), "`= daily / 1 day x 3`");
}

#[test]
fn a_check_holds_in_each_phase_of_a_change() {
    let brief = r#"schema = 7
        workload.web = { entry_service = "api", rate_peak = "100/s" }
        service.api.replicas = 6
        check.load.test = "web.rate <= api.instances x 25/s"
        phase.drain.set = { "service.api.replicas" = 3 }
        phase.refill.set = { "service.api.replicas" = 8 }
    "#;
    let report = checked(&folder(brief));
    assert_eq!(report["checks"][0]["state"], "broken");
    assert_has(&folder(brief).run(&["check", FILE, "--design"]).no(), "in phase drain");
}

#[test]
fn a_check_or_a_figure_about_a_removed_part_counts_until_that_part_is_gone() {
    let brief = r#"schema = 7
        service.api = {}
        dataset.old = { size = "2 TB", removed = "cleanup" }
        check.copy.test = "dataset.old.size / (50 MB/s) <= 5 h"
        phase.copy.exit_gate = "All {= dataset.old.size} are copied"
        phase.cleanup = {}
    "#;
    let report = checked(&folder(brief));
    assert_eq!(findings(&report), ["LIM-01/check.copy error"]);
    assert_eq!(report["changes"][0]["phases"][0]["gate"], "All 2 TB are copied");
}

#[test]
fn a_waiver_accepts_the_finding_and_leaves_the_promise_broken() {
    let brief = r#"schema = 7
        check.job.test = "3 h <= 2 h"
        [[waiver]]
        finding = "LIM-01/check.job"
        justification = "The window is extended in March, and no one waits for the job."
        approver = "Platform"
        granted = 2026-11-01
        expires = 2027-01-31
    "#;
    let (brief, today) = (dsbench::api::read(brief).unwrap(), crate::support::checked::today());
    let report = dsbench::api::check(&brief, today);
    assert_eq!((report.open.iter().filter(|finding| finding.rule.id == "LIM-01").count(), report.waived.len()), (0, 1));
    assert_eq!(dsbench::api::promises(&brief, today)[0].state, dsbench::api::PromiseState::Broken);
}

#[test]
fn diff_and_explore_know_values_and_checks() {
    let folder = folder(PAYMENTS);
    folder.write("new.brief.toml", &PAYMENTS.replace("\"50 threads\"", "\"150 threads\""));
    let diff = folder.run(&["diff", FILE, "new.brief.toml"]).out;
    assert_has(&diff, "values.pool");
    assert_has(&diff, "LIM-01");
    let found = folder.run(&["explore", FILE, "--vary", "pool=50..200:50", "--goal", "threads <= 100%"]).ok();
    assert_has(&found, "150 threads");
}

#[test]
fn the_lab_varies_a_value_of_the_tightest_check() {
    let mut app = app_with(PAYMENTS);
    press(&mut app, "<f8>");
    assert_eq!(app.session.lab_figure().unwrap().key(), "D61/check.threads");
    app.session.lab.cursor = app.session.lab.knobs.iter().position(|knob| knob.path == "values.pool").unwrap();
    press(&mut app, "l");
    let moved = app.session.lab.outcome.clone().unwrap().unwrap();
    assert!(moved.numbers.iter().any(|number| number.key == "D61/check.threads"), "{}", shown(&mut app, 80, 24));
}

#[test]
fn calc_takes_a_formula_a_test_or_a_claim() {
    assert_eq!(Sandbox::new().run(&["calc", "150/s x 12 s"]).ok(), "150/s x 12 s = 1,800\n");
    let folder = folder(PAYMENTS);
    assert_eq!(folder.run(&["calc", "threads.limit @zone @changed"]).ok(), "2 x 300 threads = 600 threads\n");
    assert_has(&folder.run(&["calc", "busy ≤ 100"]).no(), "fails (117%)");
    assert_has(&folder.run(&["calc", "{holds threads}"]).no(), "is false");
    assert_has(&folder.run(&["calc", "qourum"]).wrong(), "did you mean `quorum`?");
}

#[test]
fn a_range_of_a_value_takes_its_unit_but_not_its_factor_and_the_nearest_value_wins() {
    let folder = folder("schema = 7\nvalues.budget = \"$700k/month\"\ncheck.bill.test = \"$0.85M/month <= budget\"\n");
    for range in ["700000..1000000:100000", "700k..1M:100k", "$0.7M/month..$1M/month:100k", "1M,900k,700k"] {
        let vary = format!("budget={range}");
        let found = folder.run(&["explore", FILE, "--vary", &vary, "--goal", "bill <= 100%"]).ok();
        assert_eq!(found.matches("700").count(), 1 + usize::from(found.contains("->")), "{found}");
        assert_has(found.trim_end().rsplit("mallest").next().unwrap(), "$900,000/month");
    }
    assert_has(&folder.run(&["explore", FILE, "--vary", "budget=1s..2s"]).wrong(), "units that fit together");
}

#[test]
fn the_rounding_of_a_field_does_not_decide_a_check() {
    let brief = r#"schema = 7
        values.daily = "2M"
        workload.web = { rate_peak = "= daily / 1 day x 2", growth = "50%/y" }
        check.quota.test = "web.rate <= 6M/day"
    "#;
    let check = &checked(&folder(brief))["checks"][0];
    assert_eq!((&check["state"], &check["results"][1]["use"]), (&"kept".into(), &1.0.into()));
}

#[test]
fn an_agent_states_a_check_and_reads_its_result() {
    let folder = folder(PAYMENTS);
    let reply = |tool: &str, arguments: &str| {
        crate::server::reply(&folder, tool, &format!(r#"{{"brief": "{FILE}", {arguments}}}"#)).to_string()
    };
    reply(
        "set",
        r#""source": "agent", "values": {"values": {"window": "2 h"}, "check.job": {"test": "pool x 3 min <= window"}}"#,
    );
    assert_has(&folder.read(FILE), "# of one instance");
    for (tool, arguments) in [("check", r#""scope": "design""#), ("derive", r#""only": ["limits"]"#)] {
        assert_has(&reply(tool, arguments), "job (check.job): 125%; needs 50 threads x 3 min = 2.5 h, has 2 h");
    }
    assert_has(&reply("calc", r#""formula": "job.use @changed""#), "750%");
}

#[test]
fn the_outline_edits_a_value_and_a_formula() {
    let mut app = app_with(PAYMENTS);
    for (path, typed) in [("values.daily", " / 2"), ("workload.payments.rate_peak", " / 3")] {
        press(&mut app, &format!("<f6>/{path}<enter><enter><end>{typed}<enter><esc>"));
    }
    let brief = app.session.doc.brief().clone();
    assert_eq!(brief.get("workload.payments.rate_peak"), Some("10/s".into()), "{}", shown(&mut app, 80, 24));
}

#[test]
fn a_failure_that_takes_a_check_over_its_limit_is_not_tolerated() {
    let threads = "c.rate x 2 s <= api.instances x";
    for (mode, stance, test, state) in [
        ("zone_loss", "tolerate_transparent", format!("{threads} 35"), "broken"),
        ("zone_loss", "tolerate_degraded", format!("{threads} 35"), "broken"),
        ("node_loss", "tolerate_transparent", format!("{threads} 35"), "broken"),
        ("region_loss", "tolerate_transparent", format!("{threads} 35"), "broken"),
        ("zone_loss", "tolerate_transparent", format!("{threads} 70"), "kept"),
        // The failure has no bearing on this miss.
        ("zone_loss", "tolerate_transparent", "$900/month <= $500/month".to_owned(), "kept"),
    ] {
        let folder = folder(&format!(
            "schema = 7\nregion.eu.zones = ['a', 'b']\nregion.us.zones = ['a', 'b']\n\
             workload.c = {{ entry_service = 'api', rate_peak = '60/s' }}\n\
             service.api = {{ replicas = 4, placement = ['eu/*', 'us/*'], instance_capacity = '100/s' }}\n\
             failure.loss = {{ mode = '{mode}', stance = '{stance}' }}\ncheck.own = {{ text = 'Pool', test = '{test}' }}\n"
        ));
        let report = checked(&folder);
        let promises = report["promises"].as_array().unwrap();
        let promise = promises.iter().find(|own| own["id"] == "survives/failure.loss").unwrap();
        assert_eq!(promise["state"], state, "{mode}, {test}: {promise}");
        folder.run(&["export", FILE]).ok();
        let document = folder.read("docs/pay.md");
        let goal = document.lines().find(|line| line.starts_with("| Survives")).unwrap();
        assert_eq!(
            goal.contains("**Broken**: \"Pool\" needs 120") && goal.contains("(risk 1)"),
            state == "broken",
            "{goal}"
        );
    }
}
