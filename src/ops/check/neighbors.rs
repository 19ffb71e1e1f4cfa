//! Finds the changed objects of other kinds that Shoots depend on.

use std::collections::HashSet;

use super::{CheckRequest, UnreadFile};
use crate::analysis::messages::{group_by_key, join_truncated, quoted};
use crate::analysis::neighbors::object::{
    CONFIG_MAP, CONTROLLER_REGISTRATION, InputObject, PROJECT, SHOOT, has_placeholder, literal,
};
use crate::analysis::neighbors::references::{
    ExtensionType, ShootReference, is_registration, list_registered_types, list_required_types,
};
use crate::analysis::neighbors::{Neighbors, ObjectIndex};
use crate::analysis::source_map::SourceMap;
use crate::base::finding::{Finding, Origin, Severity};
use crate::ops::assessment::Category;
use crate::ops::changed_files::DELETED_IN_USE;

/// The code of a changed object that could not be checked.
const UNREAD_OBJECT: &str = "check/unknown";
const CHANGED_OBJECT: &str = "check/changed-object";
const MAX_NAMES: usize = 3;

/// How a change affects an object.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NeighborEdit<'a> {
    Added,
    Modified,
    Removed,
    /// A registration loses the extension type of this name.
    Unregistered(&'a str),
}

/// A changed object, and one Shoot that depends on it.
#[derive(Clone, Copy)]
struct Dependency<'a> {
    object: InputObject<'a>,
    edit: NeighborEdit<'a>,
    /// What the object is to the Shoot.
    role: &'static str,
    shoot: InputObject<'a>,
}

/// Returns one item for each changed object that a Shoot depends on.
pub(super) fn list_changed_neighbors(
    neighbors: &Neighbors<'_>,
    request: CheckRequest<'_>,
) -> Vec<(Category, Finding)> {
    let Some(base) = &neighbors.base else {
        return Vec::new();
    };
    let list_ids = |index: &ObjectIndex<'_>| -> Vec<_> {
        let others = index.all().iter().filter(|object| object.kind != SHOOT);
        others.map(|object| object.id()).collect()
    };
    if list_ids(base) == list_ids(&neighbors.manifests) {
        return Vec::new();
    }
    let mut dependencies = find_references(neighbors, base, request.unread_files);
    dependencies.extend(find_memberships(neighbors, base));
    let by_object = dependencies.into_iter();
    let by_object = by_object.map(|dependency| (dependency.object.id(), dependency));
    let map = SourceMap::new(neighbors.sources);
    let describe = |(_, users): (_, Vec<Dependency<'_>>)| {
        let (category, mut finding) = describe_edit(neighbors, &users)?;
        map.relocate(&mut finding);
        let is_denied = category == Category::Warning && request.deny <= Severity::Warning;
        Some((if is_denied { Category::Error } else { category }, finding))
    };
    group_by_key(by_object)
        .into_iter()
        .filter_map(describe)
        .collect()
}

/// Finds the changed bindings and ConfigMaps.
fn find_references<'a>(
    neighbors: &Neighbors<'a>,
    base: &ObjectIndex<'a>,
    unread_files: &[UnreadFile],
) -> Vec<Dependency<'a>> {
    let (manifests, mut found) = (&neighbors.manifests, Vec::new());
    let is_one_landscape = neighbors.sources.deployment().is_one_landscape;
    for reference in ShootReference::ALL {
        let kind = reference.kind();
        let may_be_hidden = manifests.hides_names(kind);
        for shoot in neighbors.shoots() {
            let old = base.resolve(shoot, reference);
            let (object, edit) = match (old, manifests.resolve(shoot, reference)) {
                (Some(old), Some(new)) if old.has_same_content(new) => continue,
                (Some(_), Some(new)) => (new, NeighborEdit::Modified),
                (None, Some(new)) if base.namesakes(new).is_empty() => (new, NeighborEdit::Added),
                (Some(old), None) => {
                    let remains = [shoot.namespace, ""]
                        .iter()
                        .any(|namespace| !manifests.find(kind, namespace, old.name).is_empty());
                    // The object may have belonged to a namesake in another landscape.
                    let is_shared = !is_one_landscape && base.namesakes(shoot).len() > 1;
                    let may_have_moved = unread_files
                        .iter()
                        .any(|file| file.may_define(shoot, reference));
                    if remains
                        || may_have_moved
                        || may_be_hidden
                        || is_shared && !old.source.is_beside(shoot.source)
                    {
                        continue;
                    }
                    (old, NeighborEdit::Removed)
                }
                _ => continue,
            };
            found.push(Dependency {
                object,
                edit,
                role: reference.role(),
                shoot,
            });
        }
    }
    found
}

