//! The input of the engine: stations, calls and workloads as plain numbers, and the plan of one run.

/// Nanoseconds since the start of a run.
pub type Time = u64;

pub const SECOND: Time = 1_000_000_000;
/// Later than any run, and small enough that a few such times can be added.
pub const NEVER: Time = u64::MAX / 8;
pub const UNLIMITED: u32 = u32::MAX;

/// Converts milliseconds.
pub fn time(ms: f64) -> Time {
    ((ms * 1e6).round() as Time).min(NEVER)
}

/// A system. Its parts refer to each other by position.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Model {
    pub stations: Vec<Station>,
    pub calls: Vec<Call>,
    pub caches: Vec<Cache>,
    pub workloads: Vec<Workload>,
}

/// Requests that arrive as a Poisson process, or from clients that wait for their answers.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Workload {
    pub entry: usize,
    /// The mean rate, also of a closed workload.
    pub per_s: f64,
    pub closed: Option<Closed>,
    /// It limits each attempt.
    pub deadline: Time,
    /// The attempts of a client for one request; 0 counts as 1.
    pub attempts: u32,
    /// Coefficient of variation of its service times.
    pub cv: f64,
    /// Its service time at the entry, relative to the mean of that station.
    pub entry_work: f64,
    /// Whether its requests are measured; messages of an unnamed producer are not.
    pub measured: bool,
    /// Its use of each call of the model.
    pub uses: Vec<Use>,
}

/// Clients that each send a request, wait for its answer or its deadline, and pause.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Closed {
    pub clients: u32,
    /// The mean pause.
    pub think: Time,
}

/// The use of a call by one workload.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct Use {
    /// Calls for one request of the caller, before any cache.
    pub per_request: f64,
    /// The share of them that the cache of the call can answer.
    pub cacheable: f64,
}

/// Servers behind queues: a service, the consumers of a broker, or the shards of a dataset.
#[derive(Debug, Clone, PartialEq)]
pub struct Station {
    pub replicas: u32,
    /// Servers of each replica.
    pub servers: u32,
    /// Mean service time; 0 for a station that takes no time.
    pub service_time: Time,
    /// The share of that time which varies; the rest is constant.
    pub spread: f64,
    /// Requests that may wait at each replica.
    pub bound: u32,
    /// Waiting requests of a replica from which new ones are shed.
    pub shed_from: u32,
    pub discipline: Discipline,
    pub max_age: Time,
    /// Whether abandoned requests are dropped when their turn comes.
    pub drops_abandoned: bool,
    pub balancing: Balancing,
    /// The share of the requests that are for one key, which the first replica holds.
    pub hot: f64,
    pub gates: Vec<Gate>,
    pub threads: Option<Threads>,
    /// The work of rejecting a request, as a share of the service time.
    pub reject_cost: f64,
    pub broker: Option<Broker>,
    /// Whether a server stays busy until the calls of its request have ended.
    pub blocks: bool,
    /// The part of the service time that such a server normally spends on that wait.
    pub blocked: Time,
    pub instances: Option<Instances>,
    pub consumer_scaling: Option<ConsumerScaling>,
    /// The calls that follow its own work: first those in turn, then all others at once.
    pub calls: Vec<usize>,
}

impl Default for Station {
    fn default() -> Self {
        Self {
            replicas: 1,
            servers: UNLIMITED,
            service_time: 0,
            spread: 1.0,
            bound: UNLIMITED,
            shed_from: UNLIMITED,
            discipline: Discipline::Fifo,
            max_age: NEVER,
            drops_abandoned: false,
            balancing: Balancing::Random,
            hot: 0.0,
            gates: Vec::new(),
            threads: None,
            reject_cost: 0.0,
            broker: None,
            blocks: false,
            blocked: 0,
            instances: None,
            consumer_scaling: None,
            calls: Vec::new(),
        }
    }
}

impl Station {
    /// Requests per second of all replicas; None without a limit.
    pub fn capacity(&self) -> Option<f64> {
        self.server_capacity().into_iter().chain(self.thread_capacity()).reduce(f64::min)
    }

    /// The rate that its threads allow while its callees are healthy.
    pub fn thread_capacity(&self) -> Option<f64> {
        let threads = self.threads?;
        let (all, held) = (f64::from(self.replicas) * f64::from(threads.each), self.service_time + threads.call_time);
        (held > 0).then(|| all * SECOND as f64 / held as f64)
    }

    /// The rate that its servers allow.
    pub fn server_capacity(&self) -> Option<f64> {
        let servers = f64::from(self.replicas) * f64::from(self.servers);
        (self.service_time > 0 && self.servers != UNLIMITED).then(|| servers * SECOND as f64 / self.service_time as f64)
    }

