//! Performs the migration steps on one profile.

use std::collections::{BTreeMap, HashMap};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::model::cloudprofile::{
    CapabilityDefinition, CloudProfile, MachineImageVersion, MachineType,
};
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::NodeId;
use cpcap_edit::{Fragment, FragmentEntry, FragmentItem, ObjectEditor, find_dropped_comments};
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES, declared_values};
use cpcap_gardener::effective;
use cpcap_gardener::hardware::HardwareIndex;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::azure::{ACCELERATED, NETWORKING};
use cpcap_gardener::provider::config::ArchitectureAt;
use serde_json::json;

use super::capability_maps::{build_capability_map, build_flavors, update_capabilities};
use super::capability_options::{CapabilityOptions, CapabilitySpec};
use super::family::{MigratedParent, MigrationRole, enables_acceleration, used_architectures};
use super::images::{
    self, DeclaredCapabilities, FlavorRequirements, LegacyEntryAction, MigratedImage,
};
use super::{MigrationChanges, MigrationFailure, MigrationStep, MigrationSteps};
use crate::migrate::machine_values::ValueSources;

/// The state of one profile's migration.
pub(super) struct ProfileMigrator<'a> {
    item: &'a DecodedObject<'a>,
    profile_spec: &'a CloudProfile<'a>,
    /// The profile after defaulting.
    defaulted: CloudProfile<'a>,
    provider: &'static Provider,
    extension: Option<&'a ProfileExtension<'a>>,
    /// The parent, which defines the capabilities of a NamespacedCloudProfile.
    parent: Option<MigratedParent<'a>>,
    steps: &'a MigrationSteps,
    values: ValueSources<'a>,
    /// The additional capabilities to define or assign.
    capability_specs: Vec<CapabilitySpec>,
    /// The capabilities that are already defined.
    defined: Vec<String>,
    /// Whether no capabilities are defined yet.
    is_legacy: bool,
    /// The architectures, in order of preference.
    architectures: Vec<String>,
    networking: bool,
    /// The indices of each image version, in both `profile_spec` and `defaulted`.
    versions: VersionIndex<'a>,
    parent_versions: VersionIndex<'a>,
}

/// The flavors in `providerConfig`, by image name and version.
type FlavorsByVersion = BTreeMap<(String, String), Vec<DeclaredCapabilities>>;

type VersionIndex<'a> = HashMap<(&'a str, &'a str), (usize, usize)>;

