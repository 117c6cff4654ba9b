//! D29: how long a queue needs to drain its backlog.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::queueing;

number! {
    "D29" "drain-time" "drain time", compute;
    formula "backlog / (mu - lambda); oldest message: backlog / the smaller of lambda and mu";
    assumes "constant rates; arrivals include retries; FIFO order; the backlog built up at the arrival rate";
    Lower "AWSQUEUE";
    VALUE = "" "drain time" Lower "Time until the backlog is empty.";
    OLDEST = "oldest" "oldest message age" Lower "Age of the oldest message when it is processed (FIFO order).";
}

fn compute(q: &QueueView<'_>, out: &mut Figures) {
    let mut t = q.system().trace();
    if q.stated().backlog().is_none() {
        return;
    }
    let (Some(backlog), Some(arrive), Some(leave)) =
        (t.take(q.backlog()), q.take_rate_in(&mut t), q.take_rate_out(&mut t))
    else {
        return;
    };
    let time = or_undefined(queueing::drain_ms(backlog as f64, arrive, leave).map(Amount::Ms));
    out.push(&VALUE, &q.at, time, &t);
    // With newest-first or expiry, old messages do not wait for their turn.
    if !matches!(t.take(q.discipline()), Some(QueueDiscipline::Fifo)) {
        return;
    }
    let oldest = or_undefined(queueing::oldest_ms(backlog as f64, arrive, leave).map(Amount::Ms));
    let f = out.push(&OLDEST, &q.at, oldest, &t);
    f.aim(q.retention().and_then(|known| known.value).map(|age| Amount::Ms(age.get())));
    f.tell(|| {
        if arrive > 0.0 && arrive < leave {
            "first message of the backlog, if the backlog built up at the arrival rate"
        } else {
            "last message of the backlog"
        }
    });
}
