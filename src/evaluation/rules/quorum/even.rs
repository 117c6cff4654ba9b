//! QUO-02: an even number of voters adds no fault tolerance.

use crate::evaluation::rules::prelude::*;
use crate::formulas::availability::k_of_n;

rule!(
    "QUO-02" "even-voters" Warn Justified Outage, "an even number of voters adds no fault tolerance", suppressed_by ["QUO-01", "QUO-07"], topic Replication
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = d.replication();
    if !t.take(r.scheme()).is_some_and(|s| s.is_consensus() && s != Scheme::ConsensusBft) {
        return;
    }
    let (Some(n), Some(elect), Some(commit)) = (t.take(r.n()), t.take(r.election_quorum()), t.take(r.w())) else {
        out.unjudged(rule, std::slice::from_ref(&d.at), &t);
        return;
    };
    // Flexible quorums need an even number: n / 2 to commit, n / 2 + 1 to elect.
    let flexible = elect != majority(n) || commit != majority(n);
    if n < 2 || n % 2 == 1 || flexible || r.stated().quorum().is_some() {
        return;
    }
    let node = t.mention(d.system().topology().node_availability()).map_or(0.999, Fraction::get);
    out.report(rule, &[&d.at], t, |finding| {
        let up = |n: u64| {
            let small = |x: u64| usize::try_from(x).unwrap_or(usize::MAX);
            k_of_n(small(majority(n)), small(n), node)
                .map_or_else(|_| "-".to_owned(), |a| show_availability(a.up(), a.down()))
        };
        let text = format!(
            "{n} voters tolerate the loss of {}, like {} voters, but their availability is lower ({}, not {})",
            (n - 1) / 2,
            n - 1,
            up(n),
            up(n - 1)
        );
        let mut finding = finding.about(text).fields(["replication.voters"]);
        if r.stated().witnesses().is_some_and(|x| x > 0) {
            finding = finding.fields(["replication.witnesses"]);
        }
        let voters = r.voters().value.unwrap_or(n);
        let plus = whole(r.stated().witnesses().unwrap_or(0) + 1);
        let mut witness = vec![set(&d.at, "replication.witnesses", plus)];
        let mut fewer = vec![
            set(&d.at, "replication.voters", whole(voters.saturating_sub(1).max(1))),
            set(&d.at, "replication.learners", whole(r.stated().learners().unwrap_or(0) + 1)),
        ];
        // Stated quorums follow the new count.
        for field in ["replication.w", "replication.election_quorum"] {
            let stated = if field == "replication.w" { *r.stated().w() } else { *r.stated().election_quorum() };
            if stated.is_some() {
                witness.push(set(&d.at, field, whole(majority(n + 1))));
                fewer.push(set(&d.at, field, whole(majority(n - 1))));
            }
        }
        if voters > 2 {
            finding = finding.fix(1, "make one voter a learner: it keeps its data but does not vote", fewer);
        }
        match room(d.system(), d) {
            Room::Free => finding.fix(3, "add a witness in another failure domain", witness),
            Room::Zone(zone) => {
                witness.push(Edit::append(d.at.field("replication.placement").to_string(), zone.as_str()));
                finding.fix(3, format!("add a witness in {zone}"), witness)
            }
            Room::None => finding.advise("add a witness in another failure domain"),
        }
    });
}

/// Where another voter can be placed.
enum Room {
    /// Anywhere: the placement is not stated, or a pattern.
    Free,
    /// In a zone without a replica.
    Zone(String),
    /// In no zone of the brief.
    None,
}

fn room(w: &System<'_>, d: &DatasetView<'_>) -> Room {
    let replication = d.replication();
    let Some(stated) = replication.stated().placement().as_ref().filter(|p| !p.iter().any(|z| z.ends_with('*'))) else {
        return Room::Free;
    };
    let all = w.stated().region().iter().flat_map(|(r, region)| region.zone.keys().map(move |z| format!("{r}/{z}")));
    all.into_iter().find(|z| !stated.iter().any(|s| **s == **z)).map_or(Room::None, Room::Zone)
}