    /// The load of its busiest replica, relative to the mean.
    pub fn imbalance(&self) -> f64 {
        1.0 + self.hot * f64::from(self.replicas - 1)
    }

    /// The replicas that autoscaling can reach.
    pub fn most_replicas(&self) -> u32 {
        self.instances.as_ref().and_then(|all| all.scaling).map_or(0, |scaling| scaling.most).max(self.replicas)
    }

    /// The multiple of its capacity that autoscaling can reach.
    pub fn growth(&self) -> f64 {
        let of_consumers = self.consumer_scaling.map_or(1.0, |scaling| scaling.factor);
        of_consumers * f64::from(self.most_replicas()) / f64::from(self.replicas)
    }
}

/// A request waits in the queue of its replica for a thread, and holds it until its calls have ended.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Threads {
    /// Threads of each replica.
    pub each: u32,
    /// The mean time for which a request normally waits for its calls.
    pub call_time: Time,
}

/// The ways in which the replicas of a station leave and return.
#[derive(Debug, Clone, PartialEq)]
pub struct Instances {
    pub startup: Time,
    /// The time in which a new replica gets from half its speed to all of it.
    pub warmup: Time,
    /// Waiting requests of a replica at which it crashes.
    pub crashes_at: u32,
    pub liveness: Option<Probe>,
    pub readiness: Option<Probe>,
    pub scaling: Option<Scaling>,
}

/// A check of each replica, once a second.
#[derive(Debug, Clone, PartialEq)]
pub struct Probe {
    /// The time for which it has to fail.
    pub after: Time,
    /// The time from the start of a replica in which failures do not count.
    pub delay: Time,
    /// It fails if a new request would wait longer than this.
    pub timeout: Time,
    /// It fails while one of these stations is down.
    pub needs: Vec<usize>,
}

/// An autoscaler. It starts as many replicas as the arriving attempts need, and stops none.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Scaling {
    /// The utilisation that it aims at.
    pub target: f64,
    pub delay: Time,
    pub most: u32,
}

/// An autoscaler that watches a backlog. Consumers share one queue, so it adds servers and no replicas.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ConsumerScaling {
    /// The time for which the queue is never empty before they start.
    pub delay: Time,
    /// The multiple of the servers, and of the clients of their calls.
    pub factor: f64,
}

/// The redelivery of messages whose processing failed.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Broker {
    pub deliveries: u32,
    pub delay: Time,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Discipline {
    Fifo,
    Lifo,
    /// Newest first while the oldest request has waited longer than this.
    AdaptiveLifo(Time),
    /// Drops requests older than `target` once the queue has not been empty for `interval`.
    Codel {
        target: Time,
        interval: Time,
    },
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Balancing {
    Random,
    RoundRobin,
    /// The least loaded of this many random replicas.
    BestOf(u32),
    /// The same replica for every attempt of a call.
    Hash,
}

/// A limit that rejects at once.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Gate {
    pub limit: Limit,
    /// Whether all replicas or clients share one counter.
    pub shared: bool,
    pub failure: Failure,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Limit {
    InFlight(u32),
    /// A token bucket that holds one second.
    PerSecond(f64),
}

/// The ways in which an attempt fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Failure {
    ConnectFail,
    Unavailable,
    Throttled,
    Timeout,
}

/// The relation between a call and the request that causes it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dependency {
    /// The request waits, and fails if the call fails.
    Hard,
    /// The request waits, and succeeds either way.
    Soft,
    /// The request does not wait.
    Async,
    /// A message to a broker, without any policy.
    Message,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Call {
    pub to: usize,
    pub dependency: Dependency,
    /// Whether its messages go through an outbox: only if the caller succeeds, and even while the broker is down.
    pub has_outbox: bool,
    /// Calls of one station with the same selector are made by the same requests.
    pub selector: u32,
    /// Whether its caller waits for it before it makes another call.
    pub in_turn: bool,
    pub cache: Option<usize>,
    /// Its service time at the callee, relative to the mean of that station.
    pub work: f64,
    pub timeout: Time,
    pub attempts: u32,
    pub retry_on: Vec<Failure>,
    pub backoff: Backoff,
    pub deadline: Deadline,
    /// Whether the callee stops once the caller has given up.
    pub cancels: bool,
    pub hedge: Option<Hedge>,
    pub clients: u32,
    pub guards: Guards,
    /// The calls with the same number share their pool.
    pub shared_pool: Option<u32>,
    /// The routes to the callee, which are taken equally often; none if the network takes no time.
    pub network: Vec<RoundTrip>,
}

