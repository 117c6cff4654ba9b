//! The isolation levels: their order and the anomalies that each allows.

use crate::evaluation::rules::prelude::*;

/// The anomalies that an isolation level allows.
pub(crate) fn anomaly(isolation: Isolation) -> &'static str {
    match isolation {
        Isolation::ReadUncommitted => "reads of aborted writes and lost updates",
        Isolation::ReadCommitted | Isolation::Mav => "lost updates and read skew",
        Isolation::MysqlRr => "lost updates and write skew",
        Isolation::RepeatableRead => "phantoms",
        Isolation::ParallelSnapshot => "long forks and write skew",
        Isolation::Snapshot => "write skew",
        Isolation::Serializable | Isolation::StrongSessionSerializable => "reads of an older state",
        Isolation::StrictSerializable => "nothing",
    }
}

/// The isolation level that a claim names.
pub(crate) fn asked(claim: &Consistency) -> Option<Isolation> {
    let Consistency::Level(level) = claim else { return None };
    level.word().parse().ok()
}

/// Rank in the order of strength; Adya's repeatable read is not comparable with either snapshot level.
pub(crate) fn strength(isolation: Isolation) -> u8 {
    match isolation {
        Isolation::ReadUncommitted => 0,
        Isolation::ReadCommitted => 1,
        Isolation::Mav => 2,
        Isolation::MysqlRr => 3,
        Isolation::ParallelSnapshot => 4,
        Isolation::Snapshot | Isolation::RepeatableRead => 5,
        Isolation::Serializable => 6,
        Isolation::StrongSessionSerializable => 7,
        Isolation::StrictSerializable => 8,
    }
}

/// Whether a setting provides a claimed level. Snapshot and repeatable read do not provide each other: snapshot allows
/// write skew, and repeatable read allows phantoms.
pub(crate) fn gives(setting: Isolation, claim: Isolation) -> bool {
    let beside = claim == Isolation::RepeatableRead && setting == Isolation::Snapshot
        || matches!(claim, Isolation::Snapshot | Isolation::ParallelSnapshot) && setting == Isolation::RepeatableRead;
    !beside && strength(setting) >= strength(claim)
}

/// The weakest level that provides all claimed ones.
pub(crate) fn least_for(claims: &[Isolation]) -> Isolation {
    let most = claims.iter().copied().max_by_key(|c| strength(*c)).unwrap_or(Isolation::ReadUncommitted);
    if claims.iter().all(|c| gives(most, *c)) { most } else { Isolation::Serializable }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_of_isolation_is_partial() {
        use Isolation::*;
        let chain = [
            ReadUncommitted,
            ReadCommitted,
            Mav,
            MysqlRr,
            ParallelSnapshot,
            Snapshot,
            Serializable,
            StrongSessionSerializable,
            StrictSerializable,
        ];
        for pair in chain.windows(2) {
            assert!(gives(pair[1], pair[0]) && !gives(pair[0], pair[1]), "{pair:?}");
        }
        assert!(gives(RepeatableRead, MysqlRr) && gives(Serializable, RepeatableRead) && gives(Snapshot, Snapshot));
        for beside in [ParallelSnapshot, Snapshot] {
            assert!(!gives(RepeatableRead, beside) && !gives(beside, RepeatableRead), "{beside:?}");
        }
    }

    #[test]
    fn the_suggested_level_provides_every_claim() {
        use Isolation::*;
        assert_eq!(least_for(&[RepeatableRead]), RepeatableRead);
        assert_eq!(least_for(&[ReadCommitted, ParallelSnapshot, Snapshot]), Snapshot);
        assert_eq!(least_for(&[RepeatableRead, Snapshot]), Serializable);
        assert_eq!(least_for(&[ParallelSnapshot, RepeatableRead]), Serializable);
        assert_eq!(least_for(&[StrictSerializable, RepeatableRead, Snapshot]), StrictSerializable);
    }
}
