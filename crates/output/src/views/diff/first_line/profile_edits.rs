//! The clauses of the first line that say what an edit to a profile does.

use cpcap_analysis::messages::machine_types::MachineTypeList;
use cpcap_analysis::messages::{join_truncated, join_with_and, pluralize, quoted};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::revisions::Revisions;
use cpcap_compare::impact::{FlavorEffect, ImpactEntryKind};
use cpcap_compare::plan::ChangeState;
use cpcap_compare::verdict::{EditScope, EditedProfiles, ProfileEdit, Summary};

use super::wording::Wordings;
use crate::views::diff::{
    collect_distinct, describe_flavor_effect, describe_reclassification, format_transition,
    name_owners, shorten_path,
};

/// More added flavors than this are listed without their machine types.
const MAX_ASSIGNED_FLAVORS: usize = 2;
const MAX_NAMES: usize = 3;
const MAX_FLAVORS: usize = 6;

/// How a clause refers to several entries.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Naming {
    Listed,
    Counted,
}

/// Returns `machine types a and b`, `a and b` and `2 machine types`.
pub(super) fn list_type_wordings(types: &MachineTypeList) -> Vec<String> {
    if types.names.is_empty() {
        return Vec::new();
    }
    if types.names.len() == 1 {
        return vec![types.describe()];
    }
    vec![types.describe(), types.format(), name_types(types, Naming::Counted)]
}

fn name_types(types: &MachineTypeList, naming: Naming) -> String {
    match types.names.len() {
        count @ 2.. if naming == Naming::Counted => pluralize(count, "machine type"),
        _ => types.describe(),
    }
}

/// Returns clauses such as `machine type g2-standard-8 gets the flavor amd64 instead of amd64 nvidia`,
/// without those that the clause about a release states.
pub(super) fn describe_moves(summary: &Summary) -> Vec<Wordings> {
    let is_stated = |scope: &EditScope| {
        summary.timeline.releases.0.iter().any(|(effect, reached)| {
            scope.names == [effect.entry().to_string()]
                && scope.machine_types.names.is_subset(&reached.machine_types.names)
        })
    };
    let moves = summary.profiles.moves.iter().filter(|(_, scope)| !is_stated(scope));
    let clauses = moves.map(|(effect, EditScope { names, machine_types, .. })| {
        let versions = match &names[..] {
            [version] => version.clone(),
            _ => pluralize(names.len(), "image version"),
        };
        let predicate = effect.describe(machine_types.verb_suffix(), &versions);
        let subjects = list_type_wordings(machine_types).into_iter();
        Wordings::from(Vec::from_iter(subjects.map(|subject| format!("{subject} {predicate}"))))
    });
    clauses.collect()
}

/// Returns `Kubernetes 1.34.3 is removed, and may be in use`, if the change removes an entry.
pub(super) fn describe_removal(profiles: &EditedProfiles) -> Option<Wordings> {
    let mut edits = profiles.routine.iter();
    let (edit, scope) = edits.find(|(edit, _)| matches!(edit, ProfileEdit::RemovedEntry(_)))?;
    let wordings = name_profiles(word_edit(edit, scope)?, &[(edit, scope)]);
    Some(wordings.map(|removal| format!("{removal}, and may be in use")))
}

/// Returns clauses such as `gardenlinux 1877.10.0 is added as a preview, with the flavors of 1877.9.0`.
pub(super) fn describe_profiles(profiles: &EditedProfiles) -> Vec<Wordings> {
    let edits: Vec<_> = profiles.routine.iter().collect();
    let is_same_clause = |(first, _): &(&ProfileEdit, _), (second, _): &(&ProfileEdit, _)| {
        matches!(
            (first, second),
            (ProfileEdit::AddedMachineType(_), ProfileEdit::AddedMachineType(_))
                | (ProfileEdit::Property(..), ProfileEdit::Property(..))
        )
    };
    let mut clauses = Vec::new();
    for edits in edits.chunk_by(is_same_clause) {
        let wordings = match edits[0] {
            (ProfileEdit::AddedMachineType(_), _) => vec![describe_added_types(edits)],
            (ProfileEdit::Property(..), _) => describe_properties(edits),
            (edit, scope) => Vec::from_iter(word_edit(edit, scope)),
        };
        clauses.extend(wordings.into_iter().map(|wordings| name_profiles(wordings, edits)));
    }
    // Of several profiles, the one about which the least is known decides.
    let effect = edits.iter().filter_map(|(edit, _)| find_selection_effect(edit)).min().flatten();
    if let Some(effect) = effect.and_then(describe_flavor_effect)
        && edits.first().is_some_and(|(edit, _)| find_selection_effect(edit).is_some())
    {
        let with_effect = clauses[0].clone().map(|edit| format!("{edit}; {effect}"));
        clauses[0] = with_effect.or(format!("the capabilities are edited; {effect}"));
    }
    clauses
}

