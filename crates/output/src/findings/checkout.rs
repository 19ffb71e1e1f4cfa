//! Makes file paths relative to the repository root, as CI services require.

use std::borrow::Cow;

/// The repository checkout that contains the working directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkout {
    root: String,
    working_directory: String,
}

impl Checkout {
    /// `below` is the working directory relative to `root`, or empty. Both use forward slashes.
    #[must_use]
    pub fn new(root: &str, below: &str) -> Self {
        Self {
            root: root.trim_end_matches('/').to_owned(),
            working_directory: below.trim_matches('/').to_owned(),
        }
    }

    /// Returns the path relative to the root. Files outside the checkout get an absolute path, and
    /// names such as `<stdin>` are unchanged.
    pub(crate) fn name<'n>(&self, name: &'n str) -> Cow<'n, str> {
        if name.starts_with('<') || (is_absolute(name) && self.strip_root(name).is_none()) {
            return Cow::Borrowed(name);
        }
        let path = match self.strip_root(name) {
            Some(inside) => inside.to_owned(),
            None if self.working_directory.is_empty() => name.to_owned(),
            None => format!("{}/{name}", self.working_directory),
        };
        match normalize_path(&path) {
            Some(path) if path == name => Cow::Borrowed(name),
            Some(path) => Cow::Owned(path),
            None => normalize_path(&format!("{}/{path}", self.root))
                .map_or(Cow::Borrowed(name), Cow::Owned),
        }
    }

    /// Strips the root from an absolute path.
    fn strip_root<'n>(&self, name: &'n str) -> Option<&'n str> {
        if !is_absolute(name) {
            return None;
        }
        name.strip_prefix(self.root.as_str())?.strip_prefix('/')
    }
}

/// Whether a path is absolute, on Unix or with a drive.
fn is_absolute(name: &str) -> bool {
    name.starts_with('/') || has_drive(name)
}

/// `C:/profiles`
pub(super) fn has_drive(name: &str) -> bool {
    matches!(name.as_bytes(), [letter, b':', b'/', ..] if letter.is_ascii_alphabetic())
}

/// Resolves `.` and `..`. Returns `None` if the path escapes its base.
fn normalize_path(path: &str) -> Option<String> {
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "." => {}
            "" if !parts.is_empty() => {}
            ".." => match parts.pop() {
                None | Some("") => return None,
                Some(_) => {}
            },
            part => parts.push(part),
        }
    }
    Some(parts.join("/"))
}

#[cfg(test)]
mod tests {
    use super::Checkout;

    #[test]
    fn names_are_seen_from_the_root() {
        let at_root = Checkout::new("/srv/repo", "");
        assert_eq!(at_root.name("a/b.yaml"), "a/b.yaml");
        assert_eq!(at_root.name("a//./b/../c.yaml"), "a/c.yaml");
        assert_eq!(at_root.name("/srv/repo/a.yaml"), "a.yaml");
        assert_eq!(at_root.name("/srv/repository/a.yaml"), "/srv/repository/a.yaml");
        assert_eq!(at_root.name("../other/a.yaml"), "/srv/other/a.yaml");
        let below = Checkout::new("/srv/repo", "sub/dir");
        assert_eq!(below.name("b.yaml"), "sub/dir/b.yaml");
        assert_eq!(below.name("../../x/b.yaml"), "x/b.yaml");
        assert_eq!(
            below.name("../../../../../b.yaml"),
            "../../../../../b.yaml",
            "above the file system root"
        );
        assert_eq!(below.name("<stdin>"), "<stdin>");
        assert_eq!(Checkout::new("C:/repo", "sub").name("C:/repo/x/b.yaml"), "x/b.yaml");
    }
}
