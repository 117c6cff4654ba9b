//! The phases of a change as their author lists them: `backfill; compare 7d: no differences: turn the flag off`.

use super::{Reading, Subject};
use crate::collect::CollectVec;
use crate::evaluation::questions::entry::id;
use crate::model::brief::links::without;
use crate::model::brief::states::{Alteration, Timeline};
use crate::model::brief::{Brief, Error, PhaseKind, Span};

const SYNONYMS: [(&str, &str); 7] = [
    ("copy", "backfill"),
    ("load_data", "backfill"),
    ("transfer", "backfill"),
    ("stop_old_writes", "switch_writes"),
    ("stop_writes", "pause_writes"),
    ("stop_services", "pause_writes"),
    ("read_only", "pause_writes"),
];

/// The name and the time of `compare 7d` or `compare 2 weeks`.
fn timed(head: &str) -> Option<(&str, String)> {
    head.rmatch_indices(' ').take(2).find_map(|(at, _)| {
        let text = head[at..].trim();
        let weeks = text.trim_end_matches('s').strip_suffix("week").and_then(|n| n.trim().parse::<u16>().ok());
        let time = weeks.map_or_else(|| text.to_owned(), |n| format!("{}d", 7 * u32::from(n)));
        time.parse::<Span>().is_ok().then(|| (&head[..at], time))
    })
}

/// The kind that a name contains.
fn kind(name: &str) -> Option<PhaseKind> {
    let name =
        format!("_{}", SYNONYMS.iter().fold(name.replace('-', "_"), |name, (word, kind)| name.replace(word, kind)));
    let named = PhaseKind::ALL.iter().filter(|kind| kind.moves_data() && name.contains(&format!("_{}", kind.word())));
    named.copied().max_by_key(|kind| kind.word().len())
}

