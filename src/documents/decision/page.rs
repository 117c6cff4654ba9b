//! The opening page, part by part.

use super::argument::Argument;
use super::choices::{choices, so_far};
use super::design::Design;
use super::fixes::{Fix, resolves};
use super::prose::{self, capital, count};
use super::risks::Risk;
use super::status::{preconditions, status};
use super::{inputs, missing, system_summary};
use crate::evaluation::rules::{Topic, Touches};
use crate::model::brief::escape::{code, markdown};
use crate::model::brief::{CapStance, Scheme};
use crate::model::system::resolved::Simulates;

/// The most risks that the opening page names.
const RISKS: usize = 3;
/// A longer counterexample is shortened to its first and last steps.
const STEPS: usize = 8;

/// The opening page in Markdown. `source` is the name of the brief, and `record` the path of the record relative to the
/// document.
pub fn opening(argument: &Argument<'_>, source: &str, record: &str) -> String {
    let Argument { design, before, fixes, inputs, options, .. } = argument;
    let draft = design.is_draft();
    let lead = argument.lead();
    let mut parts = vec![title(design, draft), status(argument)];
    parts.extend(people(design));
    parts.extend(lead.and_then(counterexample));
    parts.extend(decision(argument));
    if !draft || design.system().calls().next().is_some() {
        parts.push(format!("**What we build.** {}", system_summary::paragraph(design)));
    }
    let others = design.data.as_ref().and_then(super::placement::other_designs);
    if draft {
        parts.extend(so_far(design).map(|text| format!("**Stated so far.** {text}")));
        parts.extend(others);
    } else {
        let choices: Vec<String> = choices(design, before, lead, fixes)
            .iter()
            .map(|c| format!("- **{}** {}", c.text, c.why()).trim_end().to_owned())
            .collect();
        if !choices.is_empty() {
            parts.push(format!("**Key decisions and reasons**\n\n{}", choices.join("\n")));
        }
        // Beside real alternatives, small variants matter only if they meet a requirement that the design violates.
        parts.extend(options.table(design).filter(|_| others.is_none() || options.is_about_a_violation()));
        parts.extend(others);
    }
    let left = remaining_risks(argument);
    parts.extend(main_risks(&left, argument, source));
    if draft {
        parts.extend(open_answers(design, source, if left.is_empty() { 5 } else { 3 }));
    } else {
        let headline = lead.map(|lead| lead.words.headline.as_str());
        parts.extend(inputs::paragraph(inputs, headline));
        let next = left.iter().copied().find(|r| r.concerns_data() && !is_lead(lead, r));
        parts.extend(actions(argument, next, inputs::tasks(inputs, headline)));
    }
    parts.push(format!("*All values, formulas and findings are in [the record]({record}).*"));
    parts.join("\n\n") + "\n"
}

fn title(design: &Design<'_>, draft: bool) -> String {
    let title = design.system().stated().brief().as_ref().and_then(|b| b.title.as_deref()).unwrap_or("Untitled");
    let replicas = design.data.as_ref().filter(|_| !draft && title.chars().count() <= 24).and_then(|d| {
        let r = d.replication();
        let (scheme, n, w) = (r.scheme().value?, r.n().value.filter(|n| *n > 1)?, r.w().value?);
        let name = Some(code(d.id)).filter(|_| super::choices::is_counted(d))?;
        if scheme.is_consensus() || scheme == Scheme::LeaderlessQuorum {
            return Some(format!(": {} of {name}, write quorum of {}", prose::counted(n, "replica"), count(w)));
        }
        let others = prose::counted(n - 1, "follower");
        scheme.is_single_leader().then(|| format!(": single leader and {others} of {name}"))
    });
    format!("# {}{}", markdown(title), replicas.unwrap_or_default())
}

/// The most important missing answers of a draft, each with its reason.
fn open_answers(design: &Design<'_>, source: &str, most: usize) -> Option<String> {
    let line = |item: missing::Wanted| format!("- **{}.** {}", item.name, item.reason.unwrap_or_default());
    let lines: Vec<String> = missing::most_important(design, most).into_iter().map(line).collect();
    let lines: Vec<&str> = lines.iter().map(|line| line.trim_end()).collect();
    let ask = code(&format!("dsbench ask {source}"));
    (!lines.is_empty()).then(|| format!("**To answer next** ({ask} asks for these)\n\n{}", lines.join("\n")))
}

fn people(design: &Design<'_>) -> Option<String> {
    let head = design.system().stated().brief().as_ref()?;
    let owner = head.owner.as_deref().map(markdown);
    let reviewers: Vec<String> = head.reviewers.iter().flatten().map(|r| markdown(r)).collect();
    if owner.is_none() && reviewers.is_empty() {
        return None;
    }
    let reviewers = if reviewers.is_empty() { "not stated".to_owned() } else { reviewers.join(", ") };
    Some(format!("Owner: {}. Reviewers: {reviewers}.", owner.unwrap_or_else(|| "not stated".to_owned())))
}

