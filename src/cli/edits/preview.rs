//! Prints the reports of a command that writes nothing, and finds out whether `--write` would work.

use std::collections::VecDeque;

use cpcap_base::progress::Step;
use cpcap_host::{CliResult, Exit, Io};
use cpcap_input::runner::{self, InputRequest, LoadedInputs};
use cpcap_output::views::edit_review::WriteObstacle;

use super::protection::list_protected_files;
use super::resolution::LandscapeEdits;
use super::{
    Cause, EditCommand, EditOutcome, FileEdits, PendingEdits, ReportFormat, SourceEditError,
    print_warnings,
};
use crate::cli::terminal_guard::print_data;

impl EditCommand {
    pub(super) fn preview(
        &self,
        request: &InputRequest<'_>,
        landscapes: &[LoadedInputs<'_>],
        outcome: &mut EditOutcome,
        io: &mut Io<'_>,
        plan: &mut dyn FnMut(&LoadedInputs<'_>, &mut PendingEdits, &mut Io<'_>) -> CliResult,
    ) -> CliResult {
        runner::require_sections(request, landscapes)?;
        // Whether an edit can be written depends on all landscapes, so each is planned before any is printed.
        let mut plans = Vec::new();
        let mut results = VecDeque::new();
        for (index, loaded) in landscapes.iter().enumerate() {
            let _step = Step::enter_landscape(loaded.landscape(), index, landscapes.len());
            let mut edits = PendingEdits::new(&loaded.sources);
            let mut messages = Vec::new();
            let result = if landscapes.len() == 1 {
                plan(loaded, &mut edits, io)
            } else {
                plan(loaded, &mut edits, &mut io.with_stderr(&mut messages))
            };
            if result.is_ok() {
                outcome.add_plan(&edits);
                plans.push((loaded, edits));
            }
            results.push_back((result, messages));
        }
        let mut refusal = Vec::new();
        if plans.len() < landscapes.len() {
            *outcome = EditOutcome::Blocked;
        } else {
            refusal = self.predict_outcome(&plans, outcome, io);
        }
        let obstacle = (!refusal.is_empty()).then_some(WriteObstacle::Sources);
        let mut unprinted = plans.chunks_mut(1);
        let exit = runner::for_each_landscape(landscapes, io, &mut |_, io| {
            let Some((result, messages)) = results.pop_front() else { return Ok(Exit::Success) };
            drop(io.stderr.write_all(&messages));
            let exit = result?;
            if let Some(plan) = unprinted.next() {
                self.present_reviews(plan, obstacle, io);
                self.print_reports(&mut plan[0].1, io)?;
                print_warnings(plan, &[], io);
            }
            Ok(exit)
        })?;
        self.print_refusal("warning: this edit cannot be written: ", &refusal, &plans, io);
        Ok(exit)
    }

    fn print_reports(&self, edits: &mut PendingEdits, io: &mut Io<'_>) -> CliResult<()> {
        let reports = std::mem::take(&mut edits.reports).join("\n");
        match self.format {
            ReportFormat::Data => print_data(io, reports.as_bytes())?,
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
    ) -> Vec<SourceEditError> {
        if *outcome != EditOutcome::Previewed || self.display.quiet {
            return Vec::new();
        }
        let errors = match FileEdits::resolve(plans, self.edit_all, io) {
            Ok(edits) => list_protected_files(plans[0].0, &edits),
            Err(errors) => errors,
        };
        if errors.is_empty() {
            return errors;
        }
        if matches!(errors[0].cause, Cause::SeparateSources)
            && FileEdits::resolve(plans, true, io).is_ok()
        {
            *outcome = EditOutcome::PreviewedInSeveral;
            return Vec::new();
        }
        *outcome = EditOutcome::Blocked;
        errors
    }
}
