//! Compares the members of a store: who leads, where their histories fork, and which replica is the most advanced.
//! It states only what the files prove.

mod picture;
mod sentences;

use serde::Serialize;

use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::model::brief::catalogue::IncidentKind;
use crate::order::Order;
use crate::sources::status::{Member, Members, Role, Surplus};
use crate::text::join;

/// The result, as `status` of the report.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Comparison {
    #[serde(skip)]
    pub product: StoreProduct,
    #[serde(skip)]
    pub kind: Option<IncidentKind>,
    pub summary: String,
    leaders: Vec<String>,
    /// The members that have something which the leader of the first side lacks.
    diverged: Vec<String>,
    most_advanced: Option<String>,
    /// The position after which the first two sides differ.
    fork: Option<String>,
    unit: Option<&'static str>,
    sides: Vec<Loss>,
    pub picture: Vec<String>,
    /// Further results, their limits, and the input that was left out.
    pub notes: Vec<String>,
    /// The commands to run on each member, if the files leave the place of a member or the loss of a side open.
    pub commands: Vec<String>,
}

#[derive(Debug, Clone, Serialize)]
struct Loss {
    members: Vec<String>,
    /// The loss if the side is dropped; `None` if that is not known, or if there is no other side.
    loses: Option<u64>,
}

/// A member with those that hold nothing beyond it.
struct Side<'a> {
    head: &'a Member,
    rest: Vec<&'a Member>,
}

impl<'a> Side<'a> {
    fn all(&self) -> impl Iterator<Item = &'a Member> {
        std::iter::once(self.head).chain(self.rest.iter().copied())
    }
}

fn leads(member: &Member) -> bool {
    member.role == Role::Leader
}

fn names<'a>(all: impl IntoIterator<Item = &'a Member>) -> Vec<String> {
    all.into_iter().map(|member| member.name.clone()).collect_vec()
}

fn listed(all: &[&Member]) -> String {
    join(all.iter().map(|member| &member.name), "and")
}

fn are_related(a: &Member, b: &Member) -> bool {
    a.history.as_ref().zip(b.history.as_ref()).is_some_and(|(a, b)| a.is_related(b))
}

/// The data of `a` that `b` lacks.
fn surplus(a: &Member, b: &Member) -> Surplus {
    match a.history.as_ref().zip(b.history.as_ref()) {
        // Two leaders write different bytes at the same positions.
        Some((own, other)) if !(leads(a) && leads(b) && own.is_on_the_branch_of(other)) => own.beyond(other),
        _ => Surplus::Unknown,
    }
}

/// The file of a replica can be newer than that of its leader.
fn holds(head: &Member, member: &Member) -> bool {
    let histories = member.history.as_ref().zip(head.history.as_ref());
    surplus(member, head) == Surplus::Exactly(0) || leads(head) && histories.is_some_and(|(a, b)| a.continues(b))
}

/// The sides of the members that can be compared. The first is the largest one with a leader.
fn sides(all: &[Member]) -> Vec<Side<'_>> {
    let known: Vec<&Member> = all.iter().filter(|member| member.history.is_some()).collect_vec();
    let is_head = |i: usize, own: &Member| {
        let is_above = |(j, other): (usize, &&Member)| {
            j != i && holds(other, own) && (leads(other) || j < i || !holds(own, other))
        };
        leads(own) || !known.iter().enumerate().any(is_above)
    };
    let (heads, rest): (Vec<_>, Vec<_>) = known.iter().copied().enumerate().partition(|(i, own)| is_head(*i, own));
    let mut sides: Vec<Side<'_>> = heads.into_iter().map(|(_, head)| Side { head, rest: Vec::new() }).collect_vec();
    for (_, member) in rest {
        let holding = sides.iter_mut().filter(|side| holds(side.head, member));
        if let Some(side) = holding.min_by_key(|side| surplus(side.head, member).number()) {
            side.rest.push(member);
        }
    }
    sides.order_by_key(|side| {
        let generation = side.head.history.as_ref().map(crate::sources::status::History::generation);
        std::cmp::Reverse((leads(side.head), side.rest.len() * usize::from(leads(side.head)), generation))
    });
    // Without the fork, only the later timeline is proven to have something of its own.
    if let [first, second, ..] = &sides[..]
        && leads(second.head)
        && surplus(second.head, first.head) == Surplus::Unknown
        && surplus(first.head, second.head).is_proven()
    {
        sides.swap(0, 1);
    }
    let Some(main) = sides.first().map(|side| side.head) else { return sides };
    let is_own_side = |head: &Member| leads(head) && are_related(head, main) || surplus(head, main).is_proven();
    sides.retain(|side| std::ptr::eq(side.head, main) || is_own_side(side.head));
    sides
}

