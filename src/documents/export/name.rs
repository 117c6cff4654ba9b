//! Turns the name of a brief into a file name that is safe in shells, URLs and other file systems.

/// Bytes; leaves room for an extension in the 255 that file systems allow.
const LONGEST: usize = 120;

/// The name of the document that is exported from a brief: `Orders.brief.toml` gives `orders.md`.
pub fn document_name(brief: &str) -> String {
    let without = |name: &'_ str, end: &str| match name.len().checked_sub(end.len()) {
        Some(at) if name.get(at..).is_some_and(|tail| tail.eq_ignore_ascii_case(end)) => name[..at].to_owned(),
        _ => name.to_owned(),
    };
    format!("{}.md", slug(&without(&without(brief, ".toml"), ".brief")))
}

/// Keeps letters and digits of any script in lower case, with single hyphens between; `brief` if nothing is left.
fn slug(name: &str) -> String {
    let mut out = String::new();
    for c in name.chars().flat_map(char::to_lowercase) {
        let combining_mark = matches!(c, '\u{300}'..='\u{36f}');
        if c.is_alphanumeric() {
            if out.len() + c.len_utf8() > LONGEST {
                break;
            }
            out.push(c);
        } else if !combining_mark && !out.is_empty() && !out.ends_with('-') {
            out.push('-');
        }
    }
    out.truncate(out.trim_end_matches('-').len());
    if out.is_empty() { "brief".into() } else { out }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_become_file_names() {
        for (name, want) in [
            ("Orders & Payments v2", "orders-payments-v2"),
            ("../../etc/passwd", "etc-passwd"),
            ("  ", "brief"),
            ("..", "brief"),
            ("Größe", "größe"),
            ("a\u{1b}[31m\0b", "a-31m-b"),
            ("CON.", "con"),
        ] {
            assert_eq!(slug(name), want, "{name:?}");
        }
        assert!(slug(&"ß".repeat(500)).len() <= LONGEST);
    }
}
