//! The text of the question about each field, and the meaning of the values that it offers.

/// The words for one field.
pub(crate) struct Wording {
    /// The path without the names of entities.
    field: &'static str,
    /// `{subject}` is the entity, or each of several.
    pub question: &'static str,
    /// Up to four values, each with its meaning; the first is the recommendation if there are four. `word=Label` gives
    /// a value a label of its own.
    pub options: &'static [(&'static str, &'static str)],
}

const fn ask(field: &'static str, question: &'static str) -> Wording {
    Wording { field, question, options: &[] }
}

impl Wording {
    const fn offering(self, options: &'static [(&'static str, &'static str)]) -> Self {
        Self { options, ..self }
    }
}

pub(crate) fn find(field: &str) -> Option<&'static Wording> {
    // All rows of a list share a wording.
    let row = field.split_once('[').and_then(|(list, rest)| Some(format!("{list}{}", rest.split_once(']')?.1)));
    WORDINGS.iter().find(|wording| wording.field == row.as_deref().unwrap_or(field))
}

/// The headers of the fields whose names are not words of the trade.
pub(super) const HEADERS: [(&str, &str); 21] = [
    ("arbiter_placement", "Failover"),
    ("atomic_with_effect", "Key storage"),
    ("dlq_replay", "Replay"),
    ("max_age", "Retention"),
    ("window", "Key lifetime"),
    ("skew_bound", "Clock skew"),
    ("n", "Replicas"),
    ("stance", "Failure"),
    ("rate_out", "Consumers"),
    ("rate_in", "Messages"),
    ("rate_peak", "Load"),
    ("max_receives", "Deliveries"),
    ("util_peak", "Utilisation"),
    ("p99", "Latency"),
    ("p50", "Latency"),
    ("pacelc_else", "Priority"),
    ("cap_on_partition", "Partition"),
    ("fence_old", "Fencing"),
    ("promote_rule", "Promotion"),
    ("detect", "Detection"),
    ("sli", "Indicator"),
];

