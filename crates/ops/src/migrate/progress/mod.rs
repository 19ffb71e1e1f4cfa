//! Finds out how far the migrated profiles have come: which machine types and flavors state each
//! capability, and which are left to do.

mod reasons;
mod remarks;
mod unknown_types;

use std::collections::{BTreeMap, HashMap, HashSet};

pub use self::reasons::ValueReason;
use self::reasons::{FlavorReferences, collect_references};
pub use self::remarks::Remark;
use cpcap_analysis::landscape::{DecodedObject, Landscape, parse_files};
use cpcap_analysis::machine_catalog::coverage::{CoverageRecorder, index_hardware};
use cpcap_analysis::messages::{image_version, join_with_and, pluralize, quoted};
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_base::config::{Operation, Settings};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::{Capabilities, CapabilityDefinition, CloudProfile};
use cpcap_gardener::capability::{ARCHITECTURE, RESERVED_PREFIX, declared_values};
use cpcap_gardener::hardware::{CapabilityMeaning, HardwareIndex, Property};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::config::ProviderImages;
use cpcap_gardener::provider::is_built_in;
use cpcap_linter::lint::LintRequest;
use cpcap_linter::rules::design::catalog_mismatch;

use self::remarks::list_remarks;
use super::capability_options::CapabilityOptions;
use super::image_options::{ImageAssignment, ImageBuild, find_image_assignment};
use super::suggest::CapabilitySuggestion;
use super::types::MigrationRequest;
use super::verification::collect_advice;
use super::{MigrationInputs, MigrationPlan, MigrationStep, PairSummary, ProfileMigration};

/// Above this number of images, the help shows the option for only some of them.
const MAX_OPTIONS: usize = 3;

#[derive(Debug, Default)]
pub struct ProfileProgress {
    pub capabilities: Vec<CapabilityProgress>,
    pub remarks: Vec<Remark>,
    /// How many entries of the verification's advice are not repeated from the remarks.
    pub advice: usize,
    /// The machine types with an unknown value for a capability that decides which flavors boot.
    pub unknown_boot_types: HashSet<String>,
}

impl ProfileProgress {
    /// Returns the machine types that may need the image of a removed variant, each with that version.
    pub fn list_unverified_switches<'p>(
        &'p self,
        pairs: &'p PairSummary,
    ) -> impl Iterator<Item = &'p (String, String)> {
        pairs
            .switched
            .iter()
            .filter(|(machine_type, _)| self.unknown_boot_types.contains(machine_type))
    }
}

/// The entries of a profile that state a capability.
#[derive(Debug)]
pub struct CapabilityProgress {
    pub name: String,
    pub property: Property,
    pub machine_types: usize,
    /// Those that lack some value.
    pub restricted_types: usize,
    pub flavors: usize,
    pub labeled_flavors: usize,
    /// The machine types and image versions that got an inferred value.
    pub reasons: Vec<(ValueReason, Vec<String>)>,
}

/// A profile after the migration.
pub(super) struct MigratedProfile<'p> {
    pub own: &'p CloudProfile<'p>,
    /// The profile before the migration. `None` if it has only capabilities that Gardener derives.
    pub original: Option<&'p CloudProfile<'p>>,
    pub references: FlavorReferences<'p>,
    pub config: Option<&'p ProviderImages<'p>>,
    /// The profile that defines the capabilities.
    pub root: &'p CloudProfile<'p>,
    /// Whether the same run migrates the parent of this profile.
    pub is_parent_migrated: bool,
    pub hardware: &'p HardwareIndex<'p>,
    pub options: &'p CapabilityOptions,
    pub images: &'p [ImageAssignment],
    pub suggestions: &'p [CapabilitySuggestion],
}

