//! The clauses of the first line that say what an edit to a profile does.

use crate::analysis::messages::machine_types::MachineTypeList;
use crate::analysis::messages::{join_truncated, join_with_and, pluralize};
use crate::base::grouping::group_by_key;
use crate::base::model::lifecycle::Classification;
use crate::base::revisions::Revisions;
use crate::compare::impact::{ImpactEntryKind, Lifecycle};
use crate::compare::plan::ChangeState;
use crate::compare::verdict::{EditScope, EditedProfiles, ProfileEdit, Summary};
use crate::output::views::diff::{
    describe_flavor_effect, describe_stages, entry_noun, format_transition,
};

/// Further clauses are only counted.
const MAX_CLAUSES: usize = 2;
const MAX_NAMES: usize = 3;
const MAX_FLAVORS: usize = 6;

/// Returns clauses such as `machine type g2-standard-8 gets the flavor amd64 instead of amd64 nvidia`,
/// without those that the clause about a release states.
pub(super) fn describe_moves(summary: &Summary) -> Vec<String> {
    let is_stated = |scope: &EditScope| {
        summary.timeline.releases.0.iter().any(|(effect, reached)| {
            scope.names == [effect.entry().to_string()]
                && scope.machine_types.names.is_subset(&reached.machine_types.names)
        })
    };
    let moves = summary.profiles.moves.iter().filter(|(_, scope)| !is_stated(scope));
    let clauses = moves.map(|(effect, EditScope { names, machine_types })| {
        let versions = match &names[..] {
            [version] => version.clone(),
            _ => pluralize(names.len(), "image version"),
        };
        let predicate = effect.describe(machine_types.verb_suffix(), &versions);
        format!("{} {predicate}", machine_types.describe())
    });
    limit_clauses(clauses.collect(), "other change", " of images")
}

/// Returns clauses such as `gardenlinux 1877.10.0 is added as a preview, with the flavors of 1877.9.0`.
pub(super) fn describe_profiles(profiles: &EditedProfiles) -> Vec<String> {
    let mut clauses = Vec::new();
    let mut added_types = Vec::new();
    let mut properties = Vec::new();
    let mut effects = Vec::new();
    for (edit, scope) in &profiles.routine {
        match edit {
            ProfileEdit::AddedMachineType(flavor) => {
                added_types.push((clauses.len(), flavor.as_deref(), &scope.machine_types));
            }
            ProfileEdit::Capabilities(edit, effect) => {
                clauses.push(edit.to_string());
                effects.push(effect.as_ref());
            }
            ProfileEdit::SelectionField(_, effect) | ProfileEdit::ReorderedList(effect) => {
                clauses.extend(describe_edit(edit, scope));
                effects.push(effect.as_ref());
            }
            ProfileEdit::Property(kind, Revisions { old, new }) => {
                let values = format_transition(old.as_ref(), new.as_ref());
                properties.push(((*kind, &scope.names), (clauses.len(), values)));
            }
            _ => clauses.extend(describe_edit(edit, scope)),
        }
    }
    // These follow the added machine types, so they do not shift their position.
    for ((kind, names), edits) in group_by_key(properties).into_iter().rev() {
        let values: Vec<&str> = edits.iter().map(|(_, values)| values.as_str()).collect();
        let suffix = if names.len() > 1 { "" } else { "s" };
        let subject = name_entries(kind, names);
        clauses.insert(edits[0].0, format!("{subject} change{suffix} ({})", values.join(", ")));
    }
    if let Some((position, ..)) = added_types.first() {
        let types = added_types.iter().map(|(_, flavor, types)| (*flavor, *types));
        clauses.insert(*position, describe_added_types(&types.collect::<Vec<_>>()));
    }
    let mut clauses = limit_clauses(clauses, "other edit", "");
    // Of several profiles, the one about which the least is known decides.
    clauses.extend(effects.into_iter().min().flatten().and_then(describe_flavor_effect));
    clauses
}

fn limit_clauses(mut clauses: Vec<String>, noun: &str, suffix: &str) -> Vec<String> {
    if clauses.len() > MAX_CLAUSES {
        let others = clauses.split_off(MAX_CLAUSES);
        clauses[MAX_CLAUSES - 1] += &format!(", and {}{suffix}", pluralize(others.len(), noun));
    }
    clauses
}

