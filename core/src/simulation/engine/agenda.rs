//! Future events in the order of their time.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::model::Time;
use super::slab::Handle;

/// The kinds of event. Events at the same time happen in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Event {
    /// A second ends.
    Tick,
    /// A disturbance starts or ends.
    Change,
    /// A server finishes a job.
    Finish,
    /// The oldest entry among the timeouts of a call is due.
    Timeouts,
    /// A deadline ends an attempt before its timeout.
    Expiry,
    Hedge,
    Retry,
    Redelivery,
    Arrival,
}

const EVENTS: [Event; 9] = {
    use Event::{Arrival, Change, Expiry, Finish, Hedge, Redelivery, Retry, Tick, Timeouts};
    [Tick, Change, Finish, Timeouts, Expiry, Hedge, Retry, Redelivery, Arrival]
};

/// Each event is packed into one integer, which compares faster than a tuple: time, kind, 28 bits of slot, generation.
#[derive(Default)]
pub(super) struct Agenda(BinaryHeap<Reverse<u128>>);

impl Agenda {
    #[inline]
    pub fn push(&mut self, at: Time, event: Event, subject: Handle) {
        let rest = (event as u64) << 60 | u64::from(subject.slot) << 32 | u64::from(subject.generation);
        self.0.push(Reverse(u128::from(at) << 64 | u128::from(rest)));
    }

    #[inline]
    pub fn pop(&mut self) -> Option<(Time, Event, Handle)> {
        let Reverse(key) = self.0.pop()?;
        let subject = Handle { slot: (key >> 32) as u32 & 0x0fff_ffff, generation: key as u32 };
        Some(((key >> 64) as Time, EVENTS[(key as u64 >> 60) as usize], subject))
    }
}

/// The subject of an event that is a part of the model.
#[inline]
pub(super) fn part(index: usize) -> Handle {
    Handle { slot: index as u32, generation: 0 }
}
