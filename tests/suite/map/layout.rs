//! Properties of the layout on seeded random graphs, and the sizes at which systems must fit.

use std::collections::{HashMap, HashSet};

use dsbench::map::{Card, Detail, Graph, Item, Kind, Label, Layout, Link, LinkKind, Look, Part, Point, paint, text};
use dsbench::numbers::System;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;
use unicode_width::UnicodeWidthStr;

use super::{DELIVERY, brief_of, names};

/// Short, long and wide names, cycles, calls to the caller itself, repeated calls and parts without any.
fn random(seed: u64) -> Graph {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let count = rng.random_range(1..=if seed.is_multiple_of(10) { 40 } else { 12 });
    let mut graph = Graph::default();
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
    graph
}

fn layouts() -> impl Iterator<Item = (u64, Graph, Layout)> {
    (0..300).map(|seed| {
        let graph = random(seed);
        let layout = Layout::fit(&graph, [(78, 11), (118, 24), (250, 70), (10, 2)][seed as usize % 4]);
        (seed, graph, layout)
    })
}

fn drawn(graph: &Graph, layout: &Layout) -> String {
    let (cards, labels) = (vec![Card::default(); graph.parts.len()], vec![Label::default(); graph.links.len()]);
    paint(graph, layout, &Look { cards, labels }, None, true).text()
}

#[test]
fn boxes_are_apart_and_lines_join_their_ends_without_crossing_a_box() {
    for (seed, graph, layout) in layouts() {
        let picture = drawn(&graph, &layout);
        let mut taken: HashSet<Point> = HashSet::new();
        for (i, area) in layout.boxes.iter().enumerate() {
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
            assert_eq!(line.first(), Some(&(from.x + from.width, layout.port(link.from))), "seed {seed}");
            assert_eq!(line.last(), Some(&(to.x - 1, layout.port(link.to))), "seed {seed}");
            assert!(line.windows(2).all(|p| p[0].0.abs_diff(p[1].0) + p[0].1.abs_diff(p[1].1) == 1), "seed {seed}");
            assert!(line.iter().all(|cell| !taken.contains(cell)), "a line crosses a box, seed {seed}\n{picture}");
            assert!(line.iter().all(|(x, y)| *x < layout.width && *y < layout.height), "seed {seed}");
        }
        assert!(picture.lines().all(|row| row.width() <= layout.width), "seed {seed}");
    }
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
        fits(&graph_of(&brief_of(&long[..9], &calls)), (78, 11));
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
fn a_map_can_be_plain_ascii_and_an_empty_brief_is_an_empty_picture() {
    let drawn = |brief: &str, room| text(&System::new(&dsbench::brief::read(brief).unwrap()), room, false);
    for room in [(118, 24), (78, 11), (38, 4), (0, 0)] {
        assert!(drawn(DELIVERY, room).is_ascii() && drawn(DELIVERY, room).contains("menu"), "{room:?}");
        assert_eq!(drawn("schema = 1\n", room), "");
    }
}
