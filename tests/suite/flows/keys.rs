//! Conditional commands on keys, as Redis 8.8 and Valkey 9.1 spell them.

use dsbench::api::PromiseState::{Broken, Kept};
use dsbench::brief::{Edit, read, rewrite};

use super::{brief, promise};
use crate::cli_support::Sandbox;

/// A command on a lock that `other` holds.
fn releasing(product: &str, command: &str) -> String {
    brief(
        &format!("[dataset.kv]\nproduct = '{product}'\nkeys.lock = 'other'"),
        &format!("kv: {command}\nkv: set done 1"),
        "always = \"exists (select 1 from kv.keys where key = 'lock')\"",
    )
}

#[test]
fn a_conditional_delete_spares_the_lock_of_another_holder() {
    for command in ["delex lock ifeq", "DELEX lock IFEQ", "delifeq lock", "del lock ifeq"] {
        assert_eq!(promise(&releasing("redis", &format!("{command} 'mine'"))).0, Kept, "{command}");
        assert_eq!(promise(&releasing("redis", &format!("{command} 'other'"))).0, Broken, "{command}");
    }
    assert_eq!(promise(&releasing("redis", "delex lock")).0, Broken);
}

#[test]
fn a_command_that_the_product_does_not_have_gets_a_remark() {
    for (product, command, instead) in [
        ("redis", "del lock ifeq 'mine'", Some("delex")),
        ("memorydb", "DEL lock IFEQ 'mine'", Some("delex")),
        ("valkey", "del lock ifeq 'mine'", Some("delex")),
        ("valkey", "delifeq lock 'mine'", None),
        ("elasticache", "expire lock 30 ifeq 'mine'", Some("set")),
        ("redis", "delex lock ifeq 'mine'", None),
        ("redis", "del ifeq", None),
        ("etcd", "del lock ifeq 'mine'", None),
    ] {
        let text = releasing(product, command);
        let without_invariant = rewrite(&text, &[Edit::unset("invariant")]).unwrap();
        for (verb, text) in [("check", &text), ("verify", &text), ("check", &without_invariant)] {
            let out = Sandbox::new().run_with(&[verb, "-"], text).out.split_whitespace().collect::<Vec<_>>().join(" ");
            let advised = out.split_once(": write `").and_then(|(_, rest)| rest.split(' ').next());
            assert_eq!(advised, instead, "{verb} of {command} on {product}: {out}");
        }
    }
}

#[test]
fn only_steps_with_a_new_command_are_saved_as_format_6() {
    for (steps, format) in
        [("kv: del delex ifeq 1", 5), ("kv: delex lock ifeq 1", 6), ("if true:\n  kv: DELIFEQ lock 1", 6)]
    {
        let saved = rewrite(&releasing("redis", "get lock"), &[Edit::set("flow.f.steps", steps)]).unwrap();
        assert_eq!(read(&saved).unwrap().schema, Some(format), "{steps}");
    }
}
