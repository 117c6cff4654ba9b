//! The server for agents on its streams, without a client library: messages that no such library would send.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use serde_json::{Value, json};

use crate::cli_support::Sandbox;

/// The reply to a request for a tool, whose arguments are given as JSON text.
pub fn reply(folder: &Sandbox, tool: &str, arguments: &str) -> Value {
    let mut server = folder.command(&["mcp"]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let client = json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": { "name": "test", "version": "1" } });
    let mut input = server.stdin.take().unwrap();
    writeln!(input, "{}", json!({ "jsonrpc": "2.0", "id": 1, "method": "initialize", "params": client })).unwrap();
    writeln!(input, r#"{{"jsonrpc":"2.0","method":"notifications/initialized"}}"#).unwrap();
    let call = format!(r#"{{"name":"{tool}","arguments":{arguments}}}"#);
    writeln!(input, r#"{{"jsonrpc":"2.0","id":2,"method":"tools/call","params":{call}}}"#).unwrap();
    drop(input);
    let lines = BufReader::new(server.stdout.take().unwrap()).lines();
    let replies: Vec<Value> = lines.map(|line| serde_json::from_str(&line.unwrap()).unwrap()).collect();
    server.wait().unwrap();
    replies.into_iter().find(|reply| reply["id"] == 2).expect("a reply")
}

#[test]
fn a_request_with_a_value_that_cannot_be_read_gets_an_error() {
    let deep = format!(r#"{{"name":{}{}}}"#, "[".repeat(200), "]".repeat(200));
    for arguments in [r#"{"name":"a\ud83d"}"#, r#"{"offset":1e999}"#, &deep] {
        assert_eq!(reply(&Sandbox::new(), "explain", arguments)["error"]["code"], -32700, "{arguments}");
    }
}

#[test]
fn a_result_names_both_readings_of_an_ambiguous_value() {
    let folder = Sandbox::new();
    folder.write("a.brief.toml", "schema = 1\n[dataset.orders]\nsize = \"1.500 TB\"\n");
    let reply = reply(&folder, "check", r#"{"brief":"a.brief.toml"}"#);
    let warning = reply["result"]["structuredContent"]["ambiguous_values"][0].as_str().unwrap();
    assert!(warning.contains("\"1.5 TB\"") && warning.contains("\"1500 TB\""), "{warning}");
}
