//! The map: its layout on random graphs, and working on it with keys and the mouse.

mod layout;
mod panes;
mod simulate;
mod working;

pub const DELIVERY: &str = include_str!("../../data/maps/delivery.brief.toml");

/// A database at 80% of its capacity whose caller retries after a timeout, while the first attempt still waits.
pub const STORM: &str = "schema = 1\n[workload.w]\nentry_service = \"web\"\nrate_peak = \"16/s\"\n[service.web]\n\
    [service.db]\nreplicas = 1\ncapacity = \"20/s\"\nservice_time = { mean = \"50ms\" }\n\
    [call.web-db]\nfrom = \"web\"\nto = \"db\"\ntimeout = \"2s\"\nattempts = 3\nretry_on = [\"timeout\"]\n\
    cancel_propagation = false\n";

/// A brief with services of these names, and calls between them by index.
fn brief_of(names: &[String], calls: &[(usize, usize)]) -> String {
    let service = |name: &String| format!("[service.{name}]\n");
    let call = |(i, (from, to)): (usize, &(usize, usize))| {
        format!("[call.c{i}]\nfrom = \"{}\"\nto = \"{}\"\n", names[*from], names[*to])
    };
    let tables: Vec<String> = names.iter().map(service).chain(calls.iter().enumerate().map(call)).collect();
    format!("schema = 1\n{}", tables.concat())
}

fn names(count: usize) -> Vec<String> {
    (0..count).map(|i| format!("s{i}")).collect()
}
