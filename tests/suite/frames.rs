//! Pins every screen with its styles: at four sizes, in colour and in monochrome.

use dsbench::tui::app::App;
use dsbench::tui::theme::{Abilities, Palette, Theme};
use dsbench::tui::view;

use crate::support::app::{EXAMPLE, themed, walk};
use crate::support::expected::assert_folder;
use crate::support::screen;
use crate::support::sweep::sample;

/// A screen by name: whether a brief is open, and the keys that lead to it.
const SCREENS: &[(&str, bool, &str)] = &[
    ("start", false, ""),
    ("guide", true, "<pageup><pageup><pageup><pageup><right><right><down>"),
    ("overview", true, "<f1>"),
    ("done", true, ""),
    ("workbench", true, "<f6>:call.gateway-orders.timeout<cr>"),
    ("numbers", true, "<f7>jj"),
    ("findings", true, "<f3>j"),
    ("lab", true, "<f8>l"),
    ("brief", true, "<f5>"),
    ("reference", true, "<f9>"),
    ("review", true, "R<ctrl-u>Bo<cr>"),
    ("diagnose", true, "D"),
    ("diagnosed", true, "D/two lead<cr><cr>/not known<cr><cr>yn"),
];

/// Dialogs and other overlays, in the same form; drawn only at the sizes that matter for them.
const LAYERS: &[(&str, bool, &str)] = &[
    ("lose", true, "<f1>L<space>j"),
    ("help", true, "<f3>?"),
    ("palette", true, ":quorum"),
    ("entry", true, ":call.gateway-orders.timeout<cr><cr><ctrl-u>soon<cr>"),
    ("pick", true, ":dataset.cart.class<cr><cr>"),
    ("confirm", true, ":dataset.cart.class<cr><left>d"),
    ("answers", true, "a"),
    ("page", true, "<f7><cr>"),
    ("charts", true, "<f7>c"),
    ("table", true, "<f7>ct"),
    ("compare", true, "<f8>/cart.replication<cr>lpjlpc"),
    ("sweep", true, "<f8>/cart.replication.w<cr>x<ctrl-u>D10/dataset.cart#read-write >= 2<cr>"),
    ("verified", true, "<f8>v"),
    ("history", true, "<f6>:call.gateway-orders.timeout<cr><cr><ctrl-u>300ms<cr>:dataset.cart.class<cr><cr>G<cr>zH"),
    ("export", true, "<f5>p"),
];

const SIZES: [(u16, u16); 4] = [(80, 24), (120, 40), (200, 60), (40, 12)];

fn theme(palette: Palette, unicode: bool) -> Theme {
    Theme::new(palette, &Abilities { unicode, ..Abilities::default() })
}

fn drawn(palette: Palette, open: bool, keys: &str, (width, height): (u16, u16)) -> ratatui::buffer::Buffer {
    let mut app: App = themed(if open { EXAMPLE } else { "" }, theme(palette, true));
    // Once before the keys: pages know their length from being drawn.
    screen::draw(width, height, |frame| view::draw(&mut app, frame));
    walk(&mut app, keys);
    screen::draw(width, height, |frame| view::draw(&mut app, frame))
}

/// Text, then the styles in colour, then those in monochrome.
fn snapshot(open: bool, keys: &str, size: (u16, u16)) -> String {
    let colour = drawn(Palette::Default, open, keys, size);
    let mono = drawn(Palette::Mono, open, keys, size);
    assert_eq!(screen::text(&colour), screen::text(&mono), "{keys:?}: the words depend on the colours");
    let styles = |buffer| screen::styled(buffer).split_once("\n---\n").map(|(_, s)| s.to_owned()).unwrap_or_default();
    format!("{}\n--- in colour\n{}--- in monochrome\n{}", screen::text(&colour), styles(&colour), styles(&mono))
}

#[test]
fn every_screen_looks_as_it_did() {
    let mut frames = Vec::new();
    let layers = LAYERS.iter().flat_map(|s| [SIZES[0], SIZES[1], SIZES[3]].map(|size| (s, size)));
    for ((name, open, keys), size) in sample(SCREENS.iter().flat_map(|s| SIZES.map(|size| (s, size))).chain(layers), 6)
    {
        let file = format!("{name}-{}x{}.txt", size.0, size.1);
        frames.push((file, snapshot(*open, keys, size)));
    }
    assert_folder("tests/data/frames", frames);
}

