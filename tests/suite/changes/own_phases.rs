//! `plan --rollout` around the phases that an author has written.

use dsbench::brief::{Brief, differences, read};

use super::proposal::{DIFFERENCES, target};
use super::{LAUNCH, checked, errors};
use crate::cli_support::Sandbox;
use crate::support::random::Dice;
use crate::support::sweep::sample;

const TODAY: &str = "schema = 5\nregion.eu.zone = { a = {}, b = {}, c = {} }\ndataset.db.product = 'postgresql'\n\
    workload.site = { entry_service = 'api', rate_peak = '500/s' }\n\
    service.api = { capacity = '1500/s', datasets = ['db'], placement = ['eu/*'] }\n";

struct Applied {
    text: String,
    file: Brief,
    order: Vec<String>,
    notes: String,
}

fn applied(text: &str) -> Applied {
    let folder = Sandbox::new();
    let ran = folder.write("a.toml", text).run(&["plan", "a.toml", "--rollout", "--apply", "--json"]);
    assert_eq!(ran.code, 0, "{text}\n{}{}", ran.err, ran.out);
    let (report, text) = (ran.json(), folder.read("a.toml"));
    let order =
        report["phases"].as_array().unwrap().iter().map(|phase| phase["id"].as_str().unwrap().to_owned()).collect();
    Applied { file: read(&text).unwrap().as_filed().clone(), text, order, notes: report["notes"].to_string() }
}

/// A move from `db` to `new`, with the phases that add the one and remove the other.
fn moving(added: &str, removed: &str, phases: &str) -> String {
    format!(
        "{TODAY}dataset.db.removed = '{removed}'\ndataset.new = {{ product = 'mysql', added = '{added}' }}\n\
         move.rows = {{ from = 'db', to = 'new' }}\n[phase]\n{phases}\n"
    )
}

/// A change whose phases `p0`, `p1` and so on are in a safe order, and stand in the file in any order.
fn random_change(dice: &mut Dice, phases: usize) -> String {
    let (mut text, mut sets) = (TODAY.to_owned(), vec![String::new(); phases]);
    for (parts, values) in DIFFERENCES {
        let place = dice.below(phases);
        if dice.one_in(2) {
            let removed = format!("removed = 'p{}'", place + dice.below(phases - place));
            text +=
                &format!("{}\n", parts.replace("removed = 'all'", &removed).replace("'all'", &format!("'p{place}'")));
            sets[place] += &format!("{values}\n");
        }
    }
    let mut tables = Vec::new();
    for (i, mut values) in sets.into_iter().enumerate() {
        if i == phases / 2 || dice.one_in(3) {
            values += &format!("'service.api.capacity' = '{}/s'\n", 2001 + i);
        }
        let fields = [
            format!("bake = '{}h'", i + 2),
            format!("entry_gate = 'entry-{i}'"),
            format!("exit_gate = 'exit-{i}' # remark-{i}"),
            format!("rollback.how = 'back-{i}'"),
            format!("flag = 'flag-{i}'"),
            "kind = 'canary'\nshare = '5%'".to_owned(),
            "backup_taken = true".to_owned(),
        ];
        let fields: Vec<String> = fields.into_iter().filter(|_| dice.one_in(3)).collect();
        let set = if values.trim().is_empty() { String::new() } else { format!("[phase.p{i}.set]\n{values}") };
        let table = format!(
            "[phase.p{i}]\norder = {}\n{}\n{set}[change.c{i}]\nphase = 'p{i}'\n",
            10 * i + 1,
            fields.join("\n")
        );
        tables.insert(dice.below(i + 1), table);
    }
    text + &tables.concat()
}

#[test]
fn phases_keep_their_order_and_all_that_they_state() {
    for seed in sample(0..60, 1) {
        let dice = &mut Dice::new(2 * seed + 1);
        let names: Vec<String> = (0..=dice.below(5)).map(|i| format!("p{i}")).collect();
        let text = random_change(dice, names.len());
        let (before, after) = (read(&text).unwrap().as_filed().clone(), applied(&text));
        let both = format!("{text}\n{}\n{}", after.notes, after.text);
        assert!(after.order.iter().filter(|name| names.contains(name)).eq(&names), "{both}");
        let stated = |phase: &str, field: &str| after.file.get(&format!("phase.{phase}.{field}"));
        for (i, name) in names.iter().enumerate() {
            // The parts of a phase lie between its neighbours.
            let index = |i: usize| after.order.iter().position(|other| Some(other) == names.get(i));
            let near = &after.order
                [i.checked_sub(1).and_then(index).map_or(0, |at| at + 1)..index(i + 1).unwrap_or(after.order.len())];
            for (field, value) in before.get(&format!("phase.{name}")).unwrap().as_table().unwrap() {
                let nearby: Vec<_> = near.iter().filter_map(|phase| stated(phase, field)).collect();
                let is_kept = match field.as_str() {
                    "order" => continue,
                    "entry_gate" => nearby.contains(value),
                    "set" => value
                        .as_table()
                        .unwrap()
                        .iter()
                        .all(|(path, new)| nearby.iter().any(|set| set.get(path) == Some(new))),
                    _ => stated(name, field).as_ref() == Some(value),
                };
                assert!(is_kept, "{name}.{field}: {both}");
            }
            assert_eq!(after.file.get(&format!("change.c{i}.phase")), Some(name.as_str().into()));
        }
        assert_eq!(after.text.matches("# remark").count(), text.matches("# remark").count(), "{both}");
        assert!(differences(&target(&text), &target(&after.text)).is_empty(), "{both}");
        assert_eq!(errors(&after.text), 0, "{both}");
        assert_eq!(applied(&after.text).text, after.text);
    }
}

