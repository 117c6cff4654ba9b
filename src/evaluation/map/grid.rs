//! The horizontal positions of columns, and of the tracks between them.

use super::layers::Layers;
use super::route::Channel;

/// The content of a grid. Channel `i` is left of column `i`.
pub(super) struct Content<'a> {
    pub layers: &'a Layers,
    pub channels: &'a [Channel],
    /// The first row of each part, and the rows of all of them.
    pub tops: &'a [usize],
    pub height: usize,
    /// The cells that each part takes.
    pub widths: &'a [usize],
    /// Whether the lines that end in each column can have a label.
    pub labelled: &'a [bool],
}

/// The use of width.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Spacing {
    /// All boxes of a column are equally wide. Otherwise a box can reach into the next columns where they are free.
    pub even: bool,
    /// The distance between two tracks.
    pub pitch: usize,
    /// Further cells before an arrowhead.
    pub spare: usize,
    /// The least width of a box, beyond that of its style.
    pub least: usize,
}

pub(super) struct Grid {
    /// The left edge of each column, and the first track of each channel.
    pub columns: Vec<usize>,
    tracks: Vec<usize>,
    pitch: usize,
    pub width: usize,
}

/// The spare cells before a column without labels.
const UNLABELLED: usize = 2;

impl Grid {
    pub(super) fn new(content: &Content<'_>, Spacing { even, pitch, spare, .. }: Spacing) -> Self {
        let Content { layers, channels, tops, height, widths, labelled } = *content;
        let mut grid = Self { columns: Vec::new(), tracks: Vec::new(), pitch, width: 0 };
        // The first free cell of each row.
        let mut free = vec![0; tops.iter().max().map_or(0, |top| top + height)];
        let mut left = 0;
        for (i, channel) in channels.iter().enumerate() {
            let behind = |top: usize, bottom: usize| free.iter().take(bottom + 1).skip(top).max().copied().unwrap_or(0);
            let first =
                |(track, (top, bottom))| (behind(top, bottom) + usize::from(i > 0)).saturating_sub(track * pitch);
            let start = channel.spans().map(first).fold(left, usize::max);
            grid.tracks.push(start);
            let end = channel.tracks().checked_sub(1).map(|last| start + last * pitch + 1);
            grid.width = grid.width.max(end.unwrap_or(0));
            let Some(column) = layers.columns.get(i) else { break };
            let parts = || column.iter().copied().filter(|slot| *slot < layers.parts);
            let taken = parts().map(|part| behind(tops[part], tops[part] + height - 1)).fold(left, usize::max);
            let spare = if i == 0 {
                0
            } else if labelled[i] {
                spare
            } else {
                spare.min(UNLABELLED)
            };
            let x = end.unwrap_or(0).max(taken + usize::from(i > 0)) + 1 + spare;
            let widest = parts().map(|part| widths[part]).max().unwrap_or(0);
            for part in parts() {
                free[tops[part]..tops[part] + height].fill(x + widths[part]);
            }
            left = if even { x + widest } else { x } + 1;
            left -= usize::from(even && channels[i + 1].tracks() == 0);
            grid.columns.push(x);
            grid.width = grid.width.max(x + widest);
        }
        grid
    }

    pub(super) fn track(&self, channel: usize, track: usize) -> usize {
        self.tracks[channel] + track * self.pitch
    }
}
