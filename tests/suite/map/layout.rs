//! Properties of the layout on seeded random graphs, and the sizes at which systems must fit.

use std::collections::{BTreeSet, HashMap, HashSet};

use dsbench::map::{
    Area, Canvas, Card, Detail, Graph, Item, Kind, Label, Layout, Link, LinkKind, Look, Part, Point, paint, text,
};
use dsbench::numbers::System;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;
use unicode_width::UnicodeWidthStr;

use super::{DELIVERY, brief_of, names};
use crate::support::sweep::{is_exhaustive, rounds};

/// Short, long and wide names, cycles, calls to the caller itself, repeated calls and parts without any. Some graphs
/// are deep, and in some most parts call the last one.
fn random(seed: u64) -> Graph {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let count = rng.random_range(1..=if seed.is_multiple_of(10) { 40 } else { 12 });
    let mut graph = Graph::default();
    graph.has_values = rng.random_bool(0.6);
    for i in 0..count {
        let name = ["a", "orders", "a-very-long-name-of-a-recommendation-service", "注文管理"][rng.random_range(0..4)];
        let kind = [Kind::Service, Kind::External, Kind::Database, Kind::Cache, Kind::Queue][rng.random_range(0..5)];
        graph.parts.push(Part { path: format!("service.{name}{i}"), kind, entry: i == 0 });
    }
    for _ in 0..rng.random_range(0..=count * 3 / 2) {
        let (a, b) = (rng.random_range(0..count), rng.random_range(0..count));
        let (from, to) = if seed.is_multiple_of(3) { (a, b) } else { (a.min(b), a.max(b)) };
        graph.links.push(Link { from, to, kind: LinkKind::Call, path: String::new() });
    }
    let chain = (1..count).filter(|_| seed.is_multiple_of(7)).map(|i| (i - 1, i));
    let shared = (0..count - 1).filter(|_| seed % 11 < 2).map(|i| (i, count - 1));
    let link = |(from, to)| Link { from, to, kind: LinkKind::Call, path: "call.c".into() };
    graph.links.extend(chain.chain(shared).map(link));
    graph
}

fn layouts() -> impl Iterator<Item = (u64, Graph, Layout)> {
    (0..rounds(400, 60).into()).map(|seed| {
        let graph = random(seed);
        let layout = Layout::fit(&graph, [(78, 11), (118, 24), (250, 70), (10, 2)][seed as usize % 4]);
        (seed, graph, layout)
    })
}

fn drawn(graph: &Graph, layout: &Layout) -> String {
    painted(graph, layout).text()
}

fn painted(graph: &Graph, layout: &Layout) -> Canvas {
    let (cards, labels) = (vec![Card::default(); graph.parts.len()], vec![Label::default(); graph.links.len()]);
    paint(graph, layout, &Look { cards, labels }, None, true)
}

