//! Performs the migration steps on one profile.

use std::collections::{BTreeMap, HashMap};

use serde_json::json;

use super::axes::{Axes, Axis};
use super::family::{Family, Under, accelerates, in_use};
use super::images::{self, Done, Entry, Says, Wanted};
use super::{Migrated, Refused, Step, Steps};
use crate::analysis::landscape::Item;
use crate::analysis::messages;
use crate::analysis::resolution::provided::Provided;
use crate::base::model::cloudprofile::{CapabilityDefinition, CloudProfile, MachineImageVersion};
use crate::base::model::path::FieldPath;
use crate::base::yaml::NodeId;
use crate::edit::{
    Fragment, FragmentEntry, FragmentItem, ObjectEditor, SourceLayout, list, lost_comments,
};
use crate::gardener::capability::{ARCHITECTURE, ARCHITECTURES, written};
use crate::gardener::effective;
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::provider::Provider;
use crate::gardener::provider::azure::{ACCELERATED, BASIC, NETWORKING};
use crate::gardener::provider::config::ArchitectureAt;

/// The state of one profile's migration.
pub(super) struct Job<'a> {
    item: &'a Item<'a>,
    written: &'a CloudProfile<'a>,
    /// The profile after defaulting.
    filled: CloudProfile<'a>,
    provider: &'static Provider,
    provided: Option<&'a Provided<'a>>,
    /// The parent, which defines the capabilities of a NamespacedCloudProfile.
    parent: Option<Under<'a>>,
    steps: &'a Steps,
    given: Axes<'a>,
    /// The additional capabilities to define or assign.
    axes: Vec<Axis>,
    /// The capabilities that are already defined.
    defined: Vec<String>,
    /// Whether no capabilities are defined yet.
    is_legacy: bool,
    /// The architectures, in order of preference.
    architectures: Vec<String>,
    networking: bool,
    /// The indices of each image version, in both `written` and `filled`.
    versions: VersionIndex<'a>,
    parent_versions: VersionIndex<'a>,
}

type VersionIndex<'a> = HashMap<(&'a str, &'a str), (usize, usize)>;

impl<'a> Job<'a> {
    pub fn new(
        item: &'a Item<'a>,
        written: &'a CloudProfile<'a>,
        definitions: &[CapabilityDefinition<'_>],
        (provider, provided, family): (&'static Provider, Option<&'a Provided<'a>>, Family<'a>),
        (steps, given): (&'a Steps, Axes<'a>),
    ) -> Result<Self, Refused> {
        // A NamespacedCloudProfile defines no capabilities, so it gets the legacy architecture
        // defaults.
        let filled = effective::stored(written);
        let is_legacy = definitions.is_empty();
        let defined = |name: &str| {
            definitions
                .iter()
                .find(|definition| *definition.name == name)
        };
        let architectures = match defined(ARCHITECTURE) {
            Some(definition) => definition
                .values
                .iter()
                .map(|value| value.value.to_owned())
                .collect(),
            None => {
                let mut used = in_use(&filled);
                if let Family::Parent(needs) = family {
                    used.extend(needs.architectures.iter().cloned());
                }
                ARCHITECTURES
                    .iter()
                    .filter(|name| used.iter().any(|used| used == *name))
                    .map(|name| (*name).to_owned())
                    .collect()
            }
        };
        let (needs, parent) = match family {
            Family::Parent(needs) => (Some(needs), None),
            Family::Child(under) => (None, Some(under)),
        };
        let networking = if is_legacy {
            accelerates(provided)
                || provider.accelerates.is_some() && needs.is_some_and(|needs| needs.accelerates)
        } else {
            defined(NETWORKING).is_some() && provider.accelerates.is_some()
        };
        let axes = given.of(definitions)?;
        if let Some(under) = parent
            && let Some(axis) = axes.iter().find(|axis| defined(&axis.name).is_none())
        {
            return Err(format!(
                "its parent {} does not define the capability `{}`; migrate both together",
                messages::object(under.parent.item),
                axis.name
            ));
        }
        Ok(Self {
            item,
            written,
            filled,
            provider,
            provided,
            parent,
            steps,
            given,
            axes,
            defined: definitions
                .iter()
                .map(|definition| (*definition.name).to_owned())
                .collect(),
            is_legacy,
            architectures,
            networking,
            versions: index_versions(written),
            parent_versions: parent
                .map(|under| index_versions(&under.parent.profile))
                .unwrap_or_default(),
        })
    }

    fn version_in<'p>(
        &self,
        profile: &'p CloudProfile<'a>,
        image: &str,
        version: &str,
    ) -> Option<&'p MachineImageVersion<'a>> {
        let (image, version) = *self.versions.get(&(image, version))?;
        profile.machine_images.get(image)?.versions.get(version)
    }

