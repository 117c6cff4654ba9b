//! The library: one function for each step from the text of a brief to its document.
//!
//! No function reads a file, the clock or the environment. Texts and today's date are arguments, and results are values.

use crate::collect::CollectVec;
use crate::documents::export;
use crate::evaluation::assessment::{self, claims};
use crate::evaluation::flows::{self, Conclusion, Depth};
use crate::evaluation::model_check::models;
use crate::evaluation::numbers;
use crate::evaluation::rules;
use crate::model::brief;
use crate::model::system::System;
use crate::sources::import;

#[doc(inline)]
pub use crate::{
    documents::export::TemplateError,
    evaluation::model_check::claims::{Checked, Claim},
    evaluation::model_check::models::Verdict,
    evaluation::numbers::{Amount, Figure},
    evaluation::promises::State as PromiseState,
    evaluation::rules::{Finding, Fix, Report, Severity},
    model::brief::{Brief, Date, Error, Problem},
    sources::import::Remark,
};

/// Reads a brief from its TOML text.
///
/// # Errors
///
/// [`Error::Invalid`] lists the problems of the text in order, each with its line and column.
///
/// ```
/// use dsbench::api::{self, Error};
///
/// let brief = api::read("schema = 2\n[service.orders]\nreplicas = 3")?;
/// assert_eq!(brief.service.get("orders").unwrap().replicas, Some(3));
///
/// let Err(Error::Invalid(problems)) = api::read("schema = 2\n[service.orders]\nreplicas = 'many'") else { panic!() };
/// assert_eq!((problems[0].line, problems[0].path.as_str()), (3, "service.orders.replicas"));
/// # Ok::<(), Error>(())
/// ```
pub fn read(text: &str) -> Result<Brief, Error> {
    brief::read(text).map_err(Error::Invalid)
}

/// Calculates every number of a brief, with defaults for the fields that are not stated.
///
/// The staleness of quorum reads is sampled, which takes longer than all other numbers.
///
/// ```
/// use dsbench::api::{self, Amount};
///
/// let brief = api::read(r#"
///     schema = 2
///     workload.checkout.entry_service = "gateway"
///     service = { gateway = {}, orders = {}, payments = {} }
///     call.gateway-orders = { from = "gateway", to = "orders", attempts = 3 }
///     call.orders-payments = { from = "orders", to = "payments", attempts = 3 }
/// "#)?;
/// let numbers = api::derive(&brief);
/// let amplification = numbers.iter().find(|n| n.key() == "D20/service.payments#worst").unwrap();
/// assert_eq!(amplification.amount, Amount::Factor(9.0));
/// # Ok::<(), api::Error>(())
/// ```
pub fn derive(brief: &Brief) -> Vec<Figure> {
    numbers::derive_whole(&System::new(brief))
}

/// Runs every rule on a brief and applies its waivers. Without `today`, no waiver has expired.
///
/// ```
/// use dsbench::api::{self, Severity};
///
/// let brief = api::read(r#"
///     schema = 2
///     workload.checkout.entry_service = "gateway"
///     service = { gateway = {}, orders = {}, payments = {} }
///     call.gateway-orders = { from = "gateway", to = "orders", timeout = "500ms" }
///     call.orders-payments = { from = "orders", to = "payments", timeout = "2s" }
/// "#)?;
/// let report = api::check(&brief, None);
/// let finding = report.open.iter().find(|f| f.rule.id == "DDL-01").unwrap();
/// assert_eq!(finding.severity, Severity::Error);
/// assert_eq!(finding.text, "orders-payments waits up to 2s, but gateway-orders already gives up after 500ms");
/// # Ok::<(), api::Error>(())
/// ```
pub fn check(brief: &Brief, today: Option<Date>) -> Report {
    assessment::of(brief, today).report().clone()
}

