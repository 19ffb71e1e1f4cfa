//! The computation behind `cpcap check`: lints a revision and compares it with its base.

mod base_findings;
mod broken_documents;
mod causes;
mod decisions;
mod dry_run;
mod files;
mod linting;
mod logins;
pub mod mistakes;
mod neighbors;
mod new_findings;
pub mod policy;
mod reported;
mod unread_neighbors;
mod unused_bindings;
mod wrappers;

use std::collections::HashSet;

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::machine_catalog::coverage::CoverageRecorder;
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::config::{Gates, RuleSelection, Settings};
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::source::{FileId, Sources};
use cpcap_compare::plan::{
    BaseComparison, Comparison, ComparisonStorage, DryRunResult, ServerDryRun, compare_with_base,
};
use cpcap_compare::verdict::GapSubject;
use cpcap_compare::verdict::{Assessment, LandscapePolicy};
use cpcap_gardener::flavor_map::comparison::EditTrust;
use cpcap_linter::lint::SearchBudget;

use causes::Causes;
pub use dry_run::add_unsent_files;
use linting::lint_change;
pub(crate) use new_findings::LintComparison;
pub use unread_neighbors::{UnreadContent, UnreadFile};

/// Two revisions of one landscape. A file that did not change has the same ID in both.
#[derive(Clone, Copy)]
pub struct CheckRequest<'a> {
    pub sources: &'a Sources,
    pub old: &'a [InputFile],
    pub new: &'a [InputFile],
    pub context: &'a [InputFile],
    pub settings: &'a Settings,
    /// The feature gates that were configured in the base revision.
    pub base_gates: Gates,
    /// The lowest severity at which a new finding fails the check.
    pub deny: Severity,
    pub trust: EditTrust,
    /// The changed files that are in no landscape.
    pub unread_files: &'a [UnreadFile],
    /// Set if the API server is to be asked about the changed objects.
    pub dry_run: Option<&'a ServerDryRun<'a>>,
    /// Records what the machine catalogs verify in the new revision.
    pub coverage: Option<&'a CoverageRecorder>,
    /// The budget that the landscapes of a command share.
    pub budget: Option<&'a SearchBudget>,
}

/// What a check finds besides the comparison of profiles and Shoots.
pub struct ChangeFindings {
    lint: LintComparison,
    causes: Causes,
    /// One for each changed object of another kind that a Shoot depends on.
    neighbor_edits: Vec<neighbors::NeighborChange>,
    /// The names of the unread files that a Shoot may depend on, each with its finding.
    unread_files: Vec<(String, Finding)>,
    /// The first changed field of each object that contains a manifest, with its finding.
    wrapper_edits: Vec<(String, Finding)>,
    /// One for each changed object, if there was a dry run.
    pub dry_run: Option<Vec<DryRunResult>>,
    /// Whether the new revision has no profile or Shoot, but an object that a Shoot elsewhere refers to.
    pub has_only_dependencies: bool,
}

impl ChangeFindings {
    /// The files with a changed object of another kind that a Shoot depends on.
    pub fn list_neighbor_files(&self) -> impl Iterator<Item = FileId> {
        self.neighbor_edits.iter().map(|edit| edit.finding.place.file)
    }