#[test]
fn boxes_are_apart_and_lines_join_their_ends_without_crossing_a_box() {
    let (mut styles, mut connectors) = (BTreeSet::new(), 0);
    for (seed, graph, layout) in layouts() {
        styles.insert(layout.detail);
        let picture = drawn(&graph, &layout);
        let mut taken: HashSet<Point> = HashSet::new();
        for (i, area) in layout.boxes.iter().enumerate().chain(layout.captions.iter().enumerate()) {
            let cells = (area.x..area.x + area.width).flat_map(|x| (area.y..area.y + area.height).map(move |y| (x, y)));
            for cell in cells {
                assert!(taken.insert(cell), "boxes overlap, seed {seed}\n{picture}");
                assert!(cell.0 < layout.width && cell.1 < layout.height, "a box is outside, seed {seed}");
            }
            assert_eq!(layout.item_at((area.x, area.y)), Some(Item::Part(i)));
            assert!(picture.contains(&layout.names[i]), "{} is not drawn, seed {seed}\n{picture}", layout.names[i]);
        }
        for (link, line) in graph.links.iter().zip(&layout.lines) {
            let (from, to) = (layout.boxes[link.from], layout.boxes[link.to]);
            if let Some(sign) = layout.sign(link.to) {
                let canvas = painted(&graph, &layout);
                let signs: Vec<String> = line.iter().map(|cell| canvas.runs(*cell, 1).remove(0).0).collect();
                assert_eq!(signs, [sign.to_string(), sign.to_string()], "seed {seed}\n{picture}");
                assert!(Area { width: from.width + 3, ..from }.contains(line[0]), "seed {seed}\n{picture}");
                assert_eq!(line[1], (to.x - 1, layout.port(link.to)), "seed {seed}");
                connectors += 1;
                continue;
            }
            assert_eq!(line.first(), Some(&(from.x + from.width, layout.port(link.from))), "seed {seed}");
            assert_eq!(line.last(), Some(&(to.x - 1, layout.port(link.to))), "seed {seed}");
            assert!(line.windows(2).all(|p| p[0].0.abs_diff(p[1].0) + p[0].1.abs_diff(p[1].1) == 1), "seed {seed}");
            assert!(line.iter().all(|cell| !taken.contains(cell)), "a line crosses a box, seed {seed}\n{picture}");
            assert!(line.iter().all(|(x, y)| *x < layout.width && *y < layout.height), "seed {seed}");
        }
        assert!(picture.lines().all(|row| row.width() <= layout.width), "seed {seed}");
    }
    assert!(styles.len() == 6 && connectors > 50 || !is_exhaustive(), "{styles:?}, {connectors} connectors");
}

/// Otherwise the eye could change from one line to the other and follow a call that does not exist.
#[test]
fn lines_run_together_only_if_changing_between_them_follows_a_link() {
    for (seed, graph, layout) in layouts() {
        let linked: HashSet<(usize, usize)> = graph.links.iter().map(|link| (link.from, link.to)).collect();
        let mut steps: HashMap<(Point, Point), Vec<&Link>> = HashMap::new();
        for (link, line) in graph.links.iter().zip(&layout.lines) {
            for step in line.windows(2) {
                let others = steps.entry((step[0].min(step[1]), step[0].max(step[1]))).or_default();
                let is_harmless = |other: &&Link| linked.contains(&(other.from, link.to));
                assert!(others.iter().all(is_harmless), "seed {seed} at {step:?}\n{}", drawn(&graph, &layout));
                others.push(link);
            }
        }
    }
}

fn graph_of(brief: &str) -> Graph {
    Graph::new(&System::new(&dsbench::brief::read(brief).unwrap()))
}

#[test]
fn each_part_has_its_kind_and_requests_pass_caches_and_queues() {
    let graph = graph_of(DELIVERY);
    let name = |i: usize| graph.parts[i].name();
    let mut links: Vec<String> = graph.links.iter().map(|l| format!("{}>{}", name(l.from), name(l.to))).collect();
    links.sort();
    let expected = "billing>stripe gateway>menu gateway>orders kafka>billing menu>redis orders>kafka orders>postgres \
                    redis>menus";
    assert_eq!(links.join(" "), expected);
    let kind = |name: &str| graph.parts.iter().find(|part| part.name() == name).unwrap().kind;
    let kinds = ["menu", "stripe", "postgres", "redis", "kafka"].map(kind);
    assert_eq!(kinds, [Kind::Service, Kind::External, Kind::Database, Kind::Cache, Kind::Queue]);
}

