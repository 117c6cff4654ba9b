//! The characters of the map. Kinds, marks and the selected link differ in their shapes, so colour is optional.

use super::graph::{Graph, Kind};
use super::layout::Layout;
use super::look::Mark;
use super::names::OMITTED;
use crate::collect::CollectVec;

/// The characters of one character set.
pub(super) struct Pen {
    /// Lines by their directions. Round bends show the direction in which two lines merge.
    pub light: &'static str,
    pub heavy: &'static str,
    /// Horizontal and vertical.
    pub dashed: [char; 2],
    pub arrow: char,
    error: char,
    /// The filled and the empty part of a bar.
    pub bar: [char; 2],
    /// For each kind: the four corners, the horizontal and the vertical side.
    pub frames: [&'static str; 5],
    /// The replacements for characters in texts.
    plain: &'static [(char, char)],
}

const UNICODE: Pen = Pen {
    light: " │││─╯╮┤─╰╭├─┴┬┼",
    heavy: " ┃┃┃━┛┓┫━┗┏┣━┻┳╋",
    dashed: ['┄', '┊'],
    arrow: '▸',
    error: '✗',
    bar: ['█', '░'],
    frames: ["┌┐└┘─│", "┌┐└┘╌╎", "╒╕╘╛═│", "╭╮╰╯─│", "╓╖╙╜─║"],
    plain: &[],
};

const ASCII: Pen = Pen {
    light: " |||-+++-+++-+++",
    heavy: " ###=###=###=###",
    dashed: ['.', ':'],
    arrow: '>',
    error: 'x',
    bar: ['#', '.'],
    frames: ["++++-|", "++++.:", "++++=|", "/\\\\/-|", "++++-H"],
    plain: &[
        (OMITTED, '~'),
        ('●', '*'),
        ('◆', '@'),
        ('○', 'o'),
        ('△', '^'),
        ('✗', 'x'),
        ('▁', '_'),
        ('▂', '_'),
        ('▃', '.'),
        ('▄', '.'),
        ('▅', ':'),
        ('▆', ':'),
        ('▇', '#'),
        ('█', '#'),
    ],
};

/// The brackets of each kind in a box without a frame.
pub(super) const BRACKETS: [[char; 2]; 5] = [['[', ']'], ['{', '}'], ['(', ')'], ['<', '>'], ['|', '|']];

impl Pen {
    pub(super) fn of(unicode: bool) -> &'static Self {
        if unicode { &UNICODE } else { &ASCII }
    }

    pub(super) fn sign(&self, mark: Mark) -> char {
        match mark {
            Mark::Error => self.error,
            Mark::Warning => '!',
            Mark::Open => '?',
        }
    }

    /// A text in the characters of this set.
    pub(super) fn spell(&self, text: &str) -> String {
        text.chars().map(|c| self.plain.iter().find(|(from, _)| *from == c).map_or(c, |(_, to)| *to)).collect()
    }
}

pub(super) fn nth(letters: &str, i: usize) -> char {
    letters.chars().nth(i).unwrap_or(' ')
}

/// Explains the signs of shared parts, then the shapes of the kinds other than services.
pub(crate) fn legend(graph: &Graph, layout: &Layout, unicode: bool) -> Vec<String> {
    let shape = |kind: Kind| {
        let (frame, [left, right]) = (Pen::of(unicode).frames[kind as usize], BRACKETS[kind as usize]);
        if layout.detail.is_framed() {
            format!("{}{}{} {}", nth(frame, 0), nth(frame, 4), nth(frame, 1), kind.word())
        } else {
            format!("{left}{}{right}", kind.word())
        }
    };
    let signs = layout.shared.iter().map(|(part, sign)| format!("{sign} uses {}", graph.parts[*part].name()));
    let is_drawn = |kind: &Kind| *kind != Kind::Service && graph.parts.iter().any(|part| part.kind == *kind);
    signs.chain(Kind::ALL.into_iter().filter(is_drawn).map(shape)).collect_vec()
}
