//! What a change does to each profile, for the first line of a report.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::messages::image_version;
use cpcap_analysis::messages::machine_types::MachineTypeList;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;

use super::{Assessment, Category, GapSubject, ItemContent, name_subject};
use crate::impact::{
    CapabilityEdit, ChangeValue, FlavorEffect, FlavorMove, Impact, ImpactCause, ImpactEntryKind,
    ImpactKind, Lifecycle, find_unchanged_selection, list_capability_edits,
};
use crate::plan::{ChangeState, ChangedObject, FieldEdit, LossOwner};

const PROVIDER_TYPE_FIELDS: &[&str] =
    &["spec.providerConfig.apiVersion", "spec.providerConfig.kind"];

/// The edited profiles of one or more landscapes.
#[derive(Clone, Debug, Default)]
pub struct EditedProfiles {
    /// Machine types that lose an existing version, or get another build of it. They rule out a green verdict.
    pub moves: BTreeMap<FlavorMove, EditScope>,
    /// The other edits, most important first.
    pub routine: BTreeMap<ProfileEdit, EditScope>,
}

/// What an edit applies to.
#[derive(Clone, Debug, Default)]
pub struct EditScope {
    /// Versions, other entries of a profile, objects or fields, depending on the edit.
    pub names: Vec<String>,
    pub machine_types: MachineTypeList,
    pub profiles: BTreeSet<GapSubject>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProfileEdit {
    Object(ChangeState),
    /// Whether the profile uses capabilities afterwards.
    Format(bool),
    /// Machine types no longer get images that they cannot boot.
    Repair,
    Capabilities(CapabilityEdit, Option<FlavorEffect>),
    /// The classification of the versions, and what they have in terms of flavors.
    AddedVersion(String, Option<FlavorEffect>),
    Reclassified(Revisions<Lifecycle>),
    /// The flavor that the machine types get.
    AddedMachineType(Option<String>),
    AddedEntry(ImpactEntryKind),
    RemovedEntry(ImpactEntryKind),
    /// Versions gain this flavor.
    AddedFlavor(String),
    ProviderImage,
    /// The name of the property, unless the entry is a single setting, and its values.
    Property(ImpactEntryKind, Option<&'static str>, Revisions<Option<ChangeValue>>),
    /// Whether types become available in some zones, or unavailable.
    Availability(bool),
    /// The capabilities or the architecture of machine types, or the flavors of versions.
    SelectionField(ImpactEntryKind, Option<FlavorEffect>),
    /// Whether the field is set.
    Field(Revisions<bool>),
    /// Only the order of a list changes.
    ReorderedList(Option<FlavorEffect>),
}

impl EditScope {
    fn merge(&mut self, other: Self) {
        let mut known: BTreeSet<String> = self.names.iter().cloned().collect();
        self.names.extend(other.names.into_iter().filter(|name| known.insert(name.clone())));
        self.machine_types.merge(other.machine_types);
        self.profiles.extend(other.profiles);
    }
}

/// An edit to one profile, with the names and the machine types that it applies to.
type Scopes<'a, K> = BTreeMap<K, (Vec<String>, BTreeSet<&'a str>)>;

impl EditedProfiles {
    pub(super) fn new(assessment: &Assessment<'_>) -> Self {
        let mut result = Self::default();
        let items = assessment.items.iter().filter(|item| item.category == Category::Routine);
        let items = items.filter_map(|item| match item.content {
            ItemContent::Change(object, _)
            | ItemContent::Field(object, _)
            | ItemContent::Object(object)
                if !object.is_shoot() =>
            {
                Some((object.item.name_at(), (object, &item.content)))
            }
            _ => None,
        });
        for (_, items) in group_by_key(items) {
            result.add_profile(items[0].0, items.into_iter().map(|(_, content)| content));
        }
        for object in &assessment.comparison.objects {
            for lost in object.list_losses_of(&LossOwner::Change) {
                let scope = EditScope {
                    names: vec![image_version(&lost.loss.image, &lost.loss.version)],
                    machine_types: lost
                        .profile
                        .list_machine_types(lost.machine_types.iter().copied()),
                    profiles: BTreeSet::from([GapSubject::from(&**object.item.subject())]),
                };
                result
                    .moves
                    .entry(FlavorMove::Lost(lost.loss.regions.clone()))
                    .or_default()
                    .merge(scope);
            }
        }
        result
    }

