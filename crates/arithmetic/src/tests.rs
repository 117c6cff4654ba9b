//! Formulas as people write them, their mistakes, and seeded properties of the printed arithmetic.

use foldhash::HashMap;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus as Rng;

use super::*;

#[derive(Default)]
struct Sheet(HashMap<String, Formula>);

impl Sheet {
    fn new<S: AsRef<str>>(all: &[(S, S)]) -> Self {
        Self(
            all.iter().map(|(name, text)| (name.as_ref().to_owned(), Formula::parse(text.as_ref()).unwrap())).collect(),
        )
    }
}

impl Names for Sheet {
    fn meaning(&self, name: &str) -> Meaning<'_> {
        self.0.get(name).map_or(Meaning::Missing, Meaning::Formula)
    }
}

fn calculated(text: &str) -> Result<Quantity, Mistake> {
    match Calculation::new(&Sheet::default()).value(&Formula::parse(text)?) {
        Ok(quantity) => Ok(quantity),
        Err(Failure::Mistake { mistake, .. }) => Err((*mistake).clone()),
        Err(other) => panic!("{text}: {other:?}"),
    }
}

#[track_caller]
fn gives(cases: &[(&str, &str)]) {
    for (text, expected) in cases {
        assert_eq!(calculated(text).map(|result| result.to_string()).as_deref(), Ok(*expected), "{text}");
    }
}

fn arithmetic(sheet: &Sheet, text: &str) -> Option<String> {
    Calculation::new(sheet).arithmetic(&Formula::parse(text).unwrap(), &Quantity::to_string, &|_| None)
}

#[test]
fn numbers_take_the_units_of_a_brief_and_money() {
    gives(&[
        ("150/s x 12 s", "1,800"),
        ("78,000 / (85/s) + 1 min", "16.3 min"),
        ("3 TB / 250 MB/s", "3.33 h"),
        ("209M/day x 2", "418 million/day"),
        ("209M / day x 2", "4,840/s"),
        ("12 krps x 400 B x 90 days / 16", "2.33 TB"),
        ("2 GiB x 3", "6 GiB"),
        ("10 Gbps / 1 kB", "1.25 million/s"),
        ("100 MBps x 1 min", "6 GB"),
        ("400 requests per second x 2", "800 requests/s"),
        ("(100% - 99.95%) x 30 days", "21.6 min"),
        ("99.99% x 99.95%", "99.94%"),
        ("60/s x $0.00044", "$68,400/month"),
        ("40 TB x $0.023/GB/month", "$920/month"),
        ("0.02 CHF/GB x 1 TB", "20 CHF"),
        ("9 000 € + EUR 1k", "€10,000"),
        ("200ppm x 1 h", "720 ms"),
        ("2 + 50%", "2.5"),
        ("99.950% x 0.500 x 1.125 x 1.250 s", "703 ms"),
        ("1e6 / 1_000", "1,000"),
        ("ceil(0.1 x 30) + floor(2.5)", "5"),
        ("max(0, 3 s - 5 s)", "0 s"),
    ]);
}

#[test]
fn operators_bind_as_in_arithmetic() {
    gives(&[("2 + 3 x 4", "14"), ("10 - 4 - 3", "3"), ("24 / 4 / 2", "3"), ("-2 ^ 2", "-4"), ("2 ^ 3 ^ 2", "512")]);
}

#[test]
fn typographic_signs_and_any_clear_letter_case_work() {
    gives(&[
        ("3 × 4 − 2 ÷ 2", "11"),
        ("3x4 X 2", "24"),
        ("MAX(2 MIN, 90 Sec) + 500 MS", "2.01 min"),
        ("1 gb + 1 KB", "1 GB"),
    ]);
    let test = Test::parse("Pool ≥ 3 · a-b.Rate").unwrap();
    assert_eq!((test.limit.as_name(), &*test.need.names()[0].key), (Some("pool"), "a-b.rate"));
}

#[test]
fn a_label_stays_only_with_the_things_that_it_counts() {
    gives(&[
        ("4 x 50 threads", "200 threads"),
        ("15M tokens/min x 2 h", "1.8 billion tokens"),
        ("50 threads / 1.8 s", "27.8/s"),
        ("4 threads x 1250/s", "5,000/s"),
        ("15M tokens/min / 1500", "10,000/min"),
        ("8 threads x 2 connections", "16"),
        ("3000 vCPUs x $0.04/h", "$120/h"),
    ]);
}

