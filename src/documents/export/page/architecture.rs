//! Section 1: goals, CAP stance, consistency model and failure assumptions.

use super::Page;
use super::focus;
use super::sequence::sequence;
use super::subject::{Subject, shared};
use crate::documents::decision::prose::{
    self, Paragraph, beside, list, not_stated, sentence, share, stated_time, time,
};
use crate::documents::decision::{by_pause, in_partition};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::Amount;
use crate::evaluation::promises::State;
use crate::model::brief::record::in_prose;
use crate::model::brief::{
    CapStance, Consistency, FailureMode, Guarantee, Invariant, InvariantGuard, Level, PacelcElse, Sli, Stance,
    UnderPartition,
};
use crate::model::system::facts::{DatasetView, FailureView, SloView};
use crate::model::system::{FieldRef, Shown};
use crate::order::Order;

/// The most objectives or guarantees in one paragraph.
const MOST: usize = 3;

/// The goals and the objectives.
pub fn goals(p: &Page<'_>) -> String {
    let w = p.system();
    let mut out = Paragraph::default();
    let mut missing = Vec::new();
    let mut goals: Vec<_> = w.stated().goal().values().filter(|g| g.text.is_some()).collect();
    goals.order_by_key(|g| g.priority.map_or(0, |p| p as u8));
    for g in &goals {
        let text = sentence(g.text.as_deref().unwrap_or_default());
        let aim = match (&g.measure, &g.target) {
            (Some(m), Some(t)) => format!(" ({}: {}).", markdown(m), markdown(t)),
            (Some(m), None) => format!(" ({}).", markdown(m)),
            _ => String::new(),
        };
        out.say(if aim.is_empty() { text } else { text.trim_end_matches('.').to_owned() + &aim });
    }
    if goals.is_empty() && w.slos().next().is_none() {
        missing.push("the goal");
    }
    let non_goals = w.stated().brief().as_ref().and_then(|b| b.non_goals.clone()).unwrap_or_default();
    match non_goals.as_slice() {
        [] => {}
        [one] => out.say(format!("Non-goal: {}", sentence(one))),
        several => {
            let items: Vec<String> = several.iter().map(|g| markdown(g.trim_end_matches('.'))).collect();
            out.say(format!("Non-goals: {}.", items.join("; ")));
        }
    }
    let objectives: Vec<SloView<'_>> = w.slos().filter(|s| s.stated().objective().is_some()).collect();
    if objectives.is_empty() {
        missing.push("the objective");
    }
    // The table of promises lists them all.
    objectives.iter().filter(|_| objectives.len() <= MOST).for_each(|slo| objective(p, slo, &mut out));
    out.say(not_stated(&missing));
    if missing.len() == 2 && !w.written().is_of_change() {
        out.say("Without them, the design cannot be assessed.");
    }
    out.end()
}

/// The objective of a workload in a sentence, and how much of it the design uses up.
fn objective(p: &Page<'_>, slo: &SloView<'_>, out: &mut Paragraph) {
    let Some(objective) = *slo.stated().objective() else { return };
    let of = slo.stated().workload().as_ref().filter(|_| p.system().stated().workload().len() > 1);
    let of = of.map_or_else(String::new, |id| format!(" of {}", code(id)));
    let asks = Shown::Share(objective.get());
    let sli = slo.stated().sli().unwrap_or(Sli::Availability);
    match (sli, *slo.stated().threshold()) {
        (Sli::Availability, _) => {
            let over = slo.stated().window().map(|x| format!(" over {}", stated_time(x)));
            out.say(format!("The availability objective{of} is {asks}{}.", over.unwrap_or_default()));
            out.say(budget_use(p, slo));
        }
        (Sli::Latency, Some(within)) => {
            let within = stated_time(within);
            out.say(format!("The latency objective{of} is {asks} of requests within {within}."));
        }
        (other, within) => {
            let within = within.map(|t| format!(" within {}", stated_time(t)));
            let kind = in_prose(other.word());
            out.say(format!("The {kind} objective{of} is {asks}{}.", within.unwrap_or_default()));
        }
    }
}

