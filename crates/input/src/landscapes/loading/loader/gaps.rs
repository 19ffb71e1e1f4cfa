//! Records what the loader could not read or render.

use cpcap_base::config::file::NAME;
use cpcap_base::coverage::{GapCode, NOT_APPLIED, UNREAD_EDIT};
use cpcap_base::source::{GapEffect, InputGap};
use cpcap_output::views::diff::shorten_path;

use crate::landscapes::deployers::{GapScope, UnitGap};
use crate::landscapes::error::{RenderError, SourceFailure};
use crate::landscapes::loading::loader::{ManifestLoader, Revision, UNRENDERED};
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::SkipReason;

impl ManifestLoader<'_> {
    /// Records that `path` was not rendered.
    pub(crate) fn add_gap(
        &mut self,
        path: &str,
        problem: &str,
        help: &str,
        is_blocking: bool,
    ) -> &mut InputGap {
        self.add_gap_with_code(path, UNRENDERED, problem, help, is_blocking)
    }

    /// Records a gap. Each path has at most one, and a blocking one replaces any other.
    pub(crate) fn add_gap_with_code(
        &mut self,
        path: &str,
        code: GapCode,
        problem: &str,
        help: &str,
        is_blocking: bool,
    ) -> &mut InputGap {
        let position = self.place_gap(path, 1);
        let name = self.display_name(path);
        let gap = &mut self.cache.gaps[position];
        let effect = if is_blocking { GapEffect::Blocking } else { GapEffect::MayHideUsers };
        if effect > gap.effect {
            gap.code = code;
            gap.effect = effect;
            gap.is_template = false;
            gap.message = format!("{name} {problem}");
            gap.summary = Some(format!("{} {problem}", shorten_path(&name)));
            gap.help = match code {
                NOT_APPLIED => help.to_owned(),
                _ => format!("{help}. To ignore this file, add it to `exclude` in {NAME}"),
            };
            if is_blocking {
                self.cache.unchecked.insert(path.to_owned(), problem.to_owned());
            }
        }
        gap
    }

    /// Records the gap of a deployment unit, at its line.
    pub(crate) fn add_unit_gap(&mut self, gap: &UnitGap, is_blocking: bool) {
        self.place_gap(&gap.file, gap.line.unwrap_or(1));
        let code = if gap.scope == GapScope::Invalid { NOT_APPLIED } else { UNRENDERED };
        self.add_gap_with_code(&gap.file, code, &gap.problem, &gap.help, is_blocking);
    }

    /// Returns the position of the gap of `path`. A new one is empty, and points at `line`.
    fn place_gap(&mut self, path: &str, line: usize) -> usize {
        let next = self.cache.gaps.len();
        let position = *self.cache.gap_positions.entry(path.to_owned()).or_insert(next);
        if position == next {
            self.add_note_at(path, line, UNRENDERED, String::new(), "");
        }
        position
    }

    /// Records a remark about `path` that does not affect the verdict.
    pub(crate) fn add_note(&mut self, path: &str, code: GapCode, message: String, help: &str) {
        self.add_note_at(path, 1, code, message, help);
    }

    /// Like `add_note`, for a line. The file is not quoted, because it may hold secrets.
    pub(crate) fn add_note_at(
        &mut self,
        path: &str,
        line: usize,
        code: GapCode,
        message: String,
        help: &str,
    ) {
        let source = self.empty_source(self.display_name(path), path);
        let source = source.with_text("\n".repeat(line - 1));
        self.cache.gaps.push(InputGap::note(self.sources.add(source), line, code, message, help));
    }

    /// Records an edit whose effect is unknown. It rules out a green verdict, but does not fail.
    pub(crate) fn note_unreached(
        &mut self,
        path: &str,
        line: usize,
        code: GapCode,
        problem: &str,
        help: &str,
    ) {
        let message = format!("{} {problem}", self.display_name(path));
        self.add_note_at(path, line, code, message, help);
        self.cache.unchecked.entry(path.to_owned()).or_insert_with(|| problem.to_owned());
    }

    /// Notes the edits to encrypted files that were rendered as empty ones.
    pub(super) fn note_locked_secrets(&mut self, job: &RenderJob) {
        for path in &job.locked_secrets {
            if self.base.is_some() && self.is_changed(path) {
                self.note_skipped(path, &SkipReason::Filtered);
            }
        }
    }

    /// Notes a changed path that cannot be read, and that no Gardener object is known to depend on.
    pub(super) fn note_skipped(&mut self, path: &str, reason: &SkipReason) {
        if !self.cache.unchecked.contains_key(path) {
            let problem = format!("was skipped: {reason}");
            let help = "make sure that it supplies no Gardener object";
            self.note_unreached(path, 1, UNREAD_EDIT, &problem, help);
        }
    }

    pub(crate) fn has_gaps(&self) -> bool {
        !self.cache.gap_positions.is_empty()
    }

    pub(crate) fn take_gaps(&mut self) -> Vec<InputGap> {
        self.cache.gap_positions.clear();
        std::mem::take(&mut self.cache.gaps)
    }

    /// Records that a source which is not a job cannot be loaded.
    pub(crate) fn add_failure(&mut self, revision: Revision<'_>, path: &str, error: RenderError) {
        self.cache.failures.push(SourceFailure {
            rendering: None,
            fingerprint: path.to_owned(),
            file: path.to_owned(),
            is_head: revision.is_head,
            is_changed: !matches!(error, RenderError::Missing(_)),
            changed_inputs: Vec::new(),
            error,
        });
    }
}
