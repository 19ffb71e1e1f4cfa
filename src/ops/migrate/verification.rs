//! Verifies that a migrated profile selects the same images, and that the API server accepts it.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt;

use super::documents::index_objects;
use super::failure::describe_error;
use super::suggest::VersionMerge;
use super::unrestricted::describe_unrestricted_versions;
use crate::analysis::Manifests;
use crate::analysis::landscape::{DecodedObject, InputFile, parse_files};
use crate::analysis::merged::{MergeSharing, visit_merged};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::apply::lint_with_coverage;
use crate::base::config::{Operation, Settings};
use crate::base::deployment::ApplyMode;
use crate::base::finding::{Finding, Origin, Severity, Subject};
use crate::base::model::object::ObjectKind;
use crate::base::progress::Step;
use crate::base::revisions::{Revisions, Side};
use crate::base::source::{Source, Sources};
use crate::gardener::capability::Vocabulary;
use crate::gardener::hardware::{Authority, HardwareIndex};
use crate::gardener::matching::{IndexedMachineType, Matcher};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::node_setup::ACCELERATED_NETWORKING;
use crate::gardener::provider::lookup::Catalog;
use crate::linter::lint::LintOutcome;
use crate::linter::rules::size::client_side_apply;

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
}

impl MigrationVerification {
    /// Whether the update is accepted and changes no image unintentionally.
    #[must_use]
    pub fn holds_as_update(&self) -> bool {
        self.update.is_empty() && self.differences.iter().all(ArtifactDifference::is_harmless)
    }
}

/// A combination whose image changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArtifactDifference {
    pub machine_type: String,
    pub image: String,
    pub version: String,
    /// The region. Empty for global images.
    pub region: String,
    /// The previous image reference, if there was a compatible one.
    pub before: Option<String>,
    pub after: Option<String>,
    pub cause: DifferenceCause,
}

impl ArtifactDifference {
    /// Whether the combination only gains an image, as a result of the migration's purpose.
    pub(crate) fn is_harmless(&self) -> bool {
        self.cause.is_wanted() && self.before.is_none()
    }
}

/// Why a combination's image changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DifferenceCause {
    /// Its compatibility has changed.
    Fit,
    /// `providerConfig` maps it to a different image.
    Offer,
    /// When merging a NamespacedCloudProfile, the extension keeps only one legacy entry per
    /// version, but all flavors.
    LostInMerge,
    /// The version was merged, and a different flavor is selected.
    United,
    /// The machine type loses values that the machine catalog contradicts, and so selects a different
    /// flavor or none.
    Catalog,
    /// The machine type gets other values in another way, such as `--set`.
    Capabilities,
    /// The image is the same, but its nodes become accelerated.
    NetworkingOn,
    /// The image is the same, but its nodes lose their acceleration.
    NetworkingOff,
}

impl DifferenceCause {
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::Fit => "the image version's compatibility has changed",
            Self::Offer => "`providerConfig` maps it to a different image",
            Self::LostInMerge => {
                "the extension dropped the legacy entry when merging the \
                 NamespacedCloudProfile into its parent, but keeps the flavor"
            }
            Self::United => {
                "the version was merged with others, and the machine type selects a \
                 different flavor"
            }
            Self::Catalog => "the machine catalog restricts the machine type's capabilities",
            Self::Capabilities => "the machine type's capabilities have changed",
            Self::NetworkingOn => "accelerated networking is turned on",
            Self::NetworkingOff => "accelerated networking is turned off",
        }
    }

    /// Whether the image itself stays the same.
    pub(crate) fn is_networking(self) -> bool {
        matches!(self, Self::NetworkingOn | Self::NetworkingOff)
    }

    /// Whether the change is an improvement or was requested. It passes verification only if the
    /// combination had no image before.
    #[must_use]
    pub fn is_wanted(self) -> bool {
        matches!(self, Self::LostInMerge | Self::United)
    }
}

/// A revision of a file.
#[derive(Clone, Copy, Debug)]
pub struct FileRevision<'a> {
    /// The original, which provides the name and path.
    pub like: &'a Source,
    pub text: &'a str,
}

impl<'a> FileRevision<'a> {
    pub(super) fn original(source: &'a Source) -> Self {
        Self { like: source, text: source.text() }
    }