    fn takes(&self, step: Step) -> bool {
        self.steps.contains(&step)
    }

    /// Whether a version overrides one in the parent. Such an entry may only set the expiration
    /// date.
    fn overrides(&self, image: &str, version: &str) -> bool {
        self.parent_versions.contains_key(&(image, version))
    }

    pub fn run(&self) -> Option<Migrated> {
        let tree = &self.item.document.tree;
        let spec = tree.get(self.item.object.node, "spec")?.value;
        let mut editor = ObjectEditor::new(self.item)?;
        let mut migrated = Migrated {
            text: None,
            vocabulary: Vec::new(),
            machine_types: 0,
            image_versions: 0,
            provider_entries: 0,
            lost: Vec::new(),
            optional: Vec::new(),
        };
        self.vocabulary(&mut editor, spec, &mut migrated)?;
        let declared = self.provider(&mut editor, spec, &mut migrated)?;
        self.images(&mut editor, spec, &declared, &mut migrated)?;
        self.machine_types(&mut editor, spec, &mut migrated)?;
        if editor.edits.is_empty() {
            return Some(migrated);
        }
        let text = editor.finish().or_else(|| {
            // Fall back to reserializing if the entries cannot be moved verbatim.
            let part = tree.get(spec, "providerConfig")?.value;
            let at = "spec.providerConfig.machineImages".into();
            let images = editor.expected_at(&at)?.clone();
            editor.reserialize(part, "machineImages", &images)?;
            migrated.lost.push(
                "the formatting of `spec.providerConfig.machineImages`, because its anchors \
                 and merge keys had to be expanded"
                    .to_owned(),
            );
            editor.finish()
        })?;
        migrated.lost.extend(lost(self.item.text, &text));
        migrated.text = Some(text);
        migrated.optional = self.optional(&migrated);
        Some(migrated)
    }

    /// Describes the fields that the API server or the provider's webhook would default.
    fn optional(&self, migrated: &Migrated) -> Vec<String> {
        let mut optional = Vec::new();
        if migrated.image_versions > 0 && self.provider.derive.is_some() {
            optional.push(format!(
                "`capabilityFlavors` in `spec.machineImages`, which the {} webhook derives \
                 from `providerConfig`",
                self.provider.title
            ));
        }
        let has_legacy = || {
            let types = self.written.machine_types.iter();
            let versions = self.written.machine_images.iter();
            let mut versions = versions.flat_map(|image| image.versions.iter());
            types
                .clone()
                .any(|machine| machine.architecture.value.is_some())
                || versions.any(|version| !version.architectures.is_empty())
        };
        let has_both = migrated.image_versions > 0 && migrated.machine_types > 0;
        if has_both && !self.takes(Step::Finish) && has_legacy() {
            optional.push(
                "`architecture` and `architectures`, which the API server derives from the \
                 capabilities; --drop-legacy removes them"
                    .to_owned(),
            );
        }
        optional
    }

