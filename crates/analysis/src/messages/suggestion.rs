//! Helps with a name that does not exist.

use std::collections::HashSet;

use cpcap_base::model::spelling;

use super::join_truncated;

/// Returns the end of an "unknown name" message: the closest of `names`, or a short list of them.
pub fn format_suggestion<'a>(text: &str, names: impl Iterator<Item = &'a str>) -> String {
    const MAX_LISTED: usize = 6;
    let mut seen = HashSet::new();
    let names: Vec<&str> = names.filter(|name| seen.insert(*name)).collect();
    match spelling::near(text, names.iter().copied()) {
        Some(name) => format!("; did you mean `{name}`?"),
        None if names.is_empty() => String::new(),
        None => format!(" (available: {})", join_truncated(names, MAX_LISTED / 2, MAX_LISTED)),
    }
}

/// Advises `--landscape` for one of `names`, of which there is at least one.
pub fn suggest_landscapes(names: &[impl AsRef<str>]) -> String {
    match names {
        [only] => format!("use `--landscape {}`", only.as_ref()),
        _ => {
            format!("select a landscape with --landscape ({})", super::join_truncated(names, 3, 5))
        }
    }
}
