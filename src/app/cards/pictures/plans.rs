//! A lease and the phases over time, the differences of a change, the failures, and the top of the document.

use super::canvas::{Bar, Line, Picture, Tone, bars, table, text, time, wrapped, wrapped_as_written};
use crate::app::cards::Time;
use crate::collect::CollectVec;
use crate::documents::decision::typeset::{plain_sentence, spaced};
use crate::evaluation::assessment::ranking::entries;
use crate::evaluation::assessment::{Assessment, failures};
use crate::evaluation::rules::course::Summary;
use crate::model::brief::Id;
use crate::model::brief::states::Timeline;
use crate::model::brief::units::Quantity;
use crate::model::system::System;
use crate::text::number::exact_percent;
use crate::text::{capital, phrase};

pub(super) fn lease(w: &System<'_>, id: Id, cells: usize) -> Option<Picture> {
    let lock = w.written().lock.get(&id)?;
    let ttl = lock.ttl?.value()?.get();
    let pause = w.written().clock.as_ref().and_then(|clock| Some(clock.max_pause?.value()?.get()));
    let mut all = vec![Bar::new("lease", vec![(ttl, '█', Tone::Good)], time(ttl))];
    if let Some(work) = lock.hold_p99.map(Quantity::get) {
        let end = work + pause.unwrap_or(0.0);
        let sum = pause.map_or_else(|| time(work), |pause| format!("{} + {}", time(work), time(pause)));
        all.push(
            Bar::new("holder", vec![(work, '█', Tone::Accent), (end, '▒', Tone::Warn)], sum).judged(Some(end < ttl)),
        );
        all.extend((end > ttl).then(|| {
            Bar::new(
                "second holder",
                vec![(ttl, ' ', Tone::Plain), (end, '█', Tone::Error)],
                format!("{} of overlap", time(end - ttl)),
            )
        }));
    }
    Some(Picture::new("The lease without a renewal: █ work, ▒ pause", bars(all, cells)))
}

pub(super) fn differences(w: &System<'_>, time: Time) -> Option<Picture> {
    let rows = (time == Time::Afterwards).then(|| Timeline::new(w.written()).rows())?;
    let mut lines: Vec<Line> = rows.iter().map(|row| text(spaced(&row.words), Tone::Accent)).collect_vec();
    lines.push(text("The next cards show today's values. Change those that differ.", Tone::Muted));
    Some(Picture::new("What changes", lines))
}

pub(super) fn phases(w: &System<'_>, path: &str, cells: usize) -> Option<Picture> {
    let b = w.written();
    let phases = Some(Timeline::new(b).phases).filter(|all| !all.is_empty())?;
    let calculated = Summary::new(w, &[]);
    let known = calculated.iter().flat_map(|summary| &summary.phases).filter_map(|own| own.duration_ms);
    let known = known.chain(b.phase.values().filter_map(|phase| Some(phase.bake?.get()))).filter(|ms| ms.is_finite());
    let (mut start, unknown) = (0.0, known.fold(1.0, f64::max) / phases.len() as f64);
    let bar = |id: &Id| {
        let phase = b.phase.get(id)?;
        let own = calculated.iter().flat_map(|summary| &summary.phases).find(|own| *own.id == **id);
        let ms = own.and_then(|own| own.duration_ms).or(phase.bake.map(Quantity::get)).filter(|ms| ms.is_finite());
        let words: Vec<String> =
            phase.share.map(|share| exact_percent(share.get())).into_iter().chain(ms.map(time)).collect_vec();
        let before = start;
        start += ms.unwrap_or(unknown);
        let stretch = if ms.is_some() { (start, '█', Tone::Accent) } else { (start, '░', Tone::Muted) };
        Some(Bar::new(id.text(), vec![(before, ' ', Tone::Plain), stretch], words.join(" for ")))
    };
    let lines = bars(phases.iter().filter_map(bar).collect_vec(), cells);
    Some(
        Picture::new("Phases in time: ░ length not known", lines)
            .around(phases.iter().position(|id| path.split('.').nth(1) == Some(id))),
    )
}

pub(super) fn failures(w: &System<'_>, cells: usize) -> Option<Picture> {
    let (left, mut rows) = (cells * 2 / 5, Vec::new());
    for row in failures::main_rows(w) {
        let tone = if row.effect.is_harmful { Tone::Warn } else { Tone::Plain };
        let effect = if row.harms.is_empty() {
            row.effect.users.clone()
        } else {
            phrase!("{}; {}", row.effect.users, row.effect.data)
        };
        let [cause, effect] =
            [wrapped(&row.condition(), Tone::Plain, left), wrapped(&effect, tone, cells.saturating_sub(left + 2))];
        rows.extend(
            (0..cause.len().max(effect.len()))
                .map(|line| [&cause, &effect].map(|all| all.get(line).cloned().unwrap_or_default()).to_vec()),
        );
    }
    (!rows.is_empty()).then(|| Picture::new("If something fails", table(rows)))
}

pub(super) fn summary(facts: &Assessment, cells: usize) -> Option<Picture> {
    let (w, mut lines) = (facts.system(), Vec::new());
    let entries = entries(&w, facts.open_risks());
    for entry in &entries {
        let number = entry.number;
        let tone = if entry.is_error() { Tone::Error } else { Tone::Warn };
        let mut decision = entry.decision_lines(&w).iter().map(|line| capital(line)).collect_vec();
        if let Some(risk) = entry.calculated
            && let Some(fix) = &risk.fix
        {
            decision.push(plain_sentence(&w, phrase!("fix: {}", risk.words_of(fix).action)));
        }
        let room = cells.saturating_sub(3);
        let own = wrapped_as_written(&entry.title(&w), tone, room)
            .into_iter()
            .chain(decision.iter().flat_map(|line| wrapped_as_written(line, Tone::Muted, room)));
        lines.extend(own.enumerate().map(|(place, line)| {
            [text(if place == 0 { format!("{number}. ") } else { "   ".to_owned() }, tone), line].concat()
        }));
    }
    let title = capital(&format!("{} in the document", crate::text::count(entries.len(), "risk")));
    (!lines.is_empty()).then(|| Picture::new(title, lines))
}
