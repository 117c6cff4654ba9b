//! The document for a design review: its parts, its length, its sentences and its words.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::sync::LazyLock;

use dsbench::brief::{self, Brief};
use dsbench::export::{self, Overrides};
use dsbench::numbers::{System, derive_whole};
use dsbench::templates::{DEMO, PRESETS};

const SECTIONS: [&str; 5] =
    ["## 1 Architecture brief", "## 2 Design", "## 3 Risks", "## 4 Rollout", "## 5 Change list"];

fn read(text: &str) -> Brief {
    brief::read(text).unwrap_or_else(|p| panic!("{}", p[0]))
}

/// The document of a brief and its record, without front matter.
pub fn exported(text: &str) -> (String, String) {
    let brief = read(text);
    let world = System::new(&brief);
    let figures = derive_whole(&world);
    let report = export::report(&world, &figures, None);
    let files = export::files(&world, &figures, &report, "x.brief.toml", &Overrides::new(), "x.md", false).unwrap();
    let [(name, document), (beside, record)] = &files[..] else { panic!("{} files", files.len()) };
    assert_eq!((name.as_str(), beside.as_str()), ("x.md", "x/record.md"));
    (without_markers(export::unwrapped(document)), export::unwrapped(record).to_owned())
}

/// The document alone, because the record takes most of the time of an export.
pub fn document_of(text: &str) -> String {
    with_templates(text, &Overrides::new())
}

/// The document with all rows of its tables, and with the table of capacity.
pub fn unabridged(text: &str) -> String {
    let mut templates = Overrides::new();
    for (name, template) in export::TEMPLATES.iter().filter(|(name, _)| name.starts_with("page")) {
        templates.insert((*name).to_owned(), with_all_rows(template));
    }
    with_templates(text, &templates)
}

/// A template or a document whose markers ask for all rows.
pub fn with_all_rows(text: &str) -> String {
    let capacity = "<!-- dsbench: overload -->\n<!-- /dsbench -->\n\n<!-- dsbench: design all -->";
    let mut text = text.replace("<!-- dsbench: design -->", capacity);
    for block in ["introduction", "architecture", "failure-modes", "rollout", "record"] {
        text = text.replace(&format!("<!-- dsbench: {block} -->"), &format!("<!-- dsbench: {block} all -->"));
    }
    text
}

fn with_templates(text: &str, templates: &Overrides) -> String {
    let brief = read(text);
    let world = System::new(&brief);
    let figures = derive_whole(&world);
    let (report, checked) = (export::report(&world, &figures, None), export::searched(&world, &figures));
    export::document(&world, &figures, &report, &checked, "x.brief.toml", templates, "x.md").unwrap()
}

/// A document as its readers see it.
pub fn without_markers(document: &str) -> String {
    let paragraphs = document.trim_end().split("\n\n").filter(|paragraph| !paragraph.starts_with("<!--"));
    paragraphs.collect::<Vec<_>>().join("\n\n") + "\n"
}

/// A brief with forty services in four rows that call each other, and eight datasets.
fn large() -> String {
    let mut text = "schema = 1\n[brief]\ntitle = \"Retail platform\"\nowner = \"retail\"\nreviewers = [\"platform\"]\n\
                    [goal.sell]\ntext = \"Customers can always order\"\nmeasure = \"failed orders\"\ntarget = \"0.1%\"\n\
                    [region.eu.zone.a]\n[region.eu.zone.b]\n[region.eu.zone.c]\n"
        .to_owned();
    for i in 0..4 {
        let _ = write!(
            text,
            "[workload.w{i}]\nentry_service = \"s{i}\"\nrate_peak = \"{}/s\"\ndeadline = \"2s\"\n[slo.o{i}]\nworkload = \"w{i}\"\n\
             sli = \"availability\"\nobjective = \"99.9%\"\nwindow = \"30d\"\n",
            100 * (i + 1)
        );
    }
    for i in 0..40 {
        let data = if i < 8 { format!("datasets = [\"d{i}\"]\n") } else { String::new() };
        let _ = write!(
            text,
            "[service.s{i}]\nreplicas = 6\ncapacity = \"{}/s\"\navailability = \"99.99%\"\n{data}",
            900 + 40 * i
        );
    }
    for i in 0..60 {
        let (from, to) = if i < 36 { (i, i + 4) } else { (i - 36, (i - 36) + 8) };
        let _ = write!(
            text,
            "[call.c{i}]\nfrom = \"s{from}\"\nto = \"s{to}\"\ntimeout = \"{}ms\"\nattempts = {}\nfallback = \"fail_fast\"\n",
            100 + i,
            1 + i % 3
        );
    }
    for i in 0..8 {
        let _ = write!(
            text,
            "[dataset.d{i}]\nclass = \"{}\"\ncap_on_partition = \"{}\"\nrpo = \"{}s\"\n[dataset.d{i}.operation.put]\nkind = \"write\"\n\
             consistency = \"{}\"\n[dataset.d{i}.replication]\nscheme = \"{}\"\n",
            ["money", "inventory", "user_content", "session"][i % 4],
            if i % 4 < 2 { "CP" } else { "AP" },
            i * 10,
            ["linearizable", "linearizable", "causal", "eventual"][i % 4],
            ["consensus_raft", "single_leader_semisync", "leaderless_quorum", "single_leader_async"][i % 4],
        );
    }
    text
}

