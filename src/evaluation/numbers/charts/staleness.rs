//! The share of reads that return a write, by the time since its commit.

use super::{Chart, Drawn, Here, Line, Picture, Unit, axis, log_axis};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::staleness::{Question, SETTINGS, question};
use crate::formulas::staleness::Run;

/// Freshness by time since the commit.
pub(super) static FRESHNESS: Chart = Chart {
    id: "freshness",
    title: "Reads of {} that return the latest write",
    kind: "dataset",
    number: "D11",
    x: log_axis("time since the commit", Unit::Ms),
    y: axis("reads", Unit::Share),
    cell: None,
    slow: true,
    key,
    draw,
};

fn asked(w: &System<'_>, id: &str) -> Option<Question> {
    question(w, &w.dataset(id)?)
}

fn key(w: &System<'_>, id: &str) -> Option<u64> {
    asked(w, id).map(|q| q.key)
}

fn draw(w: &System<'_>, at: &FieldRef, count: u32) -> Option<Picture> {
    let name = at.id.as_deref()?;
    let asked = asked(w, name)?;
    let run = asked.sample(&|_| true)?;
    let queued = asked.sample_in_order(&|_| true);
    // From where nearly all reads are fresh down to where the curve begins to rise.
    let end = run.time_to(0.9999).ok()?.t_ms.max(1e-3);
    let times: Vec<f64> = super::steps(-3.0, 0.0, count).map(|power| end * 10f64.powf(power)).collect_vec();
    let curve = |run: &Run| -> Option<Vec<(f64, f64)>> {
        times.iter().map(|t| Some((*t, run.at(*t).ok()?.p_consistent))).collect()
    };
    let now = run.at(0.0).ok()?;
    let mut lines = vec![Line { name: "fresh reads".to_owned(), points: curve(&run)? }];
    let mut notes = vec![format!(
        "Right after the commit: {} (95% interval +/-{}%); seed {}, {} {}.",
        Unit::Share.show(now.p_consistent),
        show_short(now.half_width * 100.0),
        SETTINGS.seed,
        run.trials,
        run.counted()
    )];
    if let Some(queued) = queued {
        lines.push(Line { name: "fresh reads, writes in order".to_owned(), points: curve(&queued)? });
        notes.push("With writes in order, a slow one delays those behind it.".to_owned());
    }
    let late = run.time_to(0.999).ok()?.t_ms;
    let at_bound = asked.bound_ms().and_then(|t| Some((t, run.at(t).ok()?.p_consistent)));
    let here = at_bound.filter(|(t, _)| (times[0]..=end).contains(t));
    let fresh = Unit::Share.show(now.p_consistent);
    let result = match at_bound {
        Some((t, share)) => {
            let share = Unit::Share.show(share);
            format!("{share} of reads return a write within the staleness bound of {}.", show_ms(t))
        }
        None => format!("Right after a write, {fresh} of reads return it; {} later, 99.9%.", show_ms(late)),
    };
    Some(Picture {
        at: *at,
        result,
        drawn: Drawn::Lines(lines),
        here: here.map(|(x, y)| Here { x, y, text: format!("staleness bound {}", show_ms(x)) }),
        limit: None,
        used: 0.0,
        notes,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn freshness_rises_with_time_from_where_it_is_at_commit() {
        let text = "schema = 1\n[region.eu.zone.a]\n[dataset.d.replication]\nscheme = \"leaderless_quorum\"\nn = 3\nr = 1\n\
                    w = 1\nstaleness_profile = \"lnkd_disk\"\n";
        let brief = crate::model::brief::read(text).unwrap();
        let system = System::new(&brief);
        let at = system.dataset("d").unwrap().at;
        assert!(FRESHNESS.key(&system, &at).is_some());
        let picture = FRESHNESS.draw(&system, &at).unwrap();
        let Drawn::Lines(lines) = &picture.drawn else { panic!("{picture:?}") };
        let points = &lines[0].points;
        assert!(points.windows(2).all(|p| p[1].1 >= p[0].1 && p[1].0 > p[0].0));
        assert!(points[0].1 < 0.5 && points[points.len() - 1].1 > 0.999, "{points:?}");
        assert!(picture.result.starts_with("Right after a write, 43.7% of reads return it; "), "{}", picture.result);
    }
}
