//! The subject of a sentence, so that entities with the same behaviour can share one.

use crate::documents::decision::prose::codes;
use crate::model::brief::Id;
use crate::model::system::facts::DatasetView;
use crate::text::agree;

/// The names of one or more entities.
#[derive(Debug, Clone)]
pub struct Subject {
    pub text: String,
    entities: usize,
}

impl Subject {
    pub fn new<T: AsRef<str>>(ids: &[T]) -> Self {
        Self { text: codes(ids), entities: ids.len() }
    }

    /// The subject with the form of the verb that agrees with it.
    pub fn verb(&self, one: &str, many: &str) -> String {
        format!("{} {}", self.text, self.pick(one, many))
    }

    /// The word for one entity or for several.
    pub fn pick<'w>(&self, one: &'w str, many: &'w str) -> &'w str {
        agree(self.entities, one, many)
    }
}

/// The sentences about some datasets, each once for all datasets that it is true of.
pub fn shared(data: &[DatasetView<'_>], words: impl Fn(&DatasetView<'_>, &Subject) -> String) -> Vec<String> {
    let unnamed = Subject { text: String::new(), entities: 1 };
    let mut groups: Vec<(String, Vec<usize>)> = Vec::new();
    for (i, d) in data.iter().enumerate() {
        let text = words(d, &unnamed);
        match groups.iter_mut().find(|(same, _)| *same == text) {
            _ if text.is_empty() => {}
            Some((_, all)) => all.push(i),
            None => groups.push((text, vec![i])),
        }
    }
    let told = |(_, all): &(String, Vec<usize>)| {
        let ids: Vec<&Id> = all.iter().map(|i| data[*i].id).collect();
        words(&data[all[0]], &Subject::new(&ids))
    };
    groups.iter().map(told).collect()
}
