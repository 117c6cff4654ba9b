//! The data model of a brief: one typed record per table of the file. Decisions only, no derived value.

mod call;
mod dataset;
mod failure;
mod flow;
mod head;
mod lock;
mod meta;
mod option;
mod overload;
mod partitioning;
mod products;
mod replication;
mod rollout;
mod service;
mod special;
mod topology;
mod transaction;
mod validation;
mod words;
mod workload;
mod worksheet;

/// Imports that all declaration files share.
mod prelude {
    pub use super::special::{AllWord, Consistency, MemoryWord, NoneWord, Percentile, QuorumText, UnboundedWord};
    pub use super::words::*;
    pub use super::{call::*, failure::*, partitioning::*, products::*, replication::*, workload::*};
    pub use crate::model::brief::map::{Map, Notes, Rows};
    pub use crate::model::brief::refs::*;
    pub use crate::model::brief::scalars::{Changes, Date, Or, Shares};
    pub use crate::model::brief::units::{Bandwidth, DataGrowth, Drift, Fraction, Growth, Money, Rate, Size, Span};
    pub use crate::record;
}

use prelude::*;

pub use call::*;
pub use dataset::*;
pub use failure::*;
pub use flow::*;
pub use head::*;
pub use lock::*;
pub use meta::*;
pub use option::*;
pub use overload::*;
pub use partitioning::*;
pub use products::*;
pub use replication::*;
pub use rollout::*;
pub use service::*;
pub use special::*;
pub use topology::*;
pub use transaction::*;
pub use validation::*;
pub use words::*;
pub use workload::*;
pub use worksheet::*;

use super::worksheet::{FieldFormulas, Values};

record! {
    /// A whole brief.
    Brief {
        /// Version of this file format: the oldest one that its values fit, from 1 to 7.
        schema: u64 = H range (1.0, 7.0) was (1.0, 1.0);
        /// Title, owner and purpose of the brief.
        brief: Head = H;
        /// What is assumed of clocks, pauses and delays.
        clock: Clock = D;
        /// Distances, node availability, what zones share.
        topology: Topology = D;
        /// Prices, as stated by you.
        cost: Cost = O;
        /// Tracing of the whole system.
        validation: Validation = D;
    } tables {
        /// Goals, each with a measure.
        goal: Map<Goal>;
        /// Workloads and their entry services.
        workload: Map<Workload>;
        /// Service level objectives.
        slo: Map<Slo>;
        /// Failure modes and the expected behaviour.
        failure: Map<Failure>;
        /// Regions and their zones.
        region: Map<Region>;
        /// Datasets and their operations.
        dataset: Map<Dataset>;
        /// Services that make up the system.
        service: Map<Service>;
        /// Calls between services.
        call: Map<Call>;
        /// Queues in which work waits.
        queue: Map<Queue>;
        /// Caches in front of data.
        cache: Map<Cache>;
        /// Concurrency and rate limits.
        limiter: Map<Limiter>;
        /// Order in which requests are rejected under overload.
        shed: Map<Shed>;
        /// Finite resources and their limits.
        limit: Map<ResourceLimit>;
        /// Locks, leases and leadership.
        lock: Map<Lock>;
        /// Transactions that span several items.
        transaction: Map<Transaction>;
        /// The steps of requests, messages and jobs.
        flow: Map<FlowSteps> = since 5;
        /// Conditions that the flows must keep.
        invariant: Map<FlowInvariant> = since 5;
        /// Named numbers and formulas of the author.
        values: Values = since 7;
        /// Limits of the author, each a test on formulas.
        check: Map<OwnCheck> = since 7;
        /// Situations in which the checks and the built-in limits are calculated.
        scenario: Map<OwnScenario> = since 7;
        /// Experiments that inject a failure.
        experiment: Map<Experiment>;
        /// Claims to verify with a bounded model.
        model_check: Map<ModelCheck>;
        /// Load tests and their results.
        load_test: Map<LoadTest>;
        /// Metrics that show failures and objectives.
        metric: Map<Metric>;
        /// Alerts and who receives them.
        alert: Map<Alert>;
        /// Moves of data from one dataset to another.
        r#move: Map<Move> = since 5;
        /// Phases of the rollout.
        phase: Map<Phase>;
        /// Changes, in order.
        change: Map<Change>;
        /// Deployment paths to production.
        change_path: Map<ChangePath>;
        /// Risks that the author sees, the most important first.
        risk: Map<Risk>;
        /// Designs that were considered, and why they were chosen or rejected.
        option: Rows<DesignOption> = since 2;
        /// Questions that still need an answer.
        open_question: Rows<OpenQuestion>;
        /// Deliberately skipped fields.
        skipped: Rows<Skipped>;
        /// Findings that are accepted with a reason.
        waiver: Rows<Waiver>;
        /// Calculated statements that do not apply.
        dismissal: Rows<Dismissal> = since 7;
        /// Reviews by other tools.
        review_note: Rows<ReviewNote>;
        /// Reviews by people.
        review: Rows<Review>;
        /// Where stated values come from.
        notes: Notes;
    } beside { staged: Option<super::states::Staged>, formulas: FieldFormulas }
}