    fn vocabulary(
        &self,
        editor: &mut ObjectEditor<'_>,
        spec: NodeId,
        migrated: &mut Migrated,
    ) -> Option<()> {
        if self.parent.is_some() || !self.takes(Step::Vocabulary) {
            return Some(());
        }
        if self.is_legacy {
            migrated
                .vocabulary
                .push((ARCHITECTURE.to_owned(), self.architectures.clone()));
            if self.networking {
                migrated.vocabulary.push((
                    NETWORKING.to_owned(),
                    [ACCELERATED, BASIC].map(str::to_owned).to_vec(),
                ));
            }
        }
        let new = self
            .axes
            .iter()
            .filter(|axis| !self.defined.contains(&axis.name))
            .map(|axis| (axis.name.clone(), axis.values.clone()));
        migrated.vocabulary.extend(new);
        if migrated.vocabulary.is_empty() {
            return Some(());
        }
        let tree = editor.layout.tree;
        let known = tree.get(spec, "machineCapabilities");
        let known = known.map_or(&[][..], |list| tree.items(list.value));
        let kept = known.iter().map(|node| FragmentItem {
            lead: Some(*node),
            value: Fragment::Node(*node),
        });
        let definition = |(name, values): &(String, Vec<String>)| FragmentItem {
            lead: None,
            value: Fragment::Map(vec![
                FragmentEntry::New("name", Fragment::Flow(json!(name))),
                FragmentEntry::New("values", Fragment::Flow(json!(values))),
            ]),
        };
        let value = Fragment::List(
            kept.chain(migrated.vocabulary.iter().map(definition))
                .collect(),
        );
        editor.set_before(
            &"spec".into(),
            spec,
            "machineCapabilities",
            value,
            &["machineImages", "machineTypes"],
        )
    }

    /// Migrates `providerConfig`, and returns the flavors of each image version.
    fn provider(
        &self,
        editor: &mut ObjectEditor<'_>,
        spec: NodeId,
        migrated: &mut Migrated,
    ) -> Option<BTreeMap<(String, String), Vec<Says>>> {
        let mut all = BTreeMap::new();
        let (Some(part), Some(config)) = (
            self.provided.and_then(|provided| provided.part.as_ref()),
            editor.layout.tree.get(spec, "providerConfig"),
        ) else {
            return Some(all);
        };
        let tree = editor.layout.tree;
        let Some(list) = tree
            .get(config.value, "machineImages")
            .map(|entry| entry.value)
        else {
            return Some(all);
        };
        for (at, (image, node)) in part.config.images.iter().zip(tree.items(list)).enumerate() {
            let Some(versions) = tree.get(*node, "versions").map(|entry| entry.value) else {
                continue;
            };
            let items = tree.items(versions);
            let wanted = |version: &str| self.wanted(*image.name, version);
            let Done {
                entries,
                declared,
                left_out,
            } = images::image(editor.layout, &image.versions, (versions, items), wanted);
            all.extend(declared.into_iter().map(|(version, declared)| {
                (((*image.name).to_owned(), version.to_owned()), declared)
            }));
            if !self.takes(Step::Provider) {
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
            for (entry, item) in entries.iter().zip(items) {
                match entry {
                    Entry::Keep => values.push(tree.to_json(*item)),
                    Entry::Remove => editor.remove_element(versions, *item)?,
                    Entry::Replace(fragment) => {
                        migrated.provider_entries += 1;
                        values.push(editor.layout.value(fragment));
                        editor.replace_element(*item, fragment);
                    }
                }
            }
            let path = FieldPath::from("spec.providerConfig.machineImages")
                .index(at)
                .field("versions");
            *editor.expected_at(&path)? = values.into();
        }
        Some(all)
    }

    /// Returns the architectures and networking modes that a version needs flavors for.
    fn wanted(&self, image: &str, version: &str) -> Wanted<'_> {
        let has_no_architecture_field =
            self.provider.fields.architecture == ArchitectureAt::Nowhere;
        let offered = |name: &&str| match self.version_in(&self.filled, image, version) {
            Some(found) if self.is_legacy || self.is_bare(image, version) => {
                found.architectures.iter().any(|value| value.value == *name)
            }
            // In the capability format, an entry without an architecture means amd64.
            Some(_) if has_no_architecture_field => {
                match self
                    .version_in(self.written, image, version)
                    .map(|found| &found.capability_flavors)
                    .filter(|flavors| !flavors.is_empty())
                {
                    Some(flavors) if self.provider.derive.is_none() => {
                        flavors.iter().any(|flavor| {
                            written(&flavor.capabilities, ARCHITECTURE)
                                .iter()
                                .any(|value| value.value == *name)
                        })
                    }
                    _ => *name == DEFAULT_ARCHITECTURE,
                }
            }
            _ => true,
        };
        Wanted {
            provider: self.provider,
            architectures: self
                .architectures
                .iter()
                .map(String::as_str)
                .filter(offered)
                .collect(),
            networking: self.networking,
        }
    }

