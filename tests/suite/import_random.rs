//! Damaged files: whatever stands in them, an import ends, and what it writes is a brief.

use dsbench::brief;
use dsbench::import::{File, import, new_brief};

use crate::import::systems;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

fn holds(name: &str, text: &str) {
    let found = import(&[File::new(name, text)]);
    let written = new_brief(&found, "test").unwrap_or_else(|e| panic!("{name}: {e}"));
    brief::read(&written).unwrap_or_else(|p| panic!("{name}: {}\n{written}\nfrom\n{text}", p[0]));
}

/// A text with some bytes changed, cut out or repeated.
fn damaged(dice: &mut Dice, text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..=dice.below(4) {
        let at = dice.below(bytes.len().max(1)).min(bytes.len());
        let end = (at + dice.below(200)).min(bytes.len());
        match dice.below(4) {
            0 => drop(bytes.drain(at..end)),
            1 => {
                let part = bytes[at..end].to_vec();
                bytes.splice(at..at, part);
            }
            2 => bytes.truncate(at),
            _ => {
                let new = *dice.pick(b"{}[]:,-#&*!|>'\"%@`\t\n \0$\xff~=0");
                if let Some(byte) = bytes.get_mut(at) {
                    *byte = new;
                }
            }
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[test]
fn a_damaged_file_gives_a_brief_or_a_remark() {
    let mut dice = Dice::new(20_261_222);
    for (_, texts) in systems() {
        for (name, text) in texts {
            for _ in 0..rounds(60, 3) {
                holds(&name, &damaged(&mut dice, &text));
            }
        }
    }
}

#[test]
fn any_names_and_numbers_give_a_brief_that_can_be_read() {
    let long = "long".repeat(20);
    let odd = [
        "''",
        "Сбой",
        "'-'",
        "a.b",
        "A_B",
        "'a\"b'",
        "'a[0]'",
        "\"\\u009b\"",
        "ß",
        &long,
        "0",
        "1",
        "7",
        "1e14",
        "-1",
        "0.0001ms",
    ];
    let mut dice = Dice::new(41);
    for (_, texts) in systems() {
        for _ in 0..rounds(25, 3) {
            let mut changed = |line: &str| match line.split_once(": ") {
                Some((key, _)) if !key.ends_with("kind") && dice.one_in(6) => format!("{key}: {}\n", dice.pick(&odd)),
                _ => format!("{line}\n"),
            };
            let texts: Vec<(_, String)> =
                texts.iter().map(|(name, text)| (name, text.lines().map(&mut changed).collect())).collect();
            let found = import(&texts.iter().map(|(name, text)| File::new((*name).clone(), text)).collect::<Vec<_>>());
            let written = new_brief(&found, dice.pick::<&str>(&odd)).unwrap_or_else(|e| panic!("{e}\n{texts:?}"));
            brief::read(&written).unwrap_or_else(|p| panic!("{}\n{written}", p[0]));
        }
    }
}

#[test]
fn files_made_to_hang_a_parser_do_not() {
    let mut laughs = String::from("apiVersion: v1\nkind: ConfigMap\na0: &a0 [x, x]\n");
    for level in 1..=12 {
        let one = format!("*a{}, ", level - 1);
        laughs += &format!("a{level}: &a{level} [{}]\n", one.repeat(10));
    }
    let mut merges = String::from("services:\n  m0: &m0 {image: a}\n");
    for level in 1..=12 {
        let one = format!("*m{}, ", level - 1);
        merges += &format!("  m{level}: &m{level} {{<<: [{}]}}\n", one.repeat(10));
    }
    let keys = (0..30_000).map(|i| format!("  K{i}: http://k{i}:80\n")).collect::<Vec<_>>().concat();
    for (name, text) in [
        ("brackets.yaml", "[".repeat(100_000)),
        ("dashes.yaml", "- ".repeat(100_000)),
        ("laughs.yaml", laughs),
        ("compose.yaml", merges),
        ("itself.yaml", "services: &s {a: {image: x, <<: *s}, b: *s}\n".to_owned()),
        ("line.yaml", format!("apiVersion: v1\nkind: ConfigMap\ndata: {{a: \"{}\"}}\n", "x".repeat(1_000_000))),
        ("keys.yaml", format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: k}}\ndata:\n{keys}")),
        ("variables.env", "A=$A$A$A\nB=${A}${B:-$A}\n".repeat(50)),
    ] {
        holds(name, &text);
    }
}