impl<'a> ProfileMigrator<'a> {
    pub(crate) fn new(
        item: &'a DecodedObject<'a>,
        profile_spec: &'a CloudProfile<'a>,
        definitions: &[CapabilityDefinition<'_>],
        (provider, extension, role): (
            &'static Provider,
            Option<&'a ProfileExtension<'a>>,
            MigrationRole<'a>,
        ),
        (steps, options): (&'a MigrationSteps, &'a CapabilityOptions),
    ) -> Result<Self, MigrationFailure> {
        // A NamespacedCloudProfile defines no capabilities, so it gets the legacy architecture
        // defaults.
        let defaulted = effective::stored(profile_spec);
        let is_legacy = definitions.is_empty();
        let defined = |name: &str| definitions.iter().find(|known| *known.name == name);
        let (requirements, parent) = match role {
            MigrationRole::Parent(requirements) => (Some(requirements), None),
            MigrationRole::Child(migrated_parent) => (None, Some(migrated_parent)),
        };
        let architectures = match defined(ARCHITECTURE) {
            Some(definition) => CapabilitySpec::from_definition(definition).values,
            None => {
                let mut used = used_architectures(&defaulted);
                used.extend(
                    requirements.iter().flat_map(|children| children.architectures.clone()),
                );
                let names = ARCHITECTURES.iter().map(|name| (*name).to_owned());
                names.filter(|name| used.contains(name)).collect()
            }
        };
        let networking = if is_legacy {
            enables_acceleration(extension)
                || provider.accelerates.is_some()
                    && requirements.is_some_and(|requirements| requirements.accelerates)
        } else {
            defined(NETWORKING).is_some() && provider.accelerates.is_some()
        };
        let mut capability_specs = options.merge_with(definitions)?;
        let root = parent.map_or(profile_spec, |migrated_parent| &migrated_parent.parent.profile);
        let mut hardware =
            HardwareIndex::for_child(root, profile_spec, item.source.machine_catalogs.as_deref());
        for capability in capability_specs.iter().chain([&define_networking()]) {
            hardware.add_capability(&capability.name, capability.values.iter().map(String::as_str));
        }
        for definition in definitions.iter().filter(|definition| *definition.name != ARCHITECTURE) {
            if options.infers_values
                && (hardware.lists_capability(*definition.name)
                    || contradicts_name(profile_spec, &hardware, *definition.name))
                && capability_specs.iter().all(|known| known.name != *definition.name)
            {
                capability_specs.push(CapabilitySpec::from_definition(definition));
            }
        }
        if let Some(migrated_parent) = parent
            && let Some(capability_spec) = capability_specs
                .iter()
                .find(|capability_spec| defined(&capability_spec.name).is_none())
        {
            return Err(format!(
                "its parent {} does not define the capability `{}`; migrate both together",
                messages::describe_object(migrated_parent.parent.item),
                capability_spec.name
            )
            .into());
        }
        Ok(Self {
            item,
            profile_spec,
            defaulted,
            provider,
            extension,
            parent,
            steps,
            values: ValueSources { options, hardware },
            capability_specs,
            defined: definitions.iter().map(|definition| (*definition.name).to_owned()).collect(),
            is_legacy,
            architectures,
            networking,
            versions: index_versions(profile_spec),
            parent_versions: parent
                .map(|migrated_parent| index_versions(&migrated_parent.parent.profile))
                .unwrap_or_default(),
        })
    }

    fn find_version<'p>(
        &self,
        profile: &'p CloudProfile<'a>,
        image: &str,
        version: &str,
    ) -> Option<&'p MachineImageVersion<'a>> {
        let (image, version) = *self.versions.get(&(image, version))?;
        profile.machine_images.get(image)?.versions.get(version)
    }

    fn includes_step(&self, step: MigrationStep) -> bool {
        self.steps.contains(&step)
    }

    /// Whether a version overrides one in the parent. Such an entry may only set the expiration
    /// date.
    fn overrides(&self, image: &str, version: &str) -> bool {
        self.parent_versions.contains_key(&(image, version))
    }

    pub(crate) fn run(&self) -> Option<MigrationChanges> {
        let tree = &self.item.document.tree;
        let spec = tree.get(self.item.object.node, "spec")?.value;
        let mut editor = ObjectEditor::new(self.item)?;
        let mut migrated = MigrationChanges {
            text: None,
            vocabulary: Vec::new(),
            machine_types: 0,
            image_versions: 0,
            provider_entries: 0,
            lost: Vec::new(),
            optional: Vec::new(),
        };
        self.add_definitions(&mut editor, spec, &mut migrated)?;
        let declared = self.migrate_provider_config(&mut editor, &mut migrated)?;
        self.add_flavors(&mut editor, spec, &declared, &mut migrated)?;
        self.migrate_machine_types(&mut editor, spec, &mut migrated)?;
        if editor.edits.is_empty() {
            return Some(migrated);
        }
        let text = editor.finish().or_else(|| {
            // Fall back to reserializing if the entries cannot be moved verbatim.
            let part = tree.get(spec, "providerConfig")?.value;
            let path = "spec.providerConfig.machineImages".into();
            let images = editor.expected_at(&path)?.clone();
            editor.reserialize(part, "machineImages", &images)?;
            migrated.lost.push(
                "the formatting of `spec.providerConfig.machineImages`, because its anchors \
                 and merge keys had to be expanded"
                    .to_owned(),
            );
            editor.finish()
        })?;
        migrated.lost.extend(describe_lost_comments(self.item.text, &text));
        migrated.text = Some(text);
        migrated.optional = self.describe_optional_fields(&migrated);
        Some(migrated)
    }