#[test]
fn every_screen_draws_a_brief_with_calls_to_stores() {
    let briefs = [
        include_str!("../data/failures/invoicing.brief.toml"),
        include_str!("../data/failures/analytics.brief.toml"),
        include_str!("../data/failures/profiles.brief.toml"),
        crate::changes::STORE_CALLS,
    ];
    let map =
        ["<right>", "<right>", "<down>", "<right>", "<down>", "<left>", "<up>", "<right>", "<right>", "<cr>", "<esc>"];
    let losses = std::iter::once("L").chain(["<space>", "<space>j"].repeat(16));
    let views = [
        "<f2>", "<f3>", "j", "j", "<f4>", "<f5>", "p", "<esc>", "<f6>", "<f7>", "c", "<esc>", "<f8>", "l", "C",
        "<esc>", "a", "<esc>",
    ];
    let keys: Vec<&str> = ["<f1>", "<tab>", "<tab>", "<tab>"]
        .into_iter()
        .chain(map)
        .chain(losses)
        .chain(["<esc>"])
        .chain(views)
        .collect();
    for brief in briefs {
        let mut app = themed(brief, theme(Palette::Default, true));
        for key in sample(&keys, 6) {
            walk(&mut app, key);
            let text = screen::text(&screen::draw(120, 40, |frame| view::draw(&mut app, frame)));
            assert!(text.contains("dsbench"), "after {key}: {text}");
        }
    }
}

#[test]
fn every_screen_draws_at_every_size() {
    for (i, (name, open, keys)) in sample(SCREENS.iter().chain(LAYERS).enumerate(), 3) {
        let (_, palette) = Palette::ALL[i % Palette::ALL.len()];
        let mut app = themed(if *open { EXAMPLE } else { "" }, theme(palette, i % 2 == 0));
        walk(&mut app, keys);
        for width in [0, 1, 2, 3, 7, 39, 40, 41, 57, 75, 76, 80, 123, 124, 200] {
            for height in [0, 1, 2, 5, 11, 12, 13, 15, 16, 24, 60] {
                let text = screen::text(&screen::draw(width, height, |frame| view::draw(&mut app, frame)));
                assert!(width < 40 || height < 12 || !text.trim().is_empty(), "{name} is blank at {width}x{height}");
            }
        }
    }
}

#[test]
fn the_poor_glyphs_are_ascii_on_every_screen() {
    for (name, open, keys) in sample(SCREENS.iter().chain(LAYERS), 5) {
        let mut app = themed(if *open { EXAMPLE } else { "" }, theme(Palette::Default, false));
        walk(&mut app, keys);
        let text = screen::text(&screen::draw(120, 40, |frame| view::draw(&mut app, frame)));
        let foreign: Vec<char> = text.chars().filter(|c| !c.is_ascii()).collect();
        assert!(foreign.is_empty(), "{name} draws {foreign:?} on a terminal that has none of them:\n{text}");
    }
}

#[test]
fn themes_bring_what_their_names_say() {
    use ratatui::style::Color;
    let bright = |c: Color| matches!(c, Color::White | Color::Rgb(200.., 200.., 200..));
    let dark = |c: Color| matches!(c, Color::Black | Color::Rgb(..=60, ..=60, ..=60));
    for (name, open, keys) in sample(SCREENS, 1) {
        for (word, palette) in Palette::ALL {
            let buffer = drawn(palette, *open, keys, (80, 24));
            let cells = buffer.content();
            let shown = || cells.iter().filter(|c| c.symbol() != " ");
            match palette {
                Palette::Default => {
                    assert!(cells.iter().all(|c| c.bg == Color::Reset), "{word} paints a ground on {name}");
                    assert!(shown().any(|c| c.fg != Color::Reset), "{word} has no colour on {name}");
                    assert!(
                        shown().all(|c| !matches!(c.fg, Color::Rgb(..) | Color::Indexed(16..))),
                        "{word} on {name}"
                    );
                }
                Palette::Mono => {
                    let plain = |c: &ratatui::buffer::Cell| c.fg == Color::Reset && c.bg == Color::Reset;
                    assert!(cells.iter().all(plain), "{word} has colours on {name}");
                    assert!(cells.iter().any(|c| !c.modifier.is_empty()), "nothing stands out in {word} on {name}");
                }
                Palette::Light => assert!(cells.iter().all(|c| bright(c.bg)), "{word} leaves dark cells on {name}"),
                Palette::Dark | Palette::HighContrast => {
                    assert!(cells.iter().all(|c| dark(c.bg)), "{word} leaves bright cells on {name}");
                }
            }
        }
    }
}
