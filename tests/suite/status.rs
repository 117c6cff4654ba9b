//! `dsbench diagnose --status`: the fork, the loss and the most advanced replica, from files as people save them.

use serde_json::{Value, json};

use super::cli_support::Sandbox;

type Files = Vec<(&'static str, String)>;

/// `INFO replication`, with the id and the offset now, and the former id with its last byte.
pub fn redis(role: &str, (id, offset): (char, u64), former: Option<(char, u64)>) -> String {
    let link = if role == "slave" { "master_link_status:down\r\nmaster_sync_in_progress:0\r\n" } else { "" };
    let (old, first) = former.map_or(('0', "-1".to_owned()), |(id, last)| (id, (last + 1).to_string()));
    let [id, old] = [id, old].map(|letter| letter.to_string().repeat(40));
    format!(
        "# Replication\r\nrole:{role}\r\n{link}master_replid:{id}\r\nmaster_replid2:{old}\r\n\
         master_repl_offset:{offset}\r\nsecond_repl_offset:{first}\r\nrepl_backlog_active:1\r\n"
    )
}

/// A set of GTIDs, in which a capital letter stands for the id of a server.
fn gtids(set: &str) -> String {
    let whole = |c: char| format!("{}-0000-0000-0000-000000000000", c.to_ascii_lowercase().to_string().repeat(8));
    set.chars().map(|c| if c.is_ascii_uppercase() { whole(c) } else { c.to_string().replace(',', ",\n") }).collect()
}

/// The vertical output for a server, which is a replica of A if it has retrieved something.
fn mysql(server: &str, executed: &str, retrieved: Option<&str>) -> String {
    let row = "*************************** 1. row ***************************\n";
    let replica = retrieved.map(|set| {
        let (source, set) = (gtids("A"), gtids(set));
        format!("{row}       Source_Host: a\nReplica_IO_Running: Connecting\n       Source_UUID: {source}\nRetrieved_Gtid_Set: {set}\n")
    });
    let (read_only, server, executed) = (u8::from(replica.is_some()), gtids(server), gtids(executed));
    format!(
        "{}{row}  @@server_uuid: {server}\n@@gtid_executed: {executed}\n    @@read_only: {read_only}\n",
        replica.unwrap_or_default()
    )
}

/// The output of `psql`, with the lines of the history file of the timeline.
fn postgresql(is_replica: bool, timeline: u32, end: &str, history: &[&str]) -> String {
    let lines = history.iter().map(|line| format!(" {line}   no recovery target specified+\n                  |"));
    let lines: String = lines.collect::<Vec<_>>().join("   +\n                  |");
    let file =
        if history.is_empty() { "(0 rows)".to_owned() } else { format!(" {timeline:08X}.history |{lines} \n(1 row)") };
    format!(
        " systemid | timeline |  xlogpos  | dbname \n----------+----------+-----------+--------\n 77001    |        {timeline} | {end} | shop\n(1 row)\n\n\
         \x20      name       | pg_read_file \n------------------+--------------\n{file}\n\n\
         \x20pg_is_in_recovery \n-------------------\n {}\n(1 row)\n\n",
        if is_replica { "t" } else { "f" }
    )
}

fn run(files: &[(&str, String)], json: bool) -> super::cli_support::Ran {
    let folder = Sandbox::new();
    let names: Vec<String> = files.iter().map(|(name, _)| format!("{name}.txt")).collect();
    files.iter().zip(&names).for_each(|((_, text), name)| _ = folder.write(name, text));
    let mut args: Vec<&str> = ["diagnose"].into_iter().chain(json.then_some("--json")).chain(["--status"]).collect();
    args.extend(names.iter().map(String::as_str));
    folder.run(&args)
}

fn status(files: &[(&str, String)]) -> Value {
    run(files, true).json()["status"].take()
}

fn notes(status: &Value) -> String {
    status["notes"].to_string()
}

/// For each product, `old` and `new` lead, and `copy` follows `new`; with the fork and the loss of each side.
fn splits() -> [(Files, Value, [u64; 2]); 3] {
    let files = |old, new, copy| vec![("old", old), ("new", new), ("copy", copy)];
    let history = ["1       0/3000000", "2       1/100"];
    [
        (
            files(
                redis("master", ('a', 9000), None),
                redis("master", ('b', 2500), Some(('a', 2000))),
                redis("slave", ('b', 2400), None),
            ),
            json!("offset 2000"),
            [500, 7000],
        ),
        (
            files(
                postgresql(false, 2, "1/1100", &history[..1]),
                postgresql(false, 3, "1/300", &history),
                postgresql(true, 3, "1/200", &history),
            ),
            json!("1/100"),
            [0x200, 0x1000],
        ),
        (
            files(
                mysql("A", "A:1-90", None),
                mysql("B", "A:1-70,B:1-5", None),
                mysql("C", "A:1-70,B:1-4", Some("B:1-4")),
            ),
            Value::Null,
            [5, 20],
        ),
    ]
}

#[test]
fn two_leaders_have_their_fork_and_the_loss_of_each_side() {
    for (files, fork, [new, old]) in splits() {
        let report = run(&files, true).json();
        let status = &report["status"];
        assert_eq!([&status["leaders"], &status["diverged"]], [&json!(["old", "new"]), &json!(["old"])], "{status}");
        let sides = json!([{ "members": ["new", "copy"], "loses": new }, { "members": ["old"], "loses": old }]);
        assert_eq!([&status["fork"], &status["sides"], &status["most_advanced"]], [&fork, &sides, &Value::Null]);
        assert_eq!(report["advice"]["first_aid"]["kind"], "split_brain");
    }
    let picture = "          ┌── new   leader   dropping it loses 500 bytes, which old lacks
          │   copy  replica  100 bytes behind new
  ── fork ┤
          └── old   leader   dropping it loses 7 kB, which new lacks
";
    let out = run(&splits()[0].0, false).ok();
    assert!(out.contains(picture), "{out}");
}

#[test]
fn the_most_advanced_replica_counts_the_relay_log_and_no_other_history() {
    let best = |a: String, b: String| status(&[("a", a), ("b", b)])["most_advanced"].take();
    assert_eq!(best(mysql("B", "A:1-40", Some("A:1-80")), mysql("C", "A:1-60", Some("A:1-60"))), "a");
    assert_eq!(best(redis("slave", ('a', 90), None), redis("slave", ('b', 150), Some(('a', 100)))), "b");
    assert_eq!(best(postgresql(true, 2, "0/150", &["1 0/100"]), postgresql(true, 1, "0/90", &[])), "a");
    for (a, b) in [
        (mysql("B", "A:1-60,B:1-3", Some("A:1-60")), mysql("C", "A:1-60", Some("A:1-60"))),
        (redis("slave", ('a', 900), None), redis("slave", ('b', 150), Some(('a', 100)))),
        (redis("slave", ('a', 900), None), redis("slave", ('c', 150), None)),
        (postgresql(true, 2, "0/150", &["1 0/100"]), postgresql(true, 1, "0/900", &[])),
        (postgresql(true, 2, "0/150", &[]), postgresql(true, 1, "0/90", &[])),
        (postgresql(true, 2, "0/150", &["1 0/100"]), postgresql(true, 2, "0/900", &["1 0/120"])),
    ] {
        assert_eq!(best(a.clone(), b.clone()), Value::Null, "{a}{b}");
    }
    assert_eq!(status(&[("a", mysql("B", "A:1-40", Some("A:1-80")))])["most_advanced"], Value::Null);
}

#[test]
fn a_replica_has_diverged_only_with_data_that_its_leader_cannot_have_sent() {
    let diverged = |leader: String, replica: String| status(&[("a", leader), ("b", replica)])["diverged"].take();
    for (leader, later, apart) in [
        (mysql("A", "A:1-50", None), mysql("B", "A:1-60", Some("A:1-60")), mysql("B", "A:1-50,B:1", Some("A:1-50"))),
        (
            redis("master", ('b', 150), Some(('a', 100))),
            redis("slave", ('b', 170), None),
            redis("slave", ('a', 120), None),
        ),
        (
            postgresql(false, 2, "0/150", &["1 0/100"]),
            postgresql(true, 2, "0/170", &[]),
            postgresql(true, 1, "0/120", &[]),
        ),
    ] {
        assert_eq!(diverged(leader.clone(), later), json!([]), "{leader}");
        assert_eq!(diverged(leader.clone(), apart), json!(["b"]), "{leader}");
    }
}

#[test]
fn leaders_that_may_be_one_server_or_two_shards_are_no_proven_fork() {
    for (a, b, said) in [
        (redis("master", ('a', 900), None), redis("master", ('b', 700), None), "no common history"),
        (redis("master", ('a', 900), None), redis("master", ('a', 950), None), "b is the same server as a"),
        (mysql("A", "A:1-9", None), mysql("B", "B:1-7", None), "no common history"),
        (postgresql(false, 1, "0/150", &[]), postgresql(false, 1, "0/170", &[]), "one server was asked twice"),
        ("role:master\n".to_owned(), "role:master\n".to_owned(), "no common history"),
    ] {
        let status = status(&[("a", a), ("b", b)]);
        assert!(
            status.to_string().contains(said) && status["diverged"] == json!([]) && status["fork"].is_null(),
            "{status}"
        );
    }
}

#[test]
fn patroni_gives_the_fork_but_not_the_role() {
    let list = "+ Cluster: shop (77001) ---+----+\n| Member | Role    | State     | TL |\n+--------+---------+-----------+----+\n\
                | a      | Replica | running   |  1 |\n| b      | Leader  | running   |  2 |\n+--------+---------+-----------+----+\n";
    let history = "+----+-----+--------+\n| TL | LSN | Reason |\n+----+-----+--------+\n|  1 | 256 | none   |\n+----+-----+--------+\n";
    let expanded = |end: &str, timeline: u32| {
        format!(
            "-[ RECORD 1 ]------+------\npg_is_in_recovery  | f\npg_current_wal_lsn | {end}\npg_walfile_name    | {timeline:08X}0000000000000000\n\n"
        )
    };
    let (a, b) = (("a", expanded("0/180", 1) + list), expanded("0/140", 2) + list);
    let known = status(&[a.clone(), ("b", b.clone() + history)]);
    assert_eq!([&known["leaders"], &known["fork"]], [&json!(["a", "b"]), &json!("0/100")]);
    assert_eq!([&known["sides"][0]["loses"], &known["sides"][1]["loses"]], [0x40, 0x80]);
    assert!(notes(&known).contains("Patroni does not list a as the leader"), "{known}");
    let open = status(&[a, ("b", b)]);
    assert!(open["fork"].is_null() && open["sides"][0]["loses"].is_null() && open["commands"] != json!([]), "{open}");
    assert_eq!(status(&[("b", list.to_owned())])["leaders"], json!([]));
}

#[test]
fn prompts_colours_and_line_ends_change_nothing_and_passwords_stay_out() {
    let forms: [fn(&str) -> String; 4] = [
        |text| text.replace('\r', "").replace('\n', "\r\n"),
        |text| {
            format!(
                "\u{feff}Notes of 3 January\n\u{1b}]0;ops\u{7}\u{1b}[32mops@db\u{1b}[0m:~$ PGPASSWORD=hunter2 mysql -phunter2 | tee x\n{text}$ "
            )
        },
        |text| text.lines().flat_map(|line| ["\u{1b}[1m", line, "\u{1b}[0m\n"]).collect(),
        |text| text.lines().flat_map(|line| ["    ", line, "\n"]).collect(),
    ];
    for (files, ..) in splits() {
        let plain = run(&files, true).ok();
        for form in forms {
            let changed: Files = files.iter().map(|(name, text)| (*name, form(text))).collect();
            assert_eq!(run(&changed, true).ok(), plain, "{}", changed[0].1);
        }
    }
}

#[test]
fn mysql_is_read_as_a_table_and_in_batch_mode() {
    let (server, set) = (gtids("B"), gtids("A:1-70,B:1-5"));
    for text in [
        format!(
            "+---+---+---+\n| @@server_uuid | @@read_only | @@GLOBAL.gtid_executed |\n+---+---+---+\n| {server} | 0 | {set} |\n+---+---+---+\n"
        ),
        format!("@@server_uuid\t@@read_only\t@@gtid_executed\n{server}\t0\t{}\n", set.replace('\n', "\\n")),
        format!(
            "+---+---+\n| Variable_name | Value |\n+---+---+\n| gtid_executed | {set} |\n| read_only | OFF |\n+---+---+\n"
        ),
    ] {
        let status = status(&[("a", mysql("A", "A:1-90", None)), ("b", text.clone())]);
        assert_eq!([&status["sides"][0]["loses"], &status["sides"][1]["loses"]], [20, 5], "{text}");
    }
}

#[test]
fn a_file_that_is_cut_off_is_named_and_gives_no_wrong_loss() {
    for (files, _, [new, old]) in splits() {
        let whole = &files[1].1;
        for cut in crate::support::sweep::sample((1..whole.len()).filter(|cut| !whole[..*cut].ends_with('\n')), 6) {
            let status = status(&[files[0].clone(), ("new", whole[..cut].to_owned())]);
            for side in status["sides"].as_array().unwrap() {
                let want = if side["members"][0] == "new" { new } else { old };
                assert!(side["loses"].is_null() || side["loses"] == want, "{}\n{status}", &whole[..cut]);
            }
            let is_complete = status["sides"][1]["loses"].is_number() && status["leaders"] == json!(["old", "new"]);
            assert!(is_complete || notes(&status).contains("new "), "{}\n{status}", &whole[..cut]);
        }
    }
}

#[test]
fn other_clusters_other_products_and_silent_members_are_named() {
    let (redis, primary) = (redis("master", ('a', 900), None), postgresql(false, 1, "0/150", &[]));
    let watched = |name: &str| format!("{redis}# Sentinel\nsentinel_masters:1\nmaster0:name={name},status=ok\n");
    for (a, b, said) in [
        (primary.clone(), primary.replace("77001", "77002"), "different clusters: a, against b"),
        (watched("cart"), watched("jobs"), "different clusters: a, against b"),
        (primary, redis.clone(), "different products: a (PostgreSQL), against b (Redis)"),
        ("[{\"Status\":{\"raftTerm\":4}}]\n".to_owned(), String::new(), "a looks like the output of etcd"),
        (
            "Slave_IO_State: Waiting\nUsing_Gtid: Slave_Pos\n".to_owned(),
            String::new(),
            "a looks like the output of MariaDB",
        ),
        (redis.clone(), "x".repeat((1 << 20) + 1), "b.txt is larger than the limit of 1 MiB"),
    ] {
        let err = run(&[("a", a), ("b", b)], false).wrong();
        assert!(err.contains(said), "{err}");
    }
    for (text, said) in [
        ("", "b is empty"),
        ("NOAUTH Authentication required.\n", "b holds an error about access"),
        ("stateStr: 'PRIMARY',\n", "MongoDB"),
    ] {
        let status = status(&[("a", redis.clone()), ("b", text.to_owned())]);
        assert!(notes(&status).contains(said) && status["leaders"] == json!(["a"]), "{status}");
    }
}

#[test]
fn a_stopped_writable_replica_of_mysql_leads_only_if_it_has_written() {
    let stopped = |executed: &str, retrieved: &str| {
        mysql("B", executed, Some(retrieved)).replace("Connecting", "No").replace("read_only: 1", "read_only: 0")
    };
    let other = ("b", mysql("C", "A:1-13", Some("A:1-13")));
    let waiting = status(&[("a", stopped("A:1-10", "A:1-10")), other.clone()]);
    assert_eq!(
        [&waiting["leaders"], &waiting["diverged"], &waiting["most_advanced"]],
        [&json!([]), &json!([]), &json!("b")]
    );
    let former_source = status(&[("a", stopped("A:1-10,B:1-4", "A:1-10")), ("b", mysql("A", "A:1-13,B:1-4", None))]);
    assert_eq!(former_source["leaders"], json!(["b"]));
    let promoted = status(&[("a", stopped("A:1-10,B:1", "A:1-18")), other]);
    assert!(
        promoted["leaders"] == json!(["a"]) && notes(&promoted).contains("a has 8 transactions only in its relay log"),
        "{promoted}"
    );
}

#[test]
fn a_fenced_source_and_a_broken_replica_of_mysql_are_told_from_sound_ones() {
    let replica = mysql("B", "A:1-9", Some("A:1-9"));
    let fenced = "sources: 0\n".to_owned() + &mysql("A", "A:1-9", None).replace("read_only: 0", "read_only: 1");
    let out = run(&[("a", fenced), ("b", replica.clone())], false).ok();
    assert!(out.contains("a  no source") && out.contains("level with a"), "{out}");
    let broken = mysql("C", "A:1-4", Some("A:1-12")).replace("Retrieved", "Last_SQL_Errno: 1062\nRetrieved");
    let status = status(&[("b", replica), ("c", broken)]);
    assert!(status["most_advanced"].is_null() && notes(&status).contains("c has stopped applying"), "{status}");
}

#[test]
fn a_master_that_has_restarted_empty_and_each_of_three_forks_are_named() {
    let empty = run(&[("a", redis("master", ('c', 0), None)), ("b", redis("slave", ('a', 900), None))], true).json();
    assert!(empty["advice"]["summary"].as_str().unwrap().contains("Copy a replica before it reconnects"), "{empty}");
    let three = status(&[
        ("a", redis("master", ('a', 900), None)),
        ("b", redis("master", ('b', 800), Some(('a', 100)))),
        ("c", redis("master", ('c', 700), Some(('b', 300)))),
    ]);
    assert!(
        ["c and a fork at offset 100", "c and b fork at offset 300"].iter().all(|text| notes(&three).contains(text)),
        "{three}"
    );
}

#[test]
fn a_file_is_one_member_whose_role_is_read_or_said_to_be_open() {
    for (files, ..) in splits() {
        let err = run(&[("all", files[0].1.clone() + "\n" + &files[2].1)], false).wrong();
        assert!(err.contains("all holds the status of several members"), "{err}");
    }
    let unaligned = "systemid|timeline|xlogpos|dbname\n77001|3|1/300|shop\n(1 row)\nname|pg_read_file\n\
                     00000003.history|1\t0/3000000\tnone\n\n2\t1/100\tnone\n\n(1 row)\npg_is_in_recovery\nf\n(1 row)\n";
    let [_, (postgresql, ..), (mysql, ..)] = splits();
    assert_eq!(status(&[postgresql[0].clone(), ("new", unaligned.to_owned())])["fork"], "1/100");
    let cut = |end: &str| status(&[mysql[0].clone(), ("new", mysql[1].1.trim_end().trim_end_matches(end).to_owned())]);
    assert_eq!(cut("\n")["leaders"], json!(["old", "new"]));
    assert!(cut("only: 0")["summary"].as_str().unwrap().contains("The role of new is not known"));
}

#[test]
fn agents_get_the_comparison_and_the_first_aid_but_no_file_from_outside() {
    let (folder, [(files, fork, _), ..]) = (Sandbox::new(), splits());
    for (name, text) in &files {
        folder.write(&format!("{name}.txt"), text);
    }
    let reply = |arguments: &str| super::server::reply(&folder, "diagnose", arguments).to_string();
    let said = reply(r#"{"status": ["old.txt", "new.txt"], "answers": {"product": "redis_sentinel"}}"#);
    assert!([fork.as_str().unwrap(), "SENTINEL MASTER", "--rdb"].iter().all(|part| said.contains(part)), "{said}");
    assert!(reply(r#"{"status": ["../old.txt"]}"#).contains("is not below"));
}
