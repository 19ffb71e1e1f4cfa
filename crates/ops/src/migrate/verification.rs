//! Verifies that a migrated profile selects the same images, and that the API server accepts it.

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{DecodedObject, InputFile, parse_files};
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Origin, Severity, Subject};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::progress::Step;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::Sources;
use cpcap_linter::lint::{LintOutcome, SearchBudget};
use cpcap_linter::rules::size::client_side_apply;

use super::differences::ArtifactDifference;
use super::documents::{FileRevision, index_objects};
use super::failure::describe_error;
use super::pairs::{
    InheritedPairs, PairComparison, PairContext, PairSummary, VerificationOptions, compare_pairs,
};
use super::suggest::VersionMerge;
use crate::lint::LintFiles;

/// The result of verifying a migration.
#[derive(Debug)]
pub struct MigrationVerification {
    /// The number of compared combinations of machine type, image version and region.
    pub compared: usize,
    /// How many of them had an image reference.
    pub with_artifact: usize,
    /// The combinations whose image changes.
    pub differences: Vec<ArtifactDifference>,
    /// The errors when the result updates the original.
    pub update: Vec<String>,
    /// The errors when the result is created as a new object.
    pub create: Vec<String>,
    /// Design advice about the capability definitions.
    pub advice: Vec<String>,
    /// The bytes of the stored object, before and after.
    pub size: (u64, u64),
    pub pairs: PairSummary,
}

impl MigrationVerification {
    /// Whether the update is accepted and every pair that ran keeps its image.
    #[must_use]
    pub fn holds_as_update(&self) -> bool {
        self.update.is_empty() && self.differences.iter().all(ArtifactDifference::is_harmless)
    }
}

/// The revisions to verify.
#[derive(Clone, Copy, Debug)]
pub struct VerificationRequest<'a> {
    /// The text of the profile before the migration.
    pub before: FileRevision<'a>,
    /// The text that the result updates.
    pub stored: FileRevision<'a>,
    pub after: FileRevision<'a>,
    /// The parent before and after migration, if it is in a different document.
    pub around: Option<[FileRevision<'a>; 2]>,
    /// The position of the profile among the objects of its text.
    pub position: usize,
    /// The merged versions.
    pub united: &'a [VersionMerge],
    /// The documents that may use a merged version.
    pub users: &'a [FileRevision<'a>],
}

/// The revisions, registered as sources. The first three lists have a file for each request.
struct VerificationSources {
    sources: Sources,
    before: Vec<InputFile>,
    stored: Vec<InputFile>,
    after: Vec<InputFile>,
    around: Revisions<Vec<InputFile>>,
    users: Vec<InputFile>,
}

