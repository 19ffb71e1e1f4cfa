//! Prints the reports of a command that writes nothing, and finds out whether `--write` would work.

use super::resolution::LandscapeEdits;
use super::{
    EditCommand, EditOutcome, FileEdits, PendingEdits, ReportFormat, SourceEditError,
    print_warnings,
};
use crate::host::{CliResult, Io};
use crate::input::runner::{self, InputRequest, LoadedInputs};

impl EditCommand {
    pub(super) fn preview(
        &self,
        request: &InputRequest<'_>,
        landscapes: &[LoadedInputs<'_>],
        outcome: &mut EditOutcome,
        io: &mut Io<'_>,
        plan: &mut dyn FnMut(&LoadedInputs<'_>, &mut PendingEdits, &mut Io<'_>) -> CliResult,
    ) -> CliResult {
        let mut planned = Vec::new();
        let exit = runner::run_each(request, landscapes, io, &mut |loaded, io| {
            let mut edits = PendingEdits::new(&loaded.sources);
            let exit = plan(loaded, &mut edits, io)?;
            self.print_reports(&mut edits, io)?;
            outcome.add_plan(&edits);
            let landscape_edits = (loaded, edits);
            print_warnings(std::slice::from_ref(&landscape_edits), &[], io);
            planned.push(landscape_edits.1);
            Ok(exit)
        })?;
        if planned.len() < landscapes.len() {
            *outcome = EditOutcome::Blocked;
        } else if *outcome == EditOutcome::Previewed && !self.display.quiet {
            *outcome = self.predict_outcome(&Vec::from_iter(landscapes.iter().zip(planned)), io);
        }
        Ok(exit)
    }

    fn print_reports(&self, edits: &mut PendingEdits, io: &mut Io<'_>) -> CliResult<()> {
        let reports = std::mem::take(&mut edits.reports).join("\n");
        match self.format {
            ReportFormat::Data => io.print_data(reports.as_bytes())?,
            _ => io.stdout.write_all(reports.as_bytes())?,
        }
        Ok(io.stdout.flush()?)
    }

    /// Makes the edit in memory, as `--write` does first.
    fn predict_outcome(&self, plans: &[LandscapeEdits<'_>], io: &mut Io<'_>) -> EditOutcome {
        match FileEdits::resolve(plans, self.edit_all, io) {
            Ok(_) => EditOutcome::Previewed,
            Err(SourceEditError::SeparateSources { .. })
                if FileEdits::resolve(plans, true, io).is_ok() =>
            {
                EditOutcome::PreviewedInSeveral
            }
            Err(error) => {
                self.print_refusal("warning: this edit cannot be written: ", &error, plans, io);
                EditOutcome::Blocked
            }
        }
    }
}
