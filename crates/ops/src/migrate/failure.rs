//! The error of a migration.

use std::fmt;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Finding;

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

/// Names the field within the object, because an item of a list is migrated as its only item.
pub(super) fn describe_error(error: &Finding, item: &DecodedObject<'_>) -> String {
    let field = error.field.strip_prefix(&item.object.prefix);
    format!("{}: {}", field.as_ref().unwrap_or(&error.field), error.display_message())
}