/// One promise from [`promises`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Promise {
    /// Its kind and its entity: `no-loss/dataset.orders`.
    pub id: String,
    /// A sentence without a full stop.
    pub text: String,
    pub state: PromiseState,
    /// The reason for its state.
    pub evidence: String,
    /// The keys of the findings that break it or leave it open.
    pub findings: Vec<String>,
    /// The fields that an open promise waits for.
    pub waits_for: Vec<String>,
}

/// Judges every promise of a brief. The list is that of `dsbench check` and of the record, the worst state first.
///
/// ```
/// use dsbench::api::{self, PromiseState};
///
/// let brief = api::read(r#"
///     schema = 4
///     [dataset.orders]
///     rpo = "0s"
///     replication = { scheme = "single_leader_async", n = 2, failover = { mode = "auto" } }
/// "#)?;
/// let worst = &api::promises(&brief, None)[0];
/// assert_eq!((worst.text.as_str(), worst.state), ("orders loses no acknowledged write", PromiseState::Broken));
/// # Ok::<(), api::Error>(())
/// ```
pub fn promises(brief: &Brief, today: Option<Date>) -> Vec<Promise> {
    let assessed = assessment::of(brief, today);
    let public = assessed.promises().all().iter().map(|promise| Promise {
        id: promise.id.clone(),
        text: promise.text.to_string(),
        state: promise.state,
        evidence: promise.reason().into_string(),
        findings: promise.findings.iter().map(rules::FindingSummary::text).collect_vec(),
        waits_for: promise.waits_for.iter().map(ToString::to_string).collect_vec(),
    });
    public.collect_vec()
}

/// A new brief from [`import()`].
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct ImportedBrief {
    /// The TOML text. Its notes name the file and line of each imported value.
    pub text: String,
    /// Notes on settings that were left out or not found, and on files that were not read.
    pub remarks: Vec<Remark>,
    /// False if a file could not be read, or only in part.
    pub complete: bool,
}

/// Writes a new brief from configuration files, given as pairs of name and text. `title` applies if the files name none.
///
/// A file of an unknown format adds nothing, and a damaged file becomes a remark.
///
/// # Errors
///
/// Fails if the imported values do not form a valid brief.
///
/// ```
/// use dsbench::api;
///
/// let manifest = "
/// apiVersion: apps/v1
/// kind: Deployment
/// metadata: { name: orders }
/// spec:
///   replicas: 3
///   template: { spec: { containers: [{ name: orders, image: shop/orders }] } }
/// ";
/// let imported = api::import("Shop", &[("orders.yaml", manifest)])?;
/// assert!(imported.complete);
/// assert_eq!(api::read(&imported.text)?.service.get("orders").unwrap().replicas, Some(3));
/// # Ok::<(), api::Error>(())
/// ```
pub fn import(title: &str, files: &[(&str, &str)]) -> Result<ImportedBrief, Error> {
    let files = files.iter().map(|&(name, text)| import::File::new(name, text)).collect_vec();
    let found = import::import(&files);
    let text = import::new_brief(&found, title)?;
    Ok(ImportedBrief { text, complete: found.is_complete(), remarks: found.remarks })
}

/// Searches bounded models for a counterexample to each claim of a brief, and for fixes of the claims that are violated.
///
/// A search without a counterexample is not a proof.
///
/// ```
/// use dsbench::api;
///
/// let brief = api::read(r#"
///     schema = 2
///     dataset.orders.class = "money"
///     lock.settlement = { purpose = "correctness", provider = "consensus_kv", protects = ["orders"] }
/// "#)?;
/// let claims = api::verify(&brief);
/// assert_eq!(claims[0].claim.id, "exclusion/lock.settlement");
/// // Without a fencing token, a paused client writes after its lease has expired.
/// assert_eq!(claims[0].steps().unwrap()[0], "client 1 acquires the lease");
/// assert_eq!(claims[0].remedies[0].text(), r#"lock.settlement.fencing.token = "monotonic""#);
/// # Ok::<(), api::Error>(())
/// ```
pub fn verify(brief: &Brief) -> Vec<Checked> {
    claims::verified(brief, claims::all(brief), models::CAP, &|| false, &mut |_, _| {})
}

