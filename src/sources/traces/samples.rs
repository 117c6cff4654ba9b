//! Measured times, sorted once for their quantiles.

use crate::collect::CollectVec;
use crate::text::number::{rounded, show_number};

#[derive(Debug, Clone, Default)]
pub(crate) struct Samples(Vec<f32>);

impl FromIterator<f32> for Samples {
    /// Leaves out the times that are not known.
    fn from_iter<I: IntoIterator<Item = f32>>(times: I) -> Self {
        // The bits of positive numbers have their order.
        let mut bits: Vec<u32> =
            times.into_iter().filter(|ms| ms.is_finite()).map(|ms| ms.max(0.0).abs().to_bits()).collect_vec();
        bits.sort_unstable();
        Self(bits.into_iter().map(f32::from_bits).collect_vec())
    }
}

impl Samples {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// By the nearest rank; 0 without a sample.
    pub fn quantile(&self, share: f64) -> f64 {
        let rank = (self.0.len() as f64 * share - 1e-9).ceil() as usize;
        self.0.get(rank.saturating_sub(1)).map_or(0.0, |ms| f64::from(*ms))
    }

    pub(super) fn above(&self, ms: f64) -> super::chance::Count {
        super::chance::Count(self.len() - self.0.partition_point(|own| f64::from(*own) <= ms), self.len())
    }

    pub fn median(&self) -> f64 {
        self.quantile(0.5)
    }
}

/// A measured time in whole milliseconds, or below 10 with two digits.
pub(super) fn shown(ms: f64) -> String {
    format!("{}ms", show_number(if ms < 10.0 { rounded(ms, 2) } else { ms.round() }))
}
