//! Time series as one line of text.

use crate::collect::CollectVec;

/// The mean of every `step` values.
pub(crate) fn means(seconds: &[f64], step: usize) -> Vec<f64> {
    seconds.chunks(step).map(|chunk| chunk.iter().sum::<f64>() / chunk.len() as f64).collect_vec()
}

pub(crate) fn peak(values: &[f64]) -> f64 {
    values.iter().copied().fold(0.0, f64::max)
}

/// Bars from 0 to `top`; a value that is not nearly zero has at least the lowest bar.
pub(crate) fn bars(values: &[f64], top: f64) -> String {
    const BARS: [char; 9] = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
    let bar = |x: &f64| if *x <= top / 200.0 { 0 } else { ((x / top * 8.0).round() as usize).clamp(1, 8) };
    values.iter().map(|x| BARS[bar(x)]).collect()
}

/// A bracket below the bars of a time span, where each bar covers `step` seconds.
pub(crate) fn bracket((from_ms, until_ms): (f64, f64), step: usize) -> String {
    let cell = |ms: f64| ms / 1000.0 / step as f64;
    let from = cell(from_ms) as usize;
    let mark = match (cell(until_ms).ceil() as usize).saturating_sub(from) {
        0 | 1 => "^".to_owned(),
        cells => format!("└{}┘", "─".repeat(cells - 2)),
    };
    " ".repeat(from) + &mark
}