/// Returns the progress of each profile of a plan, and adds what is left to its advice. Also records the
/// `coverage` of the migrated profiles, which define the new capabilities.
pub fn review_progress(
    plan: &mut MigrationPlan,
    inputs: MigrationInputs<'_>,
    request: MigrationRequest<'_>,
    settings: &Settings,
    coverage: Option<&CoverageRecorder>,
) -> Vec<ProfileProgress> {
    let mut sources = inputs.sources.clone();
    for (input, text) in inputs.inputs.iter().zip(&plan.texts) {
        sources.replace(input.file, text);
    }
    let files = parse_files(&sources, inputs.inputs);
    let context = parse_files(&sources, inputs.context);
    let manifests = Manifests::new(&files, &context);
    let snapshot = manifests.snapshot(&sources, &settings.provider_rules);
    if let Some(coverage) = coverage {
        coverage.record(&snapshot, &settings.choice, catalog_mismatch::RULE.name);
    }
    let profiles = snapshot.input.items.iter().filter(|item| item.body.profile().is_some());
    let by_name: HashMap<_, _> = profiles
        .map(|item| ((item.file, item.document.index, item.key().1, item.key().2), item))
        .collect();
    let find_item = |migration: &ProfileMigration| {
        let file = inputs.inputs[migration.input].file;
        by_name.get(&(file, migration.document, &*migration.namespace, &*migration.name)).copied()
    };
    let items: Vec<_> = plan.profiles.iter().map(find_item).collect();
    for (profile, item) in plan.profiles.iter_mut().zip(&items) {
        if let Some((proof, item)) = profile.proof.as_mut().zip(*item) {
            revise_parent_advice(&mut proof.advice, item, &snapshot, settings);
        }
    }
    let has_own_capability = items.iter().flatten().any(|item| {
        let root = snapshot.list_lineage(item)[0].body.profile();
        root.is_some_and(|root| {
            root.machine_capabilities.iter().any(|definition| !is_built_in(*definition.name))
        })
    });
    let files = parse_files(inputs.sources, if has_own_capability { inputs.inputs } else { &[] });
    let originals = Landscape::new(&files);
    let mut progress = measure_profiles(plan, &items, &originals, &snapshot, request);
    progress.resize_with(plan.profiles.len(), ProfileProgress::default);
    for (profile, progress) in plan.profiles.iter_mut().zip(&mut progress) {
        if let Some(proof) = &mut profile.proof {
            progress.advice = proof.advice.len();
            let open = progress.remarks.iter().filter(|remark| remark.is_open);
            proof.advice.extend(open.map(Remark::describe_in_full));
        }
    }
    progress
}

/// A parent is verified before its children are migrated, so its advice does not yet count their entries.
fn revise_parent_advice<'a>(
    advice: &mut Vec<String>,
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
    settings: &Settings,
) {
    let is_child = |other: &&'a DecodedObject<'a>| {
        snapshot.parent_of(other).is_ok_and(|parent| parent.item.is_same_object(item))
    };
    if advice.is_empty()
        || as_namespaced(item).is_some()
        || !snapshot.objects().iter().any(is_child)
    {
        return;
    }
    let files = snapshot.input.files().iter().chain(snapshot.context.files()).copied();
    let (profile_files, others): (Vec<_>, Vec<_>) = files.partition(|file| file.file == item.file);
    let settings = Settings { operation: Operation::Update, silences: false, ..settings.clone() };
    let outcome = LintRequest::new(snapshot.sources, &profile_files, &others, &settings).run();
    *advice = collect_advice(&outcome, item);
}

/// `items` are the migrated objects of the plan's profiles.
fn measure_profiles<'a>(
    plan: &MigrationPlan,
    items: &[Option<&'a DecodedObject<'a>>],
    originals: &Landscape<'_>,
    snapshot: &'a Snapshot<'a>,
    request: MigrationRequest<'_>,
) -> Vec<ProfileProgress> {
    if request.stage == Some(MigrationStep::Vocabulary) || !plan.refused.is_empty() {
        return Vec::new();
    }
    let capability_options = request.capability_options();
    let originals: HashMap<_, _> =
        originals.items.iter().map(|item| ((item.file, item.key()), item)).collect();
    let measure = |migration: &ProfileMigration, item: &'a DecodedObject<'a>| {
        let (root, hardware) = index_hardware(item, snapshot)?;
        let original = originals.get(&(item.file, item.key())).and_then(|item| item.body.profile());
        let extension = original.and_then(|_| {
            ProfileExtension::new(item, *root.provider_type, &snapshot.parents().rules)
        });
        let part = extension.as_ref().and_then(|extension| extension.part.as_ref());
        let profile = MigratedProfile {
            own: item.body.profile()?,
            original,
            references: extension.as_ref().map(collect_references).unwrap_or_default(),
            config: part.map(|part| &*part.config),
            root,
            is_parent_migrated: snapshot.parent_of(item).is_ok_and(|parent| {
                items.iter().flatten().any(|other| other.is_same_object(parent.item))
            }),
            hardware: &hardware,
            options: &capability_options,
            images: request.images,
            suggestions: &migration.suggestions,
        };
        let mut progress = profile.measure();
        progress.remarks.extend(list_remarks(&profile, item, snapshot));
        Some(progress)
    };
    let profiles = plan.profiles.iter().zip(items);
    profiles
        .map(|(migration, item)| item.and_then(|item| measure(migration, item)).unwrap_or_default())
        .collect()
}

