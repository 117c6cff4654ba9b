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

pub(super) static ZONES: Shape = led("zones", "three zones of one region", "Three zones of {0}", &[3], 2);

pub(super) static STANDBY: Shape =
    led("async-standby", "asynchronous standby region", "Leader in {0}, asynchronous standbys in {1}", &[2, 2], 2);

pub(super) static STANDBY_CLUSTER: Shape = Shape { replicas: &[3, 3], ..STANDBY };

pub(super) static WATCHED_STANDBY: Shape = led(
    "async-standby-arbiter",
    "asynchronous standby region with an arbiter",
    "Leader in {0}, asynchronous standbys in {1}, an arbiter in {2}",
    &[2, 2, 0],
    2,
);

pub(super) static TWO_REGIONS: Shape = led(
    "two-regions",
    "synchronous replication in two regions",
    "Leader in {0}, synchronous replicas in {1}",
    &[2, 2],
    3,
);

pub(super) static ARBITER: Shape = led(
    "sync-standby-arbiter",
    "synchronous standby region with an arbiter",
    "Leader in {0}, synchronous standbys in {1}, an arbiter in {2}",
    &[2, 2, 0],
    4,
);

pub(super) static THREE_REGIONS: Shape = led(
    "three-regions",
    "one replica in each of three regions",
    "Leader in {0}, one more replica each in {1} and {2}",
    &[1, 1, 1],
    2,
);

pub(super) static THREE_MANAGED: Shape = Shape { words: "One replica each in {0}, {1} and {2}", ..THREE_REGIONS };

pub(super) static THREE_IN_SYNC: Shape = Shape { acknowledging: 3, ..THREE_REGIONS };

pub(super) static GLOBAL_QUORUM: Shape = led(
    "global-quorum",
    "a quorum over three regions",
    "Three replicas each in {0}, {1} and {2}; any five confirm",
    &[3, 3, 3],
    5,
);

pub(super) static FIVE_IN_THREE: Shape = led(
    "five-in-three",
    "five voters in three regions",
    "Leader and a voter in {0}, two voters in {1}, one in {2}",
    &[2, 2, 1],
    3,
);

pub(super) static WITNESS: Shape = Shape {
    id: "five-with-witness",
    name: "two regions and a witness",
    words: "Leader and a voter in {0}, two voters in {1}, a witness in {2}",
    ..FIVE_IN_THREE
};

pub(super) static FIVE_REGIONS: Shape = led(
    "five-regions",
    "five voters in five regions",
    "Leader in {0}, one more voter each in {1}, {2}, {3} and {4}",
    &[1, 1, 1, 1, 1],
    3,
);

pub(super) static HOME_ZONES: Shape = Shape {
    id: "home-zones",
    name: "a home region for each tenant",
    words: "A home region for each tenant, in three zones of {all}",
    spread: Spread::Homes,
    ..ZONES
};

pub(super) static HOME_ARBITER: Shape = Shape {
    id: "home-standby",
    name: "a home region with a standby region for each tenant",
    words: "A home region for each tenant, with synchronous standbys and an arbiter nearby: {all}",
    spread: Spread::Homes,
    ..ARBITER
};

pub(super) static HOME_VOTERS: Shape = Shape {
    id: "home-voters",
    name: "a home region with voters nearby for each tenant",
    words: "A home region for each tenant, with more voters nearby: {all}",
    spread: Spread::Homes,
    ..FIVE_IN_THREE
};

pub(super) static LOCAL_QUORUMS: Shape = Shape {
    id: "local-quorums",
    name: "a local quorum in each region",
    words: "Three replicas with a local quorum in each of {all}",
    spread: Spread::NearClients,
    ..ZONES
};

pub(super) static LAST_WRITE_WINS: Shape = Shape {
    id: "last-write-wins",
    name: "every region writes, last write wins",
    words: "A leader in each of {all}; the last write wins",
    spread: Spread::NearClients,
    replicas: &[1],
    acknowledging: 1,
};

pub(super) static MERGED: Shape = Shape {
    id: "merged-types",
    name: "every region writes, merged by type",
    words: "A leader in each of {all}; writes are merged by their type (CRDT)",
    ..LAST_WRITE_WINS
};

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
