//! Facts of service tables whose default depends on nothing else.

use super::prelude::*;

facts! { ServiceView of Service {
    owner: String = {owner} "owner";
    external: bool = {external} "external";
    replicas: u64 = {replicas} "replicas";
    availability: Fraction = {availability} "availability";
    capacity: Rate = {capacity} "capacity";
    latency_p50: Span = {latency[Latency].p50} "latency.p50";
    latency_p99: Span = {latency[Latency].p99} "latency.p99";
    latency_p999: Span = {latency[Latency].p999} "latency.p999";
    service_time_p50: Span = {service_time[ServiceTime].p50} "service_time.p50";
    service_time_p99: Span = {service_time[ServiceTime].p99} "service_time.p99";
    usl_contention: f64 = {usl[Usl].contention} "usl.contention";
    usl_coherency: f64 = {usl[Usl].coherency} "usl.coherency";
    balancing: Balancing = {balancing} "balancing";
    state: ServiceState = {state} "state";
    startup: Span = {startup} "startup";
    warmup: Span = {warmup} "warmup";
    keep_alive: Or<Span, NoneWord> = {keep_alive} "keep_alive";
    balancer_idle_timeout: Span = {balancer_idle_timeout} "balancer_idle_timeout";
    not_listening: u64 = {not_listening} "not_listening";
    restart: bool = {restart} "restart";
    liveness_after: Span = {liveness[Liveness].after} "liveness.after";
    liveness_delay: Span = {liveness[Liveness].delay} "liveness.delay";
    liveness_depends_on: Vec<Ref<ToParticipant>> = {liveness[Liveness].depends_on} "liveness.depends_on";
    readiness_after: Span = {readiness[Readiness].after} "readiness.after";
    readiness_timeout: Span = {readiness[Readiness].timeout} "readiness.timeout";
    liveness_timeout: Span = {liveness[Liveness].timeout} "liveness.timeout";
    scaling_target: Fraction = {scaling[Scaling].target} "scaling.target";
    scaling_delay: Span = {scaling[Scaling].delay} "scaling.delay";
    readiness_enabled: bool = {readiness[Readiness].enabled} "readiness.enabled";
    update_surge: Or<u64, Fraction> = {update[RollingUpdate].surge} "update.surge";
    update_unavailable: Or<u64, Fraction> = {update[RollingUpdate].unavailable} "update.unavailable";
    min_available: Or<u64, Fraction> = {disruption[DisruptionBudget].min_available} "disruption.min_available";
    max_unavailable: Or<u64, Fraction> = {disruption[DisruptionBudget].max_unavailable} "disruption.max_unavailable";
    spread: Spread = {spread} "spread";
    exclusive_volume: bool = {exclusive_volume} "exclusive_volume";
    time_limit: Span = {time_limit} "time_limit";
    shutdown_delay: Span = {shutdown[Shutdown].delay} "shutdown.delay";
    shutdown_grace: Span = {shutdown[Shutdown].grace} "shutdown.grace";
    shutdown_deregistration: Span = {shutdown[Shutdown].deregistration} "shutdown.deregistration";
    datasets: Vec<Ref<ToDataset>> = {datasets} "datasets";
    role: ServiceRole = {role} "role";
    local_copy: bool = {local_copy} "local_copy";
    recovery_depends_on: Vec<Ref<ToService>> = {recovery_depends_on} "recovery_depends_on";
} }

impl ServiceView<'_> {
    /// The most instances that run at once: the stated limit of autoscaling, else the instances.
    pub fn max_replicas(&self) -> Known<u64> {
        match self.raw.max_replicas {
            Some(most) => resolve(self.system(), self.at.field("max_replicas"), Some(most), || None),
            None => self.replicas(),
        }
    }
}