impl MigratedProfile<'_> {
    fn measure(&self) -> ProfileProgress {
        let mut progress = ProfileProgress::default();
        let index = self.hardware.index_images(self.root, self.own);
        for definition in self.root.machine_capabilities.iter() {
            let name = *definition.name;
            // The migration and the API server derive the values of these.
            if is_built_in(name) || name.starts_with(RESERVED_PREFIX) {
                continue;
            }
            let Some(meaning) = index.meanings.iter().find(|meaning| meaning.capability == name)
            else {
                continue;
            };
            let machine_types = self.own.machine_types.iter();
            let flavors = list_flavors(self.own);
            progress.capabilities.push(CapabilityProgress {
                name: name.to_owned(),
                property: meaning.property.clone(),
                machine_types: machine_types.len(),
                restricted_types: machine_types
                    .filter(|machine| restricts(&machine.capabilities, definition))
                    .count(),
                flavors: flavors.clone().count(),
                reasons: self.list_reasons(&index, meaning),
                labeled_flavors: flavors
                    .filter(|flavor| !declared_values(flavor.capabilities, name).is_empty())
                    .count(),
            });
            if definition.values.len() > 1 {
                progress.remarks.extend(self.describe_unlabeled_versions(definition, meaning));
                self.record_unknown_types(definition, meaning, &mut progress);
            }
            progress.remarks.extend(self.describe_skipped_versions(name));
        }
        progress
    }

    /// Whether this migration defines a capability.
    fn is_added(&self, name: &str) -> bool {
        let defines = |profile: &CloudProfile<'_>| {
            profile.machine_capabilities.iter().any(|definition| *definition.name == name)
        };
        defines(self.own) && !self.original.is_some_and(defines)
    }

    fn restricts_machine_types(&self, definition: &CapabilityDefinition<'_>) -> bool {
        let mut machine_types = self.own.machine_types.iter().chain(self.root.machine_types.iter());
        machine_types.any(|machine| restricts(&machine.capabilities, definition))
    }

    fn restricts_flavors(&self, definition: &CapabilityDefinition<'_>) -> bool {
        let mut flavors = list_flavors(self.own).chain(list_flavors(self.root));
        flavors.any(|flavor| restricts(flavor.capabilities, definition))
    }

    fn describe_unlabeled_versions(
        &self,
        definition: &CapabilityDefinition<'_>,
        meaning: &CapabilityMeaning,
    ) -> Option<Remark> {
        let name = *definition.name;
        let unlabeled = list_flavors(self.own)
            .filter(|flavor| declared_values(flavor.capabilities, name).is_empty());
        let mut versions: Vec<_> =
            unlabeled.map(|flavor| (flavor.build.image, flavor.build.version)).collect();
        versions.dedup();
        let restricts_types = self.restricts_machine_types(definition);
        let restricts_flavors = self.restricts_flavors(definition);
        let row = meaning.find_row();
        if versions.is_empty() || !self.is_added(name) && !restricts_types && !restricts_flavors {
            return None;
        }
        let patterns = list_unlabeled_patterns(self.own, meaning);
        let options =
            patterns.iter().map(|pattern| format!("--set-image '{name}=VALUE:{pattern}'"));
        Some(Remark {
            is_open: self.is_added(name)
                || restricts_types && row.is_some_and(|row| row.is_advised || restricts_flavors),
            details: ", so Gardener admits every machine type there".to_owned(),
            summary: format!(
                "the capability {} of {} is unknown",
                quoted(name),
                pluralize(versions.len(), "image version")
            ),
            names: versions.iter().map(|(image, version)| image_version(image, version)).collect(),
            help: Some(format!(
                "state it with {}, where VALUE is {}",
                join_with_and(&Vec::from_iter(options.take(MAX_OPTIONS))),
                list_choices(definition)
            )),
        })
    }

    /// Describes the versions that match `--set-image`, but of which no flavor has its values.
    fn describe_skipped_versions(&self, name: &str) -> Option<Remark> {
        let mut versions: BTreeMap<String, bool> = BTreeMap::new();
        let mut exact = Vec::new();
        for flavor in list_flavors(self.own) {
            if let Some(assignment) = find_image_assignment(self.images, name, flavor.build) {
                let declared = declared_values(flavor.capabilities, name);
                let has_values = declared.len() == assignment.values.len()
                    && declared.iter().all(|declared| {
                        assignment.values.iter().any(|value| value == declared.value)
                    });
                let version = image_version(flavor.build.image, flavor.build.version);
                if assignment.is_exact() {
                    exact.push(version.clone());
                }
                *versions.entry(version).or_default() |= has_values;
            }
        }
        versions.retain(|_, has_values| !*has_values);
        let is_exact = exact.iter().any(|version| versions.contains_key(version));
        let help = if is_exact {
            "name the architecture of an Arm image; edit flavors by hand if only this capability tells \
             them apart"
        } else {
            "to correct a version, use its exact name"
        };
        (!versions.is_empty()).then(|| Remark {
            is_open: is_exact,
            details: String::new(),
            summary: format!(
                "--set-image skips {} whose {} is known",
                pluralize(versions.len(), "image version"),
                quoted(name)
            ),
            names: versions.into_keys().collect(),
            help: Some(help.to_owned()),
        })
    }
}