    fn add_profile<'i, 'a: 'i>(
        &mut self,
        object: &'a ChangedObject<'a>,
        items: impl Iterator<Item = &'i ItemContent<'a>>,
    ) {
        let mut moves: Scopes<'a, FlavorMove> = BTreeMap::new();
        let mut routine: Scopes<'a, ProfileEdit> = BTreeMap::new();
        let redefines_capabilities = object.redefines_capabilities();
        let profile = object.profile.as_ref();
        let unchanged = match profile {
            Some(profile) if !object.projects.changes_selection => {
                find_unchanged_selection(&object.impacts, profile.are_images_known)
            }
            _ => None,
        };
        for content in items {
            match content {
                ItemContent::Change(_, change) => match &change.flavor {
                    Some(FlavorEffect::Moved(effect))
                        if !change.is_out_of_service && !change.is_repair =>
                    {
                        add_to_scope(moves.entry(effect.clone()).or_default(), change);
                    }
                    // The losses say whether it matters.
                    Some(FlavorEffect::Incompatible(_))
                        if !change.is_out_of_service && !change.is_repair => {}
                    // A child only inherits the edits of its parent.
                    _ if object.state == ChangeState::Same => {}
                    _ => {
                        for edit in ProfileEdit::from_change(change) {
                            add_to_scope(routine.entry(edit).or_default(), change);
                        }
                    }
                },
                ItemContent::Field(..) if object.state == ChangeState::Added => {}
                ItemContent::Field(_, field) => {
                    let (edit, name) = match field.find_selection_entry() {
                        Some(_) if redefines_capabilities => continue,
                        Some((kind, name)) => {
                            (ProfileEdit::SelectionField(kind, unchanged.clone()), name)
                        }
                        None if field.is_reordering() => {
                            (ProfileEdit::ReorderedList(unchanged.clone()), field.path.to_string())
                        }
                        // They come with the first entry of a child's `providerConfig`.
                        None if field.values.old.is_none()
                            && PROVIDER_TYPE_FIELDS.iter().any(|path| field.path.is(path)) =>
                        {
                            continue;
                        }
                        None => (
                            ProfileEdit::Field(field.values.as_ref().map(Option::is_some)),
                            name_field(object, field),
                        ),
                    };
                    routine.entry(edit).or_default().0.push(name);
                }
                _ => {
                    let name = name_subject(object.item.subject());
                    routine.entry(ProfileEdit::Object(object.state)).or_default().0.push(name);
                }
            }
        }
        // The flavors that a version gains are the effect of editing them.
        if routine.keys().any(|edit| matches!(edit, ProfileEdit::AddedFlavor(_))) {
            routine.remove(&ProfileEdit::SelectionField(ImpactEntryKind::ImageVersion, None));
        }
        let build = |(names, machine_types): (Vec<String>, BTreeSet<&'a str>)| EditScope {
            names,
            machine_types: profile
                .map(|profile| profile.list_machine_types(machine_types))
                .unwrap_or_default(),
            profiles: BTreeSet::from([GapSubject::from(&**object.item.subject())]),
        };
        for (effect, scope) in moves {
            self.moves.entry(effect).or_default().merge(build(scope));
        }
        for (edit, scope) in routine {
            self.add_routine(edit, build(scope));
        }
    }

