//! D58: the healthy hosts that outlier ejection removes.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::ejection::{Ejection, ejected, most_out};

number! {
    "D58" "ejected-hosts" "healthy hosts ejected", compute;
    formula "Erlang B(maximum ejected hosts, ejecting failures per second x ejection time)";
    assumes "healthy hosts fail independently; each client decides for itself; the ejection time does not grow";
    Estimate "ENVOY, NGINXUP";
    FAILED = "failed" "failures with ejection" Lower "Share of attempts that fail, including those that find no host left.";
    OUT = "out" "healthy hosts ejected" Lower "Mean number of healthy hosts that outlier ejection removes.";
}

/// The hosts and failures of a call as one client sees them; None where an input is missing.
fn seen(c: &CallView<'_>, t: &mut Provenance) -> Option<Ejection> {
    let (caller, callee) = (c.caller()?, c.callee()?);
    let small = |x: u64| u32::try_from(x).unwrap_or(u32::MAX);
    let hosts = small(t.take(callee.replicas())?).max(1);
    let clients = t.take(caller.replicas()).unwrap_or(1).max(1);
    let consecutive = small(t.take(c.outlier_ejection_consecutive())?);
    let share = t.num(c.outlier_ejection_max())?;
    let out_ms = t.num(c.outlier_ejection_base())?;
    let failure = 1.0 - t.num(callee.availability())?;
    c.take_share(t);
    let load = c.load()?;
    Some(Ejection {
        hosts,
        consecutive,
        out_ms,
        most_out: most_out(hosts, share).ok()?,
        rate_per_s: load / clients as f64,
        failure,
    })
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for c in w.calls().filter(|c| c.stated().outlier_ejection().is_some()) {
        let mut t = w.trace();
        let Some(e) = seen(&c, &mut t) else { continue };
        let found = ejected(&e);
        let failed = or_undefined(found.clone().map(|x| Amount::Share(x.failed)));
        let f = out.push(&FAILED, &c.at, failed, &t);
        f.tell(|| format!("{}% without ejection", show_short(e.failure * 100.0)));
        f.tell(|| format!("one client sends {} attempts/s to {} hosts", show_short(e.rate_per_s), e.hosts));
        if e.most_out == 0 {
            f.tell(|| format!("the share that may be out is less than one of {} hosts: none is ejected", e.hosts));
        } else if let Ok(x) = &found {
            if x.refused > 0.001 {
                f.tell(|| format!("{} of requests find all hosts ejected", Amount::Share(x.refused)));
            }
            if let Some(load) = x.load_when_full.filter(|_| x.full > 0.01) {
                let some =
                    format!("{} of the time, {} of {} hosts are ejected", Amount::Share(x.full), e.most_out, e.hosts);
                f.tell(|| format!("{some}; the remaining hosts carry {}", Amount::Factor(load)));
            }
        }
        let mean = or_undefined(found.map(|x| Amount::Count(x.mean_out)));
        let f = out.push(&OUT, &c.at, mean, &t);
        f.tell(|| format!("each for at least {}", show_ms(e.out_ms)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn few_hosts_without_a_cap_fail_far_more_often_than_their_errors() {
        let text = |max: &str| {
            format!(
                "schema = 1\n[workload.x]\nentry_service = \"a\"\nrate_peak = \"100/s\"\n[service.a]\nreplicas = 1\n\
                 [service.b]\nreplicas = 3\navailability = \"99%\"\n[call.ab]\nfrom = \"a\"\nto = \"b\"\nattempts = 1\n\
                 outlier_ejection = {{ consecutive = 1, base = \"10s\", max = \"{max}\" }}\n"
            )
        };
        let failed = |max: &str| {
            let brief = crate::model::brief::read(&text(max)).unwrap();
            let system = System::new(&brief);
            let mut out = Figures::default();
            compute(&system, &mut out);
            out.all.iter().find(|f| f.part == "failed").unwrap().amount.number().unwrap()
        };
        assert!((failed("100%") - 0.7348).abs() < 1e-3, "{}", failed("100%"));
        assert!((failed("10%") - 0.01).abs() < 1e-12, "a cap keeps hosts in");
    }
}
