//! Keywords of the file format in prose: without underscores, and with abbreviations spelled out.

use crate::model::brief::record::in_prose;

/// Abbreviations with their meaning. Both are printed, so that a reader can find the keyword in the file.
const SPELLED: [(&str, &str); 13] = [
    ("ryw", "read your writes"),
    ("mr", "monotonic reads"),
    ("mw", "monotonic writes"),
    ("wfr", "writes follow reads"),
    ("leader_mem", "in the leader's memory"),
    ("leader_received", "received by the leader's operating system"),
    ("leader_fsync", "on the leader's disk"),
    ("k_mem", "in memory on a quorum"),
    ("k_received", "received by the operating systems of a quorum"),
    ("k_fsync", "on disk on a quorum"),
    ("k_applied", "applied by a quorum"),
    ("lww", "last write wins"),
    ("pitr", "point-in-time recovery"),
];

/// A keyword as it appears in a sentence.
pub fn word(word: &str) -> String {
    match SPELLED.iter().find(|(short, _)| *short == word) {
        Some((short, long)) => format!("{long} ({short})"),
        None => in_prose(word),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::record::{Record, Ty};
    use crate::model::brief::{Brief, Field};

    fn gather(fields: &'static [Field], out: &mut Vec<&'static str>) {
        fn inside(ty: &Ty, out: &mut Vec<&'static str>) {
            match ty {
                Ty::Words(words) => out.extend(*words),
                Ty::List(of) | Ty::Shares(of) => inside(of, out),
                Ty::Either(a, b) => {
                    inside(a, out);
                    inside(b, out);
                }
                Ty::Record(fields) | Ty::Map(fields) => gather(fields, out),
                _ => {}
            }
        }
        for f in fields {
            inside(&(f.ty)(), out);
        }
    }

    #[test]
    fn every_abbreviation_is_a_word_of_the_file() {
        let mut words = Vec::new();
        gather(Brief::fields(), &mut words);
        for (short, _) in SPELLED {
            assert!(words.contains(&short), "no field takes {short}");
        }
        assert_eq!(word("k_fsync"), "on disk on a quorum (k_fsync)");
        assert_eq!(word("zone_loss"), "zone loss");
    }
}
