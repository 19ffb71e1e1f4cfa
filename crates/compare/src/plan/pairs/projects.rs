//! Relates the edit of a CloudProfile to what its NamespacedCloudProfiles define themselves.

use std::collections::{BTreeSet, HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::parents::{ParentProfile, as_namespaced};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::{Capabilities, CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Place;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};
use cpcap_gardener::merge::replaces_parent_version;
use cpcap_gardener::shoot::ImageVersion;

use crate::impact::{
    ChangeValue, DateOverride, Impact, ImpactEntryKind, ImpactKind, ReleaseEffect,
    ReleaseEffectKind, ReleaseImpact, find_unchanged_selection,
};
use crate::plan::pairs::inherited::compare_names;
use crate::plan::{ChangeState, ChangedObject};

/// What the projects of an edited CloudProfile make of its edit.
#[derive(Debug, Default)]
pub struct ProjectEffects<'a> {
    /// The machine types of each NamespacedCloudProfile that has some.
    pub machine_types: Vec<(String, Vec<&'a str>)>,
    /// The dates that apply instead of the edited ones, earliest first. The image is empty for Kubernetes.
    pub overrides: HashMap<ImageVersion<'a>, Vec<DateOverride>>,
    pub claims: Vec<ImplicitClaim>,
    /// The machine types that lose their last image, each with its unchanged NamespacedCloudProfile.
    pub without_image: Vec<(&'a DecodedObject<'a>, &'a str)>,
    /// Whether a project gets another flavor or image for one of its entries.
    pub changes_selection: bool,
}

/// The entries of a NamespacedCloudProfile that omit a capability which is new, or has new values.
#[derive(Debug)]
pub struct ImplicitClaim {
    pub profile: String,
    pub capability: String,
    pub entries: Vec<String>,
}

/// A NamespacedCloudProfile in the new revision.
#[derive(Clone, Copy)]
struct Child<'a> {
    item: &'a DecodedObject<'a>,
    spec: &'a CloudProfile<'a>,
    parent: &'a ParentProfile<'a>,
}

/// Sets the project effects of each edited CloudProfile.
pub(super) fn add_project_effects<'a>(
    objects: &mut [ChangedObject<'a>],
    snapshot: &'a Snapshot<'a>,
) {
    let children = snapshot.objects().iter().filter_map(|&item| {
        let child = as_namespaced(item)?;
        let parent = snapshot.parents().find(item, child, snapshot.sources)?.parent;
        Some((parent.item.object_id(), Child { item, spec: &child.spec, parent }))
    });
    let moved = objects.iter().filter(|object| {
        as_namespaced(object.item).is_some()
            && find_unchanged_selection(&object.impacts, false).is_none()
    });
    let moved: HashSet<_> = moved.map(|object| object.item.object_id()).collect();
    for (id, mut children) in group_by_key(children) {
        let parent = objects
            .iter_mut()
            .find(|object| object.state == ChangeState::Changed && object.item.object_id() == id);
        let Some(object) = parent else { continue };
        children.stable_sort_by(|a, b| compare_names(a.item, b.item));
        object.projects.machine_types = list_machine_types(&children);
        object.projects.claims = list_claims(&object.impacts, &children, snapshot);
        add_overrides(object, &children);
        if children.iter().any(|child| moved.contains(&child.item.object_id())) {
            object.projects.changes_selection = true;
            let changes = object.impacts.iter_mut();
            for change in changes.filter(|change| change.kind() == ImpactKind::Vocabulary) {
                change.flavor = None;
            }
        }
    }
}

fn list_machine_types<'a>(children: &[Child<'a>]) -> Vec<(String, Vec<&'a str>)> {
    let owners = children.iter().filter(|child| !child.spec.machine_types.is_empty());
    let list = |child: &Child<'a>| {
        let names = child.spec.machine_types.iter().map(|machine| *machine.name);
        (child.item.object.qualified(), names.collect())
    };
    owners.map(list).collect()
}