/// How much of the error budget the expected failures use.
fn budget_use(p: &Page<'_>, slo: &SloView<'_>) -> String {
    let Some(workload) = slo.stated().workload().as_ref().and_then(|id| p.system().workload(id)) else {
        return String::new();
    };
    let Some(objective) = slo.objective().value else { return String::new() };
    let Some(figure) = p.figure("D04", "", &workload.at) else { return String::new() };
    let Amount::Availability { down, .. } = figure.amount else { return String::new() };
    // With the default availability of a service, the result says nothing about the design.
    if figure.trace.assumed().any(|i| i.at.kind == "service") {
        return String::new();
    }
    let yearly = |at: &crate::model::system::FieldRef| p.figure("D03", "year", at);
    let failovers = crate::evaluation::numbers::achievable::in_failovers(
        &workload,
        &yearly,
        &mut crate::model::system::Provenance::new(),
    );
    let used = (down + failovers) / (1.0 - objective.get());
    let budget = p.value("D01", "time", &slo.at).map(time);
    beside(Some(share(used)), budget, |used, budget| {
        format!("Expected failures use {used} of the error budget of {budget}.")
    })
}

/// How a dataset trades consistency against availability and latency.
pub fn cap_stance(p: &Page<'_>) -> String {
    let data = focus::datasets(p.system());
    if data.is_empty() {
        return not_stated(&["the datasets"]);
    }
    let mut out = Paragraph::default();
    let told = shared(&data, |d, who| {
        let mut one = Paragraph::default();
        one.say(stance(d, who));
        let pronoun = who.pick("it prefers", "they prefer");
        one.say(match *d.stated().pacelc_else() {
            _ if one.is_empty() => String::new(),
            // Whatever is stated, an asynchronous leader does not wait for its replicas.
            Some(_) if focus::scheme(d) == Some(crate::model::brief::Scheme::SingleLeaderAsync) => {
                format!("Otherwise {pronoun} latency over consistency (EL).")
            }
            Some(PacelcElse::Ec) => format!("Otherwise {pronoun} consistency over latency (EC)."),
            Some(PacelcElse::El) => format!("Otherwise {pronoun} latency over consistency (EL)."),
            None => String::new(),
        });
        one.end()
    });
    for (i, text) in told.iter().take(MOST).enumerate() {
        // Only the first sentence needs the introduction.
        out.say(prose::capital(if i == 0 { text } else { text.trim_start_matches("During a network partition, ") }));
    }
    let open = focus::lacking(&data, |d| d.stated().cap_on_partition().is_none());
    if !open.is_empty() {
        out.say(format!("Not stated: the behaviour of {} during a partition.", Subject::new(&open).text));
    }
    out.end()
}

fn stance(d: &DatasetView<'_>, who: &Subject) -> String {
    let stale = d.operations().any(|o| in_partition(&o) == Some(UnderPartition::StaleRead));
    let prefers = who.verb("prefers", "prefer");
    // Where no side accepts a write without the others, consistency comes first.
    let consistent = d.operations().next().is_some()
        && d.operations().all(|o| match in_partition(&o) {
            Some(UnderPartition::Fail) => true,
            Some(UnderPartition::StaleRead) => !o.writes(),
            _ => false,
        });
    let stated = match d.cap_stance() {
        Some(CapStance::PerOperation) if consistent => Some(CapStance::Cp),
        other => other,
    };
    match stated {
        // An asynchronous leader cannot know that it is cut off.
        Some(CapStance::Cp) if focus::scheme(d) == Some(crate::model::brief::Scheme::SingleLeaderAsync) => format!(
            "During a network partition, {} one leader. A leader that is cut off accepts writes until it is replaced, and loses them.",
            who.verb("keeps", "each keep")
        ),
        Some(CapStance::Cp) if stale => format!(
            "During a network partition, {prefers} consistency for writes: the minority side rejects them (CP). Reads stay \
             available there, at the price of stale reads (AP)."
        ),
        Some(CapStance::Cp) => format!(
            "During a network partition, {prefers} consistency over availability: the minority side rejects requests (CP)."
        ),
        Some(CapStance::Ap) => format!(
            "During a network partition, {prefers} availability over consistency: both sides accept requests, and replicas \
             may diverge (AP)."
        ),
        Some(CapStance::PerOperation) => {
            format!("During a network partition, the operations on {} behave differently (see section 3).", who.text)
        }
        None => String::new(),
    }
}

