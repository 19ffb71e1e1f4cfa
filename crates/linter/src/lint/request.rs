//! The input of a lint run.

use std::cell::LazyCell;
use std::collections::HashSet;

use cpcap_analysis::landscape::pairing::{KnownPairing, StoredObjects};
use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ParsedFile, parse_files};
use cpcap_analysis::machine_catalog::coverage::CoverageRecorder;
use cpcap_analysis::neighbors::{Neighbors, list_distinct_files};
use cpcap_analysis::resolution::projects::ProjectFacts;
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{FileId, Sources};

use super::causes::Relint;
use super::pipeline::Pipeline;
use super::{Conditions, DecisionLookup, LintOutcome, SearchBudget};
use crate::lint::decisions::Purpose;
use crate::neighbors::{NeighborScope, check_neighbors};
use crate::rules::design::catalog_mismatch;
use crate::rules::schema::unknown_group;
use crate::rules::shoot::name_too_long::is_refuted_by_export;

/// The files to lint, by role.
#[derive(Clone, Copy)]
pub struct LintRequest<'a> {
    pub sources: &'a Sources,
    pub input: &'a [&'a ParsedFile<'a>],
    /// Files that resolve references but are not linted.
    pub context: &'a [&'a ParsedFile<'a>],
    /// The objects that `input` updates.
    pub old: &'a [&'a ParsedFile<'a>],
    /// A precomputed pairing of `input` and `old`.
    pub pairing: Option<&'a KnownPairing<'a>>,
    pub settings: &'a Settings,
    /// What Shoots are checked against, if that is more than the files above.
    pub neighbors: Option<&'a Neighbors<'a>>,
    /// The names of the projects, if other files show more of them.
    pub projects: Option<&'a ProjectFacts<'a>>,
    /// Records what the machine catalogs verify.
    pub coverage: Option<&'a CoverageRecorder>,
    /// A library user's callback, which is periodically called with the number of validated objects
    /// and the total. The commands use `base::progress` instead.
    pub progress: Option<&'a dyn Fn(usize, usize)>,
    /// Whether to find the consequences of each mistake, which takes further runs if there is one.
    pub traces_causes: bool,
    pub purpose: Purpose,
    /// The budget of the command, if it has several runs.
    pub budget: Option<&'a SearchBudget>,
}

/// Changes the findings of a run before they are filtered and counted.
type Revise<'r> = &'r dyn Fn(LintRequest<'_>, &LintedUpdate<'_>, &mut Vec<Finding>);

/// The objects of a lint run, paired with their old revisions.
pub struct LintedUpdate<'a> {
    pub input: &'a Landscape<'a>,
    pub context: &'a Landscape<'a>,
    pub old: &'a Landscape<'a>,
    pub pairs: &'a StoredObjects<'a>,
    /// The objects from `--stored` that also have a manifest.
    pub exports: &'a [DecodedObject<'a>],
}

impl<'a> LintRequest<'a> {
    /// Returns a request without old objects.
    pub fn new(
        sources: &'a Sources,
        input: &'a [&'a ParsedFile<'a>],
        context: &'a [&'a ParsedFile<'a>],
        settings: &'a Settings,
    ) -> Self {
        Self {
            sources,
            input,
            context,
            old: &[],
            pairing: None,
            settings,
            neighbors: None,
            projects: None,
            coverage: None,
            progress: None,
            traces_causes: false,
            purpose: Purpose::AllFindings,
            budget: None,
        }
    }

    /// Makes the run find the consequences of each mistake.
    pub fn tracing_causes(self) -> Self {
        Self { traces_causes: true, ..self }
    }

    /// Lets the run leave out the rules that report no errors.
    pub fn for_errors(self) -> Self {
        if self.settings.choice.has_raised_errors() {
            return self;
        }
        Self { purpose: Purpose::Errors, ..self }
    }

    /// Validates the objects that also appear in `old` as updates.
    pub fn updating(self, old: &'a [&'a ParsedFile<'a>]) -> Self {
        Self { old, ..self }
    }

    pub fn run(self) -> LintOutcome {
        self.run_with(&|_, _, _| {})
    }

    /// Lets `revise` change the findings before they are filtered and counted.
    pub fn run_with(self, revise: Revise<'_>) -> LintOutcome {
        let (run, _) = self.execute(None, revise);
        run
    }

    /// Like [`Self::run`], but returns only the findings.
    pub fn list_findings(self) -> Vec<Finding> {
        let (run, _) = self.execute(None, &|_, _, _| {});
        run.findings
    }

    /// Lints the new revision of a change that has been simulated.
    pub fn run_with_decisions(self, decisions: DecisionLookup<'_>) -> (LintOutcome, Conditions) {
        self.execute(Some(decisions), &|_, _, _| {})
    }

    fn execute(
        self,
        decisions: Option<DecisionLookup<'_>>,
        revise: Revise<'_>,
    ) -> (LintOutcome, Conditions) {
        let relint: Relint<'_> =
            &|sources, edited| self.lint_edited(sources, edited, decisions, revise);
        self.decode(decisions, revise, |pipeline| {
            pipeline.run(
                |findings| self.check_neighbors(pipeline.snapshot.input, findings),
                self.traces_causes.then_some(relint),
                self.budget.unwrap_or(&SearchBudget::default()),
            )
        })
    }