fn describe_edit(edit: &ProfileEdit, scope: &EditScope) -> Option<String> {
    let names = list_names(&scope.names, MAX_NAMES);
    let is_plural = scope.names.len() > 1;
    let (is, suffix) = if is_plural { ("are", "") } else { ("is", "s") };
    let with_noun = |kind: ImpactEntryKind| name_entries(kind, &scope.names);
    Some(match edit {
        ProfileEdit::Object(ChangeState::Added) => format!("{names} {is} added"),
        ProfileEdit::Object(ChangeState::Removed) => format!("{names} {is} removed"),
        ProfileEdit::Object(_)
        | ProfileEdit::AddedMachineType(_)
        | ProfileEdit::Property(..)
        | ProfileEdit::Capabilities(..) => {
            return None;
        }
        ProfileEdit::Format(true) => "the profile is migrated to capabilities".to_owned(),
        ProfileEdit::Format(false) => "the profile returns to the legacy format".to_owned(),
        ProfileEdit::AddedVersion(classification, flavors) => {
            let state = match classification.as_str() {
                name if name != Classification::Preview.as_str() => name,
                _ if is_plural => "previews",
                _ => "a preview",
            };
            let flavors = flavors.as_ref().and_then(describe_flavor_effect);
            let flavors = flavors.map(|flavors| format!(", {flavors}")).unwrap_or_default();
            format!("{names} {is} added as {state}{flavors}")
        }
        ProfileEdit::Reclassified(lifecycles) => {
            format!("{names} {}", describe_reclassification(lifecycles, is, suffix))
        }
        ProfileEdit::AddedEntry(kind) => format!("{} {is} added", with_noun(*kind)),
        ProfileEdit::RemovedEntry(kind) => format!("{} {is} removed", with_noun(*kind)),
        ProfileEdit::AddedFlavor(flavor) => {
            format!(
                "{names} gain{suffix} the flavor {flavor} for {}",
                scope.machine_types.describe()
            )
        }
        ProfileEdit::ProviderImage if scope.machine_types.names.is_empty() => {
            format!("{names} get{suffix} another provider image")
        }
        ProfileEdit::ProviderImage => {
            let types = scope.machine_types.describe();
            format!("{names} get{suffix} another provider image for {types}")
        }
        ProfileEdit::ReorderedList(_) if is_plural => {
            format!("{} of a profile are reordered", pluralize(scope.names.len(), "list"))
        }
        ProfileEdit::ReorderedList(_) => format!("{names} is reordered"),
        ProfileEdit::Availability(is_available) => {
            let state = if *is_available { "available" } else { "unavailable" };
            let zones = with_noun(ImpactEntryKind::Zone);
            match &scope.machine_types {
                types if types.names.is_empty() => {
                    format!("volume types become {state} in {zones}")
                }
                types => {
                    format!("{} become{} {state} in {zones}", types.describe(), types.verb_suffix())
                }
            }
        }
        ProfileEdit::SelectionField(ImpactEntryKind::ImageVersion, _) => {
            format!("the flavors of {names} are edited")
        }
        ProfileEdit::SelectionField(kind, _) => {
            format!("the capabilities of {} are edited", with_noun(*kind))
        }
        ProfileEdit::Field(is_set) => {
            let verb = match (is_set.old, is_set.new) {
                (false, true) => "added",
                (true, false) => "removed",
                _ => "edited",
            };
            if is_plural {
                format!("{} of a profile are {verb}", pluralize(scope.names.len(), "field"))
            } else {
                format!("{names} is {verb}")
            }
        }
    })
}

/// Returns `machine types a and b`. The name of a version needs no noun.
fn name_entries(kind: ImpactEntryKind, names: &[String]) -> String {
    let list = list_names(names, MAX_NAMES);
    match kind {
        ImpactEntryKind::KubernetesVersion | ImpactEntryKind::ImageVersion => list,
        _ => format!("{}{} {list}", entry_noun(kind), if names.len() > 1 { "s" } else { "" }),
    }
}

fn list_names(names: &[impl AsRef<str>], limit: usize) -> String {
    if names.len() <= limit {
        join_with_and(names)
    } else {
        join_truncated(names, limit - 1, limit)
    }
}

/// Continues the name of a version.
fn describe_reclassification(
    Revisions { old, new }: &Revisions<Lifecycle>,
    is: &str,
    suffix: &str,
) -> String {
    let stages = describe_stages(&new.later);
    match (old.current == new.current, stages.is_empty()) {
        (false, true) => format!("become{suffix} {}", new.current),
        (false, false) => format!("become{suffix} {} ({stages})", new.current),
        (true, true) => format!("{is} no longer scheduled to change"),
        (true, false) => format!("get{suffix} new dates ({stages})"),
    }
}

/// Each entry has the flavor that its machine types get.
fn describe_added_types(groups: &[(Option<&str>, &MachineTypeList)]) -> String {
    let mut all = MachineTypeList::default();
    for (_, types) in groups {
        all.merge((*types).clone());
    }
    let is = if all.names.len() == 1 { "is" } else { "are" };
    let named = groups.iter().filter_map(|(flavor, types)| Some(((*flavor)?, *types)));
    match &named.collect::<Vec<_>>()[..] {
        [] => format!("{} {is} added", all.describe()),
        [(flavor, _)] if groups.len() == 1 => {
            format!("{} {is} added, with the flavor {flavor}", all.describe())
        }
        named if named.len() > MAX_CLAUSES => {
            let flavors: Vec<_> = named.iter().map(|(flavor, _)| *flavor).collect();
            let flavors = list_names(&flavors, MAX_FLAVORS);
            format!(
                "{} are added, with the flavors {flavors}",
                pluralize(all.names.len(), "machine type")
            )
        }
        named => {
            let clauses = named.iter().map(|(flavor, types)| {
                format!("{} get{} the flavor {flavor}", types.format(), types.verb_suffix())
            });
            let clauses = clauses.collect::<Vec<_>>().join(", and ");
            format!("{} are added; {clauses}", pluralize(all.names.len(), "machine type"))
        }
    }
}
