//! The part of OVL-08 about outages: the consumers are down for longer than the queue keeps or holds their messages.

use super::error_if;
use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;
use crate::model::system::outages::Outage;

/// The messages lost in an outage.
pub(super) struct Loss {
    outage: Outage,
    /// The time that the queue bridges, ms.
    bridged: f64,
    /// The arrival rate, where the queue fills up before its messages expire.
    overflows_at: Option<f64>,
    at: FieldRef,
    trace: Provenance,
}

/// Edits that raise every stated limit on the age of messages to a time.
pub(super) fn keep_for(q: &QueueView<'_>, ms: f64) -> Vec<Edit> {
    let shorter = q.retentions().into_iter().filter(|known| known.value.is_some_and(|time| time.get() < ms));
    shorter.map(|known| Edit::set(known.at.to_string(), rounded_up(ms).to_string())).collect_vec()
}

pub(super) fn loss(q: &QueueView<'_>) -> Option<Loss> {
    if !q.is_durable() {
        return None;
    }
    let (mut kept, mut held) = (Provenance::new(), Provenance::new());
    let expiry = q.retention().and_then(|known| Some((known.at, kept.num(known)?)));
    let full = q.time_to_fill(&mut held).filter(|(ms, _)| expiry.is_none_or(|(_, age)| *ms < age));
    let (at, bridged, mut trace) = match full {
        Some((ms, _)) => (q.at.field("bound"), ms, held),
        None => (expiry?.0, expiry?.1, kept),
    };
    // Messages that fail leave the queue after their last delivery, which OVL-15 checks.
    let leave = q.redelivery_ms(&mut Provenance::new()).is_some_and(|ms| ms < bridged);
    let lasting = q.outages().into_iter().filter(|o| exceeds(o.ms, bridged) && !(o.of_dependency && leave));
    let outage = lasting.max_by(|a, b| a.expected.cmp(&b.expected).then(a.ms.total_cmp(&b.ms)))?;
    trace.extend(&outage.trace);
    Some(Loss { outage, bridged, overflows_at: full.map(|(_, rate)| rate), at, trace })
}

impl Loss {
    pub fn is_expected(&self) -> bool {
        self.outage.expected
    }

    pub fn report(self, rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
        let Self { outage, bridged, overflows_at, at, trace } = self;
        out.report_at(error_if(outage.expected), rule, &[&q.at], trace, |finding| {
            let down = phrase!("{} can be down for {}", outage.of, show_ms(outage.ms));
            let finding = finding.because(at).because(outage.at);
            let mut edits = keep_for(q, 2.0 * outage.ms);
            if let Some((ms, rate)) = q.time_to_fill(&mut Provenance::new()).filter(|(ms, _)| *ms < outage.ms) {
                let items = (2.0 * rate * outage.ms / 1000.0).ceil() as i64;
                edits.push(set(&q.at, "bound", items));
                if overflows_at.is_some() {
                    return finding
                        .about(phrase!("{down}, but at {} the queue is full after {}", per_s(rate), show_ms(ms)))
                        .fix(1, format!("make room for {items} messages"), edits);
                }
            }
            let lost = q.arrivals().filter(|load| load.proven > 0.0).map_or_else(String::new, |load| {
                let count = (load.average.min(load.proven) * (outage.ms - bridged) / 1000.0).ceil();
                format!(", so {count:.0} are lost")
            });
            finding
                .about(phrase!("{down}, but messages expire after {}{lost}", show_ms(bridged)))
                .fix(0, format!("keep messages for {}", rounded_up(2.0 * outage.ms)), edits)
                .advise("alert on the age of the oldest message, to end the outage sooner")
        });
    }
}