    /// Whether a version in a NamespacedCloudProfile has no flavors.
    fn is_bare(&self, image: &str, version: &str) -> bool {
        self.parent.is_some()
            && self
                .version_in(self.written, image, version)
                .is_some_and(|version| version.capability_flavors.is_empty())
    }

    fn images(
        &self,
        editor: &mut ObjectEditor<'_>,
        spec: NodeId,
        declared: &BTreeMap<(String, String), Vec<Says>>,
        migrated: &mut Migrated,
    ) -> Option<()> {
        let tree = editor.layout.tree;
        if !self.takes(Step::Images) {
            return Some(());
        }
        let Some(images) = tree.get(spec, "machineImages").map(|entry| entry.value) else {
            return Some(());
        };
        for (i, (image, node)) in self
            .filled
            .machine_images
            .iter()
            .zip(tree.items(images))
            .enumerate()
        {
            let Some(versions) = tree.get(*node, "versions").map(|entry| entry.value) else {
                continue;
            };
            let written = self.written.machine_images.get(i)?;
            for (j, (version, node)) in image.versions.iter().zip(tree.items(versions)).enumerate()
            {
                if self.overrides(*image.name, *version.version()) {
                    continue;
                }
                let at = FieldPath::from("spec.machineImages")
                    .index(i)
                    .field("versions")
                    .index(j);
                if written.versions.get(j)?.capability_flavors.is_empty() {
                    let mut flavors: Vec<Says> = Vec::new();
                    let found =
                        declared.get(&((*image.name).to_owned(), (*version.version()).to_owned()));
                    let legacy = version
                        .architectures
                        .iter()
                        .map(|value| vec![(ARCHITECTURE.to_owned(), vec![value.value.to_owned()])]);
                    for flavor in found.cloned().unwrap_or_else(|| legacy.collect()) {
                        if !flavors.contains(&flavor) {
                            flavors.push(flavor);
                        }
                    }
                    let layout = editor.layout;
                    let value = list(
                        flavors
                            .iter()
                            .map(|declared| capabilities(layout, *node, declared)),
                    );
                    editor.set(
                        &at,
                        *node,
                        "capabilityFlavors",
                        value,
                        ("architectures", self.takes(Step::Finish)),
                    )?;
                    migrated.image_versions += 1;
                } else if self.takes(Step::Finish) {
                    editor.remove(&at, *node, "architectures")?;
                }
            }
        }
        Some(())
    }