struct ListedFlavor<'p> {
    build: ImageBuild<'p>,
    capabilities: &'p Capabilities<'p>,
}

fn list_flavors<'p>(
    profile: &'p CloudProfile<'p>,
) -> impl Iterator<Item = ListedFlavor<'p>> + Clone {
    profile.machine_images.iter().flat_map(|image| {
        image.versions.iter().flat_map(move |version| {
            version.capability_flavors.iter().map(move |flavor| ListedFlavor {
                build: ImageBuild {
                    image: *image.name,
                    version: *version.version(),
                    architecture: match declared_values(&flavor.capabilities, ARCHITECTURE) {
                        [only] => Some(only.value),
                        _ => None,
                    },
                },
                capabilities: &flavor.capabilities,
            })
        })
    })
}

/// Returns patterns for `--set-image` that match the flavors without a capability, and change no others.
fn list_unlabeled_patterns(profile: &CloudProfile<'_>, meaning: &CapabilityMeaning) -> Vec<String> {
    let skips_arm = meaning.find_row().is_some_and(|row| row.of_arm.is_some());
    let is_labeled = |flavor: &&ListedFlavor<'_>| {
        !declared_values(flavor.capabilities, &meaning.capability).is_empty()
    };
    let mut patterns = Vec::new();
    for (image, flavors) in
        group_by_key(list_flavors(profile).map(|flavor| (flavor.build.image, flavor)))
    {
        let (mut labeled, unlabeled): (Vec<_>, Vec<_>) = flavors.iter().partition(is_labeled);
        labeled.retain(|flavor| {
            !skips_arm || flavor.build.architecture.is_none_or(|name| name == DEFAULT_ARCHITECTURE)
        });
        let has_several_versions =
            unlabeled.iter().any(|flavor| flavor.build.version != unlabeled[0].build.version);
        for flavor in unlabeled {
            let ImageBuild { version, architecture, .. } = flavor.build;
            let is_partly_labeled = labeled.iter().any(|flavor| flavor.build.version == version);
            patterns.push(match architecture {
                Some(architecture) if is_partly_labeled => {
                    format!("{image}:{version}:{architecture}")
                }
                _ if labeled.is_empty() && has_several_versions => format!("{image}:*"),
                _ => format!("{image}:{version}"),
            });
        }
    }
    patterns.dedup();
    patterns
}

fn restricts(capabilities: &Capabilities<'_>, definition: &CapabilityDefinition<'_>) -> bool {
    (1..definition.values.len()).contains(&declared_values(capabilities, *definition.name).len())
}

/// Returns `gen1, gen2 or gen1,gen2`.
fn list_choices(definition: &CapabilityDefinition<'_>) -> String {
    let values: Vec<&str> = definition.values.iter().map(|value| value.value).collect();
    format!("{} or {}", values.join(", "), values.join(","))
}
