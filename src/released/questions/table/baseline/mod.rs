//! Goals, load and objectives: one file for each question.

pub(super) mod afterwards;
pub mod availability_slo;
pub(super) mod change_title;
pub mod criticality;
pub mod failures;
pub mod fan_out;
pub mod goal;
pub mod latency_slo;
pub mod load;
pub mod provider;
pub mod provider_use;
pub mod purpose;
pub mod request_kinds;
pub mod services;
pub mod sli_point;
pub mod symptom;
pub mod trigger;
