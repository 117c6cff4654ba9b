//! Few answers, as a hurried user gives them: the document names the main risk and invents nothing.

use super::keys::{NEW, assert_documents, session};

#[test]
fn a_rare_call_to_a_store_is_asked_whether_it_writes() {
    for (store, access, load) in [
        ("mysql", "writes", "(100 writes x 3) / 3 nodes"),
        ("postgres", "read only", "100 reads"),
        ("mongodb", "both", "90 reads + 10 writes"),
    ] {
        let script = format!(
            "Which parts = api -> etcd, {store}\nat the peak = 1000/s\nwrite = 10%\ndoes {store} keep = 3\nof {store} handle = 5000/s
             call {store} for one = 10%\nor write to it = {access}"
        );
        assert_documents(&session(NEW, &script), &[&format!("| {load} |")]);
    }
}

#[test]
fn a_provider_that_every_request_may_call_is_a_risk_to_the_threads() {
    for (provider, timeout) in [("twilio", "10s"), ("stripe", "80s"), ("sendgrid", "2s")] {
        let script = format!(
            "Which parts = api -> mysql, {provider}\nat the peak = 120/s\ninstances of api = 4\nof api work = 10
             one attempt at {provider} = {timeout}\ntry a call to {provider} = 3"
        );
        let risk = format!("**If `{provider}` hangs, requests find no free thread.**");
        assert_documents(&session(NEW, &script), &[&risk, &format!("Is a repeated call to `{provider}` harmless")]);
    }
}

#[test]
fn a_sender_with_counted_threads_is_asked_how_long_it_waits_for_its_broker() {
    for broker in ["sqs", "kafka", "rabbitmq"] {
        let script = format!(
            "Which parts = api -> {broker} -> worker\nat the peak = 100/s\ninstances of api = 4\nof api work = 10
             one attempt at {broker} = 2s\ntry a call to {broker} = 3"
        );
        assert_documents(&session(NEW, &script), &[&format!("| `api` → `{broker}` | 100/s | 2 s | 3 |")]);
    }
}