#[test]
fn a_backlog_that_does_not_shrink_takes_for_ever() {
    gives(&[
        ("1 / 0", "never"),
        ("1 h x 5/s / (3/s - 5/s)", "never"),
        ("1000 / (0.3/s - 0.1/s - 0.2/s)", "never"),
        ("20 ms / (1 - 120%)", "never"),
        ("min(1 h, 5 / (0/s))", "60 min"),
        ("6 / -2", "-3"),
    ]);
    let (never, hour) = (calculated("5 / (0/s)").unwrap(), calculated("1 h").unwrap());
    assert!(never.exceeds(&hour) && never.exceeds(&never) && !hour.exceeds(&never));
    assert_eq!((hour.use_of(&never).size, hour.use_of(&hour.clone().scaled(0.0)).size), (0.0, f64::INFINITY));
}

#[test]
fn a_mistake_has_its_place_and_its_cause() {
    let (deep, long) = (format!("{}1{}", "(".repeat(33), ")".repeat(33)), "1 + ".repeat(250) + "1");
    for (text, offset, words) in [
        ("2 s + 150/s", 4, "2 s (a duration) beside 150/s (a rate)"),
        ("min(2 GB, 5)", 0, "2 GB (a size) beside 5 (a plain number)"),
        ("$5 + €5", 3, "USD beside EUR"),
        ("2 x 1,5 s", 4, "write `1.5` in place of a decimal comma"),
        ("0,125", 0, "write `0.125`"),
        ("1.200,50", 0, "thousands without a point"),
        ("min(1,200)", 0, "a space behind each comma"),
        ("5 m", 2, "`min` for minutes"),
        ("10 Gb/s", 3, "`Gbit` for bits"),
        ("2 (3 + 4)", 2, "write `x` to multiply"),
        ("2 pool_size", 2, "write `x` to multiply"),
        ("(1 + 2", 0, "not closed"),
        ("1 +", 3, "found the end, expected a number"),
        ("ceil(2.5 s)", 0, "divide by the unit"),
        ("2 ^ 3 s", 2, "the exponent 3 s"),
        ("1 < 2", 2, "`<=`"),
        ("800 rows + 50%", 9, "`x (1 + 50%)`"),
        ("30 cores - 8000 millicores", 9, "a noun is not converted"),
        ("2 Mtokens + 5 ktokens", 10, "a noun is not converted"),
        ("1.2B / 1 day", 3, "write `billion`"),
        ("€9.000/month", 3, "write `9000` or `9`"),
        ("1.500 TB", 0, "write `1500` or `1.5`"),
        ("10 GBPS", 3, "`GB/s` for bytes"),
        ("1e999", 0, "a smaller number"),
        (&deep, 32, "more than 32 levels"),
        (&long, 0, "1001 characters"),
    ] {
        let mistake = calculated(text).unwrap_err();
        assert!(mistake.offset == offset && mistake.to_string().contains(words), "{text}: {mistake:?}");
    }
    assert!(calculated(&deep[1..deep.len() - 1]).is_ok());
}

#[test]
fn a_name_is_replaced_in_the_text_as_it_was_written() {
    let test = Test::parse("3ds-api.Instances×50 >= api.load - 3ds-api.load").unwrap();
    let new = |name: &str| Some(format!("auth.{}", name.strip_prefix("3ds-api.")?));
    assert_eq!(test.usage.renamed(&new), "auth.instances×50 >= api.load - auth.load");
}

#[test]
fn a_cycle_is_named_with_its_members_only() {
    let sheet = Sheet::new(&[("top", "a + 1"), ("a", "b x 2"), ("b", "c + a"), ("c", "1")]);
    let mut calculation = Calculation::new(&sheet);
    assert_eq!(calculation.named("top"), Err(Failure::Cycle(["a".into(), "b".into()].into())));
    assert_eq!(calculation.named("c").unwrap().size, 1.0);
}

#[test]
fn a_long_chain_that_uses_each_value_twice_is_calculated_and_printed_briefly() {
    let link =
        |i: usize| (format!("v{i}"), if i == 0 { "2 s".to_owned() } else { format!("(v{0} + v{0}) / 2", i - 1) });
    let sheet = Sheet::new(&(0..50_000).map(link).collect::<Vec<_>>());
    assert_eq!(Calculation::new(&sheet).named("v49999").unwrap().to_string(), "2 s");
    assert_eq!(arithmetic(&sheet, "v49999").unwrap(), "((2 s + 2 s) / 2 + (2 s + 2 s) / 2) / 2");
}

