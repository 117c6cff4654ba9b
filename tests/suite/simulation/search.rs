//! The highest load, the fixes, the stability map, scaling and cancellation.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use dsbench::brief;
use dsbench::simulation::{
    Control, Error, Fault, Options, Request, StabilityMap, Verdict, default_faults, faults_for, fixes, highest_load,
    simulate, study,
};
use dsbench::system::System;
use dsbench::templates::DEMO;

use super::{assert_near, lasting, mean, simulated, with};

#[test]
fn the_highest_load_is_found_from_above_and_from_below() {
    let brief = with("");
    for load in [80.0, 20.0] {
        let options = Options { load: Some(load), ..lasting(200, 1) };
        let scenario = simulated(&brief, "capacity:db", &options);
        let limit = highest_load(&System::new(&brief), &scenario, &options, &Control::NONE).unwrap();
        assert_near(limit.per_s().unwrap(), 48.0, 0.08);
    }
}

#[test]
fn each_fix_holds_when_it_is_applied_and_run_with_other_seeds() {
    let (brief, options) = (with(""), lasting(120, 2));
    let scenario = simulated(&brief, "capacity:db", &options);
    let found = fixes(&System::new(&brief), &scenario, &options, &Control::NONE).unwrap();
    let texts: Vec<&str> = found.iter().map(|fix| fix.text.as_str()).collect();
    assert_eq!(texts[..2], [r#"queue.db = { on = "db", kind = "in_memory", bound = 50 }"#, "call.web-db.attempts = 1"]);
    for fix in &found[..2] {
        let mut changed = brief.clone();
        brief::apply(&mut changed, &fix.edits).unwrap();
        let again = simulated(&changed, "capacity:db", &Options { seed: 100, ..options.clone() });
        assert_eq!(again.verdict, Verdict::Recovers, "{}", fix.text);
    }
}

#[test]
fn the_map_is_the_same_on_any_number_of_threads_and_reports_each_cell() {
    let brief =
        with("workload.pages.rate_peak = \"16/s\"\nservice.db = { capacity = \"20/s\", service_time.mean = \"50ms\" }");
    let w = System::new(&brief);
    let filled = |threads| {
        let options = Options { threads, ..lasting(180, 1) };
        let mut map = StabilityMap::new(&w, &Fault::parse(&w, "capacity:db").unwrap(), &options).unwrap();
        let told = Mutex::new(map.cells.clone());
        map.fill(&w, &options, &Control::NONE, &|row, column, runs| told.lock().unwrap()[row][column] = Some(runs))
            .unwrap();
        assert_eq!(told.into_inner().unwrap(), map.cells);
        map
    };
    let map = filled(1);
    assert_eq!(map, filled(3));
    let (row, column) = map.present;
    assert_eq!((map.lengths_ms[row], map.loads[column], map.cells[row][column]), (10_000.0, 16.0, Some(0)));
    assert!(map.cells.iter().all(|row| row[0] == Some(1)), "{map:?}");
}

#[test]
fn a_scaled_system_has_the_threshold_and_the_counts_of_the_real_one() {
    let brief =
        with("service.db = { replicas = 500, capacity = \"1000000/s\" }\nworkload.pages.rate_peak = \"800000/s\"");
    let at = |load| simulated(&brief, "capacity:db", &Options { load: Some(load), budget: 1e5, ..lasting(150, 1) });
    let (below, above) = (at(420_000.0), at(560_000.0));
    assert_eq!((below.verdict, above.verdict), (Verdict::Recovers, Verdict::DoesNotRecover));
    assert_near(mean(&above, |run| run.requests), 560_000.0 * 150.0, 0.02);
    assert!(above.scale > 1000.0 && above.notes[0].contains(&format!("1/{} of its size", above.scale)));
}

#[test]
fn cancellation_stops_a_run_that_has_started() {
    let (brief, looks) = (with(""), AtomicUsize::new(0));
    let w = System::new(&brief);
    let control = Control { cancelled: &|| looks.fetch_add(1, Ordering::Relaxed) > 0, ..Control::NONE };
    let result = simulate(&w, &Fault::parse(&w, "capacity").unwrap(), &lasting(3600, 1), &control);
    assert_eq!((result, looks.into_inner()), (Err(Error::Cancelled), 2));
}

#[test]
fn the_faults_of_a_brief_fit_its_parts_and_read_back() {
    let brief = brief::read(DEMO).unwrap();
    let w = System::new(&brief);
    let all = default_faults(&w).0;
    for fault in &all {
        assert_eq!(&Fault::parse(&w, &fault.to_string()).unwrap(), fault);
    }
    let titles: Vec<String> = all.iter().map(Fault::title).collect();
    for title in ["payments hangs for 10s", "zone home/c is lost for 1min", "payments is 5 times slower for 1min"] {
        assert!(titles.iter().any(|known| known == title), "{title}: {titles:?}");
    }
    let kinds = |part| faults_for(&w, part).iter().map(|fault| fault.kind.word()).collect::<Vec<_>>().join(" ");
    assert_eq!(kinds("service.gateway"), "capacity slow errors refuses silent instance load");
    assert_eq!([kinds("dataset.orders"), kinds("zone.home/a"), kinds("cache.none")], ["leader", "zone", ""]);
}

#[test]
fn the_highest_load_of_a_sound_design_holds_for_every_fault() {
    // The outage of `log` takes longest to recover from, but the retries to `db` set the limit.
    let brief = with(
        "workload.pages = { rate_peak = \"20/s\", deadline = \"1500ms\" }\n\
         service.log = { capacity = \"100/s\", service_time.mean = \"10ms\" }\n\
         call.web-log = { from = \"web\", to = \"log\", attempts = 1, timeout = \"none\" }",
    );
    let w = System::new(&brief);
    let faults = ["capacity:log,length=60s", "capacity:db"].map(|text| Fault::parse(&w, text).unwrap());
    let request = Request { faults: faults.to_vec(), options: lasting(240, 1), map: false };
    let found = study(&w, &request, &Control::NONE).unwrap();
    assert_eq!((&found.scenarios[0].fault, found.limiting_fault.as_ref()), (&faults[0], Some(&faults[1])));
    assert_near(found.load_limit.unwrap().per_s().unwrap(), 48.0, 0.08);
}
