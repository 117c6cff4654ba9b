//! The tool `check`: the verdict on a brief, and its findings with their fixes.

use super::limits;
use super::prelude::*;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::flows::Story;
use crate::evaluation::promises::{Promise, State};
use crate::evaluation::rules::{self, Counts, Finding, Grade, Listed, UNSTATED, Unchecked, by_rule};
use crate::mcp::result::{effect, verdict};
use crate::model::brief::read::Lines;
use crate::text::Phrase;

/// Fixes of one finding; the smallest comes first.
const FIXES: usize = 2;

pub(super) static CHECK: Tool = Tool {
    name: "check",
    title: "Check a design",
    description: "Judge the design in a brief. Returns the verdict, the promises that are not kept, and the findings, worst first, each with its numbers \
                  and its smallest fixes. Errors and warnings are proven by stated values; an open point depends on a \
                  default, and `waits_for` names the fields that settle it.",
    access: Access::Reads,
    parameters: &[
        BRIEF,
        optional(
            "scope",
            Kind::Word(|| vec!["design", "limits", "advice", "review", "promises", "failures", "statements"]),
            "design (default) lists the problems of the system, limits your checks in every scenario, advice the possible improvements, promises all promises with their evidence, failures what users see if any part fails, statements what `set` can dismiss, and review the answers, \
             tests and alerts that are missing.",
        ),
        super::AT,
        WHAT_IF,
        OFFSET,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let loaded = call.load()?;
    let tried = call.tried(&loaded)?;
    let facts = assessment::of(&tried.as_ref().unwrap_or(&loaded).brief, Some(call.today));
    let scope = call.arguments.text("scope").unwrap_or("design");
    if scope == "limits" {
        return limits::list(call, &facts, &loaded.name);
    }
    if scope == "failures" {
        let (rows, following) = call.page(&facts.failures().iter().collect_vec(), |row| json!(row.sentence()))?;
        return done(json!({ "verdict": verdict(&facts), "failures": rows, "next": following }));
    }
    if scope == "statements" {
        let offers = facts.offers();
        let (rows, following) = call.page(&offers, |own| json!({ "id": own.id, "text": own.text.as_str() }))?;
        return done(json!({ "statements": rows, "next": following }));
    }
    let report = facts.report();
    let in_scope = report.open.iter().filter(|f| scope_of(f) == scope);
    let (unstated, listed): (Vec<&Finding>, Vec<&Finding>) = in_scope.partition(|f| f.rule.id == UNSTATED);
    let lines = Lines::of(&loaded.text.body);
    let (findings, mut following) = call.page(&listed, |f| finding(f, &facts, &lines))?;
    if call.arguments.count("offset").is_some_and(|offset| offset > 0) {
        return done(json!({ "findings": findings, "next": following }));
    }
    let mut head = json!({ "verdict": verdict(&facts) });
    if tried.is_some() {
        head["what_if"] = effect(&assessment::of(&loaded.brief, Some(call.today)), &facts);
    } else {
        following.splice(0..0, after_check(&loaded.name, &facts, scope == "design"));
    }
    let unchecked =
        (scope == "design").then(|| Unchecked::sentences(&rules::unchecked(&facts.system(), &report.not_judged)));
    let advice = by_rule(report.open.iter().filter(|f| scope == "design" && f.grade() == Grade::Advice));
    let advice = advice.iter().map(|group| format!("{} {}", group[0].rule.id, group[0].rule.title));
    let is_listed = |promise: &&Promise| scope == "promises" || scope == "design" && promise.state != State::Kept;
    let promises = facts.promises().all().iter().filter(is_listed);
    let (dismissals, notices) = facts.dismissals();
    let body = json!({
        "not_stated": first(unstated.iter().flat_map(|f| &f.at).map(ToString::to_string), 4 * LISTED),
        "findings": findings,
        "change": rules::course::Summary::new(&facts.system(), &report.open).map(|own| own.sentences()),
        "promises": first(promises.map(|p| format!("{}: {} ({})", p.state.words(), p.text, p.reason())), if scope == "promises" { 4 * LISTED } else { LISTED }),
        "limits": if scope == "design" { first(facts.limits().lines().map(Phrase::into_string), 2 * LISTED) } else { Vec::new() },
        "first_limit": if scope == "design" { facts.first_limit().map(Phrase::into_string) } else { None },
        "advice": first(advice, LISTED),
        "waived": first(report.waived.iter().map(|(f, _)| f.key()), LISTED),
        "dismissed": first(dismissals.iter().filter(|own| own.is_in_effect).map(|own| format!("{}: {}", own.id, own.because)), LISTED),
        "notices": first(notices.iter().map(|own| format!("{}: {}", own.path, own.text)), LISTED),
        "not_checked": unchecked,
        "next": following,
    });
    done(merged(head, body))
}

fn scope_of(finding: &Finding) -> &'static str {
    match finding.grade() {
        Grade::Missing => "review",
        Grade::Advice => "advice",
        Grade::Error | Grade::Warning | Grade::Open => "design",
    }
}

