//! Rows hold still, and keys mean the same however fast they come.

use dsbench::session::Effect;
use rand::{Rng, RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use super::keys::{NEW, answer, assert_shows, begun, go_to, question, words};
use super::limits::{PAYMENTS, text};
use crate::support::app::walk;
use crate::support::keys::keys;
use crate::support::sweep::rounds;

#[test]
fn the_batch_of_a_consumer_is_asked_with_its_time() {
    for broker in ["rabbitmq", "sqs", "kafka"] {
        let script = format!(
            "Which parts = shop -> {broker} -> packer\nat the peak = 60/s\ninstances of packer = 4\nat once = 1
            together = 50\none job or batch = 2 s"
        );
        assert!(!words(&mut begun(NEW, &script)).contains("short of threads"), "{broker}");
    }
}

#[test]
fn the_retention_stays_once_the_size_is_stated() {
    for product in ["cassandra", "scylladb"] {
        let mut app = begun(NEW, &format!("Which parts = api -> {product}\nreplication factor = 3\nmany nodes = 6"));
        answer(&mut app, "How much data = 3 TB");
        let screen = words(&mut app);
        assert!(screen.find("Retention").unwrap() < screen.find("More").unwrap(), "{screen}");
    }
}

#[test]
fn enter_on_a_recommended_answer_stores_nothing() {
    let mut app = begun(NEW, "Which parts = api -> cassandra\nreplication factor = 3");
    go_to(&mut app, "cut-off replica");
    assert_shows(&mut app, &["(recommended)"]);
    let before = text(&app);
    walk(&mut app, "<cr>");
    assert_eq!(text(&app), before);
}

#[test]
fn down_reaches_each_line_of_a_table_even_without_its_column() {
    let mut app = begun(NEW, "Which parts = api -> sqs -> worker; worker -> store:service\ninstances of worker = 2");
    go_to(&mut app, "together");
    walk(&mut app, "<down>");
    assert!(question(&app).unwrap().contains("instances of store"), "{:?}", question(&app));
}

/// F2 closes the field of a text that is refused.
const PIECES: [&str; 16] = [
    "<cr>",
    "<cr>",
    "<cr>",
    "<cr>",
    "<down><cr>",
    "<down><down><cr>",
    "<tab>",
    "<pagedown>",
    "3<cr><f2>",
    "2s<cr><f2>",
    "400/s<cr><f2>",
    "job<cr><f2>",
    "n=2*3<cr><f2>",
    "clients.ra<tab>*2<cr><f2>",
    "accept:rare<cr><f2>",
    "change:cap<cr><f2>",
];

fn random_keys(dice: &mut impl Rng) -> String {
    (0..45).map(|_| PIECES[dice.random_range(0..PIECES.len())]).collect()
}

#[test]
fn keys_typed_ahead_give_the_same_brief_and_a_kill_loses_no_answer() {
    let mut changed = 0;
    for seed in 0..rounds(12, 2) {
        let typed = keys(&random_keys(&mut Xoshiro256PlusPlus::seed_from_u64(seed.into())));
        let [mut slow, mut fast] = [(); 2].map(|()| begun(NEW, PAYMENTS));
        let start = text(&slow);
        let mut recovered = start.clone();
        for key in &typed {
            for effect in slow.key(*key) {
                if let Effect::Journal(edits) = effect {
                    recovered = dsbench::brief::rewrite(&recovered, &edits).unwrap();
                }
            }
            assert!(dsbench::brief::read(&recovered).unwrap() == *slow.session.doc.brief(), "{seed}: {recovered}");
            // The event loop passes on a run of letters at once.
            if !fast.types(*key) {
                fast.tell();
                fast.key(*key);
            }
        }
        assert_eq!(text(&fast), text(&slow), "{seed}");
        changed += u32::from(recovered != start);
    }
    assert_eq!(changed, rounds(12, 2));
}

#[test]
fn no_part_of_a_text_behind_the_last_row_lands_in_another() {
    for stray in ["4% a month", "about 5 min", "x = 3"] {
        let mut app = begun(NEW, "Which parts = api -> postgres\nat the peak = 5/s\noutage of an hour = tier 0");
        let before = text(&app);
        super::keys::type_text(&mut app, stray);
        walk(&mut app, "<cr>");
        assert_eq!(text(&app), before);
    }
}

#[test]
fn phases_are_named_by_their_shares_or_in_words() {
    for (phases, id, share) in [
        ("5%, 25%, 100%", "at-25-percent", "25%"),
        ("10% in week 1, 50% in week 2, 100% in week 4", "week-2", "50%"),
        ("shadow runs without upload; 10% of merchants in September; all", "merchants-in-september", "10%"),
    ] {
        let app = begun(NEW, &format!("Which parts = api -> postgres\nwhich phases = {phases}"));
        let brief = app.session.doc.brief();
        assert_eq!((brief.phase.len(), brief.get(&format!("phase.{id}.share"))), (3, Some(share.into())));
    }
}

#[test]
fn the_columns_stand_in_the_order_in_which_the_cursor_meets_them() {
    let mut app = begun(NEW, "Which parts = api -> sqs -> worker");
    go_to(&mut app, "instances of worker");
    assert_shows(&mut app, &["Instances Threads Batch Time"]);
}
