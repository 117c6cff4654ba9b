//! Seeded walks over the cards, on which the rows have to hold still.

use std::collections::BTreeSet;

use crate::app::cards::Row;
use crate::app::session::{Action, Msg, Screen, Session};
use crate::sweep::rounds;

const SYSTEMS: [&str; 6] = [
    "gateway -> api -> cassandra",
    "web -> rds postgres, stripe, redis; redis -> worker -> stripe",
    "collector -> kafka -> ingester -> clickhouse; dashboard -> clickhouse",
    "api -> memcached -> mysql; api -> rabbitmq -> mailer",
    "api -> mongodb, sqs; sqs -> worker -> dynamodb",
    "shop -> rabbitmq -> packer",
];
const TYPED: [&str; 8] = ["3", "2 s", "400/s", "40 GB", "20%", "east", "accept: It is rare", "change: Cap it"];
/// Their answers name other parts or phases or another product, or join two risks.
const STRUCTURAL: [&str; 10] =
    ["Parts", "Product", "Regions", "Requests", "Locks", "Transactions", "Phases", "Changes", "Name", "Check"];

struct Dice(u64);

impl Dice {
    fn below(&mut self, n: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % n
    }
}

fn begun(parts: &str) -> Session {
    let mut session = Session::new("2026-11-24".parse().unwrap(), &[], None, &[]);
    session.open("a.brief.toml", "schema = 1\n[brief]\ntitle = 'Test'\ntrigger = 'early_design'\n").unwrap();
    session.update(Msg::Do(Action::Screen1));
    session.cards.select(session.cards.card.rows.iter().position(|row| row.is_line_of_parts).unwrap());
    session.submit(parts).unwrap();
    assert_eq!(session.screen, Screen::Guide);
    session
}

fn in_sight(session: &Session) -> Vec<Row> {
    let rows = session.cards.card.rows.iter().zip(session.cards.shown(&session.cards.card));
    rows.filter(|(_, is_shown)| *is_shown).map(|(row, _)| row.clone()).collect()
}

fn is_same(a: &Row, b: &Row) -> bool {
    a.key() == b.key() || !a.is_decision && !a.is_nested && a.cell == b.cell && a.header != b.header && a.path == b.path
}

/// The ways in which the rows have not held still.
fn movements(before: &[Row], answered: &Row, after: &[Row]) -> Vec<String> {
    let mut all = Vec::new();
    let mut last = 0;
    for row in before {
        match after.iter().position(|own| own.key() == row.key()).or(after.iter().position(|own| is_same(own, row))) {
            None => all.push(format!("{} leaves after {}", row.header, answered.header)),
            Some(place) if place < last => all.push(format!("{} moves after {}", row.header, answered.header)),
            Some(place) => last = place,
        }
    }
    let cursor = after.iter().position(|row| is_same(row, answered)).unwrap_or(0);
    // A new column has a cell in each line, and the empty end of a list is filled in its place.
    let is_exempt = |row: &Row| answered.is_adder || row.cell.is_some() && row.cell != answered.cell;
    for row in after[..cursor].iter().filter(|row| !is_exempt(row) && before.iter().all(|old| !is_same(old, row))) {
        all.push(format!("{} appears above {}", row.header, answered.header));
    }
    all
}

#[test]
fn no_row_in_sight_moves_or_leaves_and_new_ones_appear_below_the_cursor() {
    let mut wrong = BTreeSet::new();
    let mut taken = 0;
    for seed in 0..rounds(18, 1) as usize {
        let mut dice = Dice(seed as u64);
        let mut session = begun(SYSTEMS[seed % SYSTEMS.len()]);
        for _ in 0..session.cards.deck.len() - 1 {
            for _ in 0..14 {
                let before = in_sight(&session);
                let row = before[dice.below(before.len())].clone();
                let option = row.options().get(dice.below(row.options().len() + 1)).map(|own| own.label.as_str());
                let start = dice.below(TYPED.len());
                let mut texts = option.into_iter().chain(TYPED.into_iter().cycle().skip(start).take(TYPED.len()));
                let Some(text) = texts.find(|text| row.answer(session.doc.brief(), text).is_ok()) else { continue };
                // A store without a replica has no settings for one.
                let is_other_part = row.question.starts_with("What kind") || row.header == "Replicas" && text == "1";
                // A confirmed risk ranks with the proven ones.
                let ranks_anew = ["move up", "confirm"].contains(&text);
                if STRUCTURAL.contains(&row.header) || is_other_part || ranks_anew || text == "edit" {
                    continue;
                }
                session.cards.select(session.cards.card.rows.iter().position(|own| own.key() == row.key()).unwrap());
                taken += usize::from(!session.submit(text).unwrap().is_empty());
                wrong.extend(movements(&before, &row, &in_sight(&session)));
            }
            session.update(Msg::Do(Action::PageDown));
        }
    }
    assert!(wrong.is_empty() && taken > rounds(900, 30) as usize, "{taken}: {wrong:#?}");
}
