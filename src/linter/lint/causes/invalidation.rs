//! Finds the consequences of an error that has no repair, by the entries that it invalidates.

use super::fields::MissingField;
use super::proposal::is_structural;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::profile_errors::{EntryName, ErrorScope, ImagePart};
use crate::base::finding::{Origin, Severity};
use crate::base::model::object::ObjectKind;
use crate::base::model::path::{FieldPath, PathStep, element};
use crate::base::reported::Reported;
use crate::linter::lint::relative_path;
use crate::linter::rules::shoot::{no_artifact, unknown_profile};
use crate::linter::rules::{Invalidation, find_invalidation};

/// What an error in a profile leaves unknown.
pub(super) enum Damage {
    /// A value cannot be read, so some checks of the profile's Shoots are skipped.
    UnreadableValue,
    /// A whole list of `spec` is missing.
    MissingList(ErrorScope),
    /// A whole list of `providerConfig` is missing.
    MissingProviderImages(ErrorScope),
}

impl Damage {
    pub(super) fn find<'a>(error: &Reported, profile: &'a DecodedObject<'a>) -> Option<Self> {
        if is_structural(error) {
            let is_unreadable = profile.unread.hides(&relative_path(&error.field, profile));
            return is_unreadable.then_some(Self::UnreadableValue);
        }
        let missing = MissingField::find(error, profile)?;
        let scope = locate(profile, &missing.path)?;
        let is_whole_list = matches!(
            scope,
            ErrorScope::MachineType(EntryName::Any)
                | ErrorScope::Image(_, EntryName::Any, ImagePart::Selection)
                | ErrorScope::KubernetesVersion(EntryName::Any)
                | ErrorScope::Region(EntryName::Any)
        );
        if missing.is_name() || !is_whole_list {
            None
        } else if missing.path.after(["spec", "providerConfig"]).is_some() {
            Some(Self::MissingProviderImages(scope))
        } else {
            Some(Self::MissingList(scope))
        }
    }

    /// Whether a finding about the damaged profile, or about one of its users, reads what is unknown.
    pub(super) fn is_read_by(&self, finding: &Reported, lookup: Option<&ErrorScope>) -> bool {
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

fn reads_provider_images(finding: &Reported) -> bool {
    finding.rule == no_artifact::RULE.name
        || find_invalidation(finding.rule) == Invalidation::UnmappedName
}

fn locate(profile: &DecodedObject<'_>, path: &FieldPath) -> Option<ErrorScope> {
    let is_child = profile.object.kind == ObjectKind::NamespacedCloudProfile;
    ErrorScope::locate(profile.cursor(), path.steps(), is_child)
}

/// The path in the manifest is more reliable than the one that the API server reports after a merge.
fn find_marked_path(finding: &Reported, item: &DecodedObject<'_>) -> FieldPath {
    if finding.place.file == item.file {
        relative_path(&FieldPath::at(&item.document.tree, finding.place.span.start), item)
    } else {
        relative_path(&finding.field, item)
    }
}

/// Returns the entries that were looked up for a finding, unless it is about its own value alone.
pub(super) fn find_lookup(finding: &Reported, item: &DecodedObject<'_>) -> Option<ErrorScope> {
    if is_structural(finding) || finding.origin == Origin::Static {
        return None;
    }
    let path = find_marked_path(finding, item);
    if item.is_shoot() {
        return find_shoot_lookup(&path, item);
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
