//! Edits that give an effect or a message its key.

use super::{Cost, Rewrite, Site, insertion, replacement};
use crate::design::{Claim, identifier};
use crate::syntax::{Form, Piece};

impl Site<'_> {
    /// Whether an argument names a thing. An amount would pass as a key in a small search, and drop real requests.
    fn identifies(&self, (name, value): &(Piece, Piece)) -> bool {
        let name = name.name();
        let mut keys = self.design.invariants.iter().filter_map(|own| {
            own.condition.split_once(if own.claim == Claim::Once { "(" } else { "group by" })?.1.split(')').next()
        });
        let is_id = name.rsplit('_').next().is_some_and(|last| ["id", "uuid", "number", "ref"].contains(&last));
        !value.text.contains("uuid(") && (is_id || keys.any(|list| list.split([',', ' ']).any(|word| word == name)))
    }
}

pub(super) fn idempotency_key(site: &Site<'_>) -> Option<Rewrite> {
    let request = site.item.request()?;
    let Form::Named { arguments, .. } = &request.form else { return None };
    site.design
        .services
        .iter()
        .find(|service| service.is_external && identifier(&service.name) == request.part.name())?;
    let identifying = arguments.iter().filter(|one| site.identifies(one));
    let (names, ids): (Vec<String>, Vec<String>) =
        identifying.map(|(name, value)| (name.name(), value.on_one_line())).unzip();
    let key = Some(ids.join(" || ':' || ")).filter(|key| !key.is_empty())?;
    let splice = match arguments.iter().find(|(name, _)| name.name() == "key") {
        Some((name, value)) => (name.at.offset..value.end(), format!("key = {key}")),
        None => insertion(arguments.last()?.1.end(), format!(", key = {key}")),
    };
    // A value can be an example, such as 7, which would give all real requests one key.
    let names = names.join(" and ");
    let words = format!("send {names} as the idempotency key, if {} takes one", request.part.text);
    Some(site.rewrite(Cost::Key, words, vec![splice]))
}

/// The first field of a message is its key.
pub(super) fn message_key(site: &Site<'_>) -> Option<Rewrite> {
    let request = site.item.request()?;
    let Form::Named { name: message, arguments } = &request.form else { return None };
    site.design.queues.iter().find(|queue| identifier(&queue.name) == request.part.name())?;
    let place = arguments.iter().skip(1).position(|one| site.identifies(one))? + 1;
    let written = request.text.behind(&message.text)?.list()?;
    let (first, key) = (&written[0], &written[place]);
    let words = format!("partition {} by {}", message.text, arguments[place].0.text);
    Some(site.rewrite(Cost::Key, words, vec![replacement(first, &key.text), replacement(key, &first.text)]))
}