#[test]
fn missing_steps_go_between_the_phases_of_the_author() {
    const COPY: &str = "replicate backfill catch-up compare";
    const CUTOVER: &str = "pause-writes drain switch-reads replicate-back";
    for (added, removed, phases, expected) in sample([
        (
            "migrate",
            "migrate",
            "backup = {}\nmigrate = {}\nannounce = {}",
            format!("backup add-new {COPY} {CUTOVER} migrate cleanup announce"),
        ),
        (
            "create",
            "retire",
            "create = {}\nbackup = {}\nretire = {}",
            format!("create backup {COPY} {CUTOVER} switch-writes retire"),
        ),
        (
            "create",
            "retire",
            "create = {}\nreads.kind = 'switch_reads'\nsoak.bake = '7d'\nwrites.kind = 'switch_writes'\nretire = {}",
            format!("create {COPY} reads soak pause-writes drain replicate-back writes retire"),
        ),
        (
            "create",
            "retire",
            "create = {}\ncutover = {}\nsoak.bake = '14d'\nretire = {}",
            format!("create {COPY} {CUTOVER} cutover soak retire"),
        ),
        (
            "create",
            "retire",
            "create = {}\nwrites.kind = 'switch_writes'\nback = { kind = 'replicate_back', bake = '7d' }\n\
             verify.kind = 'compare'\nretire = {}",
            format!("create {COPY} {CUTOVER} writes back verify retire"),
        ),
        (
            "create",
            "retire",
            "create = {}\nstop.kind = 'pause_writes'\nsnapshot = {}\nverify.kind = 'compare'\ncutover = {}\nretire = {}",
            "create replicate backfill catch-up stop snapshot drain verify switch-reads replicate-back cutover retire"
                .to_owned(),
        ),
        (
            "stop",
            "retire",
            "stop.kind = 'pause_writes'\ndump.kind = 'backfill'\nsoak = {}\nretire = {}",
            "stop dump switch-reads replicate-back switch-writes soak retire".to_owned(),
        ),
    ], 1) {
        assert_eq!(applied(&moving(added, removed, phases)).order.join(" "), expected);
    }
}

#[test]
fn the_gates_of_a_split_phase_come_before_its_first_step_and_before_its_removals() {
    let after =
        applied(&moving("all", "all", "all = { entry_gate = 'freeze is over', exit_gate = 'finance has signed' }"));
    assert_eq!(after.file.get("phase.add-new.entry_gate"), Some("freeze is over".into()));
    assert_eq!(after.file.get("phase.all.exit_gate"), Some("finance has signed".into()));
    assert_eq!(after.order[9..], ["all", "cleanup"]);
    assert!(
        after.notes.contains("all is split into phases 1 to 11. Phase 10 keeps its name and exit gate."),
        "{}",
        after.notes
    );
}

#[test]
fn no_entry_gate_is_passed_while_a_proposed_pause_lasts() {
    for phases in sample(
        [
            "cutover.entry_gate = 'go'",
            "reads.kind = 'switch_reads'\ncutover.entry_gate = 'go'",
            "reads = { kind = 'switch_reads', entry_gate = 'go' }\ncutover = {}",
        ],
        1,
    ) {
        let after = applied(&moving("create", "retire", &format!("create = {{}}\n{phases}\nretire = {{}}")));
        assert_eq!(after.file.get("phase.pause-writes.entry_gate"), Some("go".into()), "{}", after.text);
        assert!(after.notes.contains("Its entry gate is on phase"), "{}", after.notes);
        assert_eq!((after.text.matches("entry_gate").count(), applied(&after.text).text), (1, after.text));
    }
}

#[test]
fn a_copy_that_comes_too_early_leaves_the_order_of_the_switches() {
    let phases = "create = {}\ncopy.kind = 'backfill'\nboth.kind = 'dual_write'\nwrites.kind = 'switch_writes'\n\
                  reads.kind = 'switch_reads'\nend = {}";
    let safeguards = "to = 'new', versions = true, tombstones = true, repair = true";
    let after = applied(&moving("create", "end", phases).replace("to = 'new'", safeguards));
    assert_eq!(after.order.join(" "), "create both copy compare replicate-back writes reads end");
}

#[test]
fn a_phase_that_adds_an_idle_store_is_no_release_to_all_users() {
    let report = checked(&moving("create", "end", "create.rollback = { how = 'destroy', time = '10min' }\nend = {}"));
    assert!(report["findings"].as_array().unwrap().iter().all(|finding| finding["rule"] != "ROL-03"), "{report}");
}

