//! The error of a migration.

use std::fmt;

use super::MigrationErrorMessage;

/// Why a profile cannot be migrated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MigrationFailure {
    /// The reason, as a sentence.
    pub why: MigrationErrorMessage,
    /// Details to print on separate lines.
    pub details: Vec<String>,
}

/// Prints each detail on its own line.
impl fmt::Display for MigrationFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.why)?;
        self.details.iter().try_for_each(|detail| write!(f, "\n  {detail}"))
    }
}

impl std::error::Error for MigrationFailure {}

impl From<MigrationErrorMessage> for MigrationFailure {
    fn from(why: MigrationErrorMessage) -> Self {
        Self { why, details: Vec::new() }
    }
}
