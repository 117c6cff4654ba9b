//! The overview and the start screen, driven by keys.

use dsbench::session::start::From;
use dsbench::session::{Effect, Screen};
use dsbench::templates::DEMO;

use crate::support::app::{EXAMPLE, app_with, fresh, press, shown};

/// `web` calls `a` and `b`, which both call `auth`.
fn diamond() -> String {
    let call = |(from, to)| format!("[call.{from}-{to}]\nfrom = \"{from}\"\nto = \"{to}\"\ntimeout = \"250ms\"\n");
    let calls = [("web", "a"), ("web", "b"), ("a", "auth"), ("b", "auth")].map(call).concat();
    format!(
        "schema = 1\n[workload.main]\nentry_service = \"web\"\nrate_peak = \"100/s\"\n\
         [service.auth]\n[service.web]\n[service.a]\n[service.b]\n{calls}"
    )
}

#[test]
fn the_table_of_services_names_a_second_caller() {
    let mut app = app_with(&diamond());
    press(&mut app, "<f1>o");
    let screen = shown(&mut app, 80, 24);
    assert!(screen.contains("also called by b") && screen.contains("worst case"), "{screen}");
}

#[test]
fn a_capacity_typed_on_the_overview_shows_the_overload() {
    let mut app = app_with(&diamond());
    press(&mut app, "<f1>o/auth<cr><cr>100/s<cr>");
    assert_eq!(app.session.screen, Screen::Overview);
    let stated = app.session.doc.brief().service.iter().filter(|(_, s)| s.capacity.is_some());
    assert_eq!(stated.map(|(id, _)| id.text()).collect::<Vec<_>>(), ["auth"]);
    assert!(shown(&mut app, 80, 24).contains("200%"));
    press(&mut app, "<cr>");
    assert_eq!(app.session.outline.row().unwrap().path, "service.auth.capacity");
}

#[test]
fn forty_services_scroll_in_both_orders() {
    let services: String = (10..50).map(|n| ["[service.s", &format!("{n}]\nutil_peak = 0.{n}\n")].concat()).collect();
    let mut app = app_with(&format!("schema = 1\n{services}"));
    for (keys, listed, hidden) in
        [("<f1>o", "s49", "s10"), ("jG", "s10", "s49"), ("o", "s10", "s49"), ("jG", "s49", "s10")]
    {
        press(&mut app, keys);
        let screen = shown(&mut app, 80, 24);
        let load = screen.split("Fix first").next().unwrap();
        assert!(load.contains(listed) && !load.contains(hidden), "{keys}: {screen}");
    }
}

#[test]
fn tab_skips_empty_panes_and_enter_opens_the_objective() {
    let mut app = app_with(DEMO);
    press(&mut app, "<f1><tab><tab>j<cr>");
    let second = app.session.doc.brief().slo.keys().nth(1).unwrap();
    assert_eq!(app.session.outline.row().unwrap().path, format!("slo.{second}.objective"));
}

#[test]
fn enter_chooses_no_row_that_the_filter_hides() {
    for list in ["", "L", "H", "a"] {
        let mut app = app_with(DEMO);
        press(&mut app, "<f1>f");
        let fixed = app.session.doc.version();
        press(&mut app, &format!("{list}/zqx<cr><cr>"));
        assert_eq!((app.session.screen, app.session.doc.version()), (Screen::Overview, fixed), "{list}");
    }
}

#[test]
fn the_start_screen_lists_presets_and_other_reasons_on_request() {
    let begun = |keys| {
        let mut app = fresh();
        app.session.screen = Screen::Start;
        press(&mut app, keys)
            .into_iter()
            .find_map(|e| if let Effect::Create { from, .. } = e { Some(from) } else { None })
    };
    assert_eq!(begun("jj<cr><cr>"), Some(From::Preset("dynamo-cart")));
    assert_eq!(begun("jjj<cr><cr>"), Some(From::Trigger("multi_region")));
    assert_eq!(begun("jj<cr><esc><cr>"), Some(From::Trigger("early_design")));
    assert_eq!(begun("/etcd<cr><cr>"), Some(From::Preset("etcd-raft-5")));
    assert_eq!(begun("/zqx<cr><cr>"), None);
}

#[test]
fn a_typed_line_is_not_replaced_by_an_example_after_esc() {
    let mut app = fresh();
    press(&mut app, "Library<esc><backspace><cr>");
    assert_eq!(app.session.doc.brief().brief.as_ref().unwrap().purpose.as_deref(), Some("Library"));
}

#[test]
fn the_capacity_that_a_service_needs_causes_no_finding() {
    for rate in [800, 900, 10_000] {
        let mut app = app_with(&format!(
            "schema = 1\n[workload.main]\nentry_service = \"web\"\nrate_peak = \"{rate}/s\"\n[service.web]\nplacement = [\"eu/*\"]\n\
             [region.eu.zone]\na = {{}}\nb = {{}}\nc = {{}}\n[failure.zone]\nmode = \"zone_loss\"\nstance = \"tolerate_transparent\"\n"
        ));
        let needs = app.session.facts.overview().services[0].needs.clone().unwrap();
        for (capacity, warns) in [(format!("{}/s", rate * 3 / 2), true), (needs, false)] {
            press(&mut app, &format!("<f1>g<tab>j{capacity}<cr>"));
            assert!(app.session.doc.brief().has("service.web.capacity"));
            assert_eq!(app.session.facts.keys.open.iter().any(|k| k.rule.id == "PRT-09"), warns, "{capacity}");
            press(&mut app, "z");
        }
    }
}

