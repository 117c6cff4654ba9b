//! The danger of each first action, its way back, and the condition that decides it.

/// The precautions for the first action of a hypothesis.
#[derive(Debug)]
pub(crate) struct Precaution {
    pub of: &'static str,
    pub danger: &'static str,
    pub undo: &'static str,
    /// The id of the prompt that decides the action; empty if the action states its condition itself.
    pub condition: &'static str,
    /// The action for each answer to that prompt.
    pub cases: &'static [(&'static str, &'static str)],
    /// A prompt that has to be answered with no before the action is safe, and that condition in words.
    pub unless: Option<(&'static str, &'static str)>,
    /// Whether the first aid of a product does the same in its own way, so that both together would do harm.
    pub is_first_aid: bool,
}

const fn of(of: &'static str, danger: &'static str, undo: &'static str) -> Precaution {
    Precaution { of, danger, undo, condition: "", cases: &[], unless: None, is_first_aid: false }
}

impl Precaution {
    const fn by(self, condition: &'static str, cases: &'static [(&'static str, &'static str)]) -> Self {
        Self { condition, cases, ..self }
    }

    const fn unless(self, prompt: &'static str, condition: &'static str) -> Self {
        Self { unless: Some((prompt, condition)), ..self }
    }

    const fn like_first_aid(self) -> Self {
        Self { is_first_aid: true, ..self }
    }

    /// By the id of a hypothesis, of a tree for its action while the cause is not known, or by the word of a change.
    pub fn find(id: &str) -> &'static Self {
        PRECAUTIONS.iter().find(|one| one.of == id).unwrap_or(&PRECAUTIONS[0])
    }
}

