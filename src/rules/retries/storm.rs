//! Whether multiplied load keeps a service overloaded. RTY-02 and RTY-04 are graded by it.

use crate::rules::prelude::*;

/// From this factor on a service recovers only below 12.5% utilisation, which is less than any planned peak.
const HOPELESS: f64 = 8.0;

/// The peak utilisation of a service, if it follows from stated values.
pub(super) fn stated_peak(s: Option<&ServiceView<'_>>, t: &mut Provenance) -> Option<f64> {
    let mut inputs = Provenance::new();
    let (peak, _) = s?.take_utilisation(&mut inputs).filter(|_| inputs.is_proven())?;
    t.extend(&inputs);
    Some(peak)
}

/// Whether `factor` times the load exceeds the capacity; None if that depends on a utilisation that is not known.
pub(super) fn persists(factor: f64, peak: Option<f64>) -> Option<bool> {
    peak.map(|peak| peak * factor >= 1.0).or((factor >= HOPELESS).then_some(true))
}

/// "stock recovers only below 3.7% utilisation (peak: 60%)".
pub(super) fn recovery(service: &str, factor: f64, peak: Option<f64>) -> String {
    let percent = |share: f64| show_short(share * 100.0);
    match peak {
        Some(peak) if peak * factor < 1.0 => {
            format!("{service} still recovers, at {}% utilisation", percent(peak * factor))
        }
        Some(peak) => {
            format!("{service} recovers only below {}% utilisation (peak: {}%)", percent(1.0 / factor), percent(peak))
        }
        None => format!("{service} recovers only below {}% utilisation", percent(1.0 / factor)),
    }
}