#[test]
fn arithmetic_gets_more_digits_only_where_its_result_needs_them() {
    let sheet = Sheet::new(&[
        ("busy", "60/s x wait"),
        ("wait", "1.95 s"),
        ("third", &format!("1000 / 3{}", " x 1".repeat(20))),
    ]);
    assert_eq!(arithmetic(&sheet, "busy + 3").unwrap(), "60/s x 1.95 s + 3");
    assert_eq!(arithmetic(&sheet, "third + 1").unwrap(), "333 + 1");
    assert_eq!(arithmetic(&sheet, "third - 333").unwrap(), "333.333 - 333");
    assert_eq!(arithmetic(&sheet, "wait"), None);
    let sum = (1..=100).map(|term| term.to_string()).collect::<Vec<_>>().join(" + ");
    assert!(arithmetic(&sheet, &sum).unwrap().ends_with("+ 99 + 100"));
}

#[test]
fn a_unit_converts_or_names_a_figure() {
    let shown = |text, unit| Unit::parse(unit).unwrap().show(&calculated(text).unwrap());
    assert_eq!(shown("54/s", "receipts/min"), "3,240 receipts/min");
    assert_eq!(shown("2 / 3", "%"), "66.7%");
    assert_eq!(shown("$0.07/h", "$/year"), "$613/year");
    assert_eq!(shown("100 s", "h"), "0.0278 h");
    assert!(Unit::parse("million").is_err() && Unit::parse("<b>").is_err());
}

const NUMBERS: [&str; 22] = [
    "3",
    "0.7",
    "1,204",
    "90%",
    "99.95%",
    "50 threads",
    "800M",
    "0",
    "1.5 s",
    "250ms",
    "2 h",
    "3 days",
    "150/s",
    "15M tokens/min",
    "12,500/h",
    "400 B",
    "2 TiB",
    "1 Gbit/s",
    "$0.000004",
    "$9,000/month",
    "$0.02/GB",
    "7",
];

fn generated(rng: &mut Rng, names: usize, depth: u32) -> String {
    if depth == 0 || rng.random_bool(0.2) {
        return match rng.random_range(0..=names) {
            0 => (*NUMBERS.choose(rng).unwrap()).to_owned(),
            name => format!("v{}", name - 1),
        };
    }
    let (left, right) = (generated(rng, names, depth - 1), generated(rng, names, depth - 1));
    match rng.random_range(0..10) {
        0 => format!("({left} + {right})"),
        1 => format!("({left} - {left} / 3)"),
        2 => format!("{}({left}, {right})", ["min", "max"].choose(rng).unwrap()),
        3 => format!("ceil({left} x 7 / ({left} x 3))"),
        4 => format!("(-({left})) ^ {}", rng.random_range(1..3)),
        5 | 6 => format!("{left} / ({right})"),
        _ => format!("{left} x {right}"),
    }
}

#[test]
fn the_printed_arithmetic_calculated_again_gives_the_printed_result() {
    let (mut printed, mut calculable) = (0, 0);
    for seed in 0..3000 {
        let rng = &mut Rng::seed_from_u64(seed);
        let values: Vec<_> = (0..3).map(|i| (format!("v{i}"), generated(rng, 0, i))).collect();
        let (sheet, text) = (Sheet::new(&values), format!("{} x 2", generated(rng, 3, 2)));
        let Ok(result) = Calculation::new(&sheet).value(&Formula::parse(&text).unwrap()) else { continue };
        if result.is_never() {
            continue;
        }
        calculable += 1;
        let figure = calculated(&result.to_string()).unwrap();
        assert!(figure.fit(&result, 0).is_ok(), "{seed}: {result}");
        assert!(
            (figure.size - result.size).abs() <= 0.00501 * result.size.abs(),
            "{seed}: {result} for {}",
            result.size
        );
        let Some(line) = arithmetic(&sheet, &text) else { continue };
        printed += 1;
        let again = calculated(&line).unwrap();
        assert!(again.fit(&result, 0).is_ok(), "{seed}: {line}");
        assert_eq!(result.unit().show(&again), result.to_string(), "{seed}: {line}");
    }
    assert!(printed > 1000 && printed * 100 > calculable * 98, "{printed} of {calculable}");
}

#[test]
fn no_text_stops_the_parser_and_each_mistake_lies_within_it() {
    let pieces = [
        "1", ",", ".", "000", " ", "x", "×", "(", ")", "min", "/", "s", "-", "$", "€", "%", "e", "é", "^", "[0]", "<=",
        "per", "k",
    ];
    for seed in 0..20_000 {
        let rng = &mut Rng::seed_from_u64(seed);
        let text: String = (0..rng.random_range(0..9)).map(|_| *pieces.choose(rng).unwrap()).collect();
        for mistake in [Formula::parse(&text).err(), Test::parse(&text).err()].into_iter().flatten() {
            assert!(text.is_char_boundary(mistake.offset), "{text}");
        }
    }
}