/// Says in which profiles the `edits` are, unless their clause does.
fn name_profiles(wordings: Wordings, edits: &[(&ProfileEdit, &EditScope)]) -> Wordings {
    let profiles = edits.iter().flat_map(|(_, scope)| &scope.profiles).cloned().collect();
    let prefix = format!("in {}, ", name_owners(&profiles));
    match edits[0].0 {
        ProfileEdit::Object(_) | ProfileEdit::Format(_) => wordings,
        // The path of a field does not show what kind of object has it.
        ProfileEdit::Field(_) | ProfileEdit::ReorderedList(_) => {
            wordings.map(|text| format!("{prefix}{text}"))
        }
        _ => wordings.with_optional_prefix(&prefix),
    }
}

/// Returns `None` if the edit has no part in the selection of flavors.
fn find_selection_effect(edit: &ProfileEdit) -> Option<Option<&FlavorEffect>> {
    match edit {
        ProfileEdit::Capabilities(_, effect)
        | ProfileEdit::SelectionField(_, effect)
        | ProfileEdit::ReorderedList(effect) => Some(effect.as_ref()),
        _ => None,
    }
}

/// Returns one clause for each kind of entry.
fn describe_properties(edits: &[(&ProfileEdit, &EditScope)]) -> Vec<Wordings> {
    let properties = edits.iter().filter_map(|(edit, scope)| match edit {
        ProfileEdit::Property(kind, property, values) => {
            Some((*kind, (*property, values, &scope.names)))
        }
        _ => None,
    });
    let mut clauses = Vec::new();
    for (kind, edits) in group_by_key(properties) {
        let names = collect_distinct(edits.iter().flat_map(|(.., names)| names.iter().cloned()));
        let suffix = if names.len() > 1 { "" } else { "s" };
        let subjects = [Naming::Listed, Naming::Counted].map(|how| name_entries(kind, &names, how));
        let mut texts = Vec::new();
        if edits.iter().all(|(.., edited)| edited.len() == names.len()) {
            let values = edits.iter().map(|(_, Revisions { old, new }, _)| {
                format_transition(old.as_ref(), new.as_ref())
            });
            let values = values.collect::<Vec<_>>().join(", ");
            texts.extend(
                subjects.iter().map(|subject| format!("{subject} change{suffix} ({values})")),
            );
        }
        let fields = collect_distinct(edits.iter().filter_map(|(property, ..)| *property));
        let fields: Vec<String> = fields.into_iter().map(quoted).collect();
        let fields = join_with_and(&fields);
        texts.extend(subjects.iter().map(|subject| format!("{subject} change{suffix} {fields}")));
        clauses.push(texts.into());
    }
    clauses
}

fn word_edit(edit: &ProfileEdit, scope: &EditScope) -> Option<Wordings> {
    let texts = [Naming::Listed, Naming::Counted].map(|naming| describe_edit(edit, scope, naming));
    Some(texts.into_iter().collect::<Option<Vec<_>>>()?.into())
}

