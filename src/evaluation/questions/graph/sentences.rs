//! Calls in words: "web calls api, which writes to postgres" means `web -> api -> postgres`.

use crate::collect::CollectVec;

const VERBS: [&str; 9] = ["calls", "feeds", "invokes", "publishes", "queries", "reads", "talks", "uses", "writes"];
/// Words between a verb and its object.
const PREPOSITIONS: [&str; 4] = ["from", "into", "to", "with"];
const FILLERS: [&str; 4] = ["that", "the", "then", "which"];

/// A text with arrows for its verbs. Paths that have an arrow stay as they are, so a name there can contain any word.
pub(super) fn as_arrows(text: &str) -> String {
    let path = |path: &str| {
        if path.contains(['>', '→', '⇒']) || !path.split_whitespace().skip(1).any(|word| among(&VERBS, word)) {
            return path.to_owned();
        }
        path.split(". ").map(sentence).collect_vec().join(";")
    };
    text.split([';', '\n', '\r']).map(path).collect_vec().join(";")
}

fn among(words: &[&str], word: &str) -> bool {
    words.iter().any(|known| known.eq_ignore_ascii_case(word))
}

fn sentence(text: &str) -> String {
    let mut out: Vec<&str> = Vec::new();
    let mut words = text.trim_end().trim_end_matches('.').split_whitespace().peekable();
    while let Some(word) = words.next() {
        if among(&VERBS, word) && !out.is_empty() {
            words.next_if(|next| among(&PREPOSITIONS, next));
            // After "and", a verb has the subject of the verb before it.
            if out.last().is_none_or(|last| !last.eq_ignore_ascii_case("and")) {
                out.push(">");
            }
        } else if !among(&FILLERS, word) {
            out.push(word);
        }
    }
    out.join(" ")
}