const ZONES: &str = "[region.eu.zone]\na = {}\nb = {}\nc = {}\n[failure.zone]\nmode = \"zone_loss\"\nstance = \"tolerate_transparent\"\n";

#[test]
fn uneven_zones_lose_more_and_one_key_adds_instances_to_all_services() {
    let service = |name| format!("[service.{name}]\nreplicas = 4\nutil_peak = 0.5\nplacement = [\"eu/*\"]\n");
    let mut app = app_with(&format!("schema = 1\n{ZONES}{}{}", service("a"), service("b")));
    let zone_down = |app: &dsbench::tui::app::App| app.session.facts.overview().services[0].zone_down.clone().unwrap();
    assert_eq!(zone_down(&app).text, "100%", "two of four instances are in one zone");
    press(&mut app, "<f3>/PRT-09<cr>gj");
    let offer = shown(&mut app, 200, 40);
    assert!(offer.contains("fix all 2") && offer.contains("replicas 4 to 6"), "{offer}");
    press(&mut app, "f");
    assert!(app.session.facts.keys.open.iter().all(|k| k.rule.id != "PRT-09"));
    assert_eq!(zone_down(&app).text, "51%");
}

#[test]
fn a_service_in_one_zone_is_marked() {
    let app = app_with(&format!("schema = 1\n{ZONES}[service.a]\nplacement = [\"eu/c\"]\n"));
    let zone_down = app.session.facts.overview().services[0].zone_down.clone().unwrap();
    assert_eq!((zone_down.text.as_str(), zone_down.missed), ("down", true));
}

#[test]
fn a_fix_shows_first_what_it_leaves_above_capacity() {
    // The budget of the inner call is too large to help, and the fix leaves a stated budget alone.
    let mut app = app_with(
        "schema = 1\nworkload.main = { entry_service = 'web', rate_peak = '100/s' }\n\
         service = { web = {}, api.capacity = '200/s', mail.capacity = '200/s' }\n\
         call.web-api = { from = 'web', to = 'api', attempts = 3 }\n\
         call.api-mail = { from = 'api', to = 'mail', attempts = 3, retry_budget = { kind = 'ratio', min_rate = '500/s' } }",
    );
    let left = "mail: worst-case load 900/s to 300/s; target 200/s missed";
    assert_eq!(app.session.facts.overview().effect[0].words(), left);
    press(&mut app, "<f3>");
    let screen = shown(&mut app, 80, 24);
    assert!(screen.contains("Still needed: a retry budget or more capacity for mail."), "{screen}");
    press(&mut app, "f");
    assert!(app.session.status.text.contains(left), "{}", app.session.status.text);
}

#[test]
fn advice_without_a_fix_is_not_offered_as_an_alternative() {
    let mut app = app_with(
        "schema = 1\n[service.a]\n[call.x]\nfrom = \"a\"\nto = \"b\"\n[service.b]\n[call.y]\nfrom = \"b\"\nto = \"a\"\n",
    );
    press(&mut app, "<f3>/RTY-12<cr>G");
    let screen = shown(&mut app, 80, 24);
    assert!(screen.contains("To do: remove one of the calls") && !screen.contains("Or: "), "{screen}");
}

#[test]
fn esc_leaves_a_value_that_is_asked_for_and_its_field_is_ready_the_next_time() {
    let mut app = app_with(&diamond());
    press(&mut app, "<f1>o/auth<cr><cr><esc>");
    assert_eq!(app.session.screen, Screen::Overview);
    press(&mut app, "<cr>500/s<cr>");
    assert_eq!(app.session.doc.brief().get("service.auth.capacity"), Some("500/s".into()));
}

#[test]
fn a_warning_on_stated_values_comes_before_a_missing_protection() {
    let app =
        app_with(&format!("schema = 1\n{ZONES}[dataset.d]\n[service.a]\nutil_peak = 0.8\nplacement = [\"eu/*\"]\n"));
    assert_eq!(app.session.facts.overview().first.as_ref().unwrap().rule, "PRT-09");
}

#[test]
fn the_lab_of_the_demo_lists_the_peak_rate_and_a_narrow_header_keeps_the_errors() {
    let mut app = app_with(DEMO);
    press(&mut app, "<f8>");
    assert!(shown(&mut app, 80, 24).contains("workload.checkout.rate_peak"));
    let mut app = app_with(EXAMPLE);
    press(&mut app, "<f1>");
    let narrow = shown(&mut app, 40, 12);
    assert!(
        narrow.lines().next().is_some_and(|header| header.contains("dsbench") && header.contains(" error")),
        "{narrow}"
    );
}

#[test]
fn capacities_of_some_services_stay_when_the_others_are_answered() {
    let mut app = app_with(&diamond());
    press(&mut app, "<f3>/capacity<cr>gf");
    assert!(shown(&mut app, 80, 24).contains("How many requests can auth handle?"), "{}", shown(&mut app, 80, 24));
    press(&mut app, "100/s<cr>2000/s<cr>500/s<cr>=<esc>");
    assert_eq!(app.session.screen, Screen::Findings);
    let stated = app.session.doc.brief().service.values().map(|s| s.capacity.unwrap().to_string());
    assert_eq!(stated.collect::<Vec<_>>(), ["100/s", "2000/s", "500/s", "500/s"]);
}