/// The best replicas, which are level with each other; the error says why they are not known.
fn most_advanced<'a>(all: &'a [Member], sides: &[Side<'a>], diverged: &[&Member]) -> Result<Vec<&'a Member>, String> {
    let leader = sides.first().map(|side| side.head).filter(|head| leads(head));
    let replicas: Vec<&Member> = all.iter().filter(|member| !leads(member)).collect_vec();
    if all.len() - replicas.len() > 1 || leader.is_none() && sides.len() > 1 {
        return Err("one side has to be chosen first".to_owned());
    }
    // Where a majority is silent, one replica may be all that can be asked.
    if replicas.len() < 2 && !all.iter().all(|member| !leads(member) && !member.is_linked && member.sees_no_majority) {
        return Err("it takes the files of two to compare them".to_owned());
    }
    let placed = sides.first().into_iter().flat_map(Side::all);
    let ranked: Vec<&Member> = placed
        .filter(|member| matches!(member.role, Role::Replica | Role::ReadOnly) && !member.is_partial)
        .collect_vec();
    let is_best = |own: &&Member| ranked.iter().all(|other| surplus(other, own) == Surplus::Exactly(0));
    let best: Vec<&Member> = ranked.iter().copied().filter(is_best).collect_vec();
    let Some(first) = best.first() else { return Err("these positions do not compare".to_owned()) };
    let is_complete = leader.is_some_and(|leader| surplus(leader, first) == Surplus::Exactly(0));
    let is_among = |member: &Member, some: &[&Member]| some.iter().any(|own| std::ptr::eq(*own, member));
    let unranked = names(replicas.iter().copied().filter(|own| !is_among(own, &ranked) && !is_among(own, diverged)));
    if !unranked.is_empty() && !is_complete {
        return Err(format!("{} cannot be compared", join(unranked, "and")));
    }
    let is_fed =
        |other: &&&Member| first.history.as_ref().zip(other.history.as_ref()).is_some_and(|(a, b)| a.is_fed_beyond(b));
    match ranked.iter().find(|other| leader.is_none() && !is_fed(other)) {
        Some(other) => Err(format!(
            "{} has transactions that are not from the source of {}, and may be errant",
            first.name, other.name
        )),
        None => Ok(best),
    }
}

/// The position after which two members differ.
fn fork(a: &Member, b: &Member) -> Option<String> {
    a.history.as_ref()?.fork(b.history.as_ref()?).filter(|_| surplus(a, b) != Surplus::Unknown)
}

/// The replicas that have no history in common with any leader, as when that has restarted without its data.
fn strangers(all: &[Member]) -> Vec<&Member> {
    let (leaders, others): (Vec<_>, Vec<_>) =
        all.iter().filter(|own| own.history.is_some()).partition(|own| leads(own));
    others
        .into_iter()
        .filter(|own| !leaders.is_empty() && !leaders.iter().any(|leader| are_related(leader, own)))
        .collect_vec()
}

impl Comparison {
    pub fn new(Members { product, all, notes, left_out }: Members) -> Self {
        let (sides, leaders) = (sides(&all), all.iter().filter(|member| leads(member)).collect_vec());
        let main = sides.first().map(|side| side.head);
        let is_diverged = |own: &&Member| main.is_some_and(|main| leads(main) && surplus(own, main).is_proven());
        let diverged: Vec<&Member> = sides.iter().skip(1).flat_map(Side::all).filter(is_diverged).collect_vec();
        let best = most_advanced(&all, &sides, &diverged);
        // Among equals, one is named only where one has to be promoted.
        let is_vacant = leaders.is_empty() && all.iter().all(|member| !member.is_linked);
        let named = best.iter().flatten().next().filter(|_| is_vacant || best.as_ref().is_ok_and(|all| all.len() == 1));
        let rank = sentences::rank(&best, !diverged.is_empty(), !is_vacant && diverged.is_empty());
        let kind = match () {
            () if leaders.iter().filter(|own| own.history.is_some()).count() > 1 => Some(IncidentKind::SplitBrain),
            () if sides.len() > 1 || !strangers(&all).is_empty() => Some(IncidentKind::Divergence),
            () => all.iter().any(|member| member.sees_no_majority).then_some(IncidentKind::QuorumLoss),
        };
        let loss = |(i, side): (usize, &Side<'_>)| Loss {
            members: names(side.all()),
            loses: sides.get(usize::from(i == 0)).and_then(|other| surplus(side.head, other.head).number()),
        };
        let losses: Vec<Loss> = sides.iter().enumerate().map(loss).collect_vec();
        let is_whole = all.len() > 1
            && sides.iter().flat_map(Side::all).filter(|member| !member.is_partial).count() == all.len()
            && (sides.len() == 1 || losses.iter().all(|side| side.loses.is_some()));
        Self {
            product,
            kind,
            commands: product.status().filter(|_| !is_whole).map(|own| own.commands.clone()).unwrap_or_default(),
            summary: sentences::summary(&all, &sides, &diverged, left_out.len()),
            most_advanced: named.map(|member| member.name.clone()),
            unit: main.and_then(|main| Some(main.history.as_ref()?.unit())),
            sides: losses,
            picture: picture::picture(&all, &sides),
            notes: [left_out, sentences::limits(&all, &sides), vec![rank], notes].concat(),
            fork: sides.get(1).zip(main).and_then(|(side, main)| fork(side.head, main)),
            leaders: names(leaders),
            diverged: names(diverged),
        }
    }
}
