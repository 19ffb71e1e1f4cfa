//! Finds the consequences of an error that has no repair, by the entries that it invalidates.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::profile_errors::{EntryName, ErrorScope, ImagePart};
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, PathStep, element};
use cpcap_base::yaml::NodeValue;

use super::fields::MissingField;
use super::proposal::is_structural;
use crate::lint::relative_path;
use crate::rules::selection::{machine_type_without_image, unreachable_flavor};
use crate::rules::shoot::{no_artifact, no_default_image, unknown_profile, zone_without_subnet};
use crate::rules::{Invalidation, find_invalidation, provider};

/// What an error in a profile leaves unknown.
pub(super) enum Damage {
    /// A value cannot be read, so some checks of the profile's Shoots are skipped.
    UnreadableValue,
    /// A whole list of `spec` is missing or empty.
    MissingList(ErrorScope),
    /// A whole list of `providerConfig` is missing or empty.
    MissingProviderImages(ErrorScope),
}

impl Damage {
    pub(super) fn find<'a>(error: &Finding, profile: &'a DecodedObject<'a>) -> Option<Self> {
        if is_structural(error) {
            let is_unreadable = profile.unread.hides(&relative_path(&error.field, profile));
            return is_unreadable.then_some(Self::UnreadableValue);
        }
        let path = match MissingField::find(error, profile) {
            Some(missing) if missing.is_name() => return None,
            Some(missing) => missing.path,
            None => find_empty_list(error, profile)?,
        };
        let scope = locate(profile, &path)?;
        let is_whole_list = matches!(
            scope,
            ErrorScope::MachineType(EntryName::Any)
                | ErrorScope::Image(_, EntryName::Any, ImagePart::Selection)
                | ErrorScope::KubernetesVersion(EntryName::Any)
                | ErrorScope::Region(EntryName::Any)
        );
        if !is_whole_list {
            None
        } else if path.after(["spec", "providerConfig"]).is_some() {
            Some(Self::MissingProviderImages(scope))
        } else {
            Some(Self::MissingList(scope))
        }
    }

    /// Whether a finding about the damaged profile, or about one of its users, reads what is unknown.
    pub(super) fn is_read_by(&self, finding: &Finding, lookup: Option<&ErrorScope>) -> bool {
        let scope = match self {
            Self::UnreadableValue => {
                return finding.rule == unknown_profile::RULE.name
                    && finding.missing_input.is_none();
            }
            Self::MissingProviderImages(_) if !reads_provider_images(finding) => return false,
            Self::MissingList(scope) | Self::MissingProviderImages(scope) => scope,
        };
        lookup.is_some_and(|lookup| is_in_list(lookup, scope))
    }
}

/// Returns the path of the list that an error requires, if it is `[]` or `null`.
pub(super) fn find_empty_list(error: &Finding, profile: &DecodedObject<'_>) -> Option<FieldPath> {
    let tree = &profile.document.tree;
    let path = find_marked_path(error, profile);
    let node = path.find_node(tree, profile.object.node)?;
    let is_empty = matches!(tree.value(node), NodeValue::Null | NodeValue::Sequence)
        && tree.items(node).is_empty();
    let is_name = matches!(path.last_name(), "name" | "version") || path.is_element();
    (error.error_type == Some(ErrorType::Required) && is_empty && !is_name).then_some(path)
}

/// Returns the worker pool that a finding is about.
pub(super) fn find_pool<'a>(finding: &Finding, shoot: &'a DecodedObject<'a>) -> Option<Cursor<'a>> {
    let path = relative_path(&finding.field, shoot);
    let (index, _) = element(path.after(["spec", "provider"])?, "workers")?;
    let pools = shoot.cursor().field("spec").field("provider").field("workers");
    pools.list(|pool| pool).get(index).copied()
}

/// Returns the entry of a pool's machine type in the last of the `profiles` that lists it.
pub(super) fn find_machine_type<'a>(
    pool: Cursor<'a>,
    profiles: &[&'a DecodedObject<'a>],
) -> Option<Cursor<'a>> {
    let name = *pool.field("machine").field("type").string();
    profiles.iter().rev().find_map(|profile| {
        let entries = profile.cursor().field("spec").field("machineTypes").list(|entry| entry);
        entries.iter().copied().find(|entry| *entry.field("name").string() == name)
    })
}

fn reads_provider_images(finding: &Finding) -> bool {
    [no_artifact::RULE.name, provider::no_artifact::RULE.name].contains(&finding.rule)
        || find_invalidation(finding.rule) == Invalidation::UnmappedName
}

