//! The directives of nginx as a tree, with the files that they include.

use std::sync::Arc;

use crate::collect::CollectVec;
use crate::sources::import::doc::{DEPTH, Unreadable};
use crate::sources::import::source::Place;
use crate::sources::import::text::{below, folder_of};

#[derive(Debug, Clone)]
pub(super) struct Directive {
    pub name: String,
    pub args: Vec<String>,
    pub place: Place,
    pub inside: Vec<Directive>,
}

impl Directive {
    pub(super) fn first(&self) -> &str {
        self.args.first().map_or("", String::as_str)
    }
}

pub(super) fn parse(file: &Arc<str>, text: &str) -> Result<Vec<Directive>, Unreadable> {
    let (mut done, mut open) = (Vec::new(), Vec::<(Directive, Vec<Directive>)>::new());
    let (mut words, mut word, mut quote) = (Vec::<String>::new(), String::new(), None);
    let (mut line, mut first) = (1, 1);
    let mut letters = text.chars().peekable();
    while let Some(c) = letters.next() {
        line += u32::from(c == '\n');
        if let Some(q) = quote {
            match c {
                '\\' => word.extend(letters.next_if(|next| *next != '\n')),
                c if c == q => quote = None,
                c => word.push(c),
            }
            continue;
        }
        let braces = word.ends_with('$') && c == '{' || c == '}' && word.rfind("${") > word.rfind('}');
        let ends = matches!(c, '{' | '}' | ';') && !braces;
        if (ends || c.is_whitespace()) && !word.is_empty() {
            words.push(std::mem::take(&mut word));
        }
        match c {
            '"' | '\'' if word.is_empty() => quote = Some(c),
            '#' if word.is_empty() => while letters.next_if(|c| *c != '\n').is_some() {},
            _ if ends => {
                let mut args = std::mem::take(&mut words).into_iter();
                let (name, place) = (args.next().unwrap_or_default(), Place { file: file.clone(), line: first });
                let directive = Directive { name, args: args.collect_vec(), place, inside: Vec::new() };
                match c {
                    '{' if open.len() >= DEPTH => break,
                    '{' => open.push((directive, std::mem::take(&mut done))),
                    ';' => done.push(directive),
                    _ => {
                        let Some((block, before)) = open.pop() else { continue };
                        let inside = std::mem::replace(&mut done, before);
                        done.push(Directive { inside, ..block });
                    }
                }
            }
            c if c.is_whitespace() => {}
            c => {
                if words.is_empty() && word.is_empty() {
                    first = line;
                }
                word.push(c);
            }
        }
    }
    if quote.is_some() || !open.is_empty() {
        let reason = "the file ends within quotes or within a block".to_owned();
        return Err(Unreadable { line: first, column: 1, reason });
    }
    Ok(done)
}

/// The directives of each file.
pub(super) type Parsed = (Arc<str>, Vec<Directive>);

/// The limit on included files, because each may include all others.
const MOST_INCLUDES: usize = 500;

/// The files that an `include` of the main file means. The folders of a container differ from those of a repository, so
/// the longest end of the path that exists beside the main file counts.
fn included<'f>(pattern: &str, main: &str, files: &'f [Parsed]) -> Vec<&'f Parsed> {
    let fits = |path: &str, file: &str| {
        let file = file.trim_end_matches(".template").trim_end_matches(".tmpl");
        match path.split_once('*') {
            Some((start, end)) => {
                file.strip_prefix(start).is_some_and(|rest| rest.ends_with(end) && !rest.contains('/'))
            }
            None => file == path,
        }
    };
    let ends = std::iter::once(pattern).chain(pattern.match_indices('/').map(|(i, _)| &pattern[i + 1..]));
    let sites = ["conf.d/", "sites-enabled/"].iter().any(|folder| pattern.contains(folder));
    // The official image fills `conf.d` from `templates`, and Debian links `sites-enabled` to `sites-available`.
    let others = ["templates/*", "sites-available/*"].into_iter().filter(|_| sites);
    let matching = |end: &str| -> Vec<&Parsed> {
        let path = below(folder_of(main), end);
        let bare = end.starts_with('*') && end != pattern;
        let is_site = |directives: &[Directive]| {
            sites && directives.iter().any(|d| matches!(d.name.as_str(), "server" | "upstream"))
        };
        files.iter().filter(|(file, all)| &**file != main && fits(&path, file) && (!bare || is_site(all))).collect_vec()
    };
    ends.chain(others).map(matching).find(|all| !all.is_empty()).unwrap_or_default()
}

/// The directives with those of the included files in place. An `include` that remains was not found.
pub(super) fn expanded(
    all: &[Directive],
    main: &str,
    files: &[Parsed],
    used: &mut Vec<Arc<str>>,
    depth: usize,
) -> Vec<Directive> {
    let mut out = Vec::new();
    for directive in all {
        let follows = directive.name == "include" && depth < DEPTH && used.len() < MOST_INCLUDES;
        let found = if follows { included(directive.first(), main, files) } else { Vec::new() };
        if found.is_empty() {
            let inside = expanded(&directive.inside, main, files, used, depth + 1);
            let Directive { name, args, place, .. } = directive;
            out.push(Directive { name: name.clone(), args: args.clone(), place: place.clone(), inside });
        }
        for (file, directives) in found {
            used.push(file.clone());
            out.extend(expanded(directives, main, files, used, depth + DEPTH / 8));
        }
    }
    out
}
