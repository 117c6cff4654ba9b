//! A client of `dsbench::api`, with the types that it relies on.

use dsbench::api::{
    self, Amount, Brief, Checked, Claim, Date, Error, ExportedFile, Figure, Finding, Fix, ImportedBrief, Problem,
    Remark, Report, Severity, TemplateError, Verdict,
};

const READ: fn(&str) -> Result<Brief, Error> = api::read;
const IMPORT: fn(&str, &[(&str, &str)]) -> Result<ImportedBrief, Error> = api::import;
const DERIVE: fn(&Brief) -> Vec<Figure> = api::derive;
const CHECK: fn(&Brief, Option<Date>) -> Report = api::check;
const VERIFY: fn(&Brief) -> Vec<Checked> = api::verify;
const EXPORT: fn(&Brief, &str) -> Result<Vec<ExportedFile>, TemplateError> = api::export;

#[test]
fn a_brief_is_read_calculated_checked_and_exported() {
    let brief = READ(include_str!("files/storm.brief.toml")).unwrap();
    assert_eq!(brief.service.get("api").unwrap().replicas, Some(3));
    let numbers = DERIVE(&brief);
    assert_eq!(numbers.iter().find(|n| n.key() == "D20/service.db#worst").unwrap().amount, Amount::Factor(3.0));
    let report = CHECK(&brief, "2026-11-24".parse().ok());
    let finding: &Finding = report.open.iter().find(|f| f.key() == "RTY-04/call.api-db").unwrap();
    let fix: &Fix = &finding.fixes[0];
    assert!(finding.rule.id == "RTY-04" && [Severity::Error, Severity::Warn].contains(&finding.severity));
    assert!(!finding.text.is_empty() && !fix.text.is_empty() && !fix.edits.is_empty() && report.waived.is_empty());
    let files = EXPORT(&brief, "storm").unwrap();
    assert_eq!([&files[0].path, &files[1].path], ["storm.md", "storm/record.md"]);
    assert!(files[0].text.contains("# Storm\n"));
}

#[test]
fn a_problem_has_its_place() {
    let Err(Error::Invalid(problems)) = READ("schema = 3\n[service.orders]\nreplicas = 'many'") else { panic!() };
    let problem: &Problem = &problems[0];
    assert_eq!((problem.line, problem.path.as_str()), (3, "service.orders.replicas"));
}

#[test]
fn files_are_imported() {
    let files =
        [("ferries.yml", include_str!("files/deploy/ferries.yml")), ("damaged.yaml", "apiVersion: v1\nkind: [")];
    let ImportedBrief { text, remarks, complete, .. } = IMPORT("Ferries", &files).unwrap();
    let remarks: Vec<Remark> = remarks;
    assert!(!complete && !remarks.is_empty());
    assert_eq!(READ(&text).unwrap().service.get("booking").unwrap().replicas, Some(3));
}

#[test]
fn a_claim_is_verified() {
    let text = r#"
        schema = 3
        dataset.orders.class = "money"
        lock.settlement = { purpose = "correctness", provider = "consensus_kv", protects = ["orders"] }
    "#;
    let checked = VERIFY(&READ(text).unwrap()).remove(0);
    let claim: &Claim = &checked.claim;
    assert_eq!(claim.id, "exclusion/lock.settlement");
    assert!(matches!(checked.found, Some((Verdict::Broken(_), _))) && !checked.steps().unwrap().is_empty());
    assert_eq!(checked.remedies[0].text(), r#"lock.settlement.fencing.token = "monotonic""#);
}