fn list_claims<'a>(
    impacts: &[Impact<'_>],
    children: &[Child<'a>],
    snapshot: &'a Snapshot<'a>,
) -> Vec<ImplicitClaim> {
    let widened: BTreeSet<&str> = impacts.iter().flat_map(list_widened_capabilities).collect();
    if widened.is_empty() {
        return Vec::new();
    }
    let mut claims = Vec::new();
    for child in children {
        let Some(written) = as_namespaced(child.item) else { continue };
        let extension = snapshot.parents().provided(child.item, snapshot.sources);
        let spec =
            ProfileExtension::spec_of_child(extension.as_ref(), written, &child.parent.vocabulary);
        for capability in &widened {
            let entries = list_omitting_entries(&spec, capability);
            if !entries.is_empty() {
                let profile = child.item.object.qualified();
                claims.push(ImplicitClaim {
                    profile,
                    capability: (*capability).to_owned(),
                    entries,
                });
            }
        }
    }
    claims
}

/// Returns the capabilities that are new or gain a value. The API server derives the architecture.
fn list_widened_capabilities<'c>(impact: &'c Impact<'_>) -> Vec<&'c str> {
    let definitions = Revisions::new(&impact.before, &impact.after).map(|value| match value {
        Some(ChangeValue::Capabilities(definitions)) => &definitions[..],
        _ => &[],
    });
    let widened = definitions.new.iter().filter(|(name, values)| {
        let known = definitions.old.iter().find(|(known, _)| known == name);
        name != ARCHITECTURE
            && values.len() > 1
            && known.is_none_or(|(_, known)| values.iter().any(|value| !known.contains(value)))
    });
    widened.map(|(name, _)| name.as_str()).collect()
}

fn list_omitting_entries(spec: &CloudProfile<'_>, capability: &str) -> Vec<String> {
    let omits =
        |capabilities: &Capabilities<'_>| declared_values(capabilities, capability).is_empty();
    let machines = spec.machine_types.iter().filter(|machine| omits(&machine.capabilities));
    let mut entries: Vec<String> = machines.map(|machine| (*machine.name).to_owned()).collect();
    for image in spec.machine_images.iter() {
        for version in image.versions.iter().filter(|version| replaces_parent_version(version)) {
            let flavors = &version.capability_flavors;
            if flavors.is_empty() || flavors.iter().any(|flavor| omits(&flavor.capabilities)) {
                entries.push(format!("{} {}", *image.name, *version.version()));
            }
        }
    }
    entries
}

/// Records the overrides of the edited dates, and reports those that the parent's date now passes.
fn add_overrides<'a>(object: &mut ChangedObject<'a>, children: &[Child<'a>]) {
    let edits = object.impacts.iter().filter(|change| change.kind() == ImpactKind::Classification);
    for change in edits {
        let dates = Revisions::new(&change.before, &change.after).map(find_expiration);
        let Some(entry) = &change.entry else { continue };
        if !dates.is_changed() {
            continue;
        }
        let image = if entry.list == ImpactEntryKind::ImageVersion { entry.of } else { "" };
        let mut overrides: Vec<_> =
            children.iter().filter_map(|child| child.find_override(image, &entry.name)).collect();
        overrides.stable_sort_by_key(|(_, expiration, _)| expiration.date);
        let Some(&(name, ..)) = overrides.first() else { continue };
        let is_passed = |date: Time| {
            dates.new.is_none_or(|new| date < new) && dates.old.is_some_and(|old| old <= date)
        };
        let passed: Vec<_> =
            overrides.iter().filter(|(_, expiration, _)| is_passed(expiration.date)).collect();
        if let Some(((_, _, place), profile)) = passed.first().zip(object.profile.clone()) {
            let earlier = passed.iter().map(|(_, expiration, _)| expiration.clone()).collect();
            let kind = ReleaseEffectKind::EarlierOverrides(earlier);
            object.releases.push(ReleaseImpact {
                effect: ReleaseEffect::new(kind, (image, name)),
                place: Some(*place),
                machine_types: BTreeSet::new(),
                profile,
                baseline: Some(name),
                reason: None,
                pools: Vec::new(),
            });
        }
        let others = overrides.into_iter().map(|(_, expiration, _)| expiration);
        let others = others.filter(|expiration| Some(expiration.date) != dates.new);
        object.projects.overrides.insert((image, name), others.collect());
    }
}

/// Returns `None` if the version never expires, and the earliest time if it has expired.
fn find_expiration(value: &Option<ChangeValue>) -> Option<Time> {
    let Some(ChangeValue::Lifecycle(lifecycle)) = value else {
        return None;
    };
    let expired = Classification::Expired.as_str();
    if lifecycle.current == expired {
        return Some(Time::MIN);
    }
    lifecycle.later.iter().find(|(_, stage)| stage == expired).map(|(date, _)| *date)
}

impl<'a> Child<'a> {
    /// Returns the version, and the date that this profile gives it with its position.
    fn find_override(&self, image: &str, version: &str) -> Option<(&'a str, DateOverride, Place)> {
        let is_named = |entry: &&ExpirableVersion<'_>| *entry.version == version;
        let entry = if image.is_empty() {
            self.spec.kubernetes_versions.iter().find(is_named)?
        } else {
            let image = self.spec.machine_images.iter().find(|listed| *listed.name == image)?;
            image.versions.iter().map(|entry| &entry.expirable).find(is_named)?
        };
        let date = entry.expiration()?;
        let expiration = DateOverride { date, profile: self.item.object.qualified() };
        Some((*entry.version, expiration, Place { file: self.item.file, span: entry.version.span }))
    }
}