    pub(super) fn with_text(self, text: &'a str) -> Self {
        Self { text, ..self }
    }

    pub(super) fn add_to(self, sources: &mut Sources) -> InputFile {
        let file = sources.add(self.like.with_text(self.text));
        InputFile { file, fault: None }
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
        lint_with_coverage(&self.sources, [&self.after, &context, old], &settings, None)
            .into_outcome()
    }
}

/// The size limit of client-side apply is no fault of the profile, so it does not fail verification.
pub(crate) fn exceeds_apply_limit(finding: &Finding) -> bool {
    finding.rule == client_side_apply::RULE.name && finding.severity == Severity::Error
}

/// Collects the findings about the design of `machineCapabilities`, and about the apply mode.
fn collect_advice(outcome: &LintOutcome, item: &DecodedObject<'_>) -> Vec<String> {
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
    verify_migrations(&[*verification], ApplyMode::default(), settings).pop().flatten()
}

/// Like [`prove`], for a given apply mode and for several profiles, whose parent is then read once.
/// The requests must have the same `around` and `users`, and profiles with different names.
pub(super) fn verify_migrations(
    requests: &[VerificationRequest<'_>],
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
    let verify = |index: usize, [old, new]: [Option<&EffectiveProfile<'_>>; 2]| {
        let (old_profile, new_profile) = old.zip(new)?;
        let old_item = find_object(Side::Old, index)?;
        let new_item = find_object(Side::New, index)?;
        let describe_errors = |outcome: &LintOutcome| {
            let errors = outcome.errors_in_document(new_item.file, new_item.document.index);
            let errors = errors.iter().filter(|error| !exceeds_apply_limit(error));
            errors.map(|error| describe_error(error, new_item)).collect()
        };
        let ArtifactComparison { compared, with_artifact, differences } =
            compare_artifacts((old_profile, new_profile), requests[index].united)?;
        let mut advice = collect_advice(&update, new_item);
        advice.extend(describe_unrestricted_versions(new_profile));
        Some(MigrationVerification {
            compared,
            with_artifact,
            differences,
            update: describe_errors(&update),
            create: describe_errors(&create),
            advice,
            size: (old_item.size(), new_item.size()),
        })
    };
    visit_merged(
        [&snapshots.old, &snapshots.new],
        &Vec::from_iter(0..requests.len()),
        |index| Side::BOTH.map(|side| find_profile(side, *index)),
        MergeSharing::SameProfile,
        |profiles, group| group.iter().map(|index| verify(**index, profiles)).collect(),
    )
}

/// See [`MigrationVerification`].
#[derive(Default)]
pub(super) struct ArtifactComparison {
    compared: usize,
    with_artifact: usize,
    pub differences: Vec<ArtifactDifference>,
}

/// What the nodes of a machine type get in one region.
#[derive(PartialEq, Eq)]
struct ResolvedArtifact {
    reference: String,
    is_accelerated: bool,
}

impl fmt::Display for ResolvedArtifact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.reference)?;
        if self.is_accelerated { write!(f, ", {ACCELERATED_NETWORKING}") } else { Ok(()) }
    }
}

/// The artifacts of a machine type, by region.
type ArtifactsByRegion = BTreeMap<String, ResolvedArtifact>;

fn resolve_artifacts<'t>(
    effective: &EffectiveProfile<'t>,
    catalog: &Catalog<'_, 't>,
    machine: &IndexedMachineType<'_, 't>,
    (image, version): (&str, &str),
    regions: &[&str],
) -> ArtifactsByRegion {
    let mut by_region = ArtifactsByRegion::new();
    for region in regions {
        let Ok(artifact) = catalog.for_machine_type(
            image,
            version,
            region,
            machine.machine_type,
            defaulted_architecture(machine),
        ) else {
            continue;
        };
        let mut text = artifact
            .names()
            .map(|(field, value)| format!("{field} {value}"))
            .collect::<Vec<_>>()
            .join(", ");
        if let Some(skip) = artifact.skip_marketplace_agreement {
            text.push_str(&format!(", skipMarketplaceAgreement {skip}"));
        }
        let is_accelerated = effective.artifacts.as_ref().is_some_and(|artifacts| {
            artifacts.accelerates(&effective.profile, machine.machine_type, &artifact)
        });
        by_region
            .insert((*region).to_owned(), ResolvedArtifact { reference: text, is_accelerated });
    }
    by_region
}