/// They replace the present phases. A difference goes to the phase that names its part; otherwise parts come in the
/// first phase that creates something and go in the last, and values change with the writes.
pub(crate) fn read(brief: &Brief, text: &str) -> Result<Reading, Error> {
    let (mut out, mut names, timeline) = (Reading::default(), Vec::new(), Timeline::new(brief));
    for piece in text.split(if text.contains([';', ':']) { ';' } else { ',' }).filter(|own| !own.trim().is_empty()) {
        let mut parts = piece.splitn(3, ':').map(str::trim);
        let head = parts.next().unwrap_or_default();
        let timed = timed(head);
        let timed = timed.as_ref().map(|(name, time)| (*name, time.as_str()));
        let name = id(&crate::model::brief::to_id(timed.map_or(head, |(name, _)| name)))?;
        if kind(&name).is_some() && name.contains("reads") && name.contains("writes") {
            return Err(Error::unexpected(head, "one step; write `switch reads; switch writes`"));
        }
        for own in timeline.file.r#move.keys().filter(|_| name.starts_with("safe-dual-write")) {
            for field in ["versions", "tombstones", "repair"] {
                out.set(format!("move.{own}.{field}"), true);
            }
        }
        let fields = [
            ("kind", kind(&name).map(PhaseKind::word)),
            ("bake", timed.map(|(_, time)| time)),
            ("exit_gate", parts.next()),
            ("rollback.how", parts.next()),
        ];
        // Among several moves, a step is for the one that it names, or else for each in turn.
        let moves = timeline
            .file
            .r#move
            .keys()
            .filter(|_| kind(&name).is_some() && timeline.file.r#move.len() > 1)
            .collect_vec();
        let each = match moves.iter().find(|own| name.contains(own.text())) {
            None if !moves.is_empty() => {
                moves.iter().map(|own| (crate::model::brief::to_id(&format!("{own}-{name}")), Some(own))).collect_vec()
            }
            own => vec![(name, own)],
        };
        for (place, (name, own)) in each.iter().enumerate() {
            if names.contains(name) {
                return Err(Error::unexpected(name, "the name of just one phase"));
            }
            out.set(format!("phase.{name}.order"), names.len() as i64 + 1);
            for (field, value) in fields.into_iter().chain([("move", own.map(|id| id.text()))]) {
                let counts =
                    |text: &&str| !["", "unsure", "?"].contains(text) && (field != "bake" || place + 1 == each.len());
                value.filter(counts).into_iter().for_each(|text| out.set(format!("phase.{name}.{field}"), text));
            }
            names.push(name.clone());
        }
    }
    let [first, .., last] = &names[..] else {
        return Err(Error::unexpected(text, "two or more phases with `;` between them"));
    };
    let creates = |name: &&String| {
        ["add-", "create", "provision", "set-up", "spin-up", "stand-up"].iter().any(|verb| name.starts_with(verb))
    };
    let first = {
        let is_trial =
            |name: &&String| kind(name).is_none() && name.split('-').any(|word| ["dev", "staging"].contains(&word));
        names
            .iter()
            .take_while(|name| kind(name).is_none())
            .find(creates)
            .or(names.iter().find(|name| !is_trial(name)))
            .unwrap_or(first)
    };
    let added: Vec<String> = timeline
        .within(..)
        .into_iter()
        .filter(|one| matches!(one, Alteration::Add(_)))
        .map(Alteration::entity)
        .collect_vec();
    let switch = names.iter().find(|name| kind(name) == Some(PhaseKind::SwitchWrites)).unwrap_or(first);
    let mut sets = indexmap::IndexMap::<&String, toml::Table>::new();
    for one in timeline.within(..) {
        let part = one.entity();
        let part = part.split_once('.').map_or("", |(_, id)| id);
        let naming = |part: &str| {
            names.iter().position(|name| kind(name).is_none() && format!("-{name}-").contains(&format!("-{part}-")))
        };
        let ends = timeline.file.call.get(part).into_iter().flat_map(|call| [&call.from, &call.to]).flatten();
        let named = naming(part).or(ends.filter_map(|end| naming(end)).max()).map(|place| &names[place]);
        match one {
            Alteration::Add(path) => out.set(format!("{path}.added"), named.unwrap_or(first).as_str()),
            Alteration::Remove(path) => out.set(format!("{path}.removed"), last.as_str()),
            Alteration::Set(path, value) => {
                // A value that names a new part waits for it.
                let used = value
                    .to_string()
                    .split(['"', '/', '.'])
                    .filter(|word| added.iter().any(|path| path.ends_with(&format!(".{word}"))))
                    .chain([part])
                    .filter_map(naming)
                    .max()
                    .map(|place| &names[place]);
                sets.entry(used.or(named).unwrap_or(switch)).or_default().insert(path.clone(), value.clone());
            }
            Alteration::Move(..) => {}
        }
    }
    for old in timeline.phases.iter().map(ToString::to_string) {
        let path = format!("phase.{old}");
        if !names.contains(&old) {
            let references = without(timeline.file, &path).into_iter().map(|edit| edit.path().to_owned());
            out.removes.extend(references.filter(|own| out.writes.iter().all(|new| new.path != *own)).chain([path]));
        } else if !sets.contains_key(&old) {
            out.removes.push(format!("{path}.set"));
        }
    }
    out.says.extend(
        (!added.is_empty()).then(|| format!("A new part comes in the phase that names it, or else in {first}.")),
    );
    out.says.extend((!sets.is_empty()).then(|| format!("Values change in {}.", crate::text::join(sets.keys(), "and"))));
    sets.into_iter().for_each(|(name, all)| out.set(format!("phase.{name}.set"), all));
    // New shards that only take new rows need no move.
    let in_place = timeline
        .file
        .r#move
        .iter()
        .filter(|(_, own)| own.from == own.to && names.iter().all(|name| kind(name).is_none()));
    for path in in_place.map(|(id, _)| format!("move.{id}")) {
        out.removes
            .extend(without(timeline.file, &path).iter().map(|edit| edit.path().to_owned()).chain([path.clone()]));
    }
    let plain = names.iter().filter(|name| kind(name).is_none() && !timeline.file.r#move.is_empty()).collect_vec();
    out.says
        .extend((!plain.is_empty()).then(|| format!("Read as moving no data: {}.", crate::text::join(plain, "and"))));
    Ok(out)
}

pub(super) fn words(at: &Subject) -> Option<String> {
    let one = |id: &crate::model::brief::Id| {
        let [time, gate, back] = ["bake", "exit_gate", "rollback.how"].map(|field| {
            at.known
                .brief
                .get(&format!("phase.{id}.{field}"))
                .and_then(|own| own.as_str().map(str::to_owned))
                .unwrap_or_default()
        });
        format!("{}: {gate}: {back}", format!("{id} {time}").trim_end()).trim_end_matches([':', ' ']).to_owned()
    };
    // The kinds of proposed phases do not all follow from their names.
    let is_typed = at
        .known
        .brief
        .phase
        .iter()
        .all(|(id, own)| own.kind == kind(id) && at.known.brief.notes.get(&format!("phase.{id}.order")).is_some());
    (is_typed && at.known.brief.phase.len() > 1)
        .then(|| Timeline::new(at.known.brief).phases.iter().map(one).collect_vec().join("; "))
}