fn finding(f: &Finding, facts: &Assessment, lines: &Lines<'_>) -> Value {
    let risk = rules::covering_risk(facts.brief(), f.rule, &f.at);
    let is_decided = rules::decided_risk(facts.brief(), f.rule, &f.at).is_some();
    let fixes = if is_decided { Vec::new() } else { facts.fixes(&f.key()) };
    let fixes = fixes.iter().take(FIXES).map(|fix| compact(json!({ "text": fix.says(), "edits": fix.edits })));
    compact(json!({
        "key": f.key(),
        "grade": f.grade().word(),
        "title": f.rule.title,
        "text": f.text,
        "risk": risk.map(|id| id.text()),
        "phase": f.phase().map(|id| id.text()),
        "counterexample": f.story().map(Story::sentences),
        "line": report::finding::position(f, lines).map(|(line, _)| line),
        "breaks": first(facts.promises().broken_by(f.rule.id, &f.at).map(|promise| promise.text.to_string()), LISTED),
        "condition": f.holds_if(),
        "waits_for": first(f.waits_for().iter().map(ToString::to_string), 4 * LISTED),
        "fixes": fixes.collect_vec(),
    }))
}

fn after_check(brief: &str, facts: &Assessment, of_design: bool) -> Vec<Value> {
    let n = Counts::of(&facts.keys.open);
    let mut out = Vec::new();
    if of_design && !facts.brief().check.is_empty() {
        out.push(read_limits(brief));
    }
    if of_design && n.errors + n.warnings > 0 {
        out.push(next(
            "set",
            json!({ "brief": brief }),
            "apply the `edits` of a fix, with the source of that decision",
        ));
    }
    if n.required > 0 {
        out.push(next("ask", json!({ "brief": brief, "path": "required" }), "get the missing answers"));
    }
    if !facts.brief().check.is_empty() {
        out.push(limits::write_prose(brief));
    } else if n.errors == 0 {
        out.push(next("export", json!({ "brief": brief }), "write the document; it names the open points"));
    }
    out
}

fn read_limits(brief: &str) -> Value {
    next("check", json!({ "brief": brief, "scope": "limits" }), "see each of your checks in every scenario")
}

/// The calls that follow a change of a brief.
pub(super) fn after_change(brief: &str, facts: &Assessment) -> Vec<Value> {
    let n = Counts::of(&facts.keys.open);
    let problems = n.errors + n.warnings + n.open_points > 0;
    let arguments = || json!({ "brief": brief });
    let mut out = Vec::from_iter(problems.then(|| next("check", arguments(), "see the findings with their fixes")));
    if !facts.brief().check.is_empty() {
        out.push(read_limits(brief));
        return out;
    }
    out.push(limits::write_checks(brief));
    out.push(match n.required {
        0 => next("export", arguments(), "write the document"),
        _ => next("ask", arguments(), "get the open answers"),
    });
    out
}