fn counterexample(lead: &Risk<'_>) -> Option<String> {
    let shortest = lead.claims.iter().filter_map(|c| Some((c, c.steps()?))).min_by_key(|(_, steps)| steps.len())?;
    let (checked, steps) = shortest;
    let told = |i: usize| format!("{}. {}.", i + 1, capital(&markdown(&steps[i])));
    let lines: Vec<String> = if steps.len() <= STEPS {
        (0..steps.len()).map(told).collect()
    } else {
        let left = format!("   {} more steps are in the record.", capital(&count(steps.len() as u64 - 6)));
        (0..3).map(told).chain([left]).chain((steps.len() - 3..steps.len()).map(told)).collect()
    };
    let breaks = violation(checked.claim.judged);
    Some(format!("**Counterexample.** In these steps, {breaks}:\n\n{}", lines.join("\n")))
}

/// The violation in the last step of a counterexample.
fn violation(property: crate::evaluation::model_check::models::Property) -> &'static str {
    use crate::evaluation::model_check::models::Property as P;
    match property {
        P::ReadYourWrites => "a client does not see its own write",
        P::MonotonicReads => "a client reads an older value than before",
        P::Linearizable => "a read misses an acknowledged write",
        P::NoLoss | P::NoLostUpdate | P::LostUpdateFree => "an acknowledged write is lost",
        P::OneLeader | P::OneLeaderPerTerm => "two nodes lead at the same time",
        P::OneHolder | P::Exclusion | P::Order => "two clients use the lock at the same time",
        P::Once => "one request takes effect twice",
        P::NonNegative => "a value drops below zero",
        P::Convergence => "replicas keep different values",
        _ => "the guarantee is violated",
    }
}

/// The decision that the page asks for; none while only answers are missing.
fn decision(argument: &Argument<'_>) -> Option<String> {
    let Argument { design, fixes, .. } = argument;
    let Some(lead) = argument.lead() else {
        if !argument.is_complete {
            return None;
        }
        let first = design.system().phases().min_by_key(|p| p.order().value);
        let first = first.and_then(|p| {
            let (share, bake) = (p.share().value?, p.stated().bake().as_ref().copied()?);
            Some(format!(
                " and its first phase, {} of the traffic for {}",
                prose::stated_share(share),
                prose::stated_time(bake)
            ))
        });
        return Some(format!("**Decision needed.** Approve the design{}.", first.unwrap_or_default()));
    };
    let question = if lead.words.question.is_empty() { String::new() } else { format!(" {}", lead.words.question) };
    let mut text = format!("**Decision needed.**{question}");
    let weakens = fixes.first().is_some_and(|f| f.touches == Touches::Promise);
    for (fix, name) in fixes.iter().zip([if weakens { "Smallest change" } else { "Recommended" }, "Alternative"]) {
        text += &format!(" {name}: {}.", fix.says());
        if !fix.effect.is_empty() {
            text += &format!(" {}", fix.effect);
        }
        if let Some(product) = super::variants::replaced(design.system(), &fix.edits) {
            text += &format!(" {product} does not do this in its usual setup.");
        }
    }
    (!question.is_empty() || !fixes.is_empty()).then_some(text)
}

/// The leading risk and those that its fix leaves open: enough for the page, and up to the next risk to data.
fn remaining_risks<'r, 'a>(argument: &'r Argument<'a>) -> Vec<&'r Risk<'a>> {
    let (design, lead) = (argument.design, argument.lead());
    let fix = argument.fixes.first().filter(|fix| !fix.edits.is_empty() && fix.touches != Touches::Promise);
    let keys =
        fix.and_then(|fix| design.try_change(&fix.edits, Simulates::Fully, |tried| (fix, tried.findings().clone())));
    let settled = |r: &Risk<'_>| {
        let Some((fix, keys)) = keys.as_ref().filter(|_| r.open() && !is_lead(lead, r)) else { return false };
        let stays =
            |f: &&crate::evaluation::rules::Finding| keys.open.iter().any(|k| k.rule == f.rule && *k.at == *f.at);
        let found = !r.findings.is_empty() || !r.claims.is_empty();
        found && !r.findings.iter().any(stays) && (r.claims.is_empty() || resolves(design, r, &fix.edits))
    };
    let mut left: Vec<&Risk<'a>> = Vec::new();
    for risk in &argument.risks {
        if left.len() >= RISKS && left.iter().any(|r| r.concerns_data() && !is_lead(lead, r)) {
            break;
        }
        // Another entity with the same problem is named with the first.
        let told = left.iter().any(|r| r.same_elsewhere(std::slice::from_ref(risk)).len() == 1);
        if !told && !settled(risk) {
            left.push(risk);
        }
    }
    left
}

fn is_lead(lead: Option<&Risk<'_>>, risk: &Risk<'_>) -> bool {
    lead.is_some_and(|lead| std::ptr::eq(lead, risk))
}

