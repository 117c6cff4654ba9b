//! The panes around the map use their room, and lead with words instead of ids.

use super::DELIVERY;
use crate::support::app::{app_with, press, shown, walk};

fn screen(keys: &str, width: u16, height: u16) -> String {
    let mut app = app_with(DELIVERY);
    press(&mut app, keys);
    shown(&mut app, width, height)
}

#[test]
fn the_other_findings_are_listed_below_the_first() {
    let screen = screen("<f1>", 120, 40);
    let (_, others) = screen.split_once("other findings (press 3)").unwrap_or_else(|| panic!("{screen}"));
    assert!(others.contains("? a write and its message may not commit together"), "{screen}");
}

#[test]
fn findings_are_wrapped_instead_of_cut_where_the_list_has_room() {
    let mut app = app_with(DELIVERY);
    press(&mut app, "<f3>");
    let screen = shown(&mut app, 120, 40);
    assert!(screen.lines().all(|row| !row[..row.len().min(66)].contains("~ ")), "{screen}");
    let row = screen.lines().position(|row| row.contains("Advice")).unwrap();
    app.click(10, row as u16);
    assert!(shown(&mut app, 120, 40).contains("Good practice"), "a click finds its row below wrapped ones");
}

#[test]
fn numbers_have_whole_names_in_a_small_terminal() {
    let screen = screen("<f7>", 80, 24);
    assert!(screen.lines().any(|row| row.starts_with("|error budget") && row.contains("D01")), "{screen}");
}

#[test]
fn ids_follow_the_rows_of_a_review_and_can_be_searched() {
    let screen = screen("<f1>R<ctrl-u>Bo<cr>/RTY-04<cr>", 80, 24);
    assert!(screen.lines().any(|row| row.contains("x gateway-orders: ") && row.ends_with("RTY-04|")), "{screen}");
    assert_eq!(screen.matches("RTY-04/").count(), 0, "{screen}");
}

#[test]
fn a_violated_claim_shows_its_steps_in_its_finding() {
    let mut app = app_with(
        "schema = 1\n[dataset.d.replication]\nscheme = \"leaderless_quorum\"\nn = 3\nw = 1\nr = 1\n\
         [dataset.d.operation.get]\nkind = \"read\"\nconsistency = \"linearizable\"\n",
    );
    press(&mut app, "<f3>");
    assert!(!shown(&mut app, 120, 40).contains("Counterexample"));
    walk(&mut app, "<f8>v<esc><f3>");
    let screen = shown(&mut app, 120, 40);
    assert!(screen.contains("Counterexample to the claim") && screen.contains(" 1. client 1 "), "{screen}");
}

#[test]
fn the_map_names_the_first_limit_and_the_needs_of_the_selected_part() {
    let mut app = app_with(include_str!("../../data/failures/invoicing.brief.toml"));
    press(&mut app, "<f1>");
    let whole = shown(&mut app, 120, 40);
    assert!(whole.contains("postgres runs out of connections first"), "{whole}");
    press(&mut app, "/rails<cr>");
    for (width, height, need) in [(80, 24, "needs 225/s"), (120, 40, "each instance: needs 38/s")] {
        let selected = shown(&mut app, width, height);
        assert!(selected.contains(need), "{selected}");
    }
}

#[test]
fn the_instances_of_a_site_are_edited_where_they_are_stated() {
    let mut app = app_with(include_str!("../../data/capacity/portal.brief.toml"));
    press(&mut app, "<f1>/portal<cr><tab><down><down><cr><ctrl-u>10<cr>");
    let screen = shown(&mut app, 120, 40);
    assert!(
        screen.contains("capacity of each") && screen.contains("needs 250/s"),
        "a lost zone is the worst now: {screen}"
    );
}

#[test]
fn a_store_shows_the_rate_of_its_calls() {
    for (more, rate) in [("per_request = 0.5", "450/s"), ("batch = 10", "90/s"), ("per_request = 0.2", "180/s")] {
        let mut app = app_with(&format!(
            "schema = 6\nworkload.w = {{ entry_service = 'shop', rate_peak = '900/s' }}\nservice.shop = {{}}\n\
             dataset.db.product = 'mysql'\ncall.c = {{ from = 'shop', to = 'db', {more} }}"
        ));
        press(&mut app, "<f1>");
        let screen = shown(&mut app, 80, 24);
        assert!(screen.lines().any(|line| line.contains("900/s") && line.contains(&format!(" {rate}"))), "{screen}");
    }
}

#[test]
fn a_cache_relieves_a_store_that_has_the_name_of_its_service() {
    for (store, hits, rate) in [("shop", 90, "~90/s"), ("shop", 50, "~450/s"), ("db", 90, "~90/s")] {
        let mut app = app_with(&format!(
            "schema = 5\nworkload.w = {{ entry_service = 'shop', rate_peak = '900/s', mix.read = 1 }}\n\
             service.shop.datasets = ['{store}']\ndataset.{store}.class = 'config'\n\
             cache.hot = {{ on = 'shop', store = '{store}', hit_ratio = '{hits}%' }}"
        ));
        press(&mut app, "<f1>");
        let screen = shown(&mut app, 120, 40);
        assert!(screen.contains(rate), "{screen}");
    }
}
