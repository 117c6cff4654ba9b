//! The clients that `clink` ships, each with a read-only command that takes a prompt on standard input. The user's
//! configuration can replace a command.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Client {
    /// The name that `clink` knows it by.
    pub name: &'static str,
    /// Program and arguments, read-only; the prompt goes to its standard input. It runs in the folder of the package.
    pub command: &'static [&'static str],
    /// Name and content of a file that the command reads; it is part of the package.
    pub file: Option<(&'static str, &'static str)>,
}

/// Every client, the default first. The flags follow their documentation of December 2026:
///
/// - `claude`: agents have left plan mode by themselves, so only read tools are enabled, and no MCP server of the user.
/// - `codex`: `exec` never prompts, and its sandbox forbids writes; `-` is standard input.
/// - `gemini`: without a terminal it can enter plan mode and leave it in yolo mode, so a policy denies both and the
///   write tools. Without `--skip-trust`, the run ends immediately in an untrusted folder.
pub static CLIENTS: [Client; 3] = [
    Client {
        name: "claude",
        command: &[
            "claude",
            "-p",
            "--permission-mode",
            "plan",
            "--tools",
            "Read,Grep,Glob",
            "--strict-mcp-config",
            "--output-format",
            "json",
        ],
        file: None,
    },
    Client {
        name: "codex",
        command: &["codex", "exec", "--sandbox", "read-only", "--skip-git-repo-check", "-"],
        file: None,
    },
    Client {
        name: "gemini",
        command: &[
            "gemini",
            "--approval-mode",
            "default",
            "--policy",
            "gemini-policy.toml",
            "--skip-trust",
            "--output-format",
            "json",
        ],
        file: Some(("gemini-policy.toml", include_str!("../../../../templates/handoff/gemini-policy.toml"))),
    },
];

pub fn client(name: &str) -> Option<&'static Client> {
    CLIENTS.iter().find(|c| c.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// No client may skip approvals or start in a mode that it can leave by itself.
    #[test]
    fn no_client_may_write() {
        for client in &CLIENTS {
            let line = client.command.join(" ");
            for loose in [
                "yolo",
                "bypass",
                "danger",
                "skip-permissions",
                "auto_edit",
                "acceptEdits",
                "full-auto",
                "workspace-write",
            ] {
                assert!(!line.contains(loose), "{line}");
            }
            let held = match client.name {
                "claude" => line.contains("plan --tools Read,Grep,Glob --strict-mcp-config"),
                "codex" => line.contains("--sandbox read-only"),
                "gemini" => client.file.is_some_and(|(name, policy)| {
                    line.contains(&format!("--approval-mode default --policy {name}")) && denies(policy)
                }),
                other => panic!("what holds {other} back is not known"),
            };
            assert!(held, "{line}");
        }
    }

    /// A policy that denies the tools that write and those that change the mode, above every rule of the client.
    fn denies(policy: &str) -> bool {
        let policy: toml::Table = policy.parse().expect("the policy is TOML");
        let rule = &policy["rule"][0];
        let denied = rule["toolName"].as_array().expect("a list of tools");
        rule["decision"].as_str() == Some("deny")
            && rule["priority"].as_integer() == Some(999)
            && ["enter_plan_mode", "exit_plan_mode", "write_file", "replace", "run_shell_command"]
                .iter()
                .all(|tool| denied.iter().any(|d| d.as_str() == Some(tool)))
    }
}
