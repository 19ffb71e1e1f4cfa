//! Prints the reports of a command that writes nothing, and finds out whether `--write` would work.

use super::resolution::LandscapeEdits;
use super::{
    EditCommand, EditOutcome, FileEdits, PendingEdits, ReportFormat, SourceEditError,
    print_warnings,
};
use crate::host::{CliResult, Io};
use crate::input::runner::{self, InputRequest, LoadedInputs};
use crate::output::views::edit_review::WriteObstacle;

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
        let mut refusal = None;
        let exit = runner::run_each(request, landscapes, io, &mut |loaded, io| {
            let mut edits = PendingEdits::new(&loaded.sources);
            let exit = plan(loaded, &mut edits, io)?;
            outcome.add_plan(&edits);
            let mut plans = [(loaded, edits)];
            // Several landscapes are printed one by one, before their edits can be combined.
            if landscapes.len() == 1 {
                refusal = self.predict_outcome(&plans, outcome, io);
            }
            self.present_reviews(
                &mut plans,
                refusal.is_some().then_some(WriteObstacle::Sources),
                io,
            );
            self.print_reports(&mut plans[0].1, io)?;
            print_warnings(&plans, &[], io);
            let [(_, edits)] = plans;
            planned.push(edits);
            Ok(exit)
        })?;
        let plans = Vec::from_iter(landscapes.iter().zip(planned));
        if plans.len() < landscapes.len() {
            *outcome = EditOutcome::Blocked;
        } else if plans.len() > 1 {
            refusal = self.predict_outcome(&plans, outcome, io);
        }
        if let Some(error) = refusal {
            self.print_refusal("warning: this edit cannot be written: ", &error, &plans, io);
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

    /// Makes the edit in memory, as `--write` does first. Returns why that would be refused.
    fn predict_outcome(
        &self,
        plans: &[LandscapeEdits<'_>],
        outcome: &mut EditOutcome,
        io: &Io<'_>,
    ) -> Option<SourceEditError> {
        if *outcome != EditOutcome::Previewed || self.display.quiet {
            return None;
        }
        let error = FileEdits::resolve(plans, self.edit_all, io).err()?;
        if matches!(error, SourceEditError::SeparateSources { .. })
            && FileEdits::resolve(plans, true, io).is_ok()
        {
            *outcome = EditOutcome::PreviewedInSeveral;
            return None;
        }
        *outcome = EditOutcome::Blocked;
        Some(error)
    }
}