    /// Returns the unfiltered findings for other `sources`, which differ in the `edited` input files.
    fn lint_edited(
        self,
        sources: &Sources,
        edited: &[FileId],
        decisions: Option<DecisionLookup<'_>>,
        revise: Revise<'_>,
    ) -> Vec<Finding> {
        let inputs = Vec::from_iter(edited.iter().map(|&file| InputFile { file, fault: None }));
        let mut parsed = parse_files(sources, &inputs);
        for old in self.input {
            if let Ok(position) = edited.binary_search(&old.file) {
                parsed[position].home = old.home;
                parsed[position].patch_of.clone_from(&old.patch_of);
            }
        }
        let select = |file: &&'a ParsedFile<'a>| {
            edited.binary_search(&file.file).map_or(*file, |position| &parsed[position])
        };
        let input: Vec<&ParsedFile<'_>> = self.input.iter().map(select).collect();
        let request = LintRequest::new(sources, &input, self.context, self.settings);
        LintRequest { projects: self.projects, ..request.updating(self.old) }.decode(
            decisions,
            revise,
            |pipeline| pipeline.run_rules().findings,
        )
    }

    /// Decodes and pairs the objects, and passes them to `run`.
    fn decode<R>(
        self,
        decisions: Option<DecisionLookup<'_>>,
        revise: Revise<'_>,
        run: impl FnOnce(&Pipeline<'_, '_>) -> R,
    ) -> R {
        let sources = self.sources;
        let settings = self.settings;
        let known = self.pairing;
        let progress = self.progress;
        let files = self.input;
        let old_files = self.old;
        // A file that is given both ways counts as input.
        let paths: HashSet<&str> = files.iter().map(|file| file.source.path()).collect();
        let context_files: Vec<_> = self
            .context
            .iter()
            .filter(|file| !paths.contains(file.source.path()))
            .copied()
            .collect();
        let preview = settings.preview;
        let mut manifests = Manifests::with_preview(files.iter().copied(), context_files, preview);
        let mut stored = Manifests::with_preview(old_files.iter().copied(), [], preview).input;
        let exports = manifests.context.take_exports(Revisions::both(&manifests.input), sources);
        match known {
            Some(known) => manifests.context.keep_only(&known.context),
            // An update replaces any copy of the same object in the context.
            None if !old_files.is_empty() => {
                let origins = manifests.context.give_way(&stored, &manifests.input);
                manifests.input.settle(&origins);
                stored.settle(&origins);
            }
            None => {}
        }
        let pairs = match known {
            Some(known) => StoredObjects::known(&manifests.input, &stored, known),
            None => StoredObjects::new(&manifests.input, &stored),
        };
        let snapshot = manifests.snapshot(sources, &settings.provider_rules);
        if let Some(coverage) = self.coverage {
            coverage.record(&snapshot, &settings.choice, catalog_mismatch::RULE.name);
        }
        let snapshot_projects =
            LazyCell::new(|| ProjectFacts::new(&[snapshot.input, snapshot.context]));
        let projects = self.projects.unwrap_or_else(|| &snapshot_projects);

        let update = LintedUpdate {
            input: &manifests.input,
            context: &manifests.context,
            old: &stored,
            pairs: &pairs,
            exports: &exports,
        };
        run(&Pipeline {
            snapshot: &snapshot,
            old: &stored,
            pairs: &pairs,
            projects,
            decisions,
            settings,
            purpose: self.purpose,
            progress,
            revise: &|findings| revise(self, &update, findings),
        })
    }

    fn check_neighbors(self, input: &Landscape<'_>, findings: &mut Vec<Finding>) {
        unknown_group::remove_defined_kinds(
            findings,
            self.input.iter().chain(self.context).copied(),
        );
        if let Some(neighbors) = self.neighbors {
            return self.check_against(neighbors, input, findings);
        }
        let current = list_distinct_files(self.input, self.context);
        let base = [self.old, &current[self.input.len()..]].concat();
        let base = (!self.old.is_empty()).then_some(&base[..]);
        self.check_against(&Neighbors::new(self.sources, &current, base), input, findings);
    }

    fn check_against(
        self,
        neighbors: &Neighbors<'_>,
        input: &Landscape<'_>,
        findings: &mut Vec<Finding>,
    ) {
        if self.settings.operation != Operation::Create {
            findings.retain(|finding| !is_refuted_by_export(finding, neighbors));
        }
        let files: HashSet<_> = self.input.iter().map(|file| file.file).collect();
        findings.extend(check_neighbors(
            input.items.iter(),
            neighbors,
            NeighborScope::Files(&files),
            self.settings,
        ));
    }
}

/// Lints the manifests of a snapshot that is already decoded. `revise` may change the findings
/// before they are filtered and counted.
pub fn lint_snapshot(
    snapshot: &Snapshot<'_>,
    settings: &Settings,
    revise: impl FnOnce(&mut Vec<Finding>),
) -> LintOutcome {
    let sources = snapshot.sources;
    let request =
        LintRequest::new(sources, snapshot.input.files(), snapshot.context.files(), settings);
    let relint: Relint<'_> =
        &|sources, edited| request.lint_edited(sources, edited, None, &|_, _, _| {});
    let pipeline = Pipeline {
        snapshot,
        old: Landscape::empty(),
        pairs: &StoredObjects::default(),
        projects: &ProjectFacts::new(&[snapshot.input, snapshot.context]),
        decisions: None,
        settings,
        purpose: Purpose::AllFindings,
        progress: None,
        revise: &|_| {},
    };
    let extend = |findings: &mut Vec<Finding>| {
        revise(findings);
        findings.retain(|finding| !sources.get(finding.place.file).is_stored());
    };
    let (run, _) = pipeline.run(extend, Some(relint), &SearchBudget::default());
    run
}
