//! The messages of the client on their way to the protocol library, which drops those that it cannot parse. A client
//! would wait for their replies forever.

use serde::Deserialize;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};

/// The method that replaces a request that cannot be parsed; its parameter `reason` says why.
pub(super) const UNREADABLE: &str = "dsbench/unreadable";

/// Copies lines until one side is closed. A line of more than `most` bytes passes in parts, unchanged.
pub(super) async fn forward(from: impl AsyncRead + Unpin, mut to: impl AsyncWrite + Unpin, most: usize) {
    let (mut from, mut line, mut is_start) = (BufReader::new(from), Vec::new(), true);
    while let Ok(1..) = (&mut from).take(most as u64).read_until(b'\n', &mut line).await {
        let is_end = line.ends_with(b"\n");
        let replaced = if is_start && is_end { replacement(&line) } else { None };
        if to.write_all(replaced.as_ref().map_or(&line[..], String::as_bytes)).await.is_err() {
            return;
        }
        is_start = is_end;
        line.clear();
    }
}

/// A request with the id of one whose values cannot be read, such as half of a surrogate pair.
fn replacement(line: &[u8]) -> Option<String> {
    /// Other keys are skipped without a check of their values.
    #[derive(Deserialize)]
    struct Request {
        id: Value,
        #[serde(rename = "method")]
        _method: serde::de::IgnoredAny,
    }
    let reason = serde_json::from_slice::<Value>(line).err()?.to_string();
    let Request { id, .. } = serde_json::from_str(&String::from_utf8_lossy(line)).ok()?;
    Some(format!("{}\n", json!({ "jsonrpc": "2.0", "id": id, "method": UNREADABLE, "params": { "reason": reason } })))
}
