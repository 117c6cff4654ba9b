//! Files that other tools run, generated from a brief without side effects and deterministic to the byte.
//!
//! Each kind is one [`Kind`] in [`KINDS`]. A file is written whole or not at all: an input that it lacks becomes a
//! [`Missing`] with its question.

mod adr;
mod alerts;
mod chaos;
mod entry;
mod load_test;
pub(crate) mod stamp;
mod syntax;

use std::collections::BTreeSet;
use std::fmt::Display;

use crate::collect::CollectVec;
use crate::documents::export::Link;
use crate::evaluation::numbers::checks::live::with_figures;
use crate::model::system::System;

/// A kind of generated files.
#[derive(Debug)]
pub(crate) struct Kind {
    /// Its name on the command line, and its folder.
    pub name: &'static str,
    /// The files as a noun: "alert rules".
    pub title: &'static str,
    /// One line for the help.
    pub about: &'static str,
    /// The topic of the document that links to the files.
    pub topic: &'static str,
    /// The command that uses the files, with `{dir}` for their folder and `{file}` for the first; may be empty.
    pub command: &'static str,
    write: fn(&Input<'_>, &mut Output),
}

/// All kinds, in the order of the help.
pub(crate) static KINDS: [&Kind; 4] = [&alerts::KIND, &load_test::KIND, &chaos::KIND, &adr::KIND];

/// The kind of that name.
pub(crate) fn kind(name: &str) -> Option<&'static Kind> {
    KINDS.into_iter().find(|kind| kind.name == name)
}

impl Kind {
    /// The files of this kind, each with its stamp.
    pub(crate) fn generate(&self, input: &Input<'_>) -> Output {
        let mut out = Output::default();
        with_figures(input.system, |system| (self.write)(&Input { system, ..*input }, &mut out));
        for file in &mut out.files {
            file.text = stamp::add(&file.name, &file.text, self.name, input.source);
        }
        out
    }

    /// Its usual folder within the export folder, for the brief of this name.
    pub(crate) fn folder(&self, name: &str) -> String {
        format!("{name}/{}", self.name)
    }
}

/// The links of the document to generated files, which are given by their kind and their path from the document.
pub(crate) fn links(files: &[(String, String)]) -> Vec<Link> {
    let link = |kind: &Kind| {
        let paths: BTreeSet<&String> = files.iter().filter(|(of, _)| of == kind.name).map(|(_, path)| path).collect();
        Link { topic: kind.topic, title: kind.title, paths: paths.into_iter().cloned().collect_vec() }
    };
    KINDS.into_iter().map(link).filter(|link| !link.paths.is_empty()).collect_vec()
}

/// A brief and the place of its files.
pub(crate) struct Input<'a> {
    pub system: &'a System<'a>,
    /// The name of the brief without its extensions, as in the name of its document.
    pub name: &'a str,
    /// The path of the brief for the stamp.
    pub source: &'a str,
    /// The names of the files that the folder holds already.
    pub existing: &'a [String],
}

/// The result for one kind.
#[derive(Debug, Default)]
pub(crate) struct Output {
    pub files: Vec<File>,
    pub missing: Vec<Missing>,
    /// Limits of the files and reasons for omissions, each in whole sentences.
    pub notes: Vec<String>,
}

#[derive(Debug)]
pub(crate) struct File {
    /// Its name within the folder.
    pub name: String,
    /// Its content in one line.
    pub about: String,
    pub text: String,
}

/// An input that is not stated, or whose value cannot be used.
#[derive(Debug, serde::Serialize)]
pub(crate) struct Missing {
    pub field: String,
    /// The fault of the stated value; `None` if no value is stated.
    pub problem: Option<String>,
    pub question: String,
    /// A possible value, in TOML.
    pub example: String,
}

impl Missing {
    /// The field with its fault, the question, and a possible answer as a line of the brief.
    pub(crate) fn lines(&self) -> [String; 3] {
        let problem = self.problem.as_ref().map(|problem| format!(" cannot be used: {problem}")).unwrap_or_default();
        let key = self.field.rsplit('.').next().filter(|key| !key.ends_with(']'));
        let key = key.map(|key| format!("{key} = ")).unwrap_or_default();
        [format!("{}{problem}", self.field), self.question.clone(), format!("For example: {key}{}", self.example)]
    }
}

/// The question for a field, with a possible answer in TOML.
struct Question {
    field: String,
    text: String,
    example: String,
}

impl Question {
    fn new(field: impl Display, text: impl Display, example: impl Display) -> Self {
        Self { field: field.to_string(), text: text.to_string(), example: example.to_string() }
    }
}

impl Output {
    fn file(&mut self, name: String, about: String, text: String) {
        self.files.push(File { name, about, text });
    }

    fn note(&mut self, note: impl Display) {
        let note = note.to_string();
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    fn ask(&mut self, question: Question, problem: Option<String>) {
        let Question { field, text, example } = question;
        if !self.missing.iter().any(|known| known.field == field && known.question == text) {
            self.missing.push(Missing { field, problem, question: text, example });
        }
    }

    /// The value, or else the question is recorded.
    fn need<T>(&mut self, value: Option<T>, question: Question) -> Option<T> {
        if value.is_none() {
            self.ask(question, None);
        }
        value
    }

    /// A stated text in its parsed form, or else the question is recorded with the fault of the text.
    fn parsed<T>(
        &mut self,
        text: Option<&str>,
        parse: impl FnOnce(&str) -> Result<T, String>,
        question: Question,
    ) -> Option<T> {
        match text.map(parse).transpose() {
            Ok(value) => self.need(value, question),
            Err(problem) => {
                self.ask(question, Some(problem));
                None
            }
        }
    }

    /// `stem`, with a number if a file of that name and extension exists already.
    fn unused(&self, stem: &str, extension: &str) -> String {
        let taken = |stem: &str| self.files.iter().any(|file| file.name == format!("{stem}.{extension}"));
        let (mut name, mut number) = (stem.to_owned(), 1);
        while taken(&name) {
            number += 1;
            name = format!("{stem}-{number}");
        }
        name
    }
}