    /// A version that has other flavors, or another predecessor, in each profile is named once.
    fn add_routine(&mut self, mut edit: ProfileEdit, mut scope: EditScope) {
        if let ProfileEdit::AddedVersion(classification, _) = &edit {
            let is_variant = |(other, known): &(&ProfileEdit, &EditScope)| {
                matches!(other, ProfileEdit::AddedVersion(name, _) if name == classification)
                    && **other != edit
                    && known.names.iter().any(|name| scope.names.contains(name))
            };
            let variant = self.routine.iter().find(is_variant).map(|(other, _)| other.clone());
            if let Some(known) = variant.and_then(|other| self.routine.remove(&other)) {
                edit = ProfileEdit::AddedVersion(classification.clone(), None);
                scope.merge(known);
            }
        }
        self.routine.entry(edit).or_default().merge(scope);
    }

    pub(super) fn merge(&mut self, other: &Self) {
        for (effect, scope) in &other.moves {
            self.moves.entry(effect.clone()).or_default().merge(scope.clone());
        }
        for (edit, scope) in &other.routine {
            self.add_routine(edit.clone(), scope.clone());
        }
    }
}

/// A child that drops an inherited entry drops only its override. The entry stays.
fn name_field(object: &ChangedObject<'_>, field: &FieldEdit) -> String {
    let is_child = object.item.object.kind == ObjectKind::NamespacedCloudProfile;
    if is_child && field.values.new.is_none() && field.path.is_entry() {
        format!("the override of {}", field.path)
    } else {
        field.path.to_string()
    }
}

fn add_to_scope<'a>(
    (names, machine_types): &mut (Vec<String>, BTreeSet<&'a str>),
    impact: &Impact<'a>,
) {
    machine_types.extend(&impact.machine_types);
    match &impact.entry {
        Some(entry) if entry.list == ImpactEntryKind::KubernetesVersion => {
            names.push(format!("Kubernetes {entry}"));
        }
        Some(entry) if entry.list == ImpactEntryKind::Zone => names.push(entry.name.to_string()),
        Some(entry) => names.push(entry.to_string()),
        None => {
            names.extend(impact.images.iter().map(|(image, version)| format!("{image} {version}")));
        }
    }
}

impl ProfileEdit {
    /// Returns nothing for a consequence of other edits.
    fn from_change(impact: &Impact<'_>) -> Vec<Self> {
        let values = Revisions::new(&impact.before, &impact.after);
        let lifecycles = values.map(|value| match value {
            Some(ChangeValue::Lifecycle(lifecycle)) => Some(lifecycle.clone()),
            _ => None,
        });
        let edit = match (impact.kind(), impact.list(), &impact.flavor) {
            _ if impact.is_repair => Some(Self::Repair),
            (ImpactKind::Vocabulary, _, flavor) => {
                let edits = list_capability_edits(impact).into_iter();
                return edits.map(|edit| Self::Capabilities(edit, flavor.clone())).collect();
            }
            (ImpactKind::Format, ..) => Some(Self::Format(impact.after.is_some())),
            (ImpactKind::Added, Some(ImpactEntryKind::MachineType), flavor) => {
                Some(Self::AddedMachineType(match flavor {
                    Some(FlavorEffect::Selected(name)) => Some(name.clone()),
                    _ => None,
                }))
            }
            (ImpactKind::Added, Some(kind), flavor) => Some(match lifecycles.new {
                Some(lifecycle) => Self::AddedVersion(lifecycle.current, flavor.clone()),
                None => Self::AddedEntry(kind),
            }),
            (ImpactKind::Removed, Some(kind), _) => Some(Self::RemovedEntry(kind)),
            (ImpactKind::Classification, ..) => lifecycles.transpose().map(Self::Reclassified),
            (ImpactKind::Compatible, _, Some(FlavorEffect::Supported(name))) => {
                Some(Self::AddedFlavor(name.clone()))
            }
            (ImpactKind::Artifact, ..) => Some(Self::ProviderImage),
            (ImpactKind::Changed, Some(ImpactEntryKind::Zone), _) => {
                Some(Self::Availability(!impact.causes.contains(&ImpactCause::UnavailableInZone)))
            }
            (ImpactKind::Changed, Some(kind), _) => {
                Some(Self::Property(kind, impact.property, values.map(Clone::clone)))
            }
            _ => None,
        };
        Vec::from_iter(edit)
    }
}
