//! The fields of open questions, skipped rows, waivers and notes: declarations only.

use super::prelude::*;
use crate::words;

record! {
    /// An open question and the default used until it is answered.
    OpenQuestion {
        /// The field that it is about.
        path: Ref<ToPath> = H effect Recorded;
        /// The question in a sentence.
        text: String = D range (1.0, 280.0) unstated "the question's text" effect Recorded;
        /// Person or team that can answer it.
        asked_of: String = D range (1.0, 80.0) unstated "brief.owner" effect Recorded;
        /// Date by which an answer is needed.
        due: Date = D effect Recorded;
        /// Phase that requires the answer.
        blocks: Ref<ToPhase> = O unstated "none" effect Recorded;
        /// Default used until then.
        default_used: String = D unstated "the value used when unstated" effect Recorded;
        /// Cost if that default is wrong.
        cost_if_wrong: String = D range (0.0, 200.0) effect Recorded;
    }
}

record! {
    /// A deliberately skipped field or table.
    Skipped {
        /// The field or table that is skipped.
        path: Ref<ToPath> = H effect Recorded;
        /// Not applicable, or later.
        reason: SkippedReason = H unstated "later" default r#""later""# effect Recorded;
        /// Reason, in a few words.
        text: String = H when "if not_applicable" range (0.0, 280.0) effect Recorded;
    }
}

record! {
    /// A waiver: an accepted finding with a reason, an approver and an expiry date.
    Waiver {
        /// The finding that is accepted.
        finding: Ref<ToFinding> = H;
        /// Scope of the waiver.
        scope: String = O range (0.0, 200.0) unstated "the finding's entities" effect Recorded;
        /// Justification, at least 40 characters.
        justification: String = H range (0.0, 2000.0) remark "MET-01 fires without it";
        /// Evidence: a page, a measurement or a runbook.
        evidence: String = D range (0.0, 200.0) effect Recorded;
        /// The person who accepts the risk and answers for it.
        approver: String = H range (1.0, 80.0) remark "MET-01 fires without it";
        /// Date on which the waiver was granted.
        granted: Date = H remark "MET-01 fires without it";
        /// Expiry date, at most 180 days after the grant date.
        expires: Date = H remark "MET-01 fires without it" suggest "granted + 90d";
    }
}

record! {
    /// A calculated statement that does not apply to this system.
    Dismissal {
        /// Its id, as `dsbench dismiss` lists it.
        statement: Ref<ToStatement> = O;
        /// Why it does not apply.
        because: String = O range (1.0, 400.0) remark "the statement stays without it";
        /// Hash of its inputs; the statement returns when they change.
        inputs: String = O range (8.0, 8.0) remark "`check` warns without it";
    }
}

record! {
    /// Part of a review_note: points.
    Point {
        /// Text of the comment.
        text: String = D range (1.0, 400.0) effect Recorded;
        /// The field that it is about.
        path: Ref<ToPath> = D effect Recorded;
        /// Whether the comment was accepted.
        accepted: bool = D effect Recorded;
        /// How bad the reviewer calls it.
        severity: PointSeverity = O effect Recorded;
        /// File and line, as the reviewer names them.
        place: String = O range (1.0, 200.0) effect Recorded;
        /// Consequence, in the reviewer's words.
        impact: String = O range (1.0, 400.0) effect Recorded;
        /// Suggested fix, in the reviewer's words.
        fix: String = O range (1.0, 400.0) effect Recorded;
    }
}

record! {
    /// A review by another tool.
    ReviewNote {
        /// Tool that was asked.
        cli: String = D range (1.0, 80.0) effect Recorded;
        /// Role given to the tool.
        role: ReviewNoteRole = D unstated "planner" default r#""planner""# suggest "planner for a design, codereviewer for a change list (clink)" effect Recorded;
        /// What was asked: a file or the text itself.
        prompt: String = O range (0.0, 400.0) effect Recorded;
        /// Files that were sent with the question.
        attachments: Vec<String> = O unstated "none" effect Recorded;
        /// Id of the conversation that this review continues.
        continuation: String = O range (0.0, 80.0) effect Recorded;
        /// When it was asked.
        started: toml::value::Datetime = O effect Recorded;
        /// When it answered.
        ended: toml::value::Datetime = O effect Recorded;
        /// Exit code of the tool; 0 means success.
        exit: i64 = O range (-255.0, 255.0) effect Recorded;
        /// Verdict: agree, object or unsure.
        verdict: ReviewNoteVerdict = D unstated "unsure" default r#""unsure""# effect Recorded;
        /// Comments of the review.
        points: Vec<Point> = D unstated "none";
    }
}

words! {
    /// How bad a reviewer calls a point, worst first.
    PointSeverity { Critical = "critical", High = "high", Medium = "medium", Low = "low" }
}

words! {
    /// What a reviewer decided: `waive` stands in `[[waiver]]`, the rest here; `yes`, `no` and `moot` answer the checklist.
    Decision { Fix = "fix", Dispute = "dispute", Defer = "defer", Yes = "yes", No = "no", Moot = "moot" }
}

record! {
    /// Part of a review: one decision, on a finding or on an item of the checklist.
    Decided {
        /// The finding it is about.
        finding: Ref<ToFinding> = O effect Recorded;
        /// The item of the checklist it answers.
        item: String = O range (1.0, 20.0) effect Recorded;
        /// What was decided.
        decision: Decision = D effect Recorded;
        /// Why, in the reviewer's words.
        note: String = O range (0.0, 400.0) effect Recorded;
        /// When it was decided.
        on: Date = O effect Recorded;
        /// Until when it is put off.
        until: Date = O effect Recorded;
    }
}

record! {
    /// A review by a person. The verdict closes it; later decisions open a new one.
    Review {
        /// Who reviews the brief.
        by: String = D range (1.0, 80.0) effect Recorded;
        /// When the verdict was given.
        on: Date = O effect Recorded;
        /// The revision that was looked at.
        revision: u64 = O range (1.0, f64::INFINITY) effect Recorded;
        /// What the reviewer concludes.
        verdict: ReviewNoteVerdict = D effect Recorded;
        /// Reason for the verdict.
        note: String = O range (0.0, 400.0) effect Recorded;
        /// Decisions in the order in which they were made.
        decided: Vec<Decided> = D unstated "none";
    }
}

words! {
    /// Where a stated value comes from.
    NoteSource {
        User = "user",
        Measured = "measured",
        Vendor = "vendor",
        Preset = "preset",
        Agent = "agent",
        /// Read from a configuration file.
        Import = "import" since 2,
        /// The default of a product that is in use.
        Default = "default" since 2,
    }
}

words! {
    /// Confidence in a value.
    Confidence { High = "high", Med = "med", Low = "low" }
}

record! {
    /// Where a stated value comes from.
    Note {
        /// Person or source of the value.
        source: NoteSource = O unstated "user" default r#""user""#;
        /// Confidence in the value.
        confidence: Confidence = O unstated "low" remark "high where the source is import or default" default r#""low""#;
        /// Details about the source.
        text: String = O range (0.0, 280.0);
        /// Hash of the imported values that the note is about; it shows whether they were changed since.
        hash: String = O since 2 range (8.0, 8.0);
    }
}