fn main_risks(left: &[&Risk<'_>], argument: &Argument<'_>, source: &str) -> Option<String> {
    let told = left.iter().take(RISKS).map(|risk| {
        let open = if risk.open() { " (unresolved)" } else { "" };
        let others = risk.same_elsewhere(&argument.risks);
        let others = match others.len() {
            0 => String::new(),
            1 => format!(" {} has the same problem.", prose::names(&others, 3)),
            _ => format!(" {} have the same problem.", prose::names(&others, 3)),
        };
        format!("**{}{open}.** {}{others}", capital(&risk.words.headline), risk.words.consequence).trim_end().to_owned()
    });
    let mut told: Vec<String> = told.collect();
    let chart = super::recovery::add_to(&mut told, left, argument, source).map(|chart| format!("\n\n{chart}"));
    let told: Vec<String> = (1..).zip(told).map(|(i, text)| format!("{i}. {text}")).collect();
    (!told.is_empty()).then(|| format!("**Main risks**\n\n{}{}", told.join("\n"), chart.unwrap_or_default()))
}

/// The action items with their owners.
fn actions(argument: &Argument<'_>, next: Option<&Risk<'_>>, confirm: Vec<(Option<String>, String)>) -> Option<String> {
    let (design, lead, fixes) = (argument.design, argument.lead(), &argument.fixes);
    let head = design.system().stated().brief().as_ref();
    let owner = head.and_then(|h| h.owner.as_deref()).map(markdown);
    let reviewers: Vec<String> = head.iter().flat_map(|h| h.reviewers.iter().flatten()).map(|r| markdown(r)).collect();
    let mut items: Vec<(Option<String>, String)> = Vec::new();
    let deciding = if reviewers.is_empty() { owner.clone() } else { Some(prose::list(&reviewers)) };
    let mut decide = match lead {
        Some(lead) if !lead.words.task.is_empty() => format!("decide {}.", lead.words.task),
        None if argument.is_complete && reviewers.is_empty() => "name the reviewers.".to_owned(),
        None if argument.is_complete => "approve the design, or name what is missing.".to_owned(),
        _ => String::new(),
    };
    let too_slow = lead.is_some_and(|lead| lead.findings.iter().any(|f| f.rule.topic == Topic::SlowFailover));
    if let Some(effect) = interruption_to_confirm(design).filter(|_| !too_slow) {
        decide = format!("{} {effect}", decide.trim()).trim_end().into();
    }
    if !decide.is_empty() {
        items.push((deciding, decide));
    }
    if let (Some(lead), Some(fix)) = (lead, fixes.first()) {
        items.extend(first_fix(design, lead, fix, owner.as_ref()));
    }
    let nobody = owner.is_none() && reviewers.is_empty();
    if nobody {
        let goal = if design.system().stated().goal().is_empty() && design.objective().is_none() {
            "an owner, reviewers and a goal"
        } else {
            "an owner and reviewers"
        };
        items.push((None, format!("name {goal}.")));
    }
    if design.missing.is_empty() {
        items.extend(preconditions(design).into_iter().map(|task| (owner.clone(), format!("{task}."))));
        items.extend(confirm);
    }
    if let Some(open) = missing::in_short(design) {
        items.push((owner.clone(), format!("state {open}.")));
    }
    items.extend(next.map(|next| (owner.clone(), format!("decide {}.", next.words.task))));
    items.truncate(3);
    if items.is_empty() {
        return None;
    }
    let line = |(who, what): &(Option<String>, String)| match who {
        Some(who) => format!("- {who}: {what}"),
        None => format!("- {}", capital(what)),
    };
    let lines: Vec<String> = items.iter().map(line).collect();
    let name =
        if nobody { "**Action items.** No owner or reviewers are stated. Open tasks:" } else { "**Action items**" };
    Some(format!("{name}\n\n{}", lines.join("\n")))
}

/// Interruptions that users notice although the design works as planned.
fn interruption_to_confirm(design: &Design<'_>) -> Option<String> {
    let d = design.data.as_ref()?;
    let failovers = design
        .system()
        .datasets()
        .filter_map(|d| Some((design.number("D14", "longest", &d.at)?, *d.stated().rto().as_ref()?.value()?, d.id)));
    if let Some((longest, rto, id)) = failovers.reduce(|a, b| if b.0 > a.0 { b } else { a }) {
        let (longest, rto) = (prose::time(longest), prose::stated_time(rto));
        let longest = longest.beside(&rto);
        return Some(format!(
            "Confirm that writes to {} may fail for up to {longest} during a failover (RTO: {rto}).",
            code(id)
        ));
    }
    let rejects = *d.stated().cap_on_partition() == Some(CapStance::Cp) && design.missing.is_empty() && !d.is_managed();
    rejects.then(|| {
        format!("Confirm that the minority side of a network partition may reject requests to {}.", code(d.id))
    })
}

/// The first fix as a task for the team that owns the changed service.
fn first_fix(
    design: &Design<'_>,
    lead: &Risk<'_>,
    fix: &Fix,
    owner: Option<&String>,
) -> Option<(Option<String>, String)> {
    let service = fix.changed_service(design);
    let team = service.as_ref().and_then(|s| s.stated().owner().as_deref()).filter(|o| *o != "external").map(markdown);
    team.or_else(|| owner.cloned()).map(|who| (Some(who), format!("after this decision, {}.", fix.task(design, lead))))
}
