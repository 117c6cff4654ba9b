//! The keep-alive of the HTTP server that a container starts.

use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::Own;
use crate::sources::import::source::Source;
use crate::sources::import::units::{number, span};

struct Server {
    product: &'static str,
    /// The words of the command that start it.
    command: &'static [&'static str],
    flag: &'static str,
    /// The unit of the flag and the default, in ms.
    unit: f64,
    default: f64,
    /// Whether the code or a file in the image can replace the default.
    is_in_code: bool,
}

const SERVERS: [Server; 4] = [
    Server {
        product: "gunicorn",
        command: &["gunicorn"],
        flag: "--keep-alive",
        unit: 1000.0,
        default: 2000.0,
        is_in_code: true,
    },
    Server {
        product: "uvicorn",
        command: &["uvicorn"],
        flag: "--timeout-keep-alive",
        unit: 1000.0,
        default: 5000.0,
        is_in_code: false,
    },
    Server {
        product: "Next.js",
        command: &["next", "start"],
        flag: "--keepAliveTimeout",
        unit: 1.0,
        default: 5000.0,
        is_in_code: false,
    },
    Server {
        product: "Node.js",
        command: &["node"],
        flag: "--keepAliveTimeout",
        unit: 1.0,
        default: 5000.0,
        is_in_code: true,
    },
];

/// None where a variable or a file of settings may state it.
pub(super) fn keep_alive(container: Node<'_>) -> Option<Own> {
    let parts: Vec<Node<'_>> = container.list("command").chain(container.list("args")).collect_vec();
    let words: Vec<&str> =
        parts.iter().filter_map(|part| part.text()).flat_map(|text| text.split([' ', '=', '\n'])).collect_vec();
    let position = |command: &[&str]| {
        words
            .windows(command.len())
            .position(|some| some[0].rsplit('/').next() == Some(command[0]) && some[1..] == command[1..])
    };
    let (server, start) = SERVERS.iter().find_map(|server| Some((server, position(server.command)?)))?;
    let after = |flags: &[&str]| words[start..].windows(2).find(|pair| flags.contains(&pair[0])).map(|pair| pair[1]);
    // The sync worker of gunicorn closes each connection after its response, and says so.
    let is_sync = after(&["-k", "--worker-class"]).is_none_or(|class| class == "sync")
        && after(&["--threads"]).is_none_or(|n| n == "1");
    if server.product == "gunicorn" && is_sync {
        return None;
    }
    let (ms, source) = if let Some(stated) = after(&[server.flag]) {
        let at = parts.iter().position(|part| part.text().is_some_and(|text| text.contains(server.flag)))?;
        let part = if parts[at].text() == Some(server.flag) { parts.get(at + 1)? } else { &parts[at] };
        (number(stated)? * server.unit, Source::at(part.place()))
    } else {
        let may_state = |name: &str| ["ICORN_", "KEEP_ALIVE", "KEEPALIVE"].iter().any(|part| name.contains(part));
        let by_variable = container.list("env").filter_map(|one| one.text_at("name")).any(may_state);
        if by_variable || after(&["-c", "--config"]).is_some() {
            return None;
        }
        (server.default, Source::Default { product: server.product, because: parts[0].place() })
    };
    let confidence =
        if server.is_in_code && matches!(source, Source::Default { .. }) { Confidence::Med } else { Confidence::High };
    Some(Own { field: "keep_alive", value: span(ms).into(), source, confidence })
}