    /// Assesses the change together with these findings.
    pub fn assess<'a>(
        mut self,
        comparison: &'a Comparison<'a>,
        request: CheckRequest<'_>,
        policy: LandscapePolicy<'a>,
    ) -> Assessment<'a> {
        let causes = std::mem::take(&mut self.causes);
        let mut assessment = self.collect_items(comparison, request.sources, policy);
        causes.mark_consequences(&mut assessment, request);
        assessment.mark_consequent_gaps(request.sources);
        assessment
    }

    fn collect_items<'a>(
        self,
        comparison: &'a Comparison<'a>,
        sources: &Sources,
        policy: LandscapePolicy<'a>,
    ) -> Assessment<'a> {
        let errors = comparison.refused.iter().chain(&self.lint.errors);
        let failing: HashSet<_> = errors.map(|error| error.subject.clone()).collect();
        let mut assessment = self.lint.assess(comparison, sources, policy);
        assessment.summary.changed_objects += self.neighbor_edits.len()
            + dry_run::count_other_objects(
                self.dry_run.as_deref().unwrap_or_default(),
                &self.neighbor_edits,
            );
        for edit in self.neighbor_edits {
            let is_failing = failing.contains(&edit.finding.subject);
            edit.add_to(&mut assessment, is_failing);
        }
        for (name, mut finding) in self.unread_files {
            SourceMap::new(sources).relocate(&mut finding);
            assessment.add_gap(CoverageGap::UnreadFile, GapSubject::File(name), finding);
        }
        for (field, mut finding) in self.wrapper_edits {
            SourceMap::new(sources).relocate(&mut finding);
            assessment.add_unanalyzed_field(field, finding, sources);
        }
        for result in self.dry_run.iter().flatten() {
            dry_run::add_disagreement(&mut assessment, result, sources);
            dry_run::add_server_warnings(&mut assessment, result, sources);
        }
        assessment
    }
}

/// Owns what the comparison of one check borrows.
#[derive(Default)]
pub struct CheckStorage<'a> {
    settings: Option<Settings>,
    comparison: ComparisonStorage<'a>,
}

/// Simulates the change, and then lints it with the simulation's decision about each object.
pub fn check_change<'a>(
    request: CheckRequest<'a>,
    storage: &'a mut CheckStorage<'a>,
) -> (Comparison<'a>, ChangeFindings) {
    let sources = request.sources;
    let (revisions, index) = files::parse_change(request);
    // Suppressing a finding does not make the API server accept the object.
    let unsuppressed = storage.settings.insert(Settings {
        choice: RuleSelection::default(),
        level: Severity::Note,
        silences: false,
        baseline: None,
        ..request.settings.clone()
    });
    let BaseComparison { mut comparison, existing, files: compared } = compare_with_base(
        revisions,
        unsuppressed,
        request.trust,
        request.dry_run,
        &mut storage.comparison,
    );
    let mut dry_run = request.dry_run.map(ServerDryRun::take_results);

    let restored = index.parse_altered(&compared);
    let files = index.arrange(compared.into_iter().chain(&restored));
    let current = [&files.new[..], &files.context].concat();
    let neighbors = Neighbors::new(sources, &current, Some(&files.list_base()));
    let linted = lint_change(request, &files, &neighbors, &comparison);
    causes::copy_help(&linted.findings, &mut comparison.refused);
    let answers = dry_run.as_deref_mut().unwrap_or_default();
    let causes = Causes::new(&linted.findings, request);
    let mut lint = LintComparison::new(request, linted, &comparison, existing, answers);
    lint.add_broken_documents(&files, sources);

    let mut neighbor_edits = neighbors::list_changed_neighbors(&neighbors, request);
    for edit in &mut neighbor_edits {
        comparison.neighbor_hazards.append(&mut edit.hazards);
    }
    let unread_files = request
        .unread_files
        .iter()
        .filter_map(|file| Some((file.name.clone(), file.find_user(&neighbors)?)))
        .collect();
    let wrapper_edits = wrappers::find_wrapper_edits(request);
    let has_only_dependencies = lint.objects == 0 && has_dependency(&neighbors, request.new);
    let findings = ChangeFindings {
        lint,
        causes,
        neighbor_edits,
        unread_files,
        wrapper_edits,
        dry_run,
        has_only_dependencies,
    };
    (comparison, findings)
}

/// Whether a Shoot refers to an object in one of `files`.
fn has_dependency(neighbors: &Neighbors<'_>, files: &[InputFile]) -> bool {
    let files: HashSet<FileId> = files.iter().map(|input| input.file).collect();
    let targets = neighbors.shoots().flat_map(|shoot| neighbors.list_dependencies(shoot));
    let mut objects = targets.flat_map(|target| neighbors.manifests.candidates(target));
    objects.any(|object| files.contains(&object.file))
}