#[rustfmt::skip]
static WORDINGS: &[Wording] = &[
    // Brief and goals.
    ask("brief.title", "What is the title of the brief?"),
    ask("brief.owner", "Who is responsible for this design?"),
    ask("brief.reviewers", "Who reviews this design?"),
    ask("brief.trigger", "Why is this brief written?")
        .offering(&[("early_design", "A new system."), ("multi_region", "A new region or replica."), ("review", "A review of an existing design.")]),
    ask("brief.criticality", "What is the impact of an outage of an hour?")
        .offering(&[("tier0", "Money or safety is at risk."), ("tier1", "Users cannot work."), ("tier2", "One feature is degraded."), ("tier3", "Internal work is delayed.")]),
    ask("brief.incident", "Which ticket or post-mortem describes the incident?"),
    ask("brief.incident.rate", "How many requests per second does the overloaded service receive now?"),
    ask("brief.incident.usual_rate", "How many requests per second does it usually receive at this time?"),
    ask("brief.incident.capacity", "How many requests per second can the overloaded service handle when it is healthy?"),
    ask("brief.incident.attempts", "How many attempts reach that service now for each request of a user?"),
    ask("goal.text", "What is the goal {subject}, in one sentence?"),
    ask("goal.measure", "How is the goal {subject} measured?"),
    ask("goal.target", "Which value must the goal {subject} reach?"),
    // Workloads and objectives.
    ask("workload.entry_service", "At which service do the requests of {subject} enter?"),
    ask("workload.datasets", "Which datasets do the requests of {subject} use?"),
    ask("workload.rate_peak", "How many requests per second does {subject} send at the peak?"),
    ask("workload.mix", "Which share of the requests of {subject} only reads?"),
    ask("workload.fan_out", "How many calls does one request of {subject} make in parallel?"),
    ask("workload.multi_key_ops", "Which share of the requests of {subject} touches several keys?"),
    ask("workload.service_time", "For how long does one request of {subject} occupy a server?"),
    ask("workload.deadline", "After how long does a user of {subject} give up?"),
    ask("workload.key_count", "How many different keys does {subject} request?"),
    ask("slo.workload", "Which requests does the objective {subject} cover?"),
    ask("slo.sli", "What does the objective {subject} measure?")
        .offering(&[("availability", "The share of requests that succeed."), ("latency", "The share of requests that are fast enough."), ("freshness", "The share of reads that are recent enough.")]),
    ask("slo.good_event", "What counts as a good request for the objective {subject}?"),
    ask("slo.objective", "Which share of requests must be good for the objective {subject}?"),
    ask("slo.threshold", "How fast must a request be for the objective {subject}?"),
    ask("failure.mode", "What fails in {subject}?")
        .offering(&[("node_loss=A machine", "One machine."), ("zone_loss=A zone", "One zone."), ("dep_down=A dependency", "A dependency.")]),
    ask("failure.stance", "What may users notice of the failure {subject}?")
        .offering(&[("tolerate_transparent=Nothing", "At most a failover."), ("tolerate_degraded=Reduced service", "The system works on with less."), ("fail_stop=Errors", "Requests fail, but no data is harmed."), ("out_of_scope=Anything", "The design does not cover it.")]),
    ask("failure.concurrent_max", "How many failures like {subject} can happen at once?"),
    // Services.
    ask("service.owner", "Who operates {subject}?"),
    ask("service.placement", "In which zones does {subject} run?"),
    ask("service.replicas", "How many instances does {subject} have?"),
    ask("service.availability", "How available is {subject}, as measured or promised?"),
    ask("service.capacity", "How many requests per second can {subject} handle?"),
    ask("service.util_peak", "Which share of its capacity does {subject} use at the peak?"),
    ask("service.service_time", "For how long does one request occupy a server of {subject}?"),
    ask("service.latency.p50", "How long does {subject} usually take to respond?"),
    ask("service.latency.p99", "Within which time does {subject} answer 99% of requests?"),
    ask("service.datasets", "Which datasets does {subject} read or write?"),
    ask("service.local_copy", "Do the clients of {subject} keep its last response for an outage?")
        .offering(&[("true", "They work on with the copy while it is down."), ("false", "They fail while it is down.")]),
    // Calls.
    ask("call.from", "Which service makes the call {subject}?"),
    ask("call.to", "Which service receives the call {subject}?"),
    ask("call.operations", "Which operations on data does the call {subject} perform?"),
    ask("call.critical", "Does the caller fail when the call {subject} fails?")
        .offering(&[("true", "The request fails with it."), ("false", "The caller responds without the result.")]),
    ask("call.client_avail_dependency", "Can the caller respond without the call {subject}?")
        .offering(&[("hard", "No: the request fails with it."), ("soft", "Yes: the response has less in it.")]),
    ask("call.timeout", "How long does one attempt of {subject} wait for a response?"),
    ask("call.attempts", "How many attempts does {subject} make, the first included?")
        .offering(&[("1", "It is never retried."), ("3", "It is retried twice.")]),
    ask("call.retry_on", "After which failures is {subject} retried?"),
    ask("call.backoff", "How does the delay between the attempts of {subject} grow?")
        .offering(&[("exponential", "It doubles with each attempt."), ("fixed", "It stays the same."), ("none", "There is no delay.")]),
    ask("call.retry_budget", "What limits the retries of {subject} in an outage?")
        .offering(&[("ratio", "Retries stay below a share of the first attempts."), ("token_bucket", "Each retry costs tokens, which successes earn."), ("none", "Nothing: every failed call is retried.")]),
    ask("call.deadline", "Which deadline covers all attempts of {subject}?")
        .offering(&[("inherit", "The time that its caller has left."), ("fixed", "A limit of its own."), ("none", "None: work continues after the caller has given up.")]),
    ask("call.idempotency", "What happens if the call {subject} arrives twice?")
        .offering(&[("keyed=Idempotency key", "The receiver stores the key with the effect, and ignores the repetition."), ("natural=It is harmless", "It only reads, or sets a value."), ("none=It counts twice", "It takes effect twice.")]),
    ask("call.idempotency.window", "For how long does the receiver of the call {subject} keep an idempotency key?"),
    ask("call.idempotency.atomic_with_effect", "Does the receiver of the call {subject} store the key and the effect together?")
        .offering(&[("true", "In one transaction, as payment providers do."), ("false", "In two steps, so two attempts at once can both succeed.")]),
    ask("call.queue", "Through which queue does {subject} go?"),
    // Data.
    ask("dataset.class", "Which kind of data is in {subject}?")
        .offering(&[("money", "Money: never lost or spent twice."), ("user_content", "Content of users: never lost."), ("cache", "A copy that can be rebuilt.")]),
    ask("dataset.semantics", "Which type of values does {subject} hold?")
        .offering(&[("document", "Records that are read and replaced."), ("counter", "Numbers that many clients add to."), ("append_log", "Entries that are only appended.")]),
    ask("dataset.invariants", "Which rules must always hold in {subject}?"),
    ask("dataset.invariants.guard", "What enforces the invariant of {subject}?")
        .offering(&[("cas=A conditional write", "The store rejects a write that would break it."), ("unique_index=A unique index", "The store rejects a second holder of a value."), ("transaction=A transaction", "It checks and writes in one transaction.")]),
    ask("dataset.system_of_record", "Is {subject} the only place where its data is safe?")
        .offering(&[("true", "Lost data cannot be rebuilt."), ("false", "It can be rebuilt from another store.")]),
    ask("dataset.rpo", "How many seconds of confirmed writes may {subject} lose?"),
    ask("dataset.rto", "For how long may {subject} be unavailable after a failure?"),
    ask("dataset.staleness_bound", "How old may the data be that a read of {subject} returns?"),
    ask("dataset.residency", "To which regions do laws or contracts bind {subject}?")
        .offering(&[("none", "It may be stored anywhere.")]),
    ask("dataset.cap_on_partition", "What does {subject} keep during a network partition?")
        .offering(&[("CP=Consistency", "The minority side rejects requests."), ("AP=Availability", "Both sides accept writes."), ("per_operation", "Each operation has its own answer.")]),
    ask("dataset.pacelc_else", "What comes first for {subject} while the network works?")
        .offering(&[("EC=Consistency", "Requests wait for other replicas."), ("EL=Latency", "One replica answers alone.")]),
    ask("dataset.degraded_mode", "What does {subject} still do without a quorum?")
        .offering(&[("reject", "Nothing: it rejects reads and writes."), ("read_only", "It serves reads and rejects writes."), ("stale_serve", "It serves reads that may be stale."), ("queue_and_reconcile", "It accepts writes and merges them later.")]),
    ask("dataset.reconcile", "How are diverged replicas of {subject} brought together?")
        .offering(&[("merge_fn=By code", "Code merges the versions."), ("replay_log", "A log is replayed."), ("manual", "An operator decides."), ("none", "They are not.")]),
    ask("dataset.concurrent_writers", "Can two clients write one item of {subject} at the same time?")
        .offering(&[("many", "Yes: their writes can conflict."), ("one_per_key", "No: each item has one writer.")]),
    ask("dataset.conflict_policy", "What happens to two concurrent writes of one item in {subject}?")
        .offering(&[("reject", "The second one is rejected."), ("lww=Last write wins", "The later timestamp wins, and the other write is lost."), ("vector_clock_siblings=Both are kept", "Both are kept for the application to merge."), ("crdt", "The data type merges them.")]),
    ask("dataset.backup", "How is {subject} backed up?")
        .offering(&[("pitr", "Continuously: it can be restored to any point in time."), ("snapshot", "With a full copy at intervals."), ("incremental", "With the changes since the last copy."), ("none", "Not at all.")]),
    ask("dataset.replication", "How is {subject} replicated?")
        .offering(&[("single_leader_semisync=Synchronous standby", "A leader waits for a standby."), ("single_leader_async=Asynchronous standby", "A leader waits for no standby."), ("consensus_raft=Consensus", "A majority decides."), ("none", "It has one instance.")]),
    ask("dataset.partitioning", "How is {subject} split into shards?")
        .offering(&[("random_id", "By random ids."), ("tenant", "By tenant."), ("timestamp_prefix", "By time.")]),
    ask("dataset.operation.kind", "What does the operation {subject} do?")
        .offering(&[("read", "It reads one item."), ("write", "It replaces one item."), ("rmw=Read and update", "It reads an item, changes it and writes it back."), ("cas=Conditional write", "It writes only if the item is unchanged.")]),
    ask("dataset.operation.consistency", "Which consistency does the operation {subject} need?")
        .offering(&[("linearizable", "It sees the latest completed write."), ("causal", "It sees causes before their effects."), ("eventual", "It may see any earlier state.")]),
    ask("dataset.operation.under_partition", "What does the operation {subject} do during a network partition?")
        .offering(&[("fail", "It returns an error."), ("stale_read", "It returns the last known value."), ("queue_write", "It is queued and applied later."), ("accept_diverge", "It takes effect locally and is merged later.")]),
    ask("dataset.operation.idempotent", "Is it safe to repeat the operation {subject}?")
        .offering(&[("keyed=With a key", "Yes, because of an idempotency key."), ("natural=Always", "Yes: a repetition changes nothing."), ("no", "No: it takes effect twice.")]),
    // Replication.
    ask("dataset.replication.scheme", "How are the replicas of {subject} kept in step?")
        .offering(&[("single_leader_semisync=Synchronous standby", "A leader waits for a standby."), ("single_leader_async=Asynchronous standby", "A leader waits for no standby."), ("consensus_raft=Consensus", "A majority decides."), ("none", "It has one instance.")]),
    ask("dataset.replication.voters", "How many voters does {subject} have?"),
    ask("dataset.replication.n", "How many replicas does {subject} have?"),
    ask("dataset.replication.r", "How many replicas of {subject} must answer a read?"),
    ask("dataset.replication.w", "How many replicas of {subject} must confirm a write?"),
    ask("dataset.replication.k", "How many standbys of {subject} must confirm a write?"),
    ask("dataset.replication.acks", "For how many replicas does a writer to {subject} wait?")
        .offering(&[("all", "For every in-sync replica.")]),
    ask("dataset.availability", "How available is the store {subject}, as measured or promised?"),
    ask("dataset.replication.placement", "In which zones are the replicas of {subject}?"),
    ask("dataset.replication.election_quorum", "How many votes elect a leader of {subject}?"),
    ask("dataset.replication.read_path", "Which replicas of {subject} answer reads?")
        .offering(&[("leader_local", "The leader, without asking others."), ("read_index", "The leader, after a quorum has confirmed its role."), ("follower", "Followers, which may be behind."), ("quorum", "A read quorum.")]),
    ask("dataset.replication.failover", "Who replaces a failed leader of {subject}?")
        .offering(&[("auto", "A controller or an election, within seconds."), ("manual", "An operator, within minutes or hours."), ("none", "It stays down until it is repaired.")]),
    ask("dataset.replication.failover.arbiter_placement", "In which zones do the monitors run that decide a failover of {subject}?"),
    ask("dataset.replication.failover.detect", "After how long is a failed leader of {subject} given up?"),
    ask("dataset.replication.failover.fence_old", "Is the old leader of {subject} stopped before a new one starts?")
        .offering(&[("true", "It is fenced, and cannot confirm writes any more."), ("false", "It can confirm writes until it learns of its successor.")]),
    ask("dataset.replication.failover.promote_rule", "Which replica of {subject} becomes the new leader?")
        .offering(&[("most_advanced_after_fence=The most recent", "The most up-to-date one, after the old leader is fenced."), ("majority_election", "The one that a majority elects."), ("any_alive=Any", "Any that is running.")]),
    ask("dataset.replication.rejoin", "What does a replica of {subject} do when it returns?")
        .offering(&[("catch_up_before_vote", "It catches up, then votes."), ("wipe_and_learn", "It starts empty, as a learner."), ("vote_immediately", "It votes at once, with the data that it has.")]),
    ask("dataset.replication.version_source", "What orders the writes to {subject}?")
        .offering(&[("client_clock", "The clocks of the clients."), ("server_clock", "The clocks of the servers."), ("vector_clock", "Version vectors.")]),
    ask("dataset.replication.quorum_scope", "Where are the quorums of {subject} counted?")
        .offering(&[("global", "Across all regions."), ("local", "Within the region of the client.")]),
    ask("dataset.replication.sloppy_quorum", "May other nodes replace unreachable replicas of {subject} in a quorum?")
        .offering(&[("true", "Writes continue, but reads can miss them."), ("false", "Only the item's own replicas count.")]),
    ask("dataset.replication.read_repair", "Does a read of {subject} repair stale replicas?")
        .offering(&[("blocking", "Yes, before it responds."), ("async", "Yes, after it has responded."), ("off", "No.")]),
    ask("dataset.replication.in_sync", "Can the set of in-sync replicas of {subject} shrink?")
        .offering(&[("fixed", "No: a write waits for the same replicas."), ("dynamic", "Yes: slow replicas are dropped from it.")]),
    ask("dataset.replication.sync_degrade", "Does {subject} go on without a standby when none answers?")
        .offering(&[("false", "Writes stop until one is back."), ("true", "Writes continue, and a failover can lose them.")]),
    ask("dataset.replication.session_token", "Do clients of {subject} send the position of their last write?")
        .offering(&[("epoch_index=With the term", "Yes, with the term of the leader."), ("index", "Yes, without the term."), ("none", "No.")]),
    ask("dataset.replication.async_lag", "How far are the replicas of {subject} behind the leader?"),
    ask("dataset.replication.replica_order", "In which order do the replicas of {subject} apply writes?")
        .offering(&[("same_as_leader", "In that of the leader."), ("own", "Each in its own.")]),
    ask("dataset.replication.ack_level", "When does {subject} confirm a write?")
        .offering(&[("k_fsync=On several disks", "When replicas have it on disk."), ("leader_fsync=On one disk", "When the leader has it on disk."), ("leader_mem=In memory", "When the leader has it in memory.")]),
    ask("dataset.replication.custom_reason", "Why does {subject} need a replication protocol of its own?"),
    ask("dataset.partitioning.shard_key", "Which fields decide the shard of an item in {subject}?"),
    ask("dataset.partitioning.key_shape", "What do the keys of {subject} begin with?")
        .offering(&[("random_id", "A random id."), ("tenant", "The tenant."), ("timestamp_prefix", "The time."), ("auto_increment", "A rising number.")]),
    ask("dataset.partitioning.scheme", "How are the keys of {subject} mapped to shards?")
        .offering(&[("consistent_hash", "By their place on a hash ring."), ("range", "By ranges of keys."), ("directory", "By a table."), ("hash_mod=Modulo", "By their hash modulo the number of shards.")]),
    ask("dataset.partitioning.shards", "How many shards does {subject} have?")
        .offering(&[("1=One", "It is not sharded: one leader takes all writes.")]),
    ask("dataset.partitioning.nodes", "On how many nodes are the shards of {subject}?"),
    ask("dataset.partitioning.shard_cap", "How many reads per second can one shard of {subject} handle?"),
    ask("dataset.partitioning.shard_cap.rps_r", "How many reads per second can {subject} handle, on each shard if it has several?"),
    ask("dataset.partitioning.shard_cap.rps_w", "How many writes per second can {subject} handle, on each shard if it has several?"),
    ask("dataset.partitioning.shard_cap.bytes", "How much data can one shard of {subject} hold?"),
    ask("dataset.partitioning.cross_shard_ops", "Which share of the operations on {subject} spans several shards?"),
    // Queues, caches and limits.
    ask("queue.on", "Which service takes the messages of {subject}?"),
    ask("queue.kind", "Where does {subject} keep its messages?")
        .offering(&[("broker_queue", "In a broker, until they are handled."), ("broker_log", "In a log, such as a Kafka topic."), ("db_outbox", "In a table of the database."), ("in_memory", "In the memory of a process.")]),
    ask("queue.bound", "How long may the queue {subject} become?")
        .offering(&[("unbounded", "It grows until memory or disk runs out.")]),
    ask("queue.max_age", "After how long does {subject} drop a message?")
        .offering(&[("unbounded", "Never.")]),
    ask("queue.consumers", "How many consumers read {subject} at the same time?"),
    ask("queue.rate_in", "How many messages per second arrive in {subject} at the peak?"),
    ask("queue.rate_out", "How many messages per second can the consumers of {subject} handle?"),
    ask("queue.delivery", "How often can {subject} deliver one message?")
        .offering(&[("at_least_once", "Again, until it is acknowledged."), ("at_most_once", "Once; a crash loses it."), ("effectively_once", "Again, but the effect commits with the acknowledgement.")]),
    ask("queue.max_receives", "After how many deliveries does {subject} give a message up?")
        .offering(&[("5", "Then the consumer goes on with the next one."), ("unbounded", "Never.")]),
    ask("queue.ordering", "In which order must the messages of {subject} be handled?")
        .offering(&[("per_key=In order per key", "Those of one user or order follow each other."), ("none=In any order", "The consumer does not depend on it."), ("total=All in order", "Only one consumer can work at a time.")]),
    ask("queue.visibility", "After how long does {subject} deliver an unacknowledged message again?"),
    ask("queue.operations", "Which operations on data do the consumers of {subject} perform?"),
    ask("queue.idempotency", "What happens when {subject} delivers a message twice?")
        .offering(&[("keyed=It is ignored", "The consumer stores each id with its effect, and recognises it."), ("natural=It is harmless", "Handling it again changes nothing."), ("none=It counts twice", "It takes effect twice.")]),
    ask("queue.idempotency.window", "For how long do the consumers of {subject} remember the id of a message?"),
    ask("queue.dlq_replay", "Up to which age may a dead-letter message of {subject} be replayed?"),
    ask("cache.on", "Which service asks the cache {subject}?"),
    ask("cache.hit_ratio", "Which share of the requests does {subject} answer?"),
    ask("cache.cold_tested", "Has the system been started under load with {subject} empty?")
        .offering(&[("true", "Yes, and it recovered."), ("false", "That has not been tried.")]),
    ask("limiter.on", "Which service or call does the limiter {subject} protect?"),
    ask("shed.on", "Which service sheds load as {subject} says?"),
    ask("shed.kind", "Which requests does {subject} reject first?")
        .offering(&[("priority", "The least important ones."), ("expired_first", "Those that are already too late."), ("client_quota", "Those of clients above their quota."), ("none", "None.")]),
    ask("limit.service", "Which service has the limit {subject}?"),
    ask("limit.kind", "What does the limit {subject} count?")
        .offering(&[("connections", "Open connections."), ("threads", "Threads."), ("pool", "Entries of a pool."), ("quota", "Requests that a provider allows.")]),
    ask("limit.limit", "How high is the limit {subject}?"),
    // Locks and transactions.
    ask("lock.purpose", "What do two holders of the lock {subject} cause?")
        .offering(&[("correctness", "Wrong data."), ("efficiency", "Only wasted work.")]),
    ask("lock.provider", "Which store grants the lock {subject}?")
        .offering(&[("consensus_kv=A consensus store", "etcd or Consul."), ("redis_single", "One Redis primary."), ("db_row=A database", "A row in a database."), ("zk=ZooKeeper", "An ensemble with a quorum.")]),
    ask("lock.scope", "How much does the lock {subject} cover?")
        .offering(&[("key", "One item."), ("shard", "One shard."), ("service", "A whole service."), ("global", "Everything.")]),
    ask("lock.hot_path", "Do users wait for the lock {subject}?")
        .offering(&[("true", "It is taken while a request waits."), ("false", "Only background work takes it.")]),
    ask("lock.hold_p99", "How long does the work under the lock {subject} take at most?"),
    ask("lock.contenders", "How many clients compete for the lock {subject}?"),
    ask("lock.protects", "Which datasets or services does the lock {subject} protect?"),
    ask("lock.ttl", "After how long does the lock {subject} expire?")
        .offering(&[("15s", "The default of Kubernetes leases."), ("unbounded", "Never: a crashed holder keeps it.")]),
    ask("lock.renew", "For how long does a holder try to renew the lock {subject}?"),
    ask("lock.client_margin", "How long before the lock {subject} expires does its holder stop?"),
    ask("lock.fencing", "Does the lock {subject} give each holder a fencing token?")
        .offering(&[("monotonic", "Yes: a number that rises with each grant."), ("none", "No.")]),
    ask("lock.on_loss", "What does a holder do when it has lost the lock {subject}?")
        .offering(&[("self_fence=It exits", "The process ends itself."), ("abort_work", "It abandons the current work."), ("continue", "It works on.")]),
    ask("transaction.operations", "Which operations must take effect together in {subject}?"),
    ask("transaction.span", "How far does the transaction {subject} reach?")
        .offering(&[("single_key", "One item."), ("single_shard", "Several items of one shard."), ("multi_shard_one_store", "Several shards of one store."), ("cross_service", "Several services or stores.")]),
    ask("transaction.protocol", "How do the parts of the transaction {subject} commit together?")
        .offering(&[("saga_orchestrated=Saga", "The intent is stored first; an unfinished one is completed or compensated."), ("outbox", "A message is stored with the write."), ("local_acid=One transaction", "Only if one database holds all of it."), ("2pc_xa=Two-phase commit", "Only if every part supports it.")]),
    ask("transaction.isolation", "At which isolation level does the transaction {subject} run?")
        .offering(&[("read_committed", "The default of PostgreSQL; it allows lost updates."), ("snapshot", "One snapshot for all reads; it allows write skew."), ("serializable", "As if transactions ran one after the other.")]),
    ask("transaction.hot_path", "Do users wait for the transaction {subject}?")
        .offering(&[("true", "It runs while a request waits."), ("false", "It runs in the background.")]),
    ask("transaction.rate", "How often per second does the transaction {subject} run?"),
    ask("transaction.participants", "Which services, datasets and queues take part in the transaction {subject}?"),
    ask("transaction.lock_hold_p99", "For how long does the transaction {subject} hold its locks?"),
    ask("transaction.steps", "Which steps does the saga {subject} have, as in reserve at stock (undo: release), confirm at shop?"),
    ask("transaction.auto_retry", "What does the client do when the transaction {subject} is aborted?")
        .offering(&[("rerun", "It runs the whole transaction again, reads included."), ("blind", "It sends the same writes again."), ("none", "It reports the error.")]),
    ask("transaction.marker_fence", "What keeps a late commit out of the next transaction after {subject}?")
        .offering(&[("epoch_per_txn", "A new epoch for each transaction."), ("epoch_per_session", "One epoch for the whole session."), ("none", "Nothing.")]),
    // Places and clocks.
    ask("region.lat", "At which latitude is the region {subject}?"),
    ask("region.lon", "At which longitude is the region {subject}?"),
    ask("topology.node_capacity", "How many requests per second can one node handle?"),
    ask("topology.rtt", "How long are the round trips between the regions?"),
    ask("clock.skew_bound", "By how much can two clocks differ?"),
    ask("clock.drift", "How much faster or slower than real time can a clock run?"),
    ask("clock.max_pause", "How long can a process pause, for example for garbage collection?")
        .offering(&[("unbounded", "No limit is known.")]),
    // Rollout and validation.
    ask("dataset.size", "How much data does {subject} hold?"),
    ask("dataset.replication.bootstrap", "Does a new member of {subject} get its data before it counts?")
        .offering(&[("true", "It streams the data, or joins as a learner."), ("false", "It answers while it is still empty.")]),
    ask("move.copy_rate", "How fast was a trial copy of {subject}?"),
    ask("move.apply_rate", "How many logged changes per second does the successor of {subject} apply?"),
    ask("move.log_retention", "For how long does the old store keep the log of {subject}?"),
    ask("move.warmed_up", "Does the successor of {subject} get statistics and warm caches before the switch?")
        .offering(&[("true", "ANALYZE runs, and real reads are replayed."), ("false", "Its first queries are those of users.")]),
    ask("phase.backup_taken", "Is a backup taken before the phase {subject}?")
        .offering(&[("true", "And a restore of it is tested."), ("false", "A mistake in that phase is permanent.")]),
    ask("phase.dry_run", "Is the phase {subject} rehearsed on a copy?")
        .offering(&[("true", "With data of the real size."), ("false", "Its first run is in production.")]),
    ask("phase.rollback.point_of_no_return", "Do you accept that the phase {subject} cannot be rolled back without loss?"),
    ask("phase.share", "Which share of the traffic does the phase {subject} get?"),
    ask("phase.bake", "How long does the phase {subject} last?"),
    ask("phase.entry_gate", "What must hold before the phase {subject} starts?"),
    ask("phase.exit_gate", "What must hold before the phase {subject} ends?")
        .offering(&[("its requests meet the objectives for an hour=Objectives met", "Its requests meet the objectives for an hour."), ("its error rate and p99 are no worse than those of the old version for an hour=No worse than before", "Its error rate and p99 are no worse than those of the old version for an hour."), ("no alert fires for a day=A quiet day", "No alert fires for a day, which includes a peak."), ("the owner approves it=The owner approves", "A person decides, from the dashboards.")]),
    ask("phase.rollback", "How is the phase {subject} rolled back?"),
    ask("change.target", "Which service, file or setting does the change {subject} touch?"),
    ask("change.voters_at_once", "How many voters does one step of the change {subject} replace?"),
    ask("change.owner", "Who makes the change {subject}, and rolls it back?"),
    ask("change.guardrail", "What must not get worse during the change {subject}?"),
    ask("change.rollback", "How is the change {subject} rolled back?")
        .offering(&[("switch back to what ran before=Switch back", "The former one keeps running until the rollout ends."), ("revert the commit and deploy again=Revert and redeploy", "The previous version is deployed again."), ("turn the flag off=Flag off", "A feature flag turns it off without a deployment."), ("restore the backup=Restore a backup", "Writes since the backup are lost.")]),
    ask("change_path.fault_domains_per_step", "How many zones does one step of {subject} reach?"),
    ask("change_path.bake", "For how long is each step of {subject} observed?"),
    ask("risk.text", "What may happen in the risk {subject}?"),
    ask("risk.mitigation", "What makes the risk {subject} less likely or less harmful?"),
    ask("risk.detection", "Which metric or alert shows the risk {subject}?"),
    ask("validation.correlation_id", "Which header carries the id of a request from service to service?"),
    ask("experiment.failure", "Which failures does the experiment {subject} test?"),
    ask("experiment.inject", "Which fault does the experiment {subject} inject?"),
    ask("experiment.steady_state", "Which metric shows that the system is healthy during the experiment {subject}?"),
    ask("experiment.hypothesis", "What should the experiment {subject} confirm?"),
    ask("experiment.abort_when", "When is the experiment {subject} aborted?"),
    ask("metric.expr", "How is the metric {subject} calculated?"),
    ask("metric.detects", "Which failures does the metric {subject} show?"),
    ask("alert.slo", "Which objective does the alert {subject} protect?"),
    ask("alert.threshold", "At which value does the alert {subject} fire?"),
    ask("alert.runbook", "Where is the runbook for the alert {subject}?"),
    ask("goal", "What are the goals of this design called?"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::field_at;

    #[test]
    fn each_wording_is_about_a_field_and_no_two_ask_the_same() {
        for (i, wording) in WORDINGS.iter().enumerate() {
            let Some((table, field)) = wording.field.split_once('.') else { continue };
            let field = field.replace("operation.", "operation.x.").replace("invariants.", "invariants[0].");
            let found =
                [format!("{table}.x.{field}"), wording.field.to_owned()].iter().any(|path| field_at(path).is_some());
            assert!(found, "{} is no field", wording.field);
            assert!(WORDINGS[..i].iter().all(|other| other.question != wording.question), "{}", wording.question);
        }
    }
}
