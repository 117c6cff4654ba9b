//! Tail latency of parallel, sequential and hedged calls. Load and queues are in `queueing`.

mod distribution;
mod fan_out;
mod hedge;
mod order;

pub use distribution::{Distribution, Point};
pub use fan_out::{distinct_servers, fan_out_slow, fan_out_slow_over, leaf_quantile, leaf_slow};
pub use hedge::{Hedged, Hedging, Tied, hedge_extra, hedge_extra_per_leaf, hedged_exponential_quantile_ms, tied};
pub use order::{
    kth_mean_ms, kth_quantile_ms, serial_quantile_ms, slowest_mean_ms, slowest_quantile_ms, sum_of_quantiles_ms,
};