/// The architecture of a machine type, after defaulting.
fn defaulted_architecture<'t>(machine: &IndexedMachineType<'_, 't>) -> &'t str {
    machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE)
}

/// Follows merges to a version's new index, and returns whether it was merged.
fn follow_merges<'u>(
    (image, version): (&'u str, &'u str),
    merger: &'u [VersionMerge],
    places: &BTreeMap<(&str, &str), usize>,
) -> Option<(usize, bool)> {
    let mut name = version;
    let mut was_merged = false;
    for _ in 0..=merger.len() {
        let mut merges = merger.iter().filter(|group| group.contains(image, name));
        was_merged |= merges.clone().next().is_some();
        if let Some(index) = places.get(&(image, name)) {
            return Some((*index, was_merged));
        }
        name = &merges.find(|group| group.version != name)?.version;
    }
    None
}

fn region_names<'t>(effective: &EffectiveProfile<'t>) -> Vec<&'t str> {
    let names: BTreeSet<&str> =
        effective.profile.regions.iter().map(|region| *region.name).collect();
    names.into_iter().collect()
}

fn accelerated_machine_types<'a>(effective: &'a EffectiveProfile<'_>) -> BTreeSet<&'a str> {
    effective
        .artifacts
        .iter()
        .flat_map(|artifacts| artifacts.config.machine_types.iter())
        .filter(|machine| machine.accelerated_networking.value == Some(true))
        .map(|machine| *machine.name)
        .collect()
}

/// Returns the cause if only the networking differs.
fn find_networking_change(
    old: Option<&ResolvedArtifact>,
    new: Option<&ResolvedArtifact>,
) -> Option<DifferenceCause> {
    let (_, new) = old.zip(new).filter(|(old, new)| old.reference == new.reference)?;
    Some(if new.is_accelerated {
        DifferenceCause::NetworkingOn
    } else {
        DifferenceCause::NetworkingOff
    })
}

/// Returns why a machine type has other capabilities than before.
fn find_capability_source(
    hardware: &HardwareIndex<'_>,
    vocabulary: &Vocabulary<'_>,
    old: &IndexedMachineType<'_, '_>,
    new: &IndexedMachineType<'_, '_>,
) -> DifferenceCause {
    let hardware = hardware.look_up(*new.machine_type.name);
    let old = hardware.list_wrong_values(old.machine_type, vocabulary, Authority::Catalog);
    let new = hardware.list_wrong_values(new.machine_type, vocabulary, Authority::Catalog);
    let is_corrected = old.iter().any(|old| new.iter().all(|new| new.capability != old.capability));
    if is_corrected { DifferenceCause::Catalog } else { DifferenceCause::Capabilities }
}

/// Returns the position of each version by its image and number.
fn index_versions<'t>(matcher: &Matcher<'_, 't>) -> BTreeMap<(&'t str, &'t str), usize> {
    let entries = matcher.versions().iter().enumerate();
    entries.map(|(index, entry)| ((*entry.image.name, *entry.version.version()), index)).collect()
}

