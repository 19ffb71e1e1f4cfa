//! Lets an edit of several profiles or landscapes report every one that it cannot edit.

use cpcap_host::{CliError, CliResult, Io};

use super::NO_FILES_CHANGED;

pub(in crate::cli) struct Refusals {
    /// What is edited, in the plural.
    noun: &'static str,
    total: usize,
    count: usize,
}

impl Refusals {
    pub(in crate::cli) fn new(total: usize, noun: &'static str) -> Self {
        Self { noun, total, count: 0 }
    }

    /// Prints an error. Fails at once if no other edit follows, or if each would repeat the error.
    pub(in crate::cli) fn add(&mut self, error: CliError, io: &mut Io<'_>) -> CliResult<()> {
        if self.total == 1 || !matches!(error, CliError::Operation(_)) {
            return Err(error);
        }
        io.complain(&error.to_string());
        self.count += 1;
        Ok(())
    }

    pub(in crate::cli) fn finish(self) -> CliResult<()> {
        let Self { noun, total, count } = self;
        if count == 0 {
            return Ok(());
        }
        let help = if count < total { ". To edit the others, pass only their paths" } else { "" };
        let message = format!("cannot edit {count} of {total} {noun}; {NO_FILES_CHANGED}{help}");
        Err(CliError::Operation(message.into()))
    }
}
