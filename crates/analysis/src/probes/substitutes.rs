//! Reads from a render with a substitute what an object has in place of a scalar.

use super::outcome::{ChangedFields, Field};
use super::vocabulary::is_quantity;

/// A boolean in these maps was meant as a word.
const LABEL_MAPS: [&str; 3] = ["labels", "matchLabels", "annotations"];

#[derive(Clone)]
pub(super) struct SubstitutedScalar {
    pub written: String,
    pub substitute: String,
    /// How JSON writes its value.
    pub value: String,
}

impl SubstitutedScalar {
    /// Returns what a field that the substitute reaches has today, unless that is what the user wrote.
    pub(super) fn find_rendered(&self, changed: &ChangedFields) -> Option<String> {
        for field in &changed.added {
            let Some((before, after)) = field.text.split_once(&self.substitute) else { continue };
            let former = changed.removed.iter().filter(|former| former.path == field.path);
            let candidates: Vec<(&Field, &str)> = former
                .filter_map(|former| Some((former, former.text.strip_circumfix(before, after)?)))
                .collect();
            if candidates.iter().any(|(former, text)| self.arrives(former, text)) {
                continue;
            }
            // One render can change this field in several entries.
            let same_value =
                candidates.iter().find(|(_, text)| are_equal_values(text, &self.value));
            if let Some((_, text)) = same_value.or(candidates.first()) {
                return Some((*text).to_owned());
            }
        }
        None
    }

    /// Whether the substitute, which is a string, reaches a field for text as a number.
    pub(super) fn loses_quotes(&self, changed: &ChangedFields) -> bool {
        changed.added.iter().any(|field| {
            !field.is_string
                && field.text == self.substitute
                && (is_version(field) || is_label(field))
        })
    }

    /// The spelling matters in a text, but not where Gardener reads a number or a boolean.
    fn arrives(&self, field: &Field, text: &str) -> bool {
        let is_text = field.is_string && !is_quantity(field.key()) || is_version(field);
        let is_text = is_text || is_label(field) && self.written.starts_with(char::is_alphabetic);
        text == self.written || !is_text && are_equal_values(text, &self.value)
    }
}

fn is_version(field: &Field) -> bool {
    field.key() == "version"
}

fn is_label(field: &Field) -> bool {
    matches!(&field.path[..], [.., map, _] if LABEL_MAPS.contains(&map.as_str()))
}

fn are_equal_values(one: &str, other: &str) -> bool {
    one == other || one.parse::<f64>().is_ok_and(|number| other.parse() == Ok(number))
}
