//! Cuts a stream of JSON into the elements of its list of traces, so that a file of any size needs little memory, and
//! the elements before a cut stay usable.

use std::io::{self, BufRead};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Element {
    /// Of OTLP: the spans of one process.
    Resource,
    /// Of Jaeger.
    Trace,
    /// Of Zipkin.
    Span,
}

#[derive(Debug, Default)]
pub(super) struct Ends {
    pub is_cut_off: bool,
    /// Lines of a file with one document in each that end too early.
    pub broken_lines: usize,
}

/// A line of an element that is longer than this is a whole document, and not the start of an indented one.
const COMPACT: usize = 200;

#[derive(Default)]
struct Splitter {
    /// The open objects and lists around the element, each with what it holds.
    outer: Vec<Option<Element>>,
    /// The start of the last string outside an element.
    key: Vec<u8>,
    /// The element that is being read, with its first line.
    open: Option<(Element, u32)>,
    /// Its part from earlier chunks.
    held: Vec<u8>,
    depth: usize,
    is_in_string: bool,
    is_escaped: bool,
    line: u32,
    /// The last line on which a document of OTLP began.
    document_line: u32,
    /// Whether an element has ended on this line, and no comma has followed.
    has_ended: bool,
    broken_lines: usize,
}

impl Splitter {
    /// Goes on in an element until its end or that of the line. Returns the bytes that were used.
    fn inside(&mut self, bytes: &[u8]) -> usize {
        let mut at = usize::from(std::mem::take(&mut self.is_escaped));
        while at < bytes.len() {
            if self.is_in_string {
                let Some(found) = memchr::memchr3(b'"', b'\\', b'\n', &bytes[at..]) else { break };
                at += found + 1;
                match bytes[at - 1] {
                    b'"' => self.is_in_string = false,
                    b'\\' => (self.is_escaped, at) = (at == bytes.len(), at + 1),
                    _ => return at,
                }
                continue;
            }
            at += 1;
            match bytes[at - 1] {
                b'"' => self.is_in_string = true,
                b'{' => self.depth += 1,
                b'}' if self.depth == 1 => {
                    self.depth = 0;
                    return at;
                }
                b'}' => self.depth -= 1,
                b'\n' => return at,
                _ => {}
            }
        }
        bytes.len()
    }

    /// Gives up the document of the line that has just ended.
    fn restart(&mut self) {
        *self = Self { line: self.line, broken_lines: self.broken_lines + 1, ..Self::default() };
    }

    fn outside(&mut self, byte: u8) {
        match byte {
            b'\n' => {
                let is_broken = std::mem::take(&mut self.has_ended) && self.document_line == self.line;
                (self.line, self.is_in_string) = (self.line.saturating_add(1), false);
                if is_broken && !self.outer.is_empty() {
                    self.restart();
                }
            }
            _ if std::mem::take(&mut self.is_escaped) => {}
            b'\\' => self.is_escaped = self.is_in_string,
            b'"' if self.is_in_string => {
                self.is_in_string = false;
                self.document_line = if self.key == b"resourceSpans" { self.line } else { self.document_line };
            }
            _ if self.is_in_string => self.key.extend((self.key.len() < 16).then_some(byte)),
            b'"' => (self.is_in_string, self.key) = (true, Vec::new()),
            b'{' => match self.outer.last().copied().flatten() {
                Some(element) => (self.open, self.depth) = (Some((element, self.line)), 1),
                None => self.outer.push(None),
            },
            b'[' => self.outer.push(match (self.outer.last(), &self.key[..]) {
                // A search of Zipkin returns a list of lists.
                (None | Some(Some(Element::Span)), _) => Some(Element::Span),
                (_, b"resourceSpans" | b"batches") => Some(Element::Resource),
                (_, b"data") => Some(Element::Trace),
                _ => None,
            }),
            b'}' | b']' => _ = self.outer.pop(),
            b',' => self.has_ended = false,
            _ => {}
        }
    }

    fn chunk(&mut self, bytes: &[u8], each: &mut impl FnMut(Element, &[u8], u32)) {
        let (mut at, mut from) = (0, 0);
        while at < bytes.len() {
            let Some((element, line)) = self.open else {
                self.outside(bytes[at]);
                (from, at) = (at, at + 1);
                continue;
            };
            at += self.inside(&bytes[at..]);
            self.has_ended = self.depth == 0;
            if self.depth == 0 && self.held.is_empty() {
                each(element, &bytes[from..at], line);
                self.open = None;
            } else if self.depth == 0 {
                self.held.extend(&bytes[from..at]);
                each(element, &self.held, line);
                self.held.clear();
                self.open = None;
            } else if bytes[at - 1] == b'\n' {
                let is_whole =
                    element == Element::Resource && line == self.line && self.held.len() + at - from > COMPACT;
                self.line = self.line.saturating_add(1);
                if is_whole || self.is_in_string {
                    self.restart();
                }
            }
        }
        if self.open.is_some() {
            self.held.extend(&bytes[from..]);
        }
    }
}

/// Calls `each` with the text and the first line of every complete element.
pub(super) fn elements(mut reader: impl BufRead, mut each: impl FnMut(Element, &[u8], u32)) -> io::Result<Ends> {
    let mut splitter = Splitter { line: 1, ..Splitter::default() };
    loop {
        let bytes = reader.fill_buf()?;
        if bytes.is_empty() {
            return Ok(Ends { is_cut_off: !splitter.outer.is_empty(), broken_lines: splitter.broken_lines });
        }
        splitter.chunk(bytes, &mut each);
        let used = bytes.len();
        reader.consume(used);
    }
}
