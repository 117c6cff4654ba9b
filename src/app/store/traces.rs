//! Files of traces. They are read as a stream, so only the unpacked size of a compressed one has a limit.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

use super::error::{Error, shown};
use super::sources::{decode, is_within};
use crate::collect::CollectVec;
use crate::sources::traces::{Flow, HEAD, Traces, is_traces};

/// The bytes that are read at a time.
const CHUNK: usize = 1 << 20;

/// The most bytes that one compressed file may unpack to.
const UNPACKED: u64 = 2 << 30;

fn unpacked<'a>(file: impl Read + 'a) -> io::Result<io::Take<Box<dyn Read + 'a>>> {
    let mut file = BufReader::new(file);
    let (bytes, most): (Box<dyn Read>, _) = match file.fill_buf()? {
        [0x1f, 0x8b, ..] => (Box::new(flate2::bufread::MultiGzDecoder::new(file)), UNPACKED),
        _ => (Box::new(file), u64::MAX),
    };
    Ok(bytes.take(most))
}

/// The start of an ordinary file, unpacked.
fn head(path: &Path) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    // Opening a pipe blocks until it has a writer.
    unpacked(path.is_file().then(|| File::open(path).ok())??)
        .ok()?
        .take(2 * HEAD as u64)
        .read_to_end(&mut bytes)
        .ok()?;
    Some(bytes)
}

fn is_utf_16(head: &[u8]) -> bool {
    matches!(head, [0xff, 0xfe, ..] | [0xfe, 0xff, ..])
}

pub(super) fn has_traces(path: &Path) -> bool {
    head(path).is_some_and(|head| is_traces(&head))
}

/// Tells each piece that is read.
struct Counting<'a>(File, &'a mut dyn FnMut(usize));

impl Read for Counting<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer).inspect(|bytes| (self.1)(*bytes))
    }
}

/// Adds the spans of a file under a name. `on` gets the bytes of each piece.
pub(super) fn add(traces: &mut Traces, path: &Path, name: &str, on: &mut dyn FnMut(usize)) -> Result<(), Error> {
    let failed = |error| Error::io("read", path, error);
    if head(path).is_some_and(|head| is_utf_16(&head)) {
        let text =
            decode(fs::read(path).map_err(failed)?, false).map_err(|why| Error::Broken { path: path.into(), why })?;
        return traces.read(name.into(), text.as_bytes()).map_err(failed);
    }
    let (mut bytes, before) =
        (unpacked(Counting(File::open(path).map_err(failed)?, on)).map_err(failed)?, traces.len());
    traces.read(name.into(), BufReader::with_capacity(CHUNK, &mut bytes)).map_err(failed)?;
    if traces.len() == before {
        traces.leave_out(format!("{name}, which has no spans"));
    }
    if bytes.limit() == 0 { Err(Error::TooLarge { path: path.into(), limit: UNPACKED }) } else { Ok(()) }
}

/// The files of a path, which are itself or those of a folder that hold traces, and the other entries of that folder.
pub(super) fn files(path: &Path, border: Option<&Path>) -> Result<(Vec<PathBuf>, Vec<PathBuf>), Error> {
    let failed = |error| Error::io("read", path, error);
    if !fs::metadata(path).map_err(failed)?.is_dir() {
        return Ok((vec![path.to_owned()], Vec::new()));
    }
    let listed = fs::read_dir(path)
        .map_err(failed)?
        .flatten()
        .filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    let mut all: Vec<PathBuf> = listed.map(|entry| entry.path()).collect_vec();
    all.sort_unstable();
    Ok(all.into_iter().partition(|file| is_within(file, border) && has_traces(file)))
}

/// The traces in files and folders, without those outside `border`. `on` gets the share that has been read.
pub(crate) fn load(
    paths: &[PathBuf],
    border: Option<&Path>,
    baseline: Option<&Flow>,
    on: &dyn Fn(f64),
) -> Result<Flow, Error> {
    let (all, others): (Vec<_>, Vec<_>) = paths.iter().map(|path| files(path, border)).collect::<Result<_, _>>()?;
    let (all, others) = (all.concat(), others.concat());
    let total: u64 = all.iter().filter_map(|path| fs::metadata(path).ok()).map(|file| file.len()).sum();
    let (mut traces, mut done) = (Traces::default(), 0);
    for path in &all {
        if !path.is_file() {
            return Err(Error::NotAFile { path: path.clone(), what: "a pipe or a device" });
        }
        add(&mut traces, path, &shown(path), &mut |bytes| {
            done += bytes;
            on(done as f64 / total.max(1) as f64);
        })?;
    }
    let (folders, others): (Vec<_>, Vec<_>) = others.iter().partition(|path| path.is_dir());
    for (all, why) in [(others, "no known format of traces"), (folders, "give each folder by itself")] {
        if !all.is_empty() {
            traces.leave_out(format!("{} ({why})", crate::text::some_of(all.iter().map(|path| shown(path)), 4)));
        }
    }
    let (is_empty, flow) = (traces.is_empty(), Flow::after(traces, baseline));
    let Some(path) = paths.first().filter(|_| is_empty) else { return Ok(flow) };
    let why = match head(path).as_deref() {
        Some([0x28, 0xb5, 0x2f, 0xfd, ..]) => "it is compressed; unpack it first".to_owned(),
        _ if flow.is_cut_off() => "it is cut off before the end of its first record; export it again".to_owned(),
        _ => {
            "it has no spans as OTLP JSON, Jaeger JSON or Zipkin v2 JSON; export the traces in one of these".to_owned()
        }
    };
    Err(Error::Broken { path: path.clone(), why })
}