/// A lognormal time on the network.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct RoundTrip {
    pub median: Time,
    pub sigma: f64,
}

impl Call {
    /// One attempt without a timeout.
    pub fn to(station: usize) -> Self {
        Self {
            to: station,
            dependency: Dependency::Hard,
            has_outbox: false,
            selector: 0,
            in_turn: false,
            cache: None,
            work: 1.0,
            timeout: NEVER,
            attempts: 1,
            retry_on: Vec::new(),
            backoff: Backoff { base: 0, factor: 1.0, cap: 0, jitter: Jitter::Between(1.0, 1.0) },
            deadline: Deadline { own: NEVER, reserve: None, min_remaining: 0, propagates: false },
            cancels: false,
            hedge: None,
            clients: 1,
            guards: Guards::default(),
            shared_pool: None,
            network: Vec::new(),
        }
    }
}

/// The policies of a call for which each client keeps state.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Guards {
    pub budget: Option<Budget>,
    pub max_retries: Option<u32>,
    pub breaker: Option<Breaker>,
    pub ejection: Option<Ejection>,
    pub pool: Option<Pool>,
    pub gates: Vec<Gate>,
    /// Attempts per accepted attempt from which a client rejects some itself.
    pub throttle: Option<f64>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Backoff {
    pub base: Time,
    pub factor: f64,
    pub cap: Time,
    pub jitter: Jitter,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Jitter {
    /// Uniform between two multiples of the nominal delay.
    Between(f64, f64),
    /// Uniform between the base and three times the previous delay.
    Decorrelated,
}

/// The limit on all attempts of a call together.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Deadline {
    pub own: Time,
    /// Time kept back from the caller's deadline; None if that is not inherited.
    pub reserve: Option<Time>,
    pub min_remaining: Time,
    pub propagates: bool,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Hedge {
    pub after: Time,
    pub max: u32,
    /// Hedged requests per call.
    pub budget: Option<f64>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Budget {
    Ratio { fraction: f64, min_per_s: f64, ttl: Time },
    Tokens { size: f64, cost: f64 },
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Breaker {
    pub per_host: bool,
    pub window: u32,
    pub min_calls: u32,
    pub fail_rate: f64,
    pub open: Time,
    pub probes: u32,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Ejection {
    pub consecutive: u32,
    pub length: Time,
    /// Hosts that may be ejected at once.
    pub most: u32,
}

/// Attempts of one client that may be in flight, and that may wait for their turn.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Pool {
    pub size: u32,
    pub pending: u32,
}

/// A cache whose keys are requested equally often.
#[derive(Debug, Clone, PartialEq)]
pub struct Cache {
    pub keys: u32,
    pub ttl: Time,
    pub ttl_jitter: f64,
    /// The share of the keys that have an entry at the start.
    pub warm: f64,
    /// Whether equal misses wait for one call.
    pub coalesces: bool,
}

/// A change of the system for some time.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Disturbance {
    pub from: Time,
    pub until: Time,
    pub effect: Effect,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Effect {
    Station(usize, Harm),
    /// Multiplies the rate of a workload.
    Load(usize, f64),
    /// A cache loses this share of its entries at the start.
    Cold(usize, f64),
    /// Clients make a call at random moments of the disturbance, and repeat it until it succeeds.
    Herd {
        call: usize,
        workload: usize,
        clients: u32,
    },
}

/// An effect on a station.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Harm {
    /// Only this share of the servers begins new work.
    Capacity(f64),
    /// Work takes this many times as long.
    Slow(f64),
    /// This share of the attempts fails at once.
    Fails(f64, Failure),
    /// This share of the attempts is lost.
    Silent(f64),
    /// This many replicas lose their queue and every attempt.
    Lost(u32),
    /// This many replicas, the lost ones first, receive no attempts.
    Avoided(u32),
    /// This share of the clients of its calls is gone, with their pools and limiters.
    LostClients(f64),
    /// Changes of capacity and speed strike only this many replicas.
    Only(u32),
    /// A broker accepts no message.
    Closed,
}

/// One run.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Plan {
    pub disturbances: Vec<Disturbance>,
    /// The start and the end of the fault, for the measurements.
    pub fault: (Time, Time),
    /// The length of the run.
    pub seconds: u32,
    /// The second from which the run ends as soon as the system is healthy.
    pub may_end_from: Option<u32>,
    /// The second from which it ends as soon as a backlog has grown steadily for [`GROWING_SECONDS`](super::GROWING_SECONDS).
    pub may_fail_from: Option<u32>,
    pub max_events: u64,
    pub max_in_flight: usize,
}