    /// Describes the fields that the API server or the provider's webhook would default.
    fn describe_optional_fields(&self, migrated: &MigrationChanges) -> Vec<String> {
        let mut optional = Vec::new();
        if migrated.image_versions > 0 && self.provider.derive.is_some() {
            optional.push(format!(
                "`capabilityFlavors` in `spec.machineImages`, which the {} webhook derives \
                 from `providerConfig`",
                self.provider.title
            ));
        }
        let has_legacy = || {
            let mut types = self.profile_spec.machine_types.iter();
            let mut versions =
                self.profile_spec.machine_images.iter().flat_map(|image| image.versions.iter());
            types.any(|machine| machine.architecture.value.is_some())
                || versions.any(|version| !version.architectures.is_empty())
        };
        let has_both = migrated.image_versions > 0 && migrated.machine_types > 0;
        if has_both && !self.includes_step(MigrationStep::Finish) && has_legacy() {
            optional.push(
                "`architecture` and `architectures`, which the API server derives from the \
                 capabilities; --drop-legacy removes them"
                    .to_owned(),
            );
        }
        optional
    }

    fn add_definitions(
        &self,
        editor: &mut ObjectEditor<'_>,
        spec: NodeId,
        migrated: &mut MigrationChanges,
    ) -> Option<()> {
        if self.parent.is_some() || !self.includes_step(MigrationStep::Vocabulary) {
            return Some(());
        }
        if self.is_legacy {
            migrated.vocabulary.push((ARCHITECTURE.to_owned(), self.architectures.clone()));
            if self.networking {
                migrated.vocabulary.push(images::declare_networking(true));
            }
        }
        let new = self
            .capability_specs
            .iter()
            .filter(|capability_spec| !self.defined.contains(&capability_spec.name))
            .map(|capability_spec| (capability_spec.name.clone(), capability_spec.values.clone()));
        migrated.vocabulary.extend(new);
        if migrated.vocabulary.is_empty() {
            return Some(());
        }
        let tree = editor.layout.tree;
        let entry = tree.get(spec, "machineCapabilities");
        let key = entry.as_ref().map_or(spec, |entry| entry.key);
        let known = entry.map_or(&[][..], |list| tree.items(list.value));
        let kept = known
            .iter()
            .map(|node| FragmentItem { comment_source: Some(*node), value: Fragment::Node(*node) });
        let definition = |(name, values): &(String, Vec<String>)| FragmentItem {
            comment_source: None,
            value: Fragment::Map(vec![
                FragmentEntry::new("name", Fragment::Flow(json!(name))),
                FragmentEntry::new("values", Fragment::Flow(json!(values))),
            ]),
        };
        let value =
            Fragment::List(kept.chain(migrated.vocabulary.iter().map(definition)).collect());
        let before = ["machineImages", "machineTypes"];
        editor.keep_comments(key, |editor| {
            editor.set_before(&"spec".into(), spec, "machineCapabilities", value, &before)
        })
    }

    /// Migrates `providerConfig`, and returns the flavors of each image version.
    fn migrate_provider_config(
        &self,
        editor: &mut ObjectEditor<'_>,
        migrated: &mut MigrationChanges,
    ) -> Option<FlavorsByVersion> {
        let mut flavors = BTreeMap::new();
        let tree = editor.layout.tree;
        let images_path = FieldPath::from("spec.providerConfig.machineImages");
        let part = self.extension.and_then(|extension| extension.part.as_ref());
        let (Some(part), Some(list)) = (part, self.item.find_node(&images_path)) else {
            return Some(flavors);
        };
        for (index, (image, node)) in part.config.images.iter().zip(tree.items(list)).enumerate() {
            let Some(versions) = tree.get(*node, "versions").map(|entry| entry.value) else {
                continue;
            };
            let items = tree.items(versions);
            let requirements = |version: &str| self.flavor_requirements(*image.name, version);
            let MigratedImage { entries, declared, left_out } = images::migrate_image(
                editor.layout,
                &image.versions,
                (versions, items),
                requirements,
            );
            flavors.extend(declared.into_iter().map(|(version, declared)| {
                (((*image.name).to_owned(), version.to_owned()), declared)
            }));
            if !self.includes_step(MigrationStep::Provider) {
                continue;
            }
            for (version, architecture) in left_out {
                migrated.lost.push(format!(
                    "the {architecture} image reference of `{}` {version} in \
                     `providerConfig`, because `spec.machineImages` does not list that \
                     architecture",
                    *image.name
                ));
            }
            let mut values = Vec::new();
            for (entry, item) in entries.into_iter().zip(items) {
                match entry {
                    LegacyEntryAction::Keep => values.push(tree.to_json(*item)),
                    LegacyEntryAction::Merge => {}
                    LegacyEntryAction::Replace(merge) => {
                        migrated.provider_entries += 1;
                        values.push(editor.layout.evaluate_fragment(&merge.value));
                        editor.merge_items(versions, merge)?;
                    }
                }
            }
            let path = images_path.clone().index(index).field("versions");
            *editor.expected_at(&path)? = values.into();
        }
        Some(flavors)
    }

