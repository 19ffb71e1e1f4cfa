//! The path of an edited value. Unlike a [`FieldPath`](super::path::FieldPath), it names the entries
//! of a list, whose positions may differ between two revisions.

use std::fmt;

/// A path such as `spec.provider.workers[main].maximum`. Descendants sort directly after their ancestor.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EditPath(Vec<EditStep>);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum EditStep {
    Field(String),
    Entry(String),
}

impl EditPath {
    /// `fields` are separated by dots.
    pub fn new(fields: &str) -> Self {
        Self(fields.split('.').map(|name| EditStep::Field(name.to_owned())).collect())
    }

    pub fn field(&self, name: &str) -> Self {
        self.append(EditStep::Field(name.to_owned()))
    }

    pub fn entry(&self, name: &str) -> Self {
        self.append(EditStep::Entry(name.to_owned()))
    }

    fn append(&self, step: EditStep) -> Self {
        let mut path = self.clone();
        path.0.push(step);
        path
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the path ends at an entry of a list.
    pub fn is_entry(&self) -> bool {
        matches!(self.0.last(), Some(EditStep::Entry(_)))
    }

    pub fn has_entries(&self) -> bool {
        self.0.iter().any(|step| matches!(step, EditStep::Entry(_)))
    }

    /// Lists the names of the fields, without those of entries.
    pub fn list_fields(&self) -> Vec<&str> {
        let names = self.0.iter().filter_map(|step| match step {
            EditStep::Field(name) => Some(name.as_str()),
            EditStep::Entry(_) => None,
        });
        names.collect()
    }

    /// Returns `a.b` for `a[name].b`.
    pub fn without_entries(&self) -> String {
        self.list_fields().join(".")
    }

    pub fn starts_with(&self, ancestor: &Self) -> bool {
        self.0.starts_with(&ancestor.0)
    }

    /// Whether the path is printed as `text`.
    pub fn is(&self, text: &str) -> bool {
        self.match_steps(text) == (self.0.len(), "")
    }

    /// Whether the path is that of `section`, or below it.
    pub fn is_within(&self, section: &str) -> bool {
        let (_, rest) = self.match_steps(section);
        rest.is_empty()
    }

    /// Whether `field` is this path, or below it.
    pub fn encloses(&self, field: &str) -> bool {
        let (count, _) = self.match_steps(field);
        count == self.0.len()
    }

    /// Returns the steps after `section`.
    pub fn below(&self, section: &str) -> Option<Self> {
        let (count, rest) = self.match_steps(section);
        rest.is_empty().then(|| Self(self.0[count..].to_vec()))
    }

    /// Returns the name of the entry of `list` that the path enters, and the steps within that entry.
    pub fn split_entry(&self, list: &str) -> Option<(&str, Self)> {
        let (count, "") = self.match_steps(list) else {
            return None;
        };
        let [EditStep::Entry(name), within @ ..] = &self.0[count..] else {
            return None;
        };
        Some((name, Self(within.to_vec())))
    }

    /// Returns the innermost list with an edited field, the name of its entry, and the steps within that.
    pub fn split_last_entry(&self) -> Option<(Self, &str, Self)> {
        self.0.windows(2).enumerate().rev().find_map(|(index, steps)| match steps {
            [EditStep::Entry(name), EditStep::Field(_)] => Some((
                Self(self.0[..index].to_vec()),
                name.as_str(),
                Self(self.0[index + 1..].to_vec()),
            )),
            _ => None,
        })
    }

    /// Counts the first steps with which a printed path starts, and returns the rest of that path.
    fn match_steps<'t>(&self, mut text: &'t str) -> (usize, &'t str) {
        for (index, step) in self.0.iter().enumerate() {
            match step.strip_from(text, index == 0) {
                Some(rest) if rest.is_empty() || rest.starts_with(['.', '[']) => text = rest,
                _ => return (index, text),
            }
        }
        (self.0.len(), text)
    }
}

impl EditStep {
    fn strip_from<'t>(&self, text: &'t str, is_first: bool) -> Option<&'t str> {
        match self {
            Self::Field(name) if is_first => text.strip_prefix(name.as_str()),
            Self::Field(name) => text.strip_prefix('.')?.strip_prefix(name.as_str()),
            Self::Entry(name) => {
                text.strip_prefix('[')?.strip_prefix(name.as_str())?.strip_prefix(']')
            }
        }
    }
}

impl fmt::Display for EditPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, step) in self.0.iter().enumerate() {
            match step {
                EditStep::Field(name) if index == 0 => f.write_str(name)?,
                EditStep::Field(name) => write!(f, ".{name}")?,
                EditStep::Entry(name) => write!(f, "[{name}]")?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::EditPath;

    #[test]
    fn a_name_may_look_like_a_path() {
        let path = EditPath::new("spec.workers").entry("a].taints[b").field("maximum");
        assert_eq!(path.without_entries(), "spec.workers.maximum");
        assert_eq!(
            path.split_entry("spec.workers"),
            Some(("a].taints[b", EditPath::new("maximum")))
        );
        assert!(path.is_within("spec.workers") && !path.is_within("spec.workers[a]"));
    }

    #[test]
    fn a_section_ends_between_two_steps() {
        let path = EditPath::new("metadata.labels").field("example.org/team");
        assert!(path.is("metadata.labels.example.org/team"));
        assert!(!path.is_within("metadata.labels.example") && !path.is_within("metadata.label"));
        assert!(EditPath::new("metadata").encloses("metadata.labels"));
        assert!(!EditPath::new("meta").encloses("metadata.labels"));
    }
}
