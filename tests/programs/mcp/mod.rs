//! The server with the official Python client (`mcp` from PyPI), and the plugin with `agentskills` (`skills-ref`).
//!
//! Each test runs the function of its name in a Python file of this folder, in an empty project folder.

#![cfg(feature = "mcp")]

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

fn repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

fn succeeds(command: &mut Command) {
    let output = command.output().unwrap_or_else(|e| panic!("{command:?} does not start; see .ci/run: {e}"));
    let text = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&text));
}

fn python(module: &str, function: &str) {
    let dir = tempfile::tempdir().unwrap();
    let project = dir.path().join("project");
    std::fs::create_dir(&project).unwrap();
    succeeds(
        Command::new("python3")
            .args(["-B", "-c", &format!("import client, {module}; client.run({module}.{function})")])
            .current_dir(project)
            .env("PYTHONPATH", repository("tests/programs/mcp"))
            .env("DSBENCH", env!("CARGO_BIN_EXE_dsbench")),
    );
}

macro_rules! python_tests {
    ($($module:ident: $($function:ident),+;)+) => {
        $($(#[test]
        fn $function() {
            python(stringify!($module), stringify!($function));
        })+)+
    };
}

python_tests! {
    interview:
        a_design_without_elicitation_ends_in_a_document,
        a_design_with_elicitation_of_the_new_protocol_ends_in_a_document,
        a_design_with_elicitation_of_the_old_protocol_ends_in_a_document,
        a_declined_form_writes_nothing_and_an_invalid_answer_is_asked_again,
        values_that_an_agent_chose_are_noted_as_such;
    tools:
        tools_resources_and_prompts_are_listed_in_both_generations,
        reading_tools_agree_with_the_commands_and_change_no_file,
        the_edits_of_a_fix_resolve_its_finding,
        a_scan_leads_to_a_brief,
        the_fix_of_a_simulation_makes_the_system_recover,
        pages_are_short_and_hold_every_finding,
        an_incident_leads_to_a_cause_and_its_record,
        the_plugin_and_the_manual_match_the_tools;
    prose:
        the_example_of_the_skill_gives_a_text_that_stays_true,
        the_wrong_figures_of_an_rfc_are_reported,
        each_of_many_false_claims_has_its_place;
    bad_input:
        wrong_calls_are_error_results_and_the_server_goes_on,
        nothing_outside_the_folder_is_read_or_written,
        the_work_of_a_person_is_never_overwritten,
        concurrent_writers_lose_no_value,
        broken_and_oversized_messages_are_survived,
        a_cancelled_call_frees_its_worker,
        memory_does_not_grow_over_ten_thousand_calls;
}

#[test]
fn the_skill_is_valid() {
    succeeds(Command::new("agentskills").arg("validate").arg(repository("plugin/skills/architect")));
}

/// Claude Code offers an update only when the version changes.
#[test]
fn the_plugin_has_the_version_of_the_program() {
    let manifest = std::fs::read_to_string(repository("plugin/.claude-plugin/plugin.json")).unwrap();
    assert_eq!(serde_json::from_str::<Value>(&manifest).unwrap()["version"], env!("CARGO_PKG_VERSION"));
}
