//! Generated formulas beside numbat, a calculator with typed units: both give the same result, or both refuse the units.

use std::process::Command;

use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus as Rng;

/// Its own prelude takes a hundred times as long to load, and fetches exchange rates.
const PRELUDE: &str = "
dimension Scalar = 1
dimension Time
dimension Data
dimension Money
unit s: Time
unit ms = s / 1000
unit min = 60 s
unit h = 60 min
unit day = 24 h
unit B: Data
unit kB = 1000 B
unit GB = 1e6 kB
unit KiB = 1024 B
unit Mbit = 1e6 B / 8
unit dollar: Money
fn ceil(x: Scalar) -> Scalar
fn floor(x: Scalar) -> Scalar
fn least<D: Dim>(a: D, b: D) -> D = if a < b then a else b
fn most<D: Dim>(a: D, b: D) -> D = if a > b then a else b
fn value_of<D: Dim>(x: D) -> Scalar
";

/// Each number in both languages, with its powers of time, data and money.
const NUMBERS: [(&str, &str, [i32; 3]); 18] = [
    ("3", "3", [0, 0, 0]),
    ("1,204", "1204", [0, 0, 0]),
    ("90%", "0.9", [0, 0, 0]),
    ("50", "50", [0, 0, 0]),
    ("0.8M", "8e5", [0, 0, 0]),
    ("1.5 s", "1.5 s", [1, 0, 0]),
    ("250ms", "250 ms", [1, 0, 0]),
    ("2 h", "2 h", [1, 0, 0]),
    ("3 days", "3 day", [1, 0, 0]),
    ("150/s", "150 / s", [-1, 0, 0]),
    ("15k tokens/min", "15000 / min", [-1, 0, 0]),
    ("12,500/h", "12500 / h", [-1, 0, 0]),
    ("400 B", "400 B", [0, 1, 0]),
    ("64 KiB", "64 KiB", [0, 1, 0]),
    ("100 Mbit/s", "100 Mbit / s", [-1, 1, 0]),
    ("$0.004", "0.004 dollar", [0, 0, 1]),
    ("$9,000/month", "9000 dollar / (30 day)", [-1, 0, 1]),
    ("$0.02/GB", "0.02 dollar / GB", [0, -1, 1]),
];

struct Generated {
    ours: String,
    theirs: String,
    /// Those of a sum are the powers of its first term.
    powers: [i32; 3],
}

fn number(rng: &mut Rng) -> Generated {
    let (ours, theirs, powers) = *NUMBERS.choose(rng).unwrap();
    Generated { ours: ours.to_owned(), theirs: format!("({theirs})"), powers }
}

/// Products have no brackets, so that both programs apply their own precedence. A divisor is positive, because dsbench
/// takes a negative rate as "never".
fn generated(rng: &mut Rng, depth: u32, is_positive: bool) -> Generated {
    if depth == 0 {
        return number(rng);
    }
    let left = generated(rng, depth - 1, is_positive);
    let mut right = generated(rng, depth - 1, is_positive);
    let form = rng.random_range(0..8);
    // Most sums should fit.
    for _ in 0..8 {
        if form < 3 && right.powers != left.powers {
            right = generated(rng, depth - 1, is_positive);
        }
    }
    let (a, b, x, y) = (&left.ours, &right.ours, &left.theirs, &right.theirs);
    let combined = |sign: i32, other: [i32; 3]| [0, 1, 2].map(|i| left.powers[i] + sign * other[i]);
    let (ours, theirs, powers) = match form {
        0 if !is_positive => (format!("({a} - 0.37 x {b})"), format!("({x} - 0.37 * {y})"), left.powers),
        0 | 1 => (format!("({a} + {b})"), format!("({x} + {y})"), left.powers),
        2 if rng.random_bool(0.5) => (format!("min({a}, {b})"), format!("least({x}, {y})"), left.powers),
        2 => (format!("max({a}, {b})"), format!("most({x}, {y})"), left.powers),
        3 if depth == 1 => (format!("ceil({a} x 1.2345)"), format!("ceil({x} * 1.2345)"), left.powers),
        4 if depth == 1 => (format!("({a}) ^ 2"), format!("({x}) ^ 2"), combined(1, left.powers)),
        3..=5 => (format!("{a} x {b}"), format!("{x} * {y}"), combined(1, right.powers)),
        _ => {
            let divisor = generated(rng, depth - 1, true);
            let (b, y) = (&divisor.ours, &divisor.theirs);
            (format!("{a} / ({b})"), format!("{x} / ({y})"), combined(-1, divisor.powers))
        }
    };
    Generated { ours, theirs, powers }
}

/// In seconds, bytes and dollars; `None` if the units do not fit.
fn by_numbat(formula: &Generated) -> Option<f64> {
    let [time, data, money] = formula.powers;
    let unit = format!("s^({time}) * B^({data}) * dollar^({money})");
    let print = format!("print(\"{{value_of((({}) / ({unit})) -> 1):.16e}}\")", formula.theirs);
    let flags = ["--no-prelude", "--no-config", "--no-init", "--color", "never", "-e", PRELUDE, "-e", &print];
    let done = Command::new("numbat").args(flags).output().unwrap();
    let error = String::from_utf8_lossy(&done.stderr);
    if error.contains("type checking") || error.contains("Could not solve") {
        return None;
    }
    Some(String::from_utf8_lossy(&done.stdout).trim().parse().unwrap_or_else(|_| panic!("{print}: {error}")))
}

#[test]
fn numbat_agrees_on_results_and_on_which_formulas_mix_units() {
    let (mut calculated, mut refused) = (0, 0);
    for seed in 0..1500 {
        let formula = generated(&mut Rng::seed_from_u64(seed), 1 + seed as u32 % 3, false);
        let done =
            Command::new(env!("CARGO_BIN_EXE_dsbench")).args(["calc", &formula.ours, "--json"]).output().unwrap();
        let error = String::from_utf8_lossy(&done.stderr);
        // numbat has no highest power.
        if error.contains("a high power of a unit") {
            continue;
        }
        let report: serde_json::Value = serde_json::from_slice(&done.stdout).unwrap();
        match (report["value"].as_f64(), by_numbat(&formula)) {
            (Some(ours), Some(theirs)) if (ours - theirs).abs() <= 1e-9 * theirs.abs() => calculated += 1,
            (None, None) if error.contains("fit together") || error.contains("a plain number") => refused += 1,
            both => panic!("seed {seed}: {}: {both:?} {error}", formula.ours),
        }
    }
    assert!(calculated > 700 && refused > 300 && calculated + refused > 1490, "{calculated} and {refused}");
}
