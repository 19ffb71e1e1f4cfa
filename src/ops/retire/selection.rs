//! Selects the CloudProfile that contains the entry to retire.

use std::collections::BTreeSet;

use super::{EditErrorMessage, RetireRequest, spec_of};
use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::analysis::uses::{EntryKind, EntryPresence, ProfileUses, entry_title, may_list};
use crate::base::source::{FileId, Sources};

const MAX_LISTED: usize = 8;

/// Fails if the profile is unreadable, or if it or one of its children is ambiguous.
pub(super) fn require_unambiguous<'a>(
    profile: &ProfileUses<'a>,
    snapshot: &Snapshot<'a>,
    files: &BTreeSet<FileId>,
) -> Result<(), EditErrorMessage> {
    let item = profile.item;
    if !item.is_decoded() {
        return Err(messages::describe_undecodable(&messages::describe_object(
            item,
        )));
    }
    if let Some(copies) = snapshot.input.unclear_with(item) {
        return Err(messages::describe_duplicates(&copies, snapshot.sources));
    }
    let ties = snapshot.ties();
    // A profile in the primary files takes precedence over one of the same name in the context.
    let own = ties.of(item).filter(|tie| {
        tie.profiles
            .iter()
            .any(|other| files.contains(&other.file) && other.object_id() != item.object_id())
    });
    match own.or_else(|| profile.children.iter().find_map(|child| ties.of(child))) {
        Some(tie) => Err(messages::describe_ambiguous_profile(tie, snapshot.sources)),
        None => Ok(()),
    }
}

/// The profile that lists an entry.
pub(super) fn select_profile<'u, 'a>(
    profiles: &'u [ProfileUses<'a>],
    RetireRequest { entry, profile, .. }: RetireRequest<'_>,
    files: &BTreeSet<FileId>,
    sources: &Sources,
) -> Result<&'u ProfileUses<'a>, EditErrorMessage> {
    let candidates = || {
        profiles
            .iter()
            .filter(|candidate| {
                files.contains(&candidate.item.file) && spec_of(candidate.item).is_some()
            })
            .filter(|candidate| profile.is_none_or(|name| candidate.item.is_called(name)))
    };
    let title = entry_title(entry);
    let found: Vec<&ProfileUses<'_>> = candidates()
        .filter(|profile| profile.listed(entry).is_some())
        .collect();
    match found[..] {
        [one] => Ok(one),
        [] if candidates().next().is_none() => {
            let name = profile.map_or_else(String::new, |name| format!(" `{name}`"));
            Err(format!("no CloudProfile{name} found in the input"))
        }
        [] => {
            if let Some(unreadable) = candidates().find(|candidate| may_list(candidate.item, entry))
            {
                return Err(messages::describe_undecodable(&messages::describe_object(
                    unreadable.item,
                )));
            }
            let known: BTreeSet<&str> = candidates()
                .flat_map(|profile| &profile.entries)
                .filter(|known| known.presence == EntryPresence::Listed)
                .filter(|known| known.key.what == entry.what && known.key.image == entry.image)
                .map(|known| known.key.name)
                .collect();
            let children: Vec<String> = profiles
                .iter()
                .filter(|candidate| {
                    spec_of(candidate.item).is_none() && candidate.listed(entry).is_some()
                })
                .map(|candidate| messages::describe_object(candidate.item))
                .collect();
            let what = match entry.what {
                EntryKind::MachineType => "machine types",
                _ => "versions",
            };
            let instead = match children.len() {
                0 => messages::suggest_alternatives(entry.name, what, &known),
                number => format!(
                    "; {} {} it, but `cpcap retire` only supports CloudProfiles",
                    messages::join_truncated(&children, MAX_LISTED, MAX_LISTED),
                    if number == 1 { "lists" } else { "list" }
                ),
            };
            Err(format!(
                "no CloudProfile in the input lists {title}{instead}"
            ))
        }
        _ => {
            let items: Vec<&DecodedObject<'_>> = found.iter().map(|profile| profile.item).collect();
            Err(messages::ask_to_select_profile(&title, &items, sources))
        }
    }
}
