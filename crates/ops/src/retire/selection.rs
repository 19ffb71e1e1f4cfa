//! Selects the profile that contains the entry to retire.

use std::collections::BTreeSet;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_analysis::uses::{
    EntryKey, EntryKind, EntryPresence, ProfileUses, entry_title, may_list,
};
use cpcap_base::model::cloudprofile::CloudProfile;

use super::{EditInputs, RetireRequest, cloud_profile_spec};
use crate::editing::{EditError, require_editable, require_unpaused};

const MAX_LISTED: usize = 8;

/// Fails if the profile is unreadable or paused, or if it or one of its children is ambiguous.
pub(super) fn require_retirable<'a>(
    profile: &ProfileUses<'a>,
    entry: EntryKey<'_>,
    snapshot: &Snapshot<'a>,
    inputs: EditInputs<'_>,
) -> Result<(), EditError> {
    let item = profile.item;
    require_editable(item, snapshot)?;
    require_unpaused(item, entry)?;
    let ties = snapshot.ties();
    // A profile in the primary files takes precedence over one of the same name in the context.
    let profile_tie = ties.of(item).filter(|tie| {
        tie.profiles
            .iter()
            .any(|other| inputs.is_primary(other.file) && other.object_id() != item.object_id())
    });
    match profile_tie.or_else(|| profile.children.iter().find_map(|child| ties.of(child))) {
        Some(tie) => Err(EditError::Unresolved {
            reason: messages::describe_ambiguous_profile(tie, snapshot.sources),
        }),
        None => Ok(()),
    }
}

/// The profile that lists an entry. A CloudProfile comes first, because its plan covers its children.
pub(super) fn select_profile<'u, 'a>(
    profiles: &'u [ProfileUses<'a>],
    RetireRequest { entry, profile, .. }: RetireRequest<'_>,
    inputs: EditInputs<'_>,
) -> Result<&'u ProfileUses<'a>, EditError> {
    let candidates = || {
        profiles
            .iter()
            .filter(|candidate| inputs.is_primary(candidate.item.file))
            .filter(|candidate| profile.is_none_or(|name| candidate.item.is_called(name)))
    };
    let is_parent = |profile: &ProfileUses<'_>| cloud_profile_spec(profile.item).is_some();
    let kind = if candidates().all(is_parent) { "CloudProfile" } else { "profile" };
    let title = entry_title(entry);
    let mut listing: Vec<&ProfileUses<'_>> =
        candidates().filter(|profile| profile.listed(entry).is_some()).collect();
    if candidates().any(|profile| {
        is_parent(profile) && (profile.listed(entry).is_some() || may_list(profile.item, entry))
    }) {
        listing.retain(|profile| is_parent(profile));
    }
    match listing[..] {
        [only] => Ok(only),
        [] if candidates().next().is_none() => {
            let name = profile.map(str::to_owned);
            Err(EditError::NoProfile { kind, name })
        }
        [] => {
            if let Some(unreadable) = candidates().find(|candidate| may_list(candidate.item, entry))
            {
                return Err(EditError::undecodable(unreadable.item));
            }
            let known: BTreeSet<&str> = candidates()
                .flat_map(|profile| &profile.entries)
                .filter(|known| known.presence == EntryPresence::Listed)
                .filter(|known| known.key.what == entry.what && known.key.image == entry.image)
                .map(|known| known.key.name)
                .collect();
            let others: Vec<&ProfileUses<'_>> =
                profiles.iter().filter(|candidate| candidate.listed(entry).is_some()).collect();
            for candidate in candidates() {
                if let Some(parent) = others.iter().find(|other| is_parent_of(other, candidate)) {
                    let reason = describe_inherited_entry(entry, candidate.item, parent.item);
                    return Err(EditError::Unresolved { reason });
                }
            }
            let noun = match entry.what {
                EntryKind::MachineType => "machine types",
                _ => "versions",
            };
            let hint = if others.is_empty() {
                messages::suggest_alternatives(entry.name, noun, &known)
            } else {
                describe_other_profiles(&others, inputs)
            };
            Err(EditError::Unlisted { kind, entry: title, hint })
        }
        _ => {
            let items: Vec<&DecodedObject<'_>> =
                listing.iter().map(|profile| profile.item).collect();
            let reason = messages::ask_to_select_profile(&title, &items, inputs.sources);
            Err(EditError::Unresolved { reason })
        }
    }
}

fn is_parent_of(parent: &ProfileUses<'_>, profile: &ProfileUses<'_>) -> bool {
    parent.children.iter().any(|child| child.is_same_object(profile.item))
}

/// Says how to retire, or to extend, an entry that a project only inherits.
fn describe_inherited_entry(
    entry: EntryKey<'_>,
    child: &DecodedObject<'_>,
    parent: &DecodedObject<'_>,
) -> String {
    let reason = format!(
        "{} inherits {} from {}; to retire it for all projects, select that profile instead",
        messages::describe_object(child),
        entry_title(entry),
        messages::describe_object(parent)
    );
    if entry.what == EntryKind::MachineType {
        return reason;
    }
    format!("{reason}. To give only this project another expiration date, add --notice DATE")
}

/// Names the profiles that list an entry, and says why they are not edited.
fn describe_other_profiles(profiles: &[&ProfileUses<'_>], inputs: EditInputs<'_>) -> String {
    let names: Vec<String> =
        profiles.iter().map(|profile| messages::describe_object(profile.item)).collect();
    let names = messages::join_truncated(&names, MAX_LISTED, MAX_LISTED);
    let verb = if profiles.len() == 1 { "lists" } else { "list" };
    if profiles.iter().any(|profile| inputs.is_primary(profile.item.file)) {
        format!("; {names} {verb} it, but another profile is selected")
    } else {
        format!("; {names} {verb} it, but `retire` edits only the manifests that you pass as paths")
    }
}

/// Returns the parent of a NamespacedCloudProfile, and fails if it is unknown.
pub(super) fn find_parent<'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
) -> Result<Option<&'a CloudProfile<'a>>, EditError> {
    if cloud_profile_spec(item).is_some() {
        return Ok(None);
    }
    let parent = snapshot.parent_of(item).map_err(|_| EditError::Unresolved {
        reason: format!(
            "cannot determine the parent of {}; pass it with --with or --stored",
            messages::describe_object(item)
        ),
    })?;
    Ok(cloud_profile_spec(parent.item))
}