const NEARLY_NOTHING: &str = "schema = 1\n[brief]\ntitle = \"Nearly nothing\"\n";

/// All briefs that these tests read, by name.
fn briefs() -> Vec<(&'static str, String)> {
    let mut all = vec![
        ("demo", DEMO.to_owned()),
        ("large", large()),
        ("nothing", NEARLY_NOTHING.to_owned()),
        ("example", include_str!("../data/briefs/example.brief.toml").to_owned()),
        ("full", include_str!("../data/briefs/full.brief.toml").to_owned()),
    ];
    all.extend(crate::support::sweep::sample(PRESETS, 2).into_iter().map(|p| (p.name, p.text.to_owned())));
    all
}

/// A brief with its document and its record, without front matter.
pub struct Exported {
    pub name: &'static str,
    pub text: String,
    pub document: String,
    pub record: String,
}

/// The documents of all briefs, made once for all tests.
pub static EXPORTED: LazyLock<Vec<Exported>> = LazyLock::new(|| {
    let export = |(name, text): (&'static str, String)| {
        let (document, record) = exported(&text);
        Exported { name, text, document, record }
    };
    briefs().into_iter().map(export).collect()
});

/// The text without diagrams.
pub fn prose_of(document: &str) -> String {
    let mut inside = false;
    let lines = document.lines().filter(|line| {
        let fence = line.starts_with("```");
        inside ^= fence;
        !inside && !fence
    });
    lines.collect::<Vec<_>>().join("\n")
}

pub fn tables(text: &str) -> Vec<Vec<Vec<String>>> {
    let mut all: Vec<Vec<Vec<String>>> = Vec::new();
    let mut open = false;
    for line in text.lines() {
        let row = line.starts_with('|');
        if row && !line.starts_with("|-") {
            let cells = line.replace("\\|", "/");
            let cells = cells.trim_matches('|').split('|').map(|c| c.trim().to_owned()).collect();
            match all.last_mut().filter(|_| open) {
                Some(table) => table.push(cells),
                None => all.push(vec![cells]),
            }
        }
        open = row;
    }
    all
}

#[test]
fn a_system_has_five_sections_and_about_ten_blocks_of_which_none_is_empty() {
    for Exported { name, text, document, .. } in EXPORTED.iter().filter(|e| e.name != "nothing") {
        assert_eq!(document.lines().filter(|line| line.starts_with("## ")).collect::<Vec<_>>(), SECTIONS, "{name}");
        if ["demo", "cassandra"].contains(name) {
            let marked = dsbench::api::export(&read(text), "x").unwrap().remove(0).text;
            assert!((8..=10).contains(&marked.matches("<!-- dsbench: ").count()), "{marked}");
            assert!(!marked.contains(" -->\n<!-- /dsbench") && marked.contains("Your own text goes"), "{marked}");
        }
    }
}

#[test]
fn a_title_alone_gives_three_lines() {
    let (document, _) = exported(NEARLY_NOTHING);
    let lines: Vec<&str> = document.lines().filter(|line| !line.is_empty()).collect();
    assert!(lines.len() == 3 && lines[1].starts_with("**No system is described yet.**"), "{document}");
}

/// The numbers of the risks in a text.
fn numbered(text: &str) -> Vec<usize> {
    text.lines().filter_map(|line| line.split_once(". **")?.0.parse().ok()).collect()
}

#[test]
fn each_risk_appears_once_and_the_first_screen_has_the_worst() {
    for Exported { name, document, .. } in EXPORTED.iter() {
        let all = numbered(document);
        assert_eq!(all, (1..=all.len()).collect::<Vec<_>>(), "{name}");
        for reference in document
            .to_lowercase()
            .split("risk ")
            .filter_map(|rest| rest.split([')', ' ', '*']).next()?.parse::<usize>().ok())
        {
            assert!(reference <= all.len(), "{name}: risk {reference}");
        }
        let first = document.split("\n## ").next().unwrap();
        assert!(numbered(first).len() <= 6, "{first}");
        assert_eq!(first.contains("more risks follow below"), all.len() > 6, "{first}");
    }
    let large = &EXPORTED.iter().find(|e| e.name == "large").unwrap().document;
    assert!(large.split("\n## ").next().unwrap().len() < 3000, "{large}");
    assert!(large.contains("more calls are in [the record]") && large.contains("of the 60 calls"), "{large}");
}

#[test]
fn tables_are_short_and_have_no_empty_column() {
    for Exported { name, document, .. } in EXPORTED.iter() {
        for table in tables(&prose_of(document)) {
            assert!(
                (2..=22).contains(&table.len()) && table.iter().all(|row| row.len() == table[0].len()),
                "{name}: {table:?}"
            );
            for column in 0..table[0].len() {
                assert!(table[1..].iter().any(|row| !row[column].is_empty()), "{name}: {table:?}");
            }
        }
    }
}

