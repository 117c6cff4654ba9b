//! Home regions as a brief: a dataset for each home, with the workloads and objectives of its clients.

use super::problem::{Problem, objectives};
use super::search::home_of;
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::numbers::prelude::{Base, DatasetView};
use crate::model::brief::{Edit, Id, Value};
use crate::text::number::{rounded, show_number};

/// The edits that split a dataset, and its name in each home. The first home keeps the names.
pub(super) fn split(problem: &Problem, d: &DatasetView<'_>, homes: &[usize]) -> (Vec<Edit>, Vec<Id>) {
    let (w, mut edits, mut datasets) = (d.system(), Vec::new(), Vec::new());
    let brief = w.written();
    for (i, home) in homes.iter().enumerate() {
        let named =
            |id: &Id, is_first: bool| if is_first { *id } else { format!("{id}-{}", problem.sites[*home].name).into() };
        let copy = |table: &str, id: &Id, to: Id| {
            let value = brief.get(&format!("{table}.{id}")).filter(|_| to != *id)?;
            Some(Edit::set(format!("{table}.{to}"), value))
        };
        let home_of = |region: &str| home_of(problem, problem.clients.iter().find(|clients| clients.region == region)?);
        let (dataset, is_here) = (named(d.id, i == 0), |region: &str| home_of(region) == Some(*home));
        let part: f64 = problem.clients.iter().filter(|clients| is_here(&clients.region)).map(|c| c.share).sum();
        edits.extend(copy("dataset", d.id, dataset));
        let size = d.stated().size().map(|size| format!("{} GB", show_number(size.base() * part / 1e9)));
        edits.extend(size.map(|size| Edit::set(format!("dataset.{dataset}.size"), size)));
        let users = w.services().filter(|s| s.stated().datasets().elements().any(|own| own.id == *d.id));
        edits.extend(users.map(|s| Edit::append(format!("{}.datasets", s.at), dataset.text())));
        for (x, reach) in w.workloads().zip(&w.graph.reach).filter(|(_, reach)| reach.datasets.contains(d.id)) {
            let mut all = x.clients();
            let first = homes.iter().find(|home| all.iter().any(|(region, _)| home_of(region) == Some(**home)));
            all.retain(|(region, _)| is_here(region));
            let share: f64 = all.iter().map(|(_, share)| share).sum();
            if share <= 0.0 {
                continue;
            }
            let workload = named(x.id, first == Some(home));
            edits.extend(copy("workload", x.id, workload));
            let mut set =
                |field: &str, value: Value| edits.push(Edit::set(format!("workload.{workload}.{field}"), value));
            let shares = all.into_iter().map(|(region, own)| (region, Value::from(rounded(own / share, 9))));
            set("client_regions", Value::Table(shares.collect()));
            let used = reach.datasets.iter().map(|id| if id == d.id { dataset.text() } else { id.text() });
            set("datasets", used.collect_vec().into());
            for (field, rate) in [("rate_peak", x.stated().rate_peak()), ("rate_avg", x.stated().rate_avg())] {
                if let Some(rate) = rate {
                    set(field, format!("{}/s", show_number(rate.get() * share)).into());
                }
            }
            let made = w.calls().filter(|call| call.stated().workloads().is_some() && call.made_for(x.id));
            edits.extend(made.map(|call| Edit::append(format!("{}.workloads", call.at), workload.text())));
            for slo in
                objectives(d).iter().filter(|slo| slo.stated().workload().as_ref().is_some_and(|own| own.id == *x.id))
            {
                let id = named(slo.id, first == Some(home));
                edits.extend(copy("slo", slo.id, id));
                edits.push(Edit::set(format!("slo.{id}.workload"), workload.text()));
            }
        }
        datasets.push(dataset);
    }
    (edits, datasets)
}