fn locate(profile: &DecodedObject<'_>, path: &FieldPath) -> Option<ErrorScope> {
    let is_child = profile.object.kind == ObjectKind::NamespacedCloudProfile;
    ErrorScope::locate(profile.cursor(), path.steps(), is_child)
}

/// The path in the manifest is more reliable than the one that the API server reports after a merge.
pub(super) fn find_marked_path(finding: &Finding, item: &DecodedObject<'_>) -> FieldPath {
    if finding.place.file == item.file {
        relative_path(&FieldPath::at(&item.document.tree, finding.place.span.start), item)
    } else {
        relative_path(&finding.field, item)
    }
}

/// Returns the entries that were looked up for a finding, unless it is about its own value alone.
pub(super) fn find_lookup<'a>(
    finding: &Finding,
    lineage: &[&'a DecodedObject<'a>],
) -> Option<ErrorScope> {
    let (item, profiles) = lineage.split_last()?;
    if is_structural(finding) || finding.origin == Origin::Static {
        return None;
    }
    // These rules search a whole list that they do not mark.
    if finding.rule == unreachable_flavor::RULE.name {
        return Some(ErrorScope::MachineType(EntryName::Any));
    }
    if finding.rule == machine_type_without_image::RULE.name {
        return Some(ErrorScope::Image(EntryName::Any, EntryName::Any, ImagePart::Selection));
    }
    let path = if finding.rule == no_default_image::RULE.name {
        relative_path(&finding.field, item).field("machine")
    } else {
        find_marked_path(finding, item)
    };
    if item.is_shoot() {
        let scope = find_shoot_lookup(&path, item)?;
        let is_independent = match scope {
            // The project may list the machine type itself.
            ErrorScope::MachineType(_) => find_pool(finding, item)
                .is_some_and(|pool| find_machine_type(pool, profiles).is_some()),
            // This rule compares two parts of the Shoot.
            _ => finding.rule == zone_without_subnet::RULE.name,
        };
        return (!is_independent).then_some(scope);
    }
    let is_lookup = finding.origin == Origin::Admission
        || finding.severity != Severity::Error
        || matches!(
            find_invalidation(finding.rule),
            Invalidation::UnmappedName | Invalidation::UnusedName
        );
    // The marked field may be the name, which is the entry's and not the mistake.
    let entry =
        &path.steps()[..=path.steps().iter().rposition(|step| step.position().is_some())?];
    let scope = locate(item, &FieldPath::of(entry))?;
    // A machine type is complete in itself, also in a NamespacedCloudProfile.
    (is_lookup && !matches!(scope, ErrorScope::MachineType(_))).then_some(scope)
}

fn find_shoot_lookup(path: &FieldPath, shoot: &DecodedObject<'_>) -> Option<ErrorScope> {
    let names: Vec<&str> = path.steps().iter().filter_map(PathStep::name).collect();
    Some(match names.as_slice() {
        [.., "region" | "zone" | "zones"] | [.., "zones", "name"] => {
            ErrorScope::Region(EntryName::Any)
        }
        [.., "kubernetes", "version"] => ErrorScope::KubernetesVersion(EntryName::Any),
        [.., "volume" | "dataVolumes", "type"] => ErrorScope::VolumeType(EntryName::Any),
        [.., "machine", "type"] => ErrorScope::MachineType(EntryName::Any),
        [.., "machine"] | [.., "machine", "image"] | [.., "machine", "image", _] => {
            let (pool, _) = element(path.after(["spec", "provider"])?, "workers")?;
            let written = shoot.shoot()?;
            let image = written.workers.get(pool)?.image.map(|image| *image.name);
            let name = image.map_or(EntryName::Any, |name| EntryName::Exact(name.to_owned()));
            ErrorScope::Image(name, EntryName::Any, ImagePart::Selection)
        }
        _ => return None,
    })
}

/// Whether `lookup` searches the list that `damaged` is, or is an entry of.
fn is_in_list(lookup: &ErrorScope, damaged: &ErrorScope) -> bool {
    match (lookup, damaged) {
        (ErrorScope::Image(EntryName::Exact(wanted), ..), ErrorScope::Image(image, ..)) => {
            !matches!(image, EntryName::Exact(name) if name != wanted)
        }
        _ => std::mem::discriminant(lookup) == std::mem::discriminant(damaged),
    }
}