#[test]
fn the_text_of_a_user_stays_text_in_cells_and_diagrams() {
    let nasty = "a | b <img src=x> `c | *d* [e](javascript:f) \\\" # g";
    let (document, _) = exported(&format!(
        "schema = 6\nbrief = {{ title = \"t\", owner = \"{nasty}\" }}\nworkload.w = {{ entry_service = 'web', rate_peak = '90/s' }}
        service.web = {{}}\nservice.end = {{}}\ncall.c = {{ from = 'web', to = 'end' }}\ncall.d = {{ from = 'end', to = 'db' }}
        dataset.db = {{ invariants = [{{ text = \"{nasty}\" }}], partitioning = {{ shards = 2, shard_key = ['k|<b>`'] }} }}
        phase.p = {{ exit_gate = \"{nasty}\", rollback.how = \"{nasty}\" }}\nchange.c = {{ after = \"{nasty}\", target = [\"{nasty}\"] }}"
    ));
    let options = pulldown_cmark::Options::ENABLE_TABLES;
    for event in pulldown_cmark::Parser::new_ext(&document, options) {
        use pulldown_cmark::{Event, Tag};
        assert!(!matches!(event, Event::Html(_) | Event::InlineHtml(_)), "{document}");
        assert!(
            !matches!(event, Event::Start(Tag::Link { dest_url, .. }) if dest_url.contains("script")),
            "{document}"
        );
    }
    let tables = tables(&prose_of(&document));
    assert!(tables.iter().all(|table| table.iter().all(|row| row.len() == table[0].len())), "{document}");
    assert!(document.matches("img src=x").count() >= 6, "{document}");
}

#[test]
fn the_words_are_those_of_an_engineer() {
    let codes = |word: &str| {
        let word = word.trim_matches(|c: char| !c.is_alphanumeric());
        let digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
        word.split_once('-')
            .is_some_and(|(a, b)| a.len() == 3 && a.bytes().all(|b| b.is_ascii_uppercase()) && digits(b))
            || (word.len() == 3 && word.starts_with(['D', 'Q', 'H']) && digits(&word[1..]))
    };
    for Exported { name, text, document, .. } in EXPORTED.iter() {
        for line in prose_of(document).lines() {
            for word in ["~", "n/a", "unknown", "TBD", "refused", "nobody", "  "] {
                let stated = text.contains(word) && word != "~" && word != "  ";
                assert!(
                    stated || line.starts_with('|') || !line.trim_start().contains(word),
                    "{name}: {word:?} in {line}"
                );
            }
            let found = line.split_whitespace().find(|w| codes(w));
            assert!(found.is_none() || text.contains(found.unwrap_or_default()), "{name}: {found:?} in {line}");
        }
    }
}

#[test]
fn the_record_keeps_its_headings_and_links_back() {
    let (document, record) = exported(DEMO);
    assert!(record.starts_with("This is the record of [Checkout (demo)](../x.md).\n\n# Checkout (demo): the record\n"));
    for heading in ["### Goals", "### Timeouts and retries", "## Appendix A: Calculated numbers", "### Risk register"] {
        assert!(record.contains(&format!("\n{heading}\n")), "{heading}");
    }
    assert!(document.contains("[the record](x/record.md)"));
    // Each link to a heading of the record leads there.
    for Exported { name, document, record, .. } in EXPORTED.iter() {
        let slug = |heading: &str| -> String {
            let kept = heading.trim_start_matches('#').trim().to_lowercase();
            kept.chars()
                .filter(|c| c.is_alphanumeric() || " -".contains(*c))
                .map(|c| if c == ' ' { '-' } else { c })
                .collect()
        };
        let headings: BTreeSet<String> = record.lines().filter(|l| l.starts_with('#')).map(slug).collect();
        for link in document.split("x/record.md#").skip(1) {
            let heading = link.split(')').next().unwrap_or_default();
            assert!(headings.contains(heading), "{name}: the record has no heading {heading}");
        }
    }
}

#[test]
fn a_template_of_the_user_replaces_a_section() {
    let brief = read(DEMO);
    let world = System::new(&brief);
    let figures = derive_whole(&world);
    let report = export::report(&world, &figures, None);
    let mine = "## 5 Change list\n\nOurs: {{ topics.change_list }}\n".to_owned();
    let overrides = Overrides::from([
        ("page-5-changes.md".to_owned(), mine),
        ("5-changes.md".to_owned(), "## 5 Mine\n".to_owned()),
    ]);
    let files = export::files(&world, &figures, &report, "x.brief.toml", &overrides, "x.md", false).unwrap();
    assert!(files[0].1.contains("\nOurs: | Change |"), "{}", files[0].1);
    assert!(files[1].1.contains("\n## 5 Mine\n"));
}