/// The guarantees of the operations, the model check result and the invariants.
pub fn consistency_model(p: &Page<'_>) -> String {
    let data = focus::datasets(p.system());
    let mut out = Paragraph::default();
    let mut groups: Vec<(&Consistency, Vec<(String, FieldRef)>)> = Vec::new();
    let unproven: Vec<FieldRef> = p
        .argument
        .design
        .promises()
        .all()
        .iter()
        .filter(|promise| promise.state != State::Kept)
        .map(|promise| promise.at)
        .collect();
    let mut open = Vec::new();
    for d in &data {
        for o in d.operations() {
            let name = if data.len() > 1 { format!("{}.{}", d.id, o.id) } else { o.id.to_string() };
            match o.stated().consistency().as_ref() {
                None => open.push(name),
                Some(claim) => match groups.iter_mut().find(|(of, _)| *of == claim) {
                    Some((_, all)) => all.push((name, o.at)),
                    None => groups.push((claim, vec![(name, o.at)])),
                },
            }
        }
    }
    for (claim, operations) in &groups {
        let is_unproven = unproven.iter().any(|at| operations.iter().any(|(_, of)| of == at));
        let names: Vec<&String> = operations.iter().map(|(name, _)| name).collect();
        out.say(promise(claim, &Subject::new(&names), is_unproven));
    }
    let mut rules: Vec<&Invariant> = Vec::new();
    let is_rule = |i: &&Invariant| i.text.is_some() && i.kind != Some(crate::model::brief::InvariantKind::None);
    for rule in data.iter().flat_map(|d| d.stated().invariants().iter().flatten()).filter(is_rule) {
        if !rules.iter().any(|known| (&known.text, known.guard) == (&rule.text, rule.guard)) {
            rules.push(rule);
        }
    }
    for rule in &rules {
        let text = markdown(rule.text.as_deref().unwrap_or_default().trim_end_matches('.'));
        out.say(format!("Invariant: {text}, {}.", guard(rule.guard)));
    }
    let violated = searched(p, &mut out);
    let mut missing = Vec::new();
    if groups.is_empty() && open.is_empty() {
        missing.push("the guarantees of the operations".to_owned());
    } else if !open.is_empty() {
        missing.push(format!("the consistency of {}", Subject::new(&open).text));
    }
    let is_copy = |d: &DatasetView<'_>| *d.stated().system_of_record() == Some(false);
    let is_message_log = |d: &DatasetView<'_>| p.system().queue(d.id).is_some();
    let bare: Vec<_> = data
        .iter()
        .filter(|d| d.stated().invariants().is_none() && !d.has_flow_invariants() && !is_copy(d) && !is_message_log(d))
        .map(|d| d.id)
        .collect();
    if !bare.is_empty() {
        missing.push(format!("the invariants of {}", Subject::new(&bare).text));
    }
    out.say(not_stated(&missing));
    if violated.is_empty() { out.end() } else { format!("{}\n\n{violated}", out.end()) }
}

/// Adds the model check result to `out`, and returns the first counterexample as a diagram.
fn searched(p: &Page<'_>, out: &mut Paragraph) -> String {
    let design = p.argument.design;
    let mut broken: Vec<&Checked> = design.violated().collect();
    broken.order_by_key(|c| by_pause(c));
    if let Some(first) = broken.first() {
        let (entity, claim) = first.claim.text.split_once(' ').unwrap_or((&first.claim.text, "holds"));
        let claim = format!("{} {}", code(entity), markdown(claim));
        out.say(if by_pause(first) {
            format!(
                "Whether {claim} depends on the longest process pause, which is not stated: the steps below are possible \
                 after a long one."
            )
        } else {
            format!("The steps below violate the claim that {claim}.")
        });
        return first.scenes().as_deref().map_or_else(String::new, sequence);
    }
    let by_promotion = |c: &&Checked| {
        let data = c.claim.at.id.and_then(|id| p.system().dataset(&id));
        c.claim.property == Property::NoLoss
            && c.steps().is_some()
            && data.is_some_and(|d| !d.replication().failover_promote_rule().stated())
    };
    if let Some(id) = p.checked().iter().find(by_promotion).and_then(|c| c.claim.at.id) {
        out.say(format!(
            "A failover of {} can lose acknowledged writes if it promotes a replica that is behind; its rule is not stated.",
            code(&id)
        ));
    }
    String::new()
}