    /// Returns the architectures and networking modes that a version needs flavors for.
    fn flavor_requirements(&self, image: &str, version: &str) -> FlavorRequirements<'_> {
        let has_no_architecture_field =
            self.provider.fields.architecture == ArchitectureAt::Nowhere;
        let available = |name: &&str| match self.find_version(&self.defaulted, image, version) {
            Some(listed) if self.is_legacy || self.is_bare(image, version) => {
                listed.architectures.iter().any(|value| value.value == *name)
            }
            // In the capability format, an entry without an architecture means amd64.
            Some(_) if has_no_architecture_field => {
                match self
                    .find_version(self.profile_spec, image, version)
                    .map(|listed| &listed.capability_flavors)
                    .filter(|flavors| !flavors.is_empty())
                {
                    Some(flavors) if self.provider.derive.is_none() => {
                        flavors.iter().any(|flavor| {
                            declared_values(&flavor.capabilities, ARCHITECTURE)
                                .iter()
                                .any(|value| value.value == *name)
                        })
                    }
                    _ => *name == DEFAULT_ARCHITECTURE,
                }
            }
            _ => true,
        };
        FlavorRequirements {
            provider: self.provider,
            architectures: self
                .architectures
                .iter()
                .map(String::as_str)
                .filter(available)
                .collect(),
            networking: self.networking,
        }
    }

    /// Whether a version in a NamespacedCloudProfile has no flavors.
    fn is_bare(&self, image: &str, version: &str) -> bool {
        self.parent.is_some()
            && self
                .find_version(self.profile_spec, image, version)
                .is_some_and(|version| version.capability_flavors.is_empty())
    }

    fn add_flavors(
        &self,
        editor: &mut ObjectEditor<'_>,
        spec: NodeId,
        declared: &FlavorsByVersion,
        migrated: &mut MigrationChanges,
    ) -> Option<()> {
        let tree = editor.layout.tree;
        if !self.includes_step(MigrationStep::Images) {
            return Some(());
        }
        let list = tree.get(spec, "machineImages");
        let nodes = list.map_or(&[][..], |list| tree.items(list.value));
        for (i, (image, node)) in self.defaulted.machine_images.iter().zip(nodes).enumerate() {
            let Some(versions) = tree.get(*node, "versions").map(|entry| entry.value) else {
                continue;
            };
            let profile_spec = self.profile_spec.machine_images.get(i)?;
            for (j, (version, node)) in image.versions.iter().zip(tree.items(versions)).enumerate()
            {
                if self.overrides(*image.name, *version.version()) {
                    continue;
                }
                let path =
                    FieldPath::from("spec.machineImages").index(i).field("versions").index(j);
                if profile_spec.versions.get(j)?.capability_flavors.is_empty() {
                    let mut flavors: Vec<DeclaredCapabilities> = Vec::new();
                    let configured =
                        declared.get(&((*image.name).to_owned(), (*version.version()).to_owned()));
                    let legacy = version
                        .architectures
                        .iter()
                        .map(|value| images::declare_architecture(value.value));
                    for flavor in configured.cloned().unwrap_or_else(|| legacy.collect()) {
                        if !flavors.contains(&flavor) {
                            flavors.push(flavor);
                        }
                    }
                    let finishes = self.includes_step(MigrationStep::Finish);
                    let value = build_flavors(editor.layout, *node, &flavors, finishes);
                    let beside = ("architectures", finishes);
                    editor.keep_comments(tree.target(*node), |editor| {
                        editor.set(&path, *node, "capabilityFlavors", value, beside)
                    })?;
                    migrated.image_versions += 1;
                } else if self.includes_step(MigrationStep::Finish) {
                    editor.remove_keeping_comments(&path, *node, "architectures")?;
                }
            }
        }
        Some(())
    }

    /// Keeps `providerConfig.machineTypes` from contradicting the capability that replaces it.
    fn update_legacy_flag(
        &self,
        editor: &mut ObjectEditor<'_>,
        name: &str,
        is_accelerated: bool,
    ) -> Option<()> {
        let part = self.extension.and_then(|extension| extension.part.as_ref());
        for (index, entry) in part.iter().flat_map(|part| &part.config.machine_types).enumerate() {
            if *entry.name == name && entry.accelerated_networking.value == Some(!is_accelerated) {
                let path = FieldPath::from("spec.providerConfig.machineTypes").index(index);
                editor.set(
                    &path,
                    self.item.find_node(&path)?,
                    "acceleratedNetworking",
                    Fragment::Flow(is_accelerated.into()),
                    ("name", false),
                )?;
            }
        }
        Some(())
    }

    /// Returns the architecture of a machine type whose capabilities have none.
    fn find_architecture<'m>(&'m self, machine: &MachineType<'m>) -> &'m str {
        // The API server defaults the legacy field. With several capability values, it has no default.
        let had_default = self.parent.map_or(self.is_legacy, |parent| parent.origin.is_legacy);
        match (machine.architecture.value, self.architectures.as_slice()) {
            (Some(legacy), _) if !legacy.is_empty() => legacy,
            (_, [only]) if !had_default => only,
            _ if had_default => DEFAULT_ARCHITECTURE,
            _ => self
                .values
                .hardware
                .look_up(*machine.name)
                .architecture()
                .unwrap_or(DEFAULT_ARCHITECTURE),
        }
    }

    fn migrate_machine_types(
        &self,
        editor: &mut ObjectEditor<'_>,
        spec: NodeId,
        migrated: &mut MigrationChanges,
    ) -> Option<()> {
        let tree = editor.layout.tree;
        if !self.includes_step(MigrationStep::MachineTypes) {
            return Some(());
        }
        let Some(types) = tree.get(spec, "machineTypes").map(|entry| entry.value) else {
            return Some(());
        };
        let accelerated = |name: &str| {
            let parent_extension =
                self.parent.and_then(|migrated_parent| migrated_parent.parent.provided.as_ref());
            let configured = [self.extension, parent_extension]
                .into_iter()
                .flatten()
                .filter_map(|extension| extension.part.as_ref())
                .flat_map(|part| &part.config.machine_types);
            let flag = configured
                .filter(|machine| *machine.name == name)
                .filter_map(|machine| machine.accelerated_networking.value)
                .max();
            // The legacy list is the operator's choice, which the catalog only narrows.
            let supported = self.values.list_supported(&define_networking(), name);
            flag == Some(true)
                && supported.is_none_or(|values| values.iter().any(|value| value == ACCELERATED))
        };
        let machine_types = self.profile_spec.machine_types.iter();
        let shared = machine_types.clone().all(|machine| accelerated(*machine.name));
        let is_narrow = |capability_spec: &&CapabilitySpec| {
            machine_types.clone().any(|machine| {
                let current = declared_values(&machine.capabilities, &capability_spec.name).len();
                self.values.decide(capability_spec, machine).len() < capability_spec.values.len()
                    || (1..capability_spec.values.len()).contains(&current)
                    || self
                        .values
                        .options
                        .find_explicit(&capability_spec.name, *machine.name)
                        .is_some()
            })
        };
        let explicit: Vec<&CapabilitySpec> =
            self.capability_specs.iter().filter(is_narrow).collect();
        for (i, (machine, node)) in machine_types.zip(tree.items(types)).enumerate() {
            let path = FieldPath::from("spec.machineTypes").index(i);
            let mut declared = DeclaredCapabilities::new();
            let declares_architecture =
                machine.capabilities.iter().any(|capability| *capability.name == ARCHITECTURE);
            // Without it, adding a second architecture later would make Gardener reject the type.
            let is_new = self.is_legacy
                || self.parent.is_some_and(|parent| {
                    parent.origin.is_legacy || machine.capabilities.is_empty()
                });
            // After the stage `vocabulary`, a profile is no longer legacy.
            let is_continued = machine.capabilities.is_empty()
                && (!self.includes_step(MigrationStep::Provider) || !explicit.is_empty());
            let needs_architecture =
                !declares_architecture && (is_new || is_continued || self.architectures.len() > 1);
            if needs_architecture {
                declared = images::declare_architecture(self.find_architecture(machine));
            }
            let is_first = if self.parent.is_some() { is_new } else { self.is_legacy && !shared };
            if self.networking && is_first {
                declared.push(images::declare_networking(accelerated(*machine.name)));
            }
            for capability_spec in &explicit {
                if self.values.is_unknown(capability_spec, *machine.name) {
                    continue;
                }
                let name = &capability_spec.name;
                let current = declared_values(&machine.capabilities, name);
                let values = self.values.decide(capability_spec, machine);
                let is_same = current.len() == values.len()
                    && current.iter().all(|entry| values.iter().any(|value| value == entry.value));
                let is_explicit = self.values.options.find_explicit(name, *machine.name).is_some();
                if !is_same && (is_explicit || declared.iter().all(|(other, _)| other != name)) {
                    declared.retain(|(other, _)| other != name);
                    declared.push((name.clone(), values));
                }
            }
            if let Some((_, values)) = declared.iter().find(|(name, _)| name == NETWORKING) {
                self.update_legacy_flag(
                    editor,
                    *machine.name,
                    values.iter().any(|value| value == ACCELERATED),
                )?;
            }
            let finishes = self.includes_step(MigrationStep::Finish);
            if machine.capabilities.is_empty() && !declared.is_empty() {
                let value = build_capability_map(editor.layout, *node, &declared);
                let beside = (ARCHITECTURE, finishes);
                editor.keep_comments(tree.target(*node), |editor| {
                    editor.set(&path, *node, "capabilities", value, beside)
                })?;
                migrated.machine_types += 1;
                continue;
            }
            declared.retain(|(name, _)| {
                name == ARCHITECTURE || explicit.iter().any(|capability| capability.name == *name)
            });
            if !declared.is_empty() {
                let old = tree.get(*node, "capabilities")?.value;
                update_capabilities(editor, &path, (*node, old), &declared)?;
                migrated.machine_types += 1;
            }
            if finishes {
                editor.remove_keeping_comments(&path, *node, ARCHITECTURE)?;
            }
        }
        Some(())
    }
}

