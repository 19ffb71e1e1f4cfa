//! Where an entry of the report points to.

use std::fmt::{self, Display};

use cpcap_base::source::{Place, Sources};

/// A position in a file. Unlike a [`Place`], it is equal in all landscapes that read the file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryLocation {
    file: String,
    /// `None` for an object that was read from a cluster or a stream.
    line: Option<u32>,
    column: Option<u32>,
}

impl EntryLocation {
    pub(crate) fn new(place: Place, sources: &Sources) -> Self {
        let source = sources.get(place.file);
        let position = source.position(place.span.start);
        Self { column: Some(position.column), ..Self::for_line(source.name(), position.line) }
    }

    pub(crate) fn for_line(file: &str, line: u32) -> Self {
        Self { line: Some(line), ..Self::for_file(file) }
    }

    pub(super) fn for_file(file: &str) -> Self {
        Self { file: file.to_owned(), line: None, column: None }
    }

    /// Whether entries with this location are about the same value.
    pub(super) fn is_exact(&self) -> bool {
        self.column.is_some()
    }
}

impl Display for EntryLocation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.file)?;
        for number in self.line.into_iter().chain(self.column) {
            write!(formatter, ":{number}")?;
        }
        Ok(())
    }
}