/// A guarantee as a sentence, with "must" unless it is known to be kept.
fn promise(claim: &Consistency, who: &Subject, is_unproven: bool) -> String {
    let (be, provide) = if is_unproven {
        (format!("{} must be", who.text), format!("{} must provide", who.text))
    } else {
        (who.verb("is", "are"), who.verb("provides", "provide"))
    };
    let is = |what: &str| format!("{be} {what}");
    let provides = |what: &str| format!("{provide} {what}.");
    match claim {
        Consistency::Level(Level::Linearizable) => {
            let sees = if is_unproven { "reads have to see" } else { who.pick("it sees", "they see") };
            format!("{}: {sees} every acknowledged write.", is("linearizable"))
        }
        Consistency::Level(level) => match level {
            Level::StrictSerializable => is("strictly serializable") + ".",
            Level::StrongSessionSerializable => is("serializable within a session") + ".",
            Level::Serializable => is("serializable") + ".",
            Level::Sequential => is("sequentially consistent") + ".",
            Level::Causal => is("causally consistent") + ".",
            Level::Eventual => is("eventually consistent") + ".",
            Level::Snapshot => provides("snapshot isolation"),
            Level::ParallelSnapshot => provides("parallel snapshot isolation"),
            Level::Mav => provides("monotonic atomic view"),
            other => provides(&in_prose(other.word())),
        },
        Consistency::Session(all) => {
            let words = all.iter().map(|g| match g {
                Guarantee::Ryw => "read-your-writes",
                Guarantee::Mr => "monotonic reads",
                Guarantee::Mw => "monotonic writes",
                Guarantee::Wfr => "writes-follow-reads",
            });
            provides(&list(&words.collect::<Vec<_>>()))
        }
        Consistency::Bounded(age) => {
            let age = stated_time(*age);
            format!("{} data that is at most {age} old.", who.verb("returns", "return"))
        }
    }
}

fn guard(guard: Option<InvariantGuard>) -> &'static str {
    match guard {
        None | Some(InvariantGuard::None) => "not enforced yet",
        Some(InvariantGuard::Cas) => "enforced by a compare-and-set",
        Some(InvariantGuard::SingleKey) => "enforced by writes to a single key",
        Some(InvariantGuard::Transaction) => "enforced by a transaction",
        Some(InvariantGuard::Escrow) => "enforced by escrow",
        Some(InvariantGuard::UniqueIndex) => "enforced by a unique index",
    }
}

/// The failures that the design tolerates, and the large ones that it does not.
pub fn failure_assumptions(p: &Page<'_>) -> String {
    let w = p.system();
    let mut out = Paragraph::default();
    let promises = p.argument.design.promises().all();
    let missed =
        |f: &FailureView<'_>| promises.iter().any(|promise| promise.state == State::Broken && promise.at == f.at);
    let of = |wanted: Stance| -> Vec<String> {
        let all = w.failures().filter(|f| *f.stated().stance() == Some(wanted) && !missed(f));
        all.filter_map(|f| failure(&f)).collect()
    };
    let unmet: Vec<String> = w.failures().filter(|f| missed(f)).filter_map(|f| failure(&f)).collect();
    let transparent = of(Stance::TolerateTransparent);
    let leaders = w.datasets().any(|d| p.figure("D14", "longest", &d.at).is_some());
    let unnoticed = if leaders { "Apart from a failover, users must not notice" } else { "Users must not notice" };
    for (how, all) in [
        (unnoticed.to_owned(), transparent),
        ("Must be tolerated in degraded mode".to_owned(), of(Stance::TolerateDegraded)),
        ("The system stops on".to_owned(), of(Stance::FailStop)),
        ("Required, but not tolerated by this design".to_owned(), unmet),
    ] {
        if !all.is_empty() {
            out.say(format!("{how}: {}.", all.join("; ")));
        }
    }
    let covered = |mode| {
        w.failures().any(|f| *f.stated().mode() == Some(mode) && *f.stated().stance() != Some(Stance::OutOfScope))
    };
    let places = [
        (FailureMode::NodeLoss, "a machine"),
        (FailureMode::ZoneLoss, "a zone"),
        (FailureMode::RegionLoss, "a region"),
    ];
    // Tolerating the loss of a region implies tolerating that of its zones and machines.
    let open = &places[places.iter().rposition(|(mode, _)| covered(*mode)).map_or(0, |last| last + 1)..];
    let open: Vec<&str> = open.iter().map(|(_, name)| *name).collect();
    if out.is_empty() {
        return not_stated(&["the failures that the design must tolerate"]);
    }
    if !open.is_empty() {
        out.say(format!("Not covered: the loss of {}.", open.join(" or ")));
    }
    out.end()
}

/// A failure in words: "the loss of two machines".
pub fn failure(f: &FailureView<'_>) -> Option<String> {
    let n = f.stated().concurrent_max().unwrap_or(1);
    Some(f.stated().mode().as_ref()?.event(&|noun| prose::counted(n, noun)))
}
