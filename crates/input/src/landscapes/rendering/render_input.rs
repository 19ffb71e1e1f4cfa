//! Relates a file of the repository to the copy that a renderer gets.

/// A file that a renderer reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RenderInput {
    /// The path in the repository.
    pub path: String,
    /// The path at which the renderer expects it. The archive of a local dependency counts as a
    /// directory.
    pub destination: String,
}

impl RenderInput {
    pub(crate) fn in_place(path: &str) -> Self {
        Self { path: path.to_owned(), destination: path.to_owned() }
    }
}