#[test]
fn only_an_error_postpones_a_phase_and_is_given_as_the_reason() {
    let text = LAUNCH.replace("[phase.launch]", "[phase.backup]\n[phase.launch]") + "[phase.announce]\n";
    let after = applied(&text);
    assert_eq!(after.order, ["backup", "grow", "launch", "announce"]);
    assert!(
        after.notes.contains("Your order fails in phase launch")
            && after.notes.contains("launch now comes after grow."),
        "{}",
        after.notes
    );
    let safe = applied(&text.replace("2400", "600"));
    assert_eq!((&*safe.order.join(" "), &*safe.notes), ("backup launch grow announce", "[]"));
}

#[test]
fn a_canary_stays_whole_or_each_of_its_parts_is_one() {
    let text = format!(
        "{TODAY}[phase.try]\nshare = '5%'\nset = {{ 'workload.site.rate_peak' = '2400/s', 'service.api.capacity' = '7000/s' }}\n"
    );
    assert_eq!(applied(&text.replace("2400", "600")).order, ["try"]);
    let split = applied(&text);
    assert_eq!(split.order, ["change-api", "try"]);
    assert_eq!(split.file.get("phase.change-api.share"), Some("5%".into()));
}

#[test]
fn a_reference_to_a_replaced_phase_names_its_successor() {
    let after = applied(&moving(
        "both",
        "end",
        "both = { kind = 'dual_write', bake = '14d', entry_gate = 'reviewed' }\nend = {}\n[change.driver]\nphase = 'both'",
    ));
    assert_eq!(after.file.get("change.driver.phase"), Some("replicate".into()));
    assert_eq!(after.file.get(&format!("phase.{}.entry_gate", after.order[0])), Some("reviewed".into()));
    assert!(after.notes.contains("change.driver.phase now names replicate"), "{}", after.notes);
    assert!(
        after.text.contains("# was: [phase.both]\n# was: kind = \"dual_write\"\n# was: bake = \"14d\"\n"),
        "{}",
        after.text
    );
}

#[test]
fn a_move_that_no_phase_places_says_where_it_went() {
    let after = applied(&moving("create", "retire", "create = {}\nflip = {}\nsoak = {}\nretire = {}"));
    assert!(after.notes.contains("all its steps come after soak"), "{}", after.notes);
}

#[test]
fn a_long_pause_is_not_given_the_length_of_its_first_phase() {
    let phases = "create = {}\nstop = { kind = 'pause_writes', bake = '5s' }\nwait = { kind = 'catch_up', bake = '24h' }\ncutover = {}\nend = {}";
    let slo = "workload.buy = { entry_service = 'api', rate_peak = '50/s', mix = { read = 0.5, write = 0.5 } }\n\
               slo.up = { workload = 'buy', sli = 'availability', objective = '99.9%' }\n[phase]";
    let folder = Sandbox::new();
    folder.write("a.toml", &moving("create", "end", phases).replace("[phase]", slo));
    let said = folder.run(&["plan", "a.toml", "--rollout", "--json"]).no();
    assert!(said.contains("pause for 24h") && said.contains("is at risk during the move"), "{said}");
}

#[test]
fn no_bake_time_is_moved_into_the_pause() {
    let phases = "create = {}\nwrites.kind = 'switch_writes'\nreads = { kind = 'switch_reads', bake = '7d' }\nend = {}";
    let folder = Sandbox::new();
    let said = folder.write("a.toml", &moving("create", "end", phases)).run(&["plan", "a.toml", "--rollout"]).out;
    assert!(said.find(" writes: ").unwrap() < said.find(" reads: ").unwrap(), "{said}");
}

/// Moves `db` and `other`, which the phase `end` removes.
fn two_moves(phases: &str) -> String {
    let second = "service.api.datasets = ['db', 'other']\ndataset.other = { product = 'mongodb', removed = 'end' }\n\
        dataset.newer = { product = 'mysql', added = 'create' }\nmove.more = { from = 'other', to = 'newer' }\n[phase]";
    let api = "service.api = { capacity = '1500/s', datasets = ['db'], placement = ['eu/*'] }\n";
    moving("create", "end", phases).replace(api, "").replace("[phase]", second)
}

#[test]
fn nothing_is_copied_while_another_move_pauses_the_writes() {
    let after = applied(&two_moves(
        "create = {}\nstop-a = { kind = 'pause_writes', move = 'rows' }\nstop-b = { kind = 'pause_writes', move = 'more' }\n\
         cut-a = { kind = 'switch_writes', move = 'rows' }\ncut-b = { kind = 'switch_writes', move = 'more' }\n\
         end = { backup_taken = true, dry_run = true }",
    ));
    let index = |name: &str| after.order.iter().position(|phase| phase == name).unwrap();
    assert!(index("create") < index("replicate-more") && index("compare-more") < index("stop-a"), "{:?}", after.order);
    // Both removals are parts of `end`.
    for removal in &after.order[after.order.len() - 2..] {
        assert_eq!(after.file.get(&format!("phase.{removal}.backup_taken")), Some(true.into()), "{}", after.text);
    }
}