/// Compares all combinations. Returns `None` if a side lacks image references, a version or a
/// machine type.
pub(super) fn compare_artifacts<'t>(
    (before, after): (&EffectiveProfile<'t>, &EffectiveProfile<'t>),
    merges: &[VersionMerge],
) -> Option<ArtifactComparison> {
    let [old, new] = [before, after].map(|effective| Matcher::new(&effective.profile));
    let catalogs = [before, after].map(|effective| {
        effective.artifacts.as_ref().map(|artifacts| artifacts.catalog(&effective.profile))
    });
    let [Some(old_catalog), Some(new_catalog)] = &catalogs else {
        return None;
    };
    let regions = if old_catalog.is_regional() { region_names(before) } else { vec![""] };
    if old.machines().len() != new.machines().len() {
        return None;
    }
    let places = index_versions(&new);
    // The old versions that each new version contains.
    let mut members: HashMap<usize, Vec<(&str, &str)>> = HashMap::new();
    let mut successors = Vec::new();
    for version in old.versions() {
        let name = (*version.image.name, *version.version.version());
        let (index, was_merged) = follow_merges(name, merges, &places)?;
        members.entry(index).or_default().push(name);
        successors.push((version, name, index, was_merged));
    }
    let successor_count = members.len();
    for merge in merges.iter().filter(|merge| merge.keeps_variants()) {
        let (index, _) = follow_merges((&merge.image, &merge.version), merges, &places)?;
        let variants = successors.iter().map(|(_, name, ..)| *name);
        let variants = variants.filter(|(image, version)| merge.contains(image, version));
        members.entry(index).or_default().extend(variants);
    }
    let accelerated = accelerated_machine_types(before);
    let hardware = after.item.hardware(&after.profile);
    // Equivalent machine types share their results.
    let mut groups = HashMap::new();
    let mut machines = Vec::new();
    for (old_machine, new_machine) in old.machines().iter().zip(new.machines()) {
        let architectures = [old_machine, new_machine].map(defaulted_architecture);
        let rows = (
            old_catalog.machine_row(old_machine.machine_type, architectures[0]),
            new_catalog.machine_row(new_machine.machine_type, architectures[1]),
        );
        let accelerated = accelerated.contains(*old_machine.machine_type.name);
        let key = (old_machine.class, new_machine.class, architectures, rows, accelerated);
        let next = groups.len();
        machines.push((old_machine, new_machine, *groups.entry(key).or_insert(next)));
    }
    let mut result = ArtifactComparison::default();
    for (version, name, index, was_merged) in successors {
        let version_after = &new.versions()[index];
        let name_after = (name.0, *version_after.version.version());
        let mut results: Vec<_> = std::iter::repeat_with(|| None).take(groups.len()).collect();
        for &(old_machine, new_machine, group) in &machines {
            let ([old_images, new_images], same_compatibility, changed_regions) = results[group]
                .get_or_insert_with(|| {
                    let compatible = (
                        old.is_compatible(old_machine, version),
                        new.is_compatible(new_machine, version_after),
                    );
                    let old_images = compatible.0.then(|| {
                        resolve_artifacts(before, old_catalog, old_machine, name, &regions)
                    });
                    let new_images = compatible.1.then(|| {
                        resolve_artifacts(after, new_catalog, new_machine, name_after, &regions)
                    });
                    let images = [old_images, new_images].map(Option::unwrap_or_default);
                    let mut changed = regions.clone();
                    changed.retain(|region| images[0].get(*region) != images[1].get(*region));
                    (images, compatible.0 == compatible.1, changed)
                });
            result.compared += regions.len();
            result.with_artifact += old_images.len();
            for region in &*changed_regions {
                // After a merge, the new image must come from one of the merged versions.
                let is_merged = was_merged
                    && new_images.contains_key(*region)
                    && members[&index].iter().any(|member| {
                        resolve_artifacts(before, old_catalog, old_machine, *member, &[region])
                            .get(*region)
                            == new_images.get(*region)
                    });
                // No worker pool can use a version that is merged away.
                if is_merged && name != name_after {
                    continue;
                }
                let old_image = old_images.get(*region);
                let new_image = new_images.get(*region);
                // The migrated images would still give the unchanged machine type what it had.
                let is_due_to_machine_type = || {
                    let kept =
                        resolve_artifacts(after, new_catalog, old_machine, name_after, &[region]);
                    kept.get(*region).map(|image| &image.reference)
                        == old_image.map(|image| &image.reference)
                };
                let cause = match find_networking_change(old_image, new_image) {
                    Some(cause) => cause,
                    None if is_merged => DifferenceCause::United,
                    None if old_image.is_some() && is_due_to_machine_type() => {
                        find_capability_source(
                            &hardware,
                            new.vocabulary(),
                            old_machine,
                            new_machine,
                        )
                    }
                    None if !*same_compatibility => DifferenceCause::Fit,
                    None if old_image.is_none() && before.parent.is_some() => {
                        DifferenceCause::LostInMerge
                    }
                    None => DifferenceCause::Offer,
                };
                result.differences.push(ArtifactDifference {
                    machine_type: (*old_machine.machine_type.name).to_owned(),
                    image: name.0.to_owned(),
                    version: name.1.to_owned(),
                    region: (*region).to_owned(),
                    before: old_image.map(ToString::to_string),
                    after: new_image.map(ToString::to_string),
                    cause,
                });
            }
        }
    }
    // A version without a predecessor cannot be verified.
    (successor_count == new.versions().len()).then_some(result)
}
