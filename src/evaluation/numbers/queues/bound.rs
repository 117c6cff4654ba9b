//! D30: how long a queue can get before its messages are too old.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::queueing::queue_bound;

number! {
    "D30" "queue-bound" "queue bound", compute;
    formula "wait budget x service rate";
    assumes "FIFO order, constant service rate; each instance of a service has its own queue of requests";
    Upper "FBFAIL";
    USEFUL = "useful" "max useful queue length" Neither "More items than this wait longer than the stated limit.";
    WAIT = "wait" "wait when queue is full" Lower "Time that a message waits if it takes the last free place.";
}

fn compute(q: &QueueView<'_>, out: &mut Figures) {
    let mut t = q.system().trace();
    let Some(rate) = q.take_rate_out(&mut t) else { return };
    let rate = rate / q.copies(&mut t);
    let patience = match *q.stated().max_age() {
        Some(Or::A(age)) => {
            t.take(q.max_age());
            Some(age.get())
        }
        _ => None,
    };
    let items = match q.stated().bound() {
        Some(Or::A(wait)) => Some(wait.get() / 1000.0 * rate),
        Some(Or::B(Or::A(items))) => Some(*items as f64),
        _ => None,
    };
    if let Some(age) = patience {
        let useful = or_undefined(queue_bound(age, rate).map(|n| Amount::Count(n as f64)));
        out.push(&USEFUL, &q.at, useful, &t);
    }
    if let (Some(items), true) = (items, rate > 0.0) {
        t.take(q.bound());
        let f = out.push(&WAIT, &q.at, Amount::Ms(items / rate * 1000.0), &t);
        // A time as the bound of a log is its retention, and two disciplines drop expired messages before they wait.
        let retained = *q.stated().kind() == Some(QueueKind::BrokerLog) && matches!(q.stated().bound(), Some(Or::A(_)));
        let drops = matches!(*q.stated().discipline(), Some(QueueDiscipline::AdaptiveLifo | QueueDiscipline::Codel));
        f.aim(patience.filter(|_| !retained && !drops && q.stated().backlog().is_none()).map(Amount::Ms));
    }
}