#[test]
fn nine_parts_fit_a_small_terminal_and_forty_a_large_one() {
    let fits = |graph: &Graph, room: Point| {
        let layout = Layout::fit(graph, room);
        assert!(layout.width <= room.0 && layout.height <= room.1, "\n{}", drawn(graph, &layout));
        layout
    };
    assert!(fits(&graph_of(DELIVERY), (78, 11)).detail >= Detail::Small, "boxes with their numbers");
    let long: Vec<String> = (0..40).map(|i| format!("inventory-{i}")).collect();
    let chain: Vec<_> = (0..8).map(|i| (i, i + 1)).collect();
    let star = |count: usize| (1..count).map(|i| (0, i)).collect::<Vec<_>>();
    for calls in [chain, star(9), Vec::new()] {
        assert_eq!(fits(&graph_of(&brief_of(&long[..9], &calls)), (78, 11)).names, long[..9], "whole names");
    }
    let tree: Vec<_> = (1..40).map(|i| ((i - 1) / 3, i)).collect();
    for calls in [tree, star(40), Vec::new()] {
        assert_eq!(fits(&graph_of(&brief_of(&long, &calls)), (118, 24)).names, long, "whole names");
    }
}

#[test]
fn a_changed_value_moves_nothing_and_a_new_part_changes_no_column() {
    let changed = DELIVERY.replace("2550/s", "2550000/s").replace("\"300ms\"", "\"none\"");
    assert_eq!(Layout::fit(&graph_of(DELIVERY), (118, 24)), Layout::fit(&graph_of(&changed), (118, 24)));
    let calls: Vec<_> = (1..12).map(|i| ((i - 1) / 2, i)).collect();
    let order = |calls: &[(usize, usize)], count| {
        let layout = Layout::fit(&graph_of(&brief_of(&names(count), calls)), (250, 70));
        let mut parts: Vec<usize> = (0..12).collect();
        parts.sort_by_key(|i| (layout.boxes[*i].x, layout.boxes[*i].y));
        parts
    };
    for caller in 0..12 {
        assert_eq!(order(&[calls.clone(), vec![(caller, 12)]].concat(), 13), order(&calls, 12), "behind s{caller}");
    }
}

#[test]
fn a_new_part_leaves_the_others_in_their_order() {
    let (mut changes, mut kept) = (0, 0);
    for (_, graph, layout) in layouts().filter(|(seed, ..)| seed % 4 == 1) {
        let (mut more, count) = (graph.clone(), graph.parts.len());
        more.parts.push(Part { path: "service.new".into(), kind: Kind::Service, entry: false });
        more.links.push(Link { from: count / 2, to: count, kind: LinkKind::Call, path: String::new() });
        let after = layout.refit(&graph, &more, (118, 24));
        let above = |all: &Layout, a: usize, b: usize| all.boxes[a].x == all.boxes[b].x && all.port(a) < all.port(b);
        let linked = || (0..count).filter(|i| graph.links.iter().any(|link| link.from == *i || link.to == *i));
        changes += 1;
        kept += usize::from(!linked().any(|a| linked().any(|b| above(&layout, a, b) && above(&after, b, a))));
    }
    assert!(kept * 100 >= changes * 95, "the order is kept after {kept} of {changes} changes");
}

#[test]
fn a_part_that_many_use_is_drawn_without_lines_unless_one_trunk_reaches_them_all() {
    let signs = |calls: Vec<(usize, usize)>| {
        let calls: Vec<_> = calls.into_iter().chain((1..9).map(|i| (i, 9))).collect();
        Layout::fit(&graph_of(&brief_of(&names(10), &calls)), (118, 24)).shared
    };
    assert_eq!(signs((1..9).map(|i| ((i - 1) / 2, i)).collect()), [(9, '*')]);
    assert_eq!(signs((1..9).map(|i| (0, i)).collect()), []);
}

#[test]
fn a_map_can_be_plain_ascii_and_an_empty_brief_is_an_empty_picture() {
    let drawn = |brief: &str, room| text(&System::new(&dsbench::brief::read(brief).unwrap()), room, false);
    for room in [(118, 24), (78, 11), (38, 4), (0, 0)] {
        assert!(drawn(DELIVERY, room).is_ascii() && drawn(DELIVERY, room).contains("menu"), "{room:?}");
        assert_eq!(drawn("schema = 1\n", room), "");
    }
}
