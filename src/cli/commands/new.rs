//! `dsbench new`: writes a commented, valid brief.

use std::str::FromStr;

use crate::app::cards::brief_with_parts;
use crate::app::tasks::new::{create, title};
use crate::cli::commands::presets::unknown;
use crate::cli::prelude::*;
use crate::evaluation::questions::{example, skeleton};
use crate::model::brief::flows::patterns::{PATTERNS, Pattern};
use crate::model::brief::reader::did_you_mean;
use crate::model::brief::schema::with_directive;
use crate::model::brief::{Edit, Trigger, rewrite};
use crate::model::templates;

/// Create a brief to edit by hand
#[derive(Debug, clap::Args)]
pub struct Args {
    /// File to create, usually NAME.brief.toml.
    pub file: PathBuf,

    /// Your parts, as in "web -> orders -> postgres"; or topics for a working example: regions, shards, queue, cache,
    /// overload, lock, saga, rollout; or one flow template, such as seat, idempotency-key or outbox-inbox.
    #[arg(value_name = "WORDS", conflicts_with = "preset")]
    words: Vec<String>,

    /// Use the design of a published system; `dsbench presets` lists them.
    #[arg(long, value_name = "NAME", add = complete::presets())]
    pub preset: Option<String>,

    /// Reason for the brief, such as early_design or retry_storm.
    #[arg(long, value_name = "TRIGGER", add = complete::triggers())]
    pub trigger: Option<String>,

    /// Overwrite an existing file.
    #[arg(long)]
    pub force: bool,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let mut edits = Vec::new();
    let mut remarks = Vec::new();
    let (title, words) = (title(args.file.file_name()), args.words.join(" "));
    let text = match &args.preset {
        Some(name) => &with_directive(templates::preset(name).ok_or_else(|| unknown(name))?.text),
        None if words.contains(['>', '→', ':']) => {
            let text;
            (text, remarks) = brief_with_parts(&title, &words).map_err(Failure::new)?;
            &example::below(&text)
        }
        None => &written(&title, &words)?,
    };
    if let Some(word) = &args.trigger {
        let trigger = Trigger::from_str(word).map_err(|_| not_a_trigger(word))?;
        edits.push(Edit::set("brief.trigger", trigger.word()));
    }
    let text = rewrite(text, &edits).map_err(Failure::new)?;
    let schema = create(&args.file, &text, args.force, context)?;
    let schema = schema.as_deref().map(shown);
    if args.json {
        context.out.json(&report::new::report(&shown(&args.file), args.preset.as_deref(), schema.as_deref()))?;
        return Ok(Verdict::Yes);
    }
    writeln!(context.out, "wrote {}", shown(&args.file))?;
    if let Some(path) = schema {
        writeln!(context.out, "wrote {path}, which lets editors complete and check briefs")?;
    }
    for remark in remarks {
        writeln!(context.out, "{remark}")?;
    }
    Ok(Verdict::Yes)
}

/// The text for the topics or the flow template behind the file.
fn written(title: &str, words: &str) -> Result<String, Failure> {
    if let Some(pattern) = Pattern::named(&words.replace(' ', "-")) {
        return Ok(with_directive(&pattern.brief(title)));
    }
    let topics: Vec<&str> = words.split([' ', ',']).filter(|word| !word.is_empty()).collect_vec();
    if topics.is_empty() {
        return Ok(example::below(&skeleton(Trigger::EarlyDesign.word(), title)));
    }
    example::about(title, &topics).map(|text| with_directive(&text)).map_err(|word| {
        let patterns: Vec<&str> = PATTERNS.iter().map(|pattern| pattern.name).collect_vec();
        Failure::new(format_args!(
            "found \"{word}\", expected one of {}; or a flow template by itself: {}",
            example::topics().join(", "),
            patterns.join(", ")
        ))
        .hint("or name your parts, in quotes: \"web -> orders -> postgres\"")
    })
}

fn not_a_trigger(word: &str) -> Failure {
    let words = Trigger::ALL.iter().map(|t| t.word());
    let failure = Failure::new(format_args!(
        "--trigger: found \"{word}\", expected one of {}",
        words.clone().collect_vec().join(", ")
    ));
    match did_you_mean(word, words) {
        Some(hint) => failure.hint(hint),
        None => failure,
    }
}