#[rustfmt::skip]
pub(crate) static PRECAUTIONS: &[Precaution] = &[
    of("5.1", "a real failure of the leader then needs a person.", ""),
    of("5.2", "its requests fail above the limit.", ""),
    of("5.3", "these requests fail.", ""),
    of("5.4", "that work is late.", ""),
    of("5.5", "the difference stays until they run again.", ""),
    of("5.6", "writes stay stopped meanwhile.", ""),
    of("5.7", "some clients wait longer.", ""),
    of("5.8", "their work is late.", ""),
    of("5.9", "the incident goes on meanwhile; but restarting everything at once often makes it worse.", ""),
    of("setting", "a pipeline or Terraform may replace more than the setting, so read its plan first. A revoked credential stays revoked.", "set it again."),
    of("infrastructure", "moving data or a primary back is a change of its own, and can lose the writes since the move.", "continue the change."),
    of("migration", "cancelling it can hold its locks for as long again. Reverting a schema can destroy data.", "continue it at a quiet time."),
    of("5.1.h1", "each leader may have writes that the other lacks; rejoining or rebuilding it erases them.",
        "make the node writable again.").like_first_aid().by("writes", &[
        ("old", "if both still accept writes, make the new leader read-only, and keep it running."),
        ("new", "if both still accept writes, make the old leader read-only, and keep it running."),
        ("both", "pause the writes of the clients until one leader is chosen, and keep both logs."),
    ]),
    of("5.1.h2", "the other side may hold acknowledged writes; keep its data, and change no member list yet.",
        "restore the former routing."),
    of("5.1.h3", "it may be in the middle of a change that a person has to complete.",
        "let it continue; it has to acquire the lease again."),
    of("5.1.h4", "without a majority on one side, all writes stop.",
        "connect it again."),
    of("5.1.h5", "if all reconnect at once, they can overload the leader.",
        "nothing has to be undone."),
    of("5.2.h1", "its requests fail. Moving the key or removing its host only moves the load.",
        "remove the limit."),
    of("5.2.h2", "their backlog grows. More shards do not help, because the newest gets all inserts.",
        "restore their rate in steps."),
    of("5.2.h3", "the requests of that tenant fail above it.",
        "remove the quota."),
    of("5.2.h4", "a move adds load to the node that is already hot.",
        "stop the move."),
    of("5.2.h5", "a paused compaction fills the disk, and a paused repair can outlast the tombstones.",
        "restore its rate."),
    of("5.2.h6", "users see old data. Restarting or flushing the cache makes it worse.",
        "restore the former setting."),
    of("5.3.h1", "failures that a retry would hide reach the users.",
        "restore the attempts when the errors have ended."),
    of("5.3.h2", "the other misses fail. Restarting or flushing the cache makes it worse.",
        "remove the limit."),
    of("5.3.h3", "a dropped message that no one sends again is lost.",
        "it cannot be undone; keep a copy of what is dropped.").by("droppable", &[
        ("yes", "drop the requests that have expired."),
        ("no", "process the newest requests first, and keep the old ones for later."),
    ]),
    of("5.3.h4", "an instance that has really failed gets requests for longer.",
        "restore the former setting."),
    of("5.3.h5", "these requests fail, and their clients may retry.",
        "admit them again in steps of 10%."),
    of("5.3.h6", "these requests fail. An instance that returns alone is overloaded at once.",
        "admit them again in steps of 10%."),
    of("5.4.h1", "these requests fail, and their clients may retry.",
        "admit them again in steps of 10%."),
    of("5.4.h2", "a postponed compaction or vacuum takes longer afterwards.",
        "start it again."),
    of("5.4.h3", "for a primary or the only copy of some data, that is an outage. A hot key moves to the next host.",
        "send it requests again.").unless("load", "Compare the load of the hosts, to rule out a hot key. Only if the slow one gets no more requests").by("replaceable", &[
        ("yes", "stop sending requests to the host, and keep it running."),
        ("no", "keep the host in service, and pause the work on it that can wait. Prepare a switchover to a replica that has caught up."),
    ]),
    of("5.4.h4", "results are incomplete.",
        "restore the former setting."),
    of("5.4.h5", "its rollback can hold the lock as long as it has run, and a cancelled migration may be half applied.",
        "run it again at a quiet time.").by("repeatable", &[
        ("yes", "cancel the statement that blocks the others."),
        ("no", "pause the callers that wait for the lock, and let its holder finish."),
    ]),
    of("5.4.h6", "failures that a retry would hide reach the users.",
        "restore the former setting."),
    of("5.4.h7", "the other links can overload in turn.",
        "restore the former routing."),
    of("5.5.h1", "rejoining or rebuilding it discards the writes that only it has.",
        "nothing has to be undone."),
    of("5.5.h2", "its earlier writes can still win. A clock that is set back at once causes more conflicts.",
        "send it writes again when its clock is right."),
    of("5.5.h3", "after that period, a repair brings deleted rows back.",
        "it cannot be undone; take a snapshot first.").by("within-grace", &[
        ("yes", "take a snapshot, and repair the range."),
        ("no", "keep the replica that was away out of reads and repairs; it has to be rebuilt."),
    ]),
    of("5.5.h4", "their work waits until the copy is rebuilt from the system of record.",
        "start them again."),
    of("5.5.h5", "with two replicas, nothing says which one is right.",
        "send it reads again."),
    of("5.5.h6", "all reads together can overload the leader.",
        "restore the former routing."),
    of("5.5.h7", "it may hold the only copy of the latest writes, so do not delete it.",
        "send it reads again when its data is complete."),
    of("5.6.h1", "a voter with an empty disk, or a forced new cluster, can lose committed writes.",
        "stop it again."),
    of("5.6.h2", "forcing a new cluster without these voters can lose committed writes, and gives two leaders when they return.",
        "allow writes again."),
    of("5.6.h3", "changing the members or forcing a leader now gives two leaders when the network returns. So can a failover manager without a quorum: stop it first.",
        "apply the change again."),
    of("5.6.h4", "deleting a file of its log destroys the replica.",
        "nothing has to be undone."),
    of("5.6.h5", "each further change of the members can lose the majority for good.",
        "stop that voter again."),
    of("5.6.h6", "whatever depends on that client stops. Restarting voters makes all clients reconnect at once.",
        "admit it again in steps."),
    of("5.6.h7", "while the old leader can take writes, this gives two leaders.",
        "it cannot be undone without another failover.").by("fenced", &[
        ("yes", "promote the most up-to-date member by hand. Where the members elect their leader, as in etcd, remove the obstacle that their logs name instead."),
        ("no", "cut the old leader off from the clients; promote another member only after that."),
    ]),
    of("5.7.h1", "users see old data for that time.",
        "restore the former setting."),
    of("5.7.h2", "some clients wait longer. A restart makes all of them reconnect again.",
        "raise the limit in steps."),
    of("5.7.h3", "its work is late. Do not pause the renewal of leases.",
        "start it again at another minute."),
    of("5.7.h4", "some users get the message late.",
        "continue it at a lower rate."),
    of("5.7.h5", "the old instances carry more load meanwhile.",
        "raise their share in steps."),
    of("5.7.h6", "the other requests fail until their turn.",
        "remove the limit."),
    of("5.8.h1", "their work is late. More consumers help only if what they call has spare capacity.",
        "start them again in steps."),
    of("5.8.h2", "later messages of its key are processed without it.",
        "send it to the queue again.").by("reorderable", &[
        ("yes", "move the message to the dead-letter queue."),
        ("no", "leave the message in place, and pause only the consumer of its partition until that can process it."),
    ]),
    of("5.8.h3", "the backlog grows meanwhile; check that the queue keeps its messages that long.",
        "restore the former setting."),
    of("5.8.h4", "its messages are late. Adding partitions changes the order of the messages of a key, and cannot be undone.",
        "remove the limit."),
    of("5.8.h5", "the work of a consumer that has really failed waits longer.",
        "restore the former setting."),
    of("5.8.h6", "its requests fail. More instances can use more of it, and a higher limit can exhaust the memory behind it.",
        "admit it again in steps."),
    of("5.9.h1", "after a migration, the previous version can fail or corrupt data. A restart of all instances at once empties their caches.",
        "apply the change again.").by("migrated", &[
        ("no", "roll back the last change."),
        ("yes", "stop the rollout, and switch off the new feature by its flag. Keep the version that can read the data."),
    ]),
    of("5.9.h2", "a new issuer can lock out the clients that do not trust it. Do not turn off the verification.",
        "install the former certificate again."),
    of("5.9.h3", "a restart loses the addresses and connections that a process still has.",
        "allow them again."),
    of("5.9.h4", "moving or deleting a write-ahead log, a binary log, a segment of a topic or a replication slot breaks the store or its replicas.",
        "nothing has to be undone."),
    of("5.9.h5", "its work waits until the quota is raised. Retries use more of it.",
        "start it again."),
    of("5.9.h6", "the other zones can overload in turn. Leave the replicas of that zone in their groups.",
        "move it back in steps.").by("spare", &[
        ("yes", "move the traffic out of the zone."),
        ("no", "shed low-priority load until the other zones can carry the rest; move the traffic only after that."),
    ]),
    of("5.9.h7", "the feature that needs it is off.",
        "call it again for a tenth of the requests first.").by("optional", &[
        ("yes", "stop calling the dependency, and answer without it."),
        ("no", "let the calls to the dependency fail at once, without retries, so that they block nothing else."),
    ]),
    of("5.9.h8", "if its usage follows the load or a leak, this only buys time. A restart of all instances at once empties their caches.",
        "restore the former limit."),
    of("5.9.h9", "the feature or the user behind it is cut off. A failover does not help, because the work follows it.",
        "admit it again when its cost is known."),
];

/// The first actions for the changes that are no deploy, by the answer to `changed`.
pub(crate) static CHANGES: [(&str, &str); 3] = [
    ("setting", "restore the former setting, flag or certificate."),
    ("infrastructure", "stop the change. Return to the former version or hosts only if they hold no stale data."),
    ("migration", "pause or throttle the migration, and leave the schema as it is."),
];
