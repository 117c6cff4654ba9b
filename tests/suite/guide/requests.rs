//! Kinds of request, each with its own path and goals.

use super::keys::{NEW, answer, assert_documents, assert_shows, begun, go_to, session, type_text, words};
use crate::support::app::walk;

const SHOP: &str = "Which parts = web -> menu, orders; orders -> stripe, postgres
    kinds of request to web = Browse and buy
    does web call menu = browse
    does web call orders = buy";

#[test]
fn each_kind_loads_only_its_own_path() {
    for (parts, rare) in
        [("web -> mysql, stripe", "stripe"), ("web -> mysql, s3", "s3"), ("web -> mysql, sqs; sqs -> mail", "sqs")]
    {
        let script = format!(
            "Which parts = {parts}\nkinds of request to web = list, send\ndoes web call {rare} = send
             (list) at the peak = 900/s\n(send) at the peak = 40/s"
        );
        assert_documents(&session(NEW, &script), &["| `web` → `mysql` | 940/s", &format!("| `web` → `{rare}` | 40/s")]);
    }
}

#[test]
fn a_typed_rate_is_a_share_of_the_kinds_that_make_the_call() {
    let script = "Which parts = web -> mysql, stripe\nkinds of request to web = list, pay\ndoes web call stripe = pay
        (list) at the peak = 900/s\n(pay) at the peak = 40/s\nstripe for one pay request = 10/s";
    assert_documents(&session(NEW, script), &["| `web` → `stripe` | 10/s", "25% of the requests of `pay` fail"]);
}

#[test]
fn a_share_is_asked_on_the_card_of_its_kind() {
    let mut app = begun(NEW, &format!("{SHOP}\n(browse) at the peak = 900/s\n(buy) at the peak = 40/s"));
    go_to(&mut app, "goes on to stripe");
    assert_shows(&mut app, &["Goals of buy"]);
}

#[test]
fn the_map_shows_no_share_before_the_rates_are_known() {
    assert!(!words(&mut begun(NEW, SHOP)).contains("50%"));
}

#[test]
fn kinds_survive_a_new_name_and_a_new_entry() {
    let mut app = begun(NEW, SHOP);
    walk(&mut app, "<home>");
    answer(
        &mut app,
        "Which parts = edge -> web -> menu, orders; orders -> stripe, postgres\nkinds of request to edge = browse, order",
    );
    let brief = app.session.doc.brief();
    assert_eq!(brief.get("call.web-orders.workloads"), Some(vec!["order"].into()));
    assert!(brief.workload.values().map(|own| own.entry_service.as_deref()).eq([Some("edge"); 2]));
    walk(&mut app, "<home>");
    answer(&mut app, "kinds of request to edge = browse");
    assert_eq!(app.session.doc.brief().get("call.web-orders.workloads"), None);
}

#[test]
fn a_load_does_not_become_part_of_a_name() {
    for text in [
        "browse 85%, buy 15%",
        "browse 900/s, buy 40/s",
        "browse: menu; buy: orders",
        "600 rps",
        "20k/s",
        "90 per minute",
    ] {
        let mut app = begun(NEW, "Which parts = web -> menu, orders");
        go_to(&mut app, "kinds of request");
        type_text(&mut app, text);
        walk(&mut app, "<cr>");
        assert_shows(&mut app, &["type only the names", text]);
    }
}

#[test]
fn a_kind_that_asks_a_cache_also_calls_its_store() {
    for parts in ["web -> mysql, cache", "web -> cache, mysql", "web -> cache -> mysql"] {
        let mut app =
            begun(NEW, &format!("Which parts = {parts}\nkinds of request = list, buy\ndoes web call cache = list"));
        type_text(&mut app, "buy");
        walk(&mut app, "<cr>");
        assert_shows(&mut app, &["list calls mysql after a miss of cache"]);
    }
}