    fn machine_types(
        &self,
        editor: &mut ObjectEditor<'_>,
        spec: NodeId,
        migrated: &mut Migrated,
    ) -> Option<()> {
        let tree = editor.layout.tree;
        if !self.takes(Step::MachineTypes) {
            return Some(());
        }
        let Some(types) = tree.get(spec, "machineTypes").map(|entry| entry.value) else {
            return Some(());
        };
        let marked = |name: &str| {
            let of_parent = self.parent.and_then(|under| under.parent.provided.as_ref());
            let mut configured = [self.provided, of_parent]
                .into_iter()
                .flatten()
                .filter_map(|provided| provided.part.as_ref())
                .flat_map(|part| &part.config.machine_types);
            configured.any(|machine| {
                *machine.name == name && machine.accelerated_networking.value == Some(true)
            })
        };
        let all = self.written.machine_types.iter();
        let shared = all.clone().all(|machine| marked(*machine.name));
        let is_narrow = |axis: &&Axis| {
            all.clone()
                .any(|machine| self.given.values(axis, *machine.name).len() < axis.values.len())
        };
        let explicit: Vec<&Axis> = self.axes.iter().filter(is_narrow).collect();
        for (i, (machine, node)) in all.zip(tree.items(types)).enumerate() {
            let at = FieldPath::from("spec.machineTypes").index(i);
            let mut declared: Says = Vec::new();
            if self.architectures.len() > 1 {
                let legacy = machine.architecture.value;
                declared.push((
                    ARCHITECTURE.to_owned(),
                    vec![legacy.unwrap_or(DEFAULT_ARCHITECTURE).to_owned()],
                ));
            }
            // If the parent was migrated earlier, these machine types already support every
            // networking mode.
            let is_first = self
                .parent
                .map_or(self.is_legacy && !shared, |under| under.was_legacy);
            if self.networking && is_first {
                declared.push(images::networking(marked(*machine.name)));
            }
            for axis in &explicit {
                if !machine
                    .capabilities
                    .iter()
                    .any(|capability| *capability.name == axis.name)
                {
                    let values = self.given.values(axis, *machine.name);
                    declared.push((axis.name.clone(), values));
                }
            }
            let finishes = self.takes(Step::Finish);
            if machine.capabilities.is_empty() && !declared.is_empty() {
                let value = capabilities(editor.layout, *node, &declared);
                let beside = (ARCHITECTURE, finishes);
                editor.set(&at, *node, "capabilities", value, beside)?;
                migrated.machine_types += 1;
                continue;
            }
            declared.retain(|(name, _)| explicit.iter().any(|axis| axis.name == *name));
            if !declared.is_empty() {
                let old = tree.get(*node, "capabilities")?.value;
                let kept = images::pairs(editor.layout, old).into_iter();
                let mut all: Vec<FragmentEntry> = kept
                    .map(|(key, value)| FragmentEntry::Kept(key, value))
                    .collect();
                let new = declared.into_iter();
                all.extend(new.map(|(name, values)| {
                    FragmentEntry::Named(name, Fragment::Flow(json!(values)))
                }));
                let value = Fragment::Map(all).flow_if(editor.layout.is_flow(old));
                editor.set(&at, *node, "capabilities", value, (ARCHITECTURE, false))?;
                migrated.machine_types += 1;
            }
            let declares_architecture = || {
                machine
                    .capabilities
                    .iter()
                    .any(|capability| *capability.name == ARCHITECTURE)
            };
            if finishes && (self.architectures.len() == 1 || declares_architecture()) {
                editor.remove(&at, *node, ARCHITECTURE)?;
            }
        }
        Some(())
    }
}

/// Describes the comments that an edit dropped.
pub(super) fn lost(old: &str, new: &str) -> Vec<String> {
    let sentence = |comment| format!("the comment `{comment}`, because its entry was removed");
    lost_comments(old, new).into_iter().map(sentence).collect()
}

/// Builds a capability map in the style of `node`.
fn capabilities(layout: SourceLayout<'_>, node: NodeId, declared: &Says) -> Fragment {
    if layout.is_flow(node) {
        Fragment::Flow(images::capabilities(declared))
    } else {
        images::lines(declared)
    }
}

fn index_versions<'a>(profile: &CloudProfile<'a>) -> VersionIndex<'a> {
    let mut index = VersionIndex::new();
    for (i, image) in profile.machine_images.iter().enumerate() {
        for (j, version) in image.versions.iter().enumerate() {
            index
                .entry((*image.name, *version.version()))
                .or_insert((i, j));
        }
    }
    index
}