impl VerificationSources {
    fn new(requests: &[VerificationRequest<'_>]) -> Option<Self> {
        let first = requests.first()?;
        let mut sources = Sources::default();
        let mut add = |revision: FileRevision<'_>| revision.add_to(&mut sources);
        let before = requests.iter().map(|request| add(request.before)).collect();
        let stored = requests.iter().map(|request| add(request.stored)).collect();
        let after = requests.iter().map(|request| add(request.after)).collect();
        let around = first.around.map_or_else(Revisions::default, |[old, new]| {
            Revisions::new(vec![add(old)], vec![add(new)])
        });
        let users = first.users.iter().map(|text| add(*text)).collect();
        Some(Self { sources, before, stored, after, around, users })
    }

    /// Validates the results as updates or as new objects.
    fn validate(&self, operation: Operation, settings: &Settings) -> LintOutcome {
        let settings = Settings { operation, silences: false, ..settings.clone() };
        let old = if operation == Operation::Update { &self.stored[..] } else { &[] };
        let context = [&self.around.new[..], &self.users].concat();
        let files = LintFiles {
            sources: &self.sources,
            input: &self.after,
            context: &context,
            old,
            settings: &settings,
            budget: &SearchBudget::default(),
        };
        // Warnings are reported only for the update.
        if operation == Operation::Update {
            files.lint_without_trials()
        } else {
            files.list_errors()
        }
    }
}

/// The size limit of client-side apply is no fault of the profile, so it does not fail verification.
pub fn exceeds_apply_limit(finding: &Finding) -> bool {
    finding.rule == client_side_apply::RULE.name && finding.severity == Severity::Error
}

/// Collects the findings about the design of `machineCapabilities`, and about the apply mode.
pub(super) fn collect_advice(outcome: &LintOutcome, item: &DecodedObject<'_>) -> Vec<String> {
    let is_other_child = |subject: &Subject| {
        subject.kind() == ObjectKind::NamespacedCloudProfile.as_str()
            && *subject != **item.subject()
    };
    let findings = outcome.findings.iter().filter(|finding| {
        let is_about_design = matches!(finding.origin, Origin::Design | Origin::Selection)
            && finding.field.below(&"spec.machineCapabilities".into()).is_some();
        finding.subject.document == item.document.index
            && !is_other_child(&finding.subject)
            && (is_about_design || exceeds_apply_limit(finding))
    });
    findings
        .map(|finding| match &finding.help {
            Some(help) => format!("{}; {help}", finding.message),
            None => finding.message.clone(),
        })
        .collect()
}

/// Compares a profile before and after migration. Returns `None` if either is unreadable.
#[must_use]
pub fn prove(
    verification: &VerificationRequest<'_>,
    settings: &Settings,
) -> Option<MigrationVerification> {
    verify_migrations(
        &[*verification],
        VerificationOptions { images: &[], omits_harmless: false },
        ApplyMode::default(),
        settings,
    )
    .pop()
    .flatten()
}

/// Like [`prove`], for a given apply mode and for several profiles, whose parent is then read once.
/// The requests must have the same `around` and `users`, and profiles with different names.
pub(super) fn verify_migrations(
    requests: &[VerificationRequest<'_>],
    options: VerificationOptions<'_>,
    apply_mode: ApplyMode,
    settings: &Settings,
) -> Vec<Option<MigrationVerification>> {
    let Some(mut revisions) = VerificationSources::new(requests) else {
        return Vec::new();
    };
    let _step = Step::start("verifying images");
    revisions.sources.deployment_mut().apply_mode = apply_mode;
    let sources = &revisions.sources;
    let inputs = Revisions::new(&revisions.before, &revisions.after);
    let files = inputs.map(|inputs| parse_files(sources, inputs));
    let around = revisions.around.as_ref().map(|inputs| parse_files(sources, inputs));
    let manifests = Revisions::from_fn(|side| Manifests::new(&files[side], &around[side]));
    let snapshots = manifests.as_ref().map(|side| side.snapshot(sources, &settings.provider_rules));
    let objects = snapshots.as_ref().map(|snapshot| index_objects(snapshot.input));
    let find_object = |side: Side, index: usize| {
        objects[side].get(&inputs[side][index].file)?.get(requests[index].position).copied()
    };
    let find_profile = |side: Side, index: usize| {
        Some(snapshots[side].locate_profile(find_object(side, index)?).ok()?.item)
    };
    let [update, create] = [Operation::Update, Operation::Create]
        .map(|operation| revisions.validate(operation, settings));
    let inherited = InheritedPairs::unbounded();
    let verify = |index: usize, [old, new]: [Option<&EffectiveProfile<'_>>; 2]| {
        let (old_profile, new_profile) = old.zip(new)?;
        let old_item = find_object(Side::Old, index)?;
        let new_item = find_object(Side::New, index)?;
        let describe_errors = |outcome: &LintOutcome| {
            let errors = outcome.errors_in_document(new_item.file, new_item.document.index);
            let errors = errors.iter().filter(|error| !exceeds_apply_limit(error));
            errors.map(|error| describe_error(error, new_item)).collect()
        };
        let PairComparison { compared, with_artifact, differences, summary } = compare_pairs(
            Revisions::new(old_profile, new_profile),
            PairContext {
                merges: requests[index].united,
                options,
                inherited: &inherited,
                now: settings.now,
            },
        )?;
        Some(MigrationVerification {
            compared,
            with_artifact,
            differences,
            update: describe_errors(&update),
            create: describe_errors(&create),
            advice: collect_advice(&update, new_item),
            size: (old_item.size(), new_item.size()),
            pairs: summary,
        })
    };
    visit_merged(
        [&snapshots.old, &snapshots.new],
        &Vec::from_iter(0..requests.len()),
        |index| Side::BOTH.map(|side| find_profile(side, *index)),
        |profiles, group| group.iter().map(|index| verify(**index, profiles)).collect(),
    )
}
