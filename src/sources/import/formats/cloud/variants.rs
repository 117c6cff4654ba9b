//! Which of several sets of inputs counts: that of the chosen environment, else that of production.

use crate::sources::import::environment::PRODUCTION;
use crate::sources::import::units::letters;

fn names(label: &str, wanted: Option<&str>) -> bool {
    let mut words = label.split(|c: char| !c.is_ascii_alphanumeric()).map(str::to_ascii_lowercase);
    match wanted {
        Some(wanted) => label.split(['/', '.']).any(|part| part == wanted) || words.any(|word| word == wanted),
        None => {
            !label.contains("non") && !label.contains("pre") && words.any(|word| PRODUCTION.contains(&word.as_str()))
        }
    }
}

/// The position of the label, such as a file name, that names the environment.
pub(crate) fn choose(labels: &[&str], wanted: Option<&str>) -> Option<usize> {
    labels.iter().position(|label| names(label, wanted))
}

/// For an input that selects the environment, the value in place of its default, if one is known. The default is mostly
/// that of a developer, and would switch off the standby that production has.
pub(crate) fn environment_value(input: &str, default: &str, allowed: &[&str], wanted: Option<&str>) -> Option<String> {
    let selects =
        ["env", "environment", "stage", "envname", "environmentname", "stagename", "envtype", "environmenttype"];
    if !selects.contains(&letters(input).as_str()) || names(default, wanted) {
        return Some(default.to_owned());
    }
    choose(allowed, wanted).map(|i| allowed[i]).or(wanted).map(ToOwned::to_owned)
}