/// Finds the changed Projects and registrations.
fn find_memberships<'a>(neighbors: &Neighbors<'a>, base: &ObjectIndex<'a>) -> Vec<Dependency<'a>> {
    let manifests = &neighbors.manifests;
    let is_relevant = |object: &InputObject<'a>| object.kind == PROJECT || is_registration(*object);
    let current = manifests.all().iter().copied().filter(is_relevant);
    let edited = current.filter_map(|new| match base.counterpart(new) {
        None => Some((new, NeighborEdit::Added)),
        Some(old) => (!old.has_same_content(new)).then_some((new, NeighborEdit::Modified)),
    });
    let removed = base.all().iter().copied().filter(is_relevant);
    let removed = removed
        .filter(|old| manifests.namesakes(*old).is_empty() && !manifests.hides_names(old.kind))
        .map(|old| (old, NeighborEdit::Removed));
    let (projects, registrations): (Vec<_>, Vec<_>) = edited
        .chain(removed)
        .partition(|(object, _)| object.kind == PROJECT);
    let mut found = Vec::new();
    for (object, edit) in projects {
        let namespace = literal(object.get("spec.namespace"));
        let is_member = |shoot: &InputObject<'a>| match namespace {
            Some(namespace) => shoot.namespace == namespace,
            None => shoot.namespace.strip_prefix("garden-") == Some(object.name),
        };
        found.extend(
            neighbors
                .shoots()
                .filter(is_member)
                .map(|shoot| Dependency {
                    object,
                    edit,
                    role: "project",
                    shoot,
                }),
        );
    }
    found.extend(find_extension_users(neighbors, base, &registrations));
    found
}

fn find_extension_users<'a>(
    neighbors: &Neighbors<'a>,
    base: &ObjectIndex<'a>,
    registrations: &[(InputObject<'a>, NeighborEdit<'a>)],
) -> Vec<Dependency<'a>> {
    if registrations.is_empty() {
        return Vec::new();
    }
    let unmanaged = neighbors.stored.of_kind(CONTROLLER_REGISTRATION).iter();
    let unmanaged = unmanaged.filter(|stored| {
        let mut managed = base.all().iter().filter(|old| is_registration(**old));
        !managed.any(|old| old.name == stored.name)
    });
    let remaining = neighbors.manifests.all().iter().chain(unmanaged).copied();
    let remaining = remaining.filter(|object| is_registration(*object));
    let remaining: HashSet<_> = remaining.flat_map(list_registered_types).collect();
    let types: Vec<Vec<ExtensionType<'a>>> = registrations
        .iter()
        .map(|(object, _)| {
            let forms = base.counterpart(*object).into_iter().chain([*object]);
            forms.flat_map(list_registered_types).collect()
        })
        .collect();
    let mut found = Vec::new();
    for shoot in neighbors.shoots() {
        let required = list_required_types(shoot);
        for ((object, edit), types) in registrations.iter().zip(&types) {
            let used = required.iter().map(|used| used.required);
            let used: Vec<_> = used.filter(|used| types.contains(used)).collect();
            let edit = match used.iter().find(|used| !remaining.contains(*used)) {
                Some(lost) if object.is_readable => NeighborEdit::Unregistered(lost.name),
                // Another registration takes over.
                _ if *edit == NeighborEdit::Removed || used.is_empty() => continue,
                _ => *edit,
            };
            found.push(Dependency {
                object: *object,
                edit,
                role: "registration of an extension",
                shoot,
            });
        }
    }
    found
}

/// Describes the most serious edit among the dependencies on one object.
fn describe_edit(
    neighbors: &Neighbors<'_>,
    dependencies: &[Dependency<'_>],
) -> Option<(Category, Finding)> {
    let worst = dependencies.iter().max_by_key(|user| user.edit)?;
    let (object, role) = (worst.object, worst.role);
    let users = dependencies.iter().filter(|user| user.edit == worst.edit);
    let mut names: Vec<String> = users.map(|user| user.shoot.qualified()).collect();
    names.dedup();
    let shoots = join_truncated(&names, MAX_NAMES - 1, MAX_NAMES);
    let is_templated = || {
        let values = object.get("data").map(|_, value| value.string().value);
        object.kind == CONFIG_MAP
            && values
                .iter()
                .any(|text| has_placeholder(object.cursor(), text))
    };
    let (category, code, message) = match worst.edit {
        NeighborEdit::Removed => (
            Category::Error,
            DELETED_IN_USE,
            format!("removed, but it is still the {role} of {shoots}"),
        ),
        NeighborEdit::Unregistered(name) => (
            // Without an export, a registration that is not in the input may take over.
            match neighbors.stored.of_kind(CONTROLLER_REGISTRATION) {
                [] => Category::Warning,
                _ => Category::Error,
            },
            DELETED_IN_USE,
            format!(
                "the type {} is no longer registered, but is still used by {shoots}",
                quoted(name)
            ),
        ),
        _ if !object.is_readable || is_templated() => (
            Category::Gap,
            UNREAD_OBJECT,
            format!(
                "the {role} of {shoots} has a placeholder or a syntax error, and was not fully checked"
            ),
        ),
        NeighborEdit::Added => (
            Category::Routine,
            CHANGED_OBJECT,
            format!("added as the {role} of {shoots}"),
        ),
        NeighborEdit::Modified => (
            Category::Routine,
            CHANGED_OBJECT,
            format!("modified; it is the {role} of {shoots}"),
        ),
    };
    let severity = match category {
        Category::Error => Severity::Error,
        _ => Severity::Warning,
    };
    let help = "change the Shoots first. If it is deployed from elsewhere now, add a copy to the \
                paths under `with` in .cpcap.yaml";
    let finding = Finding {
        subject: object.subject(),
        help: (code == DELETED_IN_USE).then(|| help.to_owned()),
        ..Finding::without_rule(code, severity, Origin::Change, object.name_place(), message)
    };
    Some((category, finding))
}
