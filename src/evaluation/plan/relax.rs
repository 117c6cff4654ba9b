//! The reason why no design exists, and the single requirements without which one does.

use super::problem::{Problem, objectives};
use super::{Candidate, Request, tried};
use crate::collect::CollectVec;
use crate::evaluation::numbers::show_ms;
use crate::model::brief::with_edits;
use crate::model::brief::{Brief, Edit, FailureMode, Sli};
use crate::model::system::System;
use crate::parallel;
use crate::text::join;

/// One sentence with the numbers, and each relaxation as an instruction.
pub(super) fn explained(brief: &Brief, problem: &Problem, request: Request<'_>) -> (String, Vec<String>) {
    let w = System::new(brief);
    let mut why = format!("No design keeps all of these requirements: {}.", join(&problem.requirements, "and"));
    let Some(d) = w.dataset(&problem.dataset) else { return (why, Vec::new()) };
    let relaxed = |edits: &[Edit]| {
        let relaxed = with_edits(brief, edits).ok().filter(|_| !edits.is_empty())?;
        Problem::new(&System::new(&relaxed), request).ok().map(|problem| (relaxed.clone(), problem))
    };
    let fastest = |edits: Vec<Edit>| -> Option<Candidate> {
        let (relaxed, problem) = relaxed(&edits)?;
        tried(&relaxed, &problem, request.today).0.into_iter().min_by(|a, b| a.request_ms.total_cmp(&b.request_ms))
    };
    let slos = objectives(&d);
    let of = |sli: Sli| slos.iter().filter(move |slo| slo.sli().value == Some(sli));
    let mut all = Vec::new();
    let limit = of(Sli::Latency).filter_map(|slo| Some(slo.threshold().value?.get())).reduce(f64::min);
    let unhurried = fastest(of(Sli::Latency).map(|slo| Edit::set(format!("{}.threshold", slo.at), "1h")).collect_vec());
    if let Some(((design, slowest), limit)) = unhurried.as_ref().and_then(|c| Some((c, c.slowest()?))).zip(limit) {
        let (ms, tilde) = (design.request_ms.max(slowest.write_ms), if slowest.estimated { "~" } else { "" });
        why = format!(
            "No design is fast enough: the objective is {}, but the fastest one that keeps the other requirements needs \
             {tilde}{} for a write from {}.",
            show_ms(limit),
            show_ms(ms.round()),
            slowest.region
        );
        all.push(format!("raise the latency objective to more than {}", show_ms(ms.ceil())));
    }
    let set = |field: &str, value: &str| {
        Some(Edit::set(format!("{}.{field}", d.at), value)).filter(|edit| brief.has(edit.path()))
    };
    let lost = w.failures().filter(|f| f.is_tolerated() && *f.stated().mode() == Some(FailureMode::RegionLoss));
    let claims = d.operations().filter(|o| o.claimed().value.is_some());
    let others: [(&str, Vec<Edit>); 6] = [
        ("allow the data in other regions", set("residency", "none").into_iter().collect_vec()),
        ("allow a longer recovery (RTO)", set("rto", "unbounded").into_iter().collect_vec()),
        (
            "lower the availability objective",
            of(Sli::Availability).map(|slo| Edit::unset(slo.at.to_string())).collect_vec(),
        ),
        ("accept the loss of the latest writes (an RPO above 0)", set("rpo", "unbounded").into_iter().collect_vec()),
        (
            "accept eventual consistency",
            claims.map(|o| Edit::set(format!("{}.consistency", o.at), "eventual")).collect_vec(),
        ),
        (
            "accept an outage while a region is lost",
            lost.map(|f| Edit::set(format!("{}.stance", f.at), "out_of_scope")).collect_vec(),
        ),
    ];
    let helps = parallel::map(others.len(), super::PAIR, |i| {
        relaxed(&others[i].1).is_some_and(|(brief, problem)| {
            let judge = super::Judge::new(&brief, &problem, request.today);
            problem.family.offers.iter().any(|offer| judge.offer(offer).iter().any(Result::is_ok))
        })
    });
    all.extend(others.iter().zip(helps).filter(|(_, helps)| *helps).map(|((words, _), _)| (*words).to_owned()));
    (why, all)
}
