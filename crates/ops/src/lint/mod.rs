//! The computation behind `cpcap lint`: validates the manifests of one landscape.
//!
//! `linter` runs the rules. If there are stored objects, `apply` then revises the rejections.

pub mod fix;
mod fragments;
mod offered_fixes;
mod run;
mod scope;
mod upgrade;

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::machine_catalog::coverage::CoverageRecorder;
use cpcap_base::config::Settings;
use cpcap_base::source::{FileId, Sources};
use cpcap_linter::lint::{LintOutcome, SearchBudget};

use fix::FixJob;
pub(crate) use run::LintFiles;
pub use upgrade::UpgradeTarget;

/// The input and options for one landscape.
pub struct LintJob<'a> {
    pub sources: &'a Sources,
    /// The files to lint.
    pub primary: &'a [InputFile],
    /// The files that only resolve references.
    pub context: &'a [InputFile],
    /// The objects that the manifests update.
    pub old: &'a [InputFile],
    pub settings: &'a Settings,
    /// Whether `primary` is only a part of the landscape.
    pub is_limited: bool,
    pub target: Option<UpgradeTarget>,
    /// Whether the findings are reported as they are, rather than fixed or recorded. Only then are
    /// the fixes tried, so that a report offers only those that work.
    pub is_reported: bool,
    pub coverage: Option<&'a CoverageRecorder>,
    pub budget: &'a SearchBudget,
}

impl<'a> LintJob<'a> {
    fn files(&self) -> LintFiles<'a> {
        let Self { sources, primary, context, old, settings, budget, .. } = *self;
        LintFiles { sources, input: primary, context, old, settings, budget }
    }
}

/// Lints a landscape, for its own Gardener release and for the target of an upgrade.
pub fn lint_landscape(job: &LintJob<'_>) -> LintOutcome {
    let LintJob { sources, primary, context, old, settings, .. } = *job;
    let mut outcome = job.files().lint(job.coverage);
    upgrade::add_upgrade_findings(&mut outcome, job);
    scope::remove_other_shoots(&mut outcome, job);
    if job.is_reported {
        let files = &fixable_files(primary, old, sources);
        let fixes = FixJob { judged: primary, context, old, files, settings, with_unsafe: false };
        offered_fixes::withdraw_stored_fixes(sources, &mut outcome);
        offered_fixes::withdraw_failing_fixes(sources, &mut outcome, fixes, job.budget);
        fragments::add_fragment_findings(&mut outcome, job);
    }
    outcome
}

/// Returns the files that may be fixed. Excludes the manifests that a plain file embeds, and
/// files that are also passed to `--old`.
pub fn fixable_files(
    primary: &[InputFile],
    old: &[InputFile],
    sources: &Sources,
) -> BTreeSet<FileId> {
    let stored: HashSet<&str> = old.iter().map(|input| sources.get(input.file).name()).collect();
    primary
        .iter()
        .map(|input| input.file)
        .filter(|file| !stored.contains(sources.get(*file).name()))
        .filter(|file| {
            sources.get(*file).embedding.is_none()
                || sources.list_renderings(*file).next().is_some()
        })
        .collect()
}
