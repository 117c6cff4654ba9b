//! The fields of the head of a brief and its goals: declarations only.

use super::prelude::*;
use crate::model::brief::scalars::MARKDOWN;

record! {
    /// The head of the brief: what it is about, who owns it, why it is written.
    Head {
        /// Title of the brief.
        title: String = H range (1.0, 80.0) effect Recorded;
        /// Purpose of the system and how it works, in Markdown.
        purpose: String = O since 2 range (1.0, MARKDOWN) was (1.0, 120.0) effect Recorded;
        /// The problem that the design solves, in Markdown.
        problem: String = O since 5 range (1.0, MARKDOWN) effect Recorded;
        /// Your decision or advice, in Markdown; it opens the document.
        recommendation: String = O since 7 range (1.0, MARKDOWN) unstated "a calculated verdict" effect Recorded;
        /// How the design works, in Markdown; it stands below the diagram.
        design: String = O since 7 range (1.0, MARKDOWN) unstated "the path of a request" effect Recorded;
        /// Other designs that were considered, in Markdown; an `option` also gets numbers.
        alternatives: String = O since 5 range (1.0, MARKDOWN) effect Recorded;
        /// Risks that the author sees, in Markdown; a `risk` also has an owner and a rating.
        risks: String = O since 5 range (1.0, MARKDOWN) effect Recorded;
        /// Person or team responsible for the design.
        owner: String = H range (1.0, 80.0) effect Recorded;
        /// People or teams that review the design.
        reviewers: Vec<String> = H effect Recorded;
        /// Reason for writing the brief.
        trigger: Trigger = H unstated "early_design" default r#""early_design""#;
        /// Impact of an outage or of wrong results.
        criticality: Tier = H unstated "tier1" default r#""tier1""# suggest "tier1";
        /// Whether the decision can be reversed.
        reversibility: Reversibility = D unstated "two_way" default r#""two_way""# suggest "two_way";
        /// Version number of the brief.
        revision: u64 = D range (1.0, f64::INFINITY) unstated "1" default "1" effect Recorded;
        /// Goals that are deliberately not pursued.
        non_goals: Vec<String> = O unstated "none" effect Recorded;
        /// Incident that led to this brief.
        incident: Incident = H when "if trigger is an incident";
        /// Approval of the brief.
        approval: Approval = O;
    }
}

record! {
    /// The incident a brief answers.
    Incident {
        /// The ticket or post-mortem.
        r#ref: String = O range (1.0, 80.0) effect Recorded;
        /// When the incident began.
        started: toml::value::Datetime = O effect Recorded;
        /// When the incident was over.
        ended: toml::value::Datetime = O effect Recorded;
        /// Observed symptoms; each opens diagnosis trees.
        symptoms: Vec<Symptom> = H when "if trigger is an incident" unstated "all trees offered" effect Recorded;
        /// Answers to diagnosis questions, each written ID=ANSWER.
        evidence: Vec<String> = O unstated "none" effect Recorded;
        /// Id of the hypothesis that was acted on.
        cause: String = O range (1.0, 40.0) effect Recorded;
        /// The symptoms, in your own words; they choose the trees.
        description: String = O since 4 range (1.0, 1000.0) effect Recorded;
        /// Requests per second that the overloaded service receives now.
        rate: Rate = O since 4 range (1e-9, f64::INFINITY) effect Recorded;
        /// Requests per second that it usually receives at this time.
        usual_rate: Rate = O since 4 range (1e-9, f64::INFINITY) effect Recorded;
        /// Requests per second that the overloaded service handles when it is healthy.
        capacity: Rate = O since 3 range (1e-9, f64::INFINITY) effect Recorded;
        /// Attempts that reach the overloaded service for each request of a user.
        attempts: f64 = O since 3 range (1.0, 1000000.0) effect Recorded;
    }
}

record! {
    /// Who approved the brief, and when.
    Approval {
        /// Approval of the brief.
        by: String = H when "for approved" range (1.0, 80.0) effect Recorded;
        /// When it was approved.
        on: Date = H when "for approved" effect Recorded;
    }
}

record! {
    /// A goal with a measure and a target.
    Goal {
        /// The goal, in a sentence.
        text: String = H range (1.0, 200.0) effect Recorded;
        /// How it is measured.
        measure: String = H when "for one goal" range (1.0, 200.0) effect Recorded;
        /// Target value with its unit.
        target: String = H when "for one goal" range (1.0, 80.0) effect Recorded;
        /// Priority relative to other goals.
        priority: GoalPriority = D unstated "must" default r#""must""# suggest "must" effect Recorded;
        /// Checks that give its result.
        checks: Vec<Ref<ToCheck>> = O since 7 unstated "none" effect Recorded;
        /// Risk that threatens it.
        risk: Ref<ToRisk> = O since 7 unstated "none" effect Recorded;
        /// Calculated goals whose rows it replaces, each by its id or its entity.
        promises: Vec<Ref<ToStatement>> = O since 7 unstated "none" effect Recorded;
    }
}
