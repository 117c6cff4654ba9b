//! One answer agrees with itself and with its brief.

use dsbench::brief::Span;

use super::{Answer, Trial, good, holds, text, texts};

/// The failure of the brief that a row is a case of.
fn failure_of(id: &str) -> Option<&'static str> {
    match id.split_once('.')?.0 {
        "machine/dataset" | "instance/service" => Some("failure.host"),
        "lost/zone" => Some("failure.site"),
        "lost/region" => Some("failure.area"),
        _ => None,
    }
}

/// The time that follows some words in a sentence, ms.
fn time_after(sentence: &str, words: &str) -> Option<f64> {
    let time = sentence.split_once(words)?.1.split([' ', ';']).next()?;
    Some(Span::parse(time).ok()?.get())
}

#[test]
fn every_statement_of_an_answer_agrees_with_the_others_and_with_the_brief() {
    holds(120, |answer, trial| {
        for law in [
            goals_match_rows,
            references,
            rows_cite_their_goals,
            stated_is_stated,
            lost_parts,
            lost_data,
            waiting_time,
            arithmetic,
        ] {
            law(answer, trial);
        }
    });
}

/// A row that shows certain harm breaks the goal of its failure, and a lost copy breaks the RPO.
fn goals_match_rows(answer: &Answer, trial: &mut Trial) {
    for row in answer.list("failures") {
        if !answer.serves_its_peak() || !texts(&row["waits_for"]).is_empty() {
            continue;
        }
        for failure in texts(&row["ids"]).into_iter().filter_map(failure_of) {
            let Some(state) = answer.state(&format!("survives/{failure}")) else { continue };
            let is_transparent = answer.design.get(&format!("{failure}.stance")) == Some("'tolerate_transparent'");
            if is_transparent && good(row).is_some_and(|[_, most]| most < 0.95) {
                trial.expect(state == "broken", || format!("{failure} is {state}, but {row}"));
            }
            if text(&row["data"]).contains("maindb loses all data")
                && let Some(state) = answer.state("no-loss/dataset.maindb")
            {
                trial.expect(state == "broken", || format!("the RPO is {state}, but {row}"));
            }
        }
    }
}

/// The risk of a row is about a part of that row, and that of a broken goal exists.
fn references(answer: &Answer, trial: &mut Trial) {
    for row in answer.list("failures") {
        let Some(risk) = answer.finding(&row["risk"]) else { continue };
        let told = format!("{} {} {} {} {}", row["parts"], row["cause"], row["users"], row["because"], row["data"]);
        let is_named = |entity: &str| entity.split(['.', '-']).skip(1).any(|name| told.contains(name));
        trial.expect(texts(&risk["entities"]).into_iter().any(is_named), || format!("{row} cites {}", risk["key"]));
    }
    for promise in answer.list("promises").iter().filter(|promise| promise["state"] == "broken") {
        trial.expect(!texts(&promise["findings"]).is_empty(), || format!("no finding reports {promise}"));
    }
}

/// The row of a broken goal cites only a risk that this goal or the peak cites too. Harm to data has other goals.
fn rows_cite_their_goals(answer: &Answer, trial: &mut Trial) {
    for row in answer.list("failures").iter().filter(|row| row["risk"].is_string() && row["data"] == "no loss") {
        let failures: Vec<&str> = texts(&row["ids"]).into_iter().filter_map(failure_of).collect();
        let is_broken = |failure: &&str| answer.state(&format!("survives/{failure}")) == Some("broken");
        if failures.len() < texts(&row["ids"]).len() || !failures.iter().all(is_broken) {
            continue;
        }
        let mut citing =
            answer.list("promises").iter().filter(|own| texts(&own["findings"]).contains(&text(&row["risk"])));
        let is_its_goal = |goal: &serde_json::Value| {
            failures.contains(&text(&goal["entity"])) || text(&goal["id"]).starts_with("peak/")
        };
        trial.expect(citing.any(is_its_goal), || format!("no goal of {row} cites its risk"));
    }
}

fn stated_is_stated(answer: &Answer, trial: &mut Trial) {
    for item in ["promises", "findings", "failures"].into_iter().flat_map(|list| answer.list(list)) {
        let assumed = item.get("assumed").map(texts).unwrap_or_default();
        for path in texts(&item["waits_for"]).into_iter().chain(assumed) {
            trial.expect(answer.design.get(path).is_none(), || format!("{path} is stated, but {item}"));
        }
    }
}

/// A failure is no milder than one that it contains.
fn lost_parts(answer: &Answer, trial: &mut Trial) {
    let mut pairs = vec![("lost/zone.eu/a", "lost/region.eu")];
    if answer.design.get("dataset.maindb.replication.placement") == Some(r#"["eu/a"]"#) {
        pairs.push(("down/dataset.maindb", "lost/zone.eu/a"));
    }
    for (part, whole) in pairs {
        if let (Some([least, _]), Some([in_all, _])) =
            (answer.row(part).and_then(good), answer.row(whole).and_then(good))
        {
            trial.expect(in_all <= least + 0.01, || format!("{part} serves {least}, and {whole} serves {in_all}"));
        }
    }
}

/// Two machines take no less data with them than one, and a backup that the brief does not mention may exist.
fn lost_data(answer: &Answer, trial: &mut Trial) {
    for dataset in answer.design.entities("dataset") {
        let [one, two] = ["machine", "two-machines"].map(|kind| answer.row(&format!("{kind}/{dataset}")));
        if let Some((one, two)) = one.zip(two).filter(|(one, _)| text(&one["data"]).contains(" lose")) {
            trial.expect(two["data"] != "no loss", || format!("{one}, but {two}"));
        }
    }
    for row in answer.list("failures") {
        for clause in text(&row["data"]).split("; ").filter(|clause| clause.contains("loses all data")) {
            trial.expect(clause.contains("unless it has a backup"), || row.to_string());
        }
    }
}

/// No request fails later than its deadline.
fn waiting_time(answer: &Answer, trial: &mut Trial) {
    let Some(deadline) = answer.design.get("workload.visitors.deadline") else { return };
    let deadline = Span::parse(deadline.trim_matches('\'')).unwrap().get();
    for row in answer.list("failures") {
        let users = text(&row["users"]);
        if let Some(ms) = time_after(users, "requests fail after ").or(time_after(users, "of visitors fail after ")) {
            trial.expect(ms <= 1.02 * deadline, || format!("the deadline is {deadline} ms, but {row}"));
        }
    }
}

/// The threads or connections that waiting calls need are their rate times their wait.
fn arithmetic(answer: &Answer, trial: &mut Trial) {
    let number = |words: &str| words.split(' ').next()?.parse::<f64>().ok();
    for row in answer.list("failures") {
        let because = text(&row["because"]);
        let need = because.split_once(" each and need ").and_then(|(_, rest)| number(rest));
        if let (Some(rate), Some(ms), Some(need)) = (number(because), time_after(because, " wait "), need) {
            trial.expect((rate * ms / 1000.0 - need).abs() <= 1.0 + 0.02 * need, || because.to_owned());
        }
    }
}
