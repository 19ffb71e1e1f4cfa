//! Extracts what a reason of the API server names: a field, a value or another object.

use super::location::find_field_path;

/// One reason for a rejection.
pub(super) struct Reason<'r> {
    text: &'r str,
}

/// An object in the standard Kubernetes error `RESOURCE.GROUP "NAME" not found`.
pub(super) struct MissingObject<'r> {
    /// In lower case, and either singular or plural.
    resource: String,
    pub name: &'r str,
}

impl MissingObject<'_> {
    pub(super) fn has_kind(&self, kind: &str) -> bool {
        let singular = kind.to_lowercase();
        let plural = match singular.strip_suffix('y') {
            Some(stem) => format!("{stem}ies"),
            None if singular.ends_with('s') => format!("{singular}es"),
            None => format!("{singular}s"),
        };
        // Of a kind that is written as several words, the resource has only the last.
        singular.ends_with(&self.resource) || plural.ends_with(&self.resource)
    }
}

impl<'r> Reason<'r> {
    pub(super) fn new(message: &'r str) -> Self {
        // The start names the rejected object, whose name may be anything.
        let text = message
            .split_once("\" is forbidden: ")
            .filter(|(object, _)| object.matches(' ').count() == 1)
            .map_or(message, |(_, text)| text);
        Self { text }
    }

    pub(super) fn field(&self) -> Option<&'r str> {
        find_field_path(self.text)
    }

    pub(super) fn list_missing_objects(&self) -> Vec<MissingObject<'r>> {
        let read_object = |(end, _)| {
            let (before, name) = self.text[..end].rsplit_once('"')?;
            let word = split_words(before).last().unwrap_or_default();
            let resource = word.split('.').next()?.to_lowercase();
            Some(MissingObject { resource, name })
        };
        self.text.match_indices("\" not found").filter_map(read_object).collect()
    }

    /// Lists the objects that are named as `KIND NAMESPACE/NAME`.
    pub(super) fn list_objects(&self, kind: &str) -> Vec<(&'r str, &'r str)> {
        split_words(self.text)
            .zip(split_words(self.text).skip(1))
            .filter(|(word, _)| word.eq_ignore_ascii_case(kind))
            .filter_map(|(_, name)| name.split_once('/'))
            .collect()
    }

    pub(super) fn names_kind(&self, kind: &str) -> bool {
        split_words(self.text).any(|word| word.eq_ignore_ascii_case(kind))
    }

    /// Whether a value occurs as a whole. The alternatives that the server suggests do not count.
    pub(super) fn names(&self, value: &str) -> bool {
        let text = self.text.split_once(" supported values: ").map_or(self.text, |(text, _)| text);
        split_words(text).any(|word| word == value || word.split('/').any(|part| part == value))
    }
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_alphanumeric() && !"+-./_".contains(character))
        .map(|word| word.trim_end_matches('.'))
        .filter(|word| !word.is_empty())
}