/// The result for one invariant, from [`verify_flows`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct SearchedInvariant {
    /// `invariant.NAME`.
    pub entity: String,
    pub state: PromiseState,
    /// The reason for its state; also an error in the steps.
    pub evidence: String,
    /// The steps of each distinct way to fail, the fewest faults first.
    pub counterexamples: Vec<Vec<String>>,
}

/// Searches all orders of the steps of the flows, with up to `faults` faults, for violations of each invariant.
///
/// ```
/// use dsbench::api::{self, PromiseState};
///
/// let brief = api::read(r#"
///     schema = 5
///     flow.pay = { service = "shop", runs = 1, steps = "stripe: charge(amount = 5)" }
///     invariant.once.always = "(select count(*) from stripe.charge) <= 1"
/// "#)?;
/// assert_eq!(api::verify_flows(&brief, 0)[0].state, PromiseState::Kept);
/// // The client repeats a request that has failed.
/// let steps = &api::verify_flows(&brief, 1)[0].counterexamples[0];
/// assert_eq!(steps[0], "pay: stripe: charge(5) takes effect, but times out");
/// # Ok::<(), api::Error>(())
/// ```
pub fn verify_flows(brief: &Brief, faults: u8) -> Vec<SearchedInvariant> {
    let depth = Depth { faults: faults.min(Depth::MOST_FAULTS), ..Depth::VERIFY };
    let flows = flows::deep(&System::new(brief), depth, &|_| true, &mut |_| true);
    let error = flows.mistake.map_or_else(String::new, |mistake| format!(": {}", mistake.error));
    let public = flows.invariants.iter().map(|judged| {
        let (state, evidence) = match (&judged.result, judged.inputs.deciding().first()) {
            (Conclusion::Violated(ways), _) => (PromiseState::Broken, format!("violated {}", ways[0].cause)),
            (Conclusion::Held, None) => (PromiseState::Kept, judged.evidence()),
            (Conclusion::Held, Some(input)) => (PromiseState::Open, format!("state {}", input.at)),
            (Conclusion::Weak(why) | Conclusion::Proposed(why), _) => (PromiseState::Open, why.clone()),
            (Conclusion::NotModelled(why) | Conclusion::Inconclusive(why), _) => {
                (PromiseState::NotChecked, format!("{why}{error}"))
            }
        };
        let counterexamples = judged.ways().iter().map(|way| way.story.sentences()).collect_vec();
        SearchedInvariant { entity: judged.at.to_string(), state, evidence, counterexamples }
    });
    public.collect_vec()
}

/// One file from [`export()`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExportedFile {
    /// The path below the output folder, with `/` as its separator.
    pub path: String,
    /// Markdown with front matter.
    pub text: String,
}

/// Renders the document for a design review, `NAME.md`, and the record of all values, `NAME/record.md`.
///
/// Both refer to the brief as `NAME.brief.toml`. The same brief always gives the same bytes.
///
/// # Errors
///
/// Fails if a built-in template cannot be rendered.
///
/// ```
/// use dsbench::api;
///
/// let brief = api::read("schema = 2\nbrief.title = 'Checkout'")?;
/// let files = api::export(&brief, "checkout")?;
/// assert_eq!([&files[0].path, &files[1].path], ["checkout.md", "checkout/record.md"]);
/// assert!(files[0].text.contains("<!-- dsbench: status -->\n\n**No system is described yet."));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub fn export(brief: &Brief, name: &str) -> Result<Vec<ExportedFile>, TemplateError> {
    let whole = assessment::sampled(brief.clone().into(), None, &|_| true);
    let extras = export::Extras::default();
    let (source, document) = (format!("{name}.brief.toml"), format!("{name}.md"));
    let files = export::files_of(&whole, &whole.system(), &source, &export::Overrides::new(), &document, extras)?.files;
    Ok(files.into_iter().map(|(path, text)| ExportedFile { path, text }).collect_vec())
}