fn describe_edit(edit: &ProfileEdit, scope: &EditScope, naming: Naming) -> Option<String> {
    let names = match scope.names.split_first() {
        Some((first, others @ [_, ..])) if naming == Naming::Counted => {
            format!("{first} and {} more", others.len())
        }
        _ => list_names(&scope.names, MAX_NAMES),
    };
    let types = name_types(&scope.machine_types, naming);
    let is_plural = scope.names.len() > 1;
    let (is, suffix) = if is_plural { ("are", "") } else { ("is", "s") };
    let with_noun = |kind: ImpactEntryKind| name_entries(kind, &scope.names, naming);
    Some(match edit {
        ProfileEdit::Object(ChangeState::Added) => format!("{names} {is} added"),
        ProfileEdit::Object(ChangeState::Removed) => format!("{names} {is} removed"),
        ProfileEdit::Object(_) | ProfileEdit::AddedMachineType(_) | ProfileEdit::Property(..) => {
            return None;
        }
        ProfileEdit::Capabilities(edit, _) => edit.to_string(),
        ProfileEdit::Format(has_capabilities) => {
            let is = if scope.profiles.len() > 1 { "are" } else { "is" };
            let format =
                if *has_capabilities { "to capabilities" } else { "back to the legacy format" };
            format!("{} {is} migrated {format}", name_owners(&scope.profiles))
        }
        ProfileEdit::Repair => {
            format!("{names} no longer give{suffix} machine types an image that they cannot boot")
        }
        ProfileEdit::AddedVersion(classification, flavors) => {
            let state = match classification.as_str() {
                name if name != Classification::Preview.as_str() => name,
                _ if is_plural => "previews",
                _ => "a preview",
            };
            let flavors = if naming == Naming::Listed {
                flavors.as_ref().and_then(describe_flavor_effect)
            } else {
                None
            };
            let flavors = flavors.map(|flavors| format!(", {flavors}")).unwrap_or_default();
            format!("{names} {is} added as {state}{flavors}")
        }
        ProfileEdit::Reclassified(lifecycles) => {
            format!("{names} {}", describe_reclassification(lifecycles.as_ref(), is_plural))
        }
        ProfileEdit::AddedEntry(kind) => format!("{} {is} added", with_noun(*kind)),
        ProfileEdit::RemovedEntry(kind) => format!("{} {is} removed", with_noun(*kind)),
        ProfileEdit::AddedFlavor(flavor) => {
            format!("{names} gain{suffix} the flavor {flavor} for {types}")
        }
        ProfileEdit::ProviderImage if scope.machine_types.names.is_empty() => {
            format!("{names} get{suffix} a different provider image")
        }
        ProfileEdit::ProviderImage => {
            format!("{names} get{suffix} a different provider image for {types}")
        }
        ProfileEdit::ReorderedList(_) if is_plural => {
            format!("{} are reordered", pluralize(scope.names.len(), "list"))
        }
        ProfileEdit::ReorderedList(_) => format!("{} is reordered", name_field(&names, naming)),
        ProfileEdit::Availability(is_available) => {
            let state = if *is_available { "available" } else { "unavailable" };
            let zones = with_noun(ImpactEntryKind::Zone);
            if scope.machine_types.names.is_empty() {
                format!("volume types become {state} in {zones}")
            } else {
                format!("{types} become{} {state} in {zones}", scope.machine_types.verb_suffix())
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
                format!("{} are {verb}", pluralize(scope.names.len(), "field"))
            } else {
                format!("{} is {verb}", name_field(&names, naming))
            }
        }
    })
}

fn name_field(path: &str, naming: Naming) -> String {
    match naming {
        Naming::Listed => path.to_owned(),
        Naming::Counted => shorten_path(path),
    }
}

/// Returns `machine types a and b`. The name of a version needs no noun.
fn name_entries(kind: ImpactEntryKind, names: &[String], naming: Naming) -> String {
    let list = list_names(names, MAX_NAMES);
    match kind {
        _ if naming == Naming::Counted && names.len() > 1 => pluralize(names.len(), kind.noun()),
        ImpactEntryKind::KubernetesVersion | ImpactEntryKind::ImageVersion => list,
        _ if names.len() > MAX_NAMES => pluralize(names.len(), kind.noun()),
        _ => format!("{}{} {list}", kind.noun(), if names.len() > 1 { "s" } else { "" }),
    }
}

fn list_names(names: &[impl AsRef<str>], limit: usize) -> String {
    if names.len() <= limit {
        join_with_and(names)
    } else {
        join_truncated(names, limit - 1, limit)
    }
}

fn describe_added_types(edits: &[(&ProfileEdit, &EditScope)]) -> Wordings {
    let mut all = MachineTypeList::default();
    let mut named = Vec::new();
    for (edit, scope) in edits {
        all.merge(scope.machine_types.clone());
        if let ProfileEdit::AddedMachineType(Some(flavor)) = edit {
            named.push((flavor.as_str(), &scope.machine_types));
        }
    }
    let is = if all.names.len() == 1 { "is" } else { "are" };
    let [listed, counted] = [Naming::Listed, Naming::Counted]
        .map(|naming| format!("{} {is} added", name_types(&all, naming)));
    let mut texts = Vec::new();
    match named[..] {
        [] => {}
        [(flavor, _)] if edits.len() == 1 => {
            texts.extend(
                [&listed, &counted].map(|added| format!("{added}, with the flavor {flavor}")),
            );
        }
        _ => {
            if named.len() <= MAX_ASSIGNED_FLAVORS {
                let clauses = named.iter().map(|(flavor, types)| {
                    format!("{} get{} the flavor {flavor}", types.format(), types.verb_suffix())
                });
                texts.push(format!("{counted}; {}", clauses.collect::<Vec<_>>().join(", and ")));
            }
            if named.len() > 1 {
                let flavors: Vec<_> = named.iter().map(|(flavor, _)| *flavor).collect();
                let flavors = list_names(&flavors, MAX_FLAVORS);
                texts.push(format!("{counted}, with the flavors {flavors}"));
            }
        }
    }
    Wordings::from(texts).or(listed).or(counted)
}
