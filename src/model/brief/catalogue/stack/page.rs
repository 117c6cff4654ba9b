//! The record of a component as a page, and the facts about one setting, for `explain`.

use std::fmt::Write;

use super::record::{Component, ComponentKind, Fact};
use crate::text::join;

impl Component {
    pub fn page(&self) -> String {
        let names = join(self.names.iter().map(|name| format!("`{name}`")), "or");
        let role = match self.kind {
            ComponentKind::Framework => "A framework or runtime",
            ComponentKind::Server => "A server",
            ComponentKind::Platform => "A platform",
            ComponentKind::Proxy => "A proxy",
            ComponentKind::Jobs => "A job runner",
            ComponentKind::Broker => "The queues of a broker",
            ComponentKind::Client => "A client library",
            ComponentKind::Provider => "The library for calls to a provider",
        };
        let mut text = format!("# {} ({})\n\n{role}.", self.title, self.version);
        if self.kind != ComponentKind::Broker {
            let _ = write!(text, " In `built_with` of a service: {names}.");
        }
        if !self.uses.is_empty() {
            let used = join(self.uses.iter().map(|name| format!("`{name}`")), "and");
            let _ = write!(text, " Unless the service names others, it is taken to use {used}.");
        }
        text.push('\n');
        for fact in &self.facts {
            let _ = write!(text, "\n{}", item(fact, fact.version.as_deref().unwrap_or_default()));
        }
        for caveat in &self.caveats {
            let _ = write!(text, "\n- The table of failures holds only if {}.", caveat.only_if);
            let _ = write!(text, "\n  - Source: {}", caveat.source);
        }
        text
    }
}

/// `subject` may be empty.
fn item(fact: &Fact, subject: &str) -> String {
    let subject = if subject.is_empty() { String::new() } else { format!("**{subject}.** ") };
    let mut text = format!("- {subject}{}", fact.says);
    if let Some(setting) = &fact.setting {
        let _ = write!(text, "\n  - Setting: `{setting}`");
    }
    let _ = match &fact.run {
        Some(release) => write!(text, "\n  - Source: {}; tested with {release}", fact.source),
        None => write!(text, "\n  - Source: {}; read there, not tested", fact.source),
    };
    text
}

/// The facts of all components about a setting of this name, in any case; empty if there are none.
pub(crate) fn settings_named(name: &str) -> String {
    let wanted = super::bare(name);
    let mut items = Vec::new();
    for own in Component::all() {
        for fact in &own.facts {
            let Some(setting) = &fact.setting else { continue };
            let last = setting.rsplit('.').next().unwrap_or(setting);
            if [setting.as_str(), last].iter().any(|known| super::bare(known) == wanted) {
                items.push(item(fact, &format!("{} ({})", own.title, fact.version.as_ref().unwrap_or(&own.version))));
            }
        }
    }
    items.join("\n")
}