/// Describes the comments that an edit dropped.
pub(super) fn describe_lost_comments(old: &str, new: &str) -> Vec<String> {
    let sentence = |comment| format!("the comment `{comment}`, because its entry was removed");
    find_dropped_comments(old, new).into_iter().map(sentence).collect()
}

/// Whether a machine type claims a value of a capability that its name rules out.
fn contradicts_name(
    profile: &CloudProfile<'_>,
    hardware: &HardwareIndex<'_>,
    capability: &str,
) -> bool {
    profile.machine_types.iter().any(|machine| {
        let declared = declared_values(&machine.capabilities, capability);
        hardware.look_up(*machine.name).capability(capability).is_some_and(|actual| {
            let claims = |value: &&str| {
                declared.is_empty() || declared.iter().any(|entry| entry.value == *value)
            };
            !actual.supported.is_empty() && actual.lacking.iter().any(claims)
        })
    })
}

fn index_versions<'a>(profile: &CloudProfile<'a>) -> VersionIndex<'a> {
    let mut index = VersionIndex::new();
    for (i, image) in profile.machine_images.iter().enumerate() {
        for (j, version) in image.versions.iter().enumerate() {
            index.entry((*image.name, *version.version())).or_insert((i, j));
        }
    }
    index
}

fn define_networking() -> CapabilitySpec {
    let (name, values) = images::declare_networking(true);
    CapabilitySpec { name, values }
}
