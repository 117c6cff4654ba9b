//! The proven ways to spread the replicas of a dataset over regions.

/// How the regions of a shape are chosen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Spread {
    /// One leader, and the other regions by their distance from it.
    AroundLeader,
    /// Each region of clients has replicas that accept writes.
    NearClients,
    /// Each region of clients has its own part of the data, with a leader there.
    Homes,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Shape {
    pub id: &'static str,
    /// For a rejection and for the options of a brief.
    pub name: &'static str,
    /// A design in words; `{0}` is the region of the leader, `{1}` the next one, and `{all}` lists them.
    pub words: &'static str,
    pub spread: Spread,
    /// The replicas in each region; 0 is a site with only an arbiter. Near clients, the first number holds for all.
    pub replicas: &'static [usize],
    /// The replicas that have a write when it is acknowledged.
    pub acknowledging: usize,
}

const fn led(
    id: &'static str,
    name: &'static str,
    words: &'static str,
    replicas: &'static [usize],
    acknowledging: usize,
) -> Shape {
    Shape { id, name, words, spread: Spread::AroundLeader, replicas, acknowledging }
}

static ZONES: Shape = led("zones", "three zones of one region", "Three zones of {0}", &[3], 2);

static TWO_ZONES: Shape = led("two-zones", "two zones of one region", "Two zones of {0}", &[2], 2);

static STANDBY: Shape =
    led("async-standby", "asynchronous standby region", "Leader in {0}, asynchronous standbys in {1}", &[2, 2], 2);

static STANDBY_CLUSTER: Shape = Shape { replicas: &[3, 3], ..STANDBY };

static WATCHED_STANDBY: Shape = led(
    "async-standby-arbiter",
    "asynchronous standby region with an arbiter",
    "Leader in {0}, asynchronous standbys in {1}, an arbiter in {2}",
    &[2, 2, 0],
    2,
);

static TWO_REGIONS: Shape = led(
    "two-regions",
    "synchronous replication in two regions",
    "Leader in {0}, synchronous replicas in {1}",
    &[2, 2],
    3,
);

static ARBITER: Shape = led(
    "sync-standby-arbiter",
    "synchronous standby region with an arbiter",
    "Leader in {0}, synchronous standbys in {1}, an arbiter in {2}",
    &[2, 2, 0],
    4,
);

static THREE_REGIONS: Shape = led(
    "three-regions",
    "one replica in each of three regions",
    "Leader in {0}, one more replica each in {1} and {2}",
    &[1, 1, 1],
    2,
);

static THREE_MANAGED: Shape = Shape { words: "One replica each in {0}, {1} and {2}", ..THREE_REGIONS };

static THREE_IN_SYNC: Shape = Shape { acknowledging: 3, ..THREE_REGIONS };

static GLOBAL_QUORUM: Shape = led(
    "global-quorum",
    "a quorum over three regions",
    "Three replicas each in {0}, {1} and {2}; any five confirm",
    &[3, 3, 3],
    5,
);

static FIVE_IN_THREE: Shape = led(
    "five-in-three",
    "five voters in three regions",
    "Leader and a voter in {0}, two voters in {1}, one in {2}",
    &[2, 2, 1],
    3,
);

static WITNESS: Shape = Shape {
    id: "five-with-witness",
    name: "two regions and a witness",
    words: "Leader and a voter in {0}, two voters in {1}, a witness in {2}",
    ..FIVE_IN_THREE
};

static FIVE_REGIONS: Shape = led(
    "five-regions",
    "five voters in five regions",
    "Leader in {0}, one more voter each in {1}, {2}, {3} and {4}",
    &[1, 1, 1, 1, 1],
    3,
);

static HOME_ZONES: Shape = Shape {
    id: "home-zones",
    name: "only a home region for each tenant",
    words: "A home region for each tenant, in three zones of {all}",
    spread: Spread::Homes,
    ..ZONES
};

static HOME_ARBITER: Shape = Shape {
    id: "home-standby",
    name: "a home region with a standby region for each tenant",
    words: "A home region for each tenant, with synchronous standbys and an arbiter nearby: {all}",
    spread: Spread::Homes,
    ..ARBITER
};

static HOME_VOTERS: Shape = Shape {
    id: "home-voters",
    name: "a home region with voters nearby for each tenant",
    words: "A home region for each tenant, with more voters nearby: {all}",
    spread: Spread::Homes,
    ..FIVE_IN_THREE
};

static HOME_REGIONS: Shape = Shape {
    id: "home-regions",
    name: "a home region with replicas nearby for each tenant",
    words: "A home region for each tenant, with one replica each in two regions nearby: {all}",
    spread: Spread::Homes,
    ..THREE_REGIONS
};

static LOCAL_QUORUMS: Shape = Shape {
    id: "local-quorums",
    name: "a local quorum in each region",
    words: "Three replicas with a local quorum in each of {all}",
    spread: Spread::NearClients,
    ..ZONES
};

static LAST_WRITE_WINS: Shape = Shape {
    id: "last-write-wins",
    name: "every region writes, last write wins",
    words: "A leader in each of {all}; the last write wins",
    spread: Spread::NearClients,
    replicas: &[1],
    acknowledging: 1,
};

static MERGED: Shape = Shape {
    id: "merged-types",
    name: "every region writes, merged by type",
    words: "A leader in each of {all}; writes are merged by their type (CRDT)",
    ..LAST_WRITE_WINS
};

/// A shape by its name in the catalogue.
pub(super) fn named(name: &str) -> Option<&'static Shape> {
    Some(match name {
        "zones" => &ZONES,
        "two_zones" => &TWO_ZONES,
        "standby" => &STANDBY,
        "standby_cluster" => &STANDBY_CLUSTER,
        "watched_standby" => &WATCHED_STANDBY,
        "two_regions" => &TWO_REGIONS,
        "arbiter" => &ARBITER,
        "three_regions" => &THREE_REGIONS,
        "three_managed" => &THREE_MANAGED,
        "three_in_sync" => &THREE_IN_SYNC,
        "global_quorum" => &GLOBAL_QUORUM,
        "five_in_three" => &FIVE_IN_THREE,
        "witness" => &WITNESS,
        "five_regions" => &FIVE_REGIONS,
        "home_zones" => &HOME_ZONES,
        "home_arbiter" => &HOME_ARBITER,
        "home_voters" => &HOME_VOTERS,
        "home_regions" => &HOME_REGIONS,
        "local_quorums" => &LOCAL_QUORUMS,
        "last_write_wins" => &LAST_WRITE_WINS,
        "merged" => &MERGED,
        _ => return None,
    })
}

impl Shape {
    /// A design in words, for the regions of each of its groups of replicas.
    pub fn describe(&self, groups: &[Vec<&str>]) -> String {
        let group = |regions: &Vec<&str>| match &regions[..] {
            [home, others @ ..] if !others.is_empty() && self.spread == Spread::Homes => {
                format!("{home} ({})", others.join(", "))
            }
            all => crate::text::join(all, "and"),
        };
        let text = self.words.replace("{all}", &crate::text::join(groups.iter().map(group), "and"));
        groups
            .iter()
            .take(1)
            .flatten()
            .enumerate()
            .fold(text, |text, (i, name)| text.replace(&format!("{{{i}}}"), name))
    }
}
