//! Finds the changed objects of other kinds that Shoots depend on.

use std::collections::HashSet;

use cpcap_analysis::messages::{join_truncated, quoted};
use cpcap_analysis::neighbors::object::{
    CONFIG_MAP, CONTROLLER_REGISTRATION, EXTENSION_PROFILE, InputObject, PROJECT, SECRET, SHOOT,
    generates_secret, has_placeholder, literal,
};
use cpcap_analysis::neighbors::references::{
    ExtensionType, ReferenceTarget, ShootReference, is_registration, list_registered_types,
    list_required_types,
};
use cpcap_analysis::neighbors::{Neighbors, ObjectIndex};
use cpcap_analysis::source_map::{Reach, SourceMap};
use cpcap_base::coverage::{CoverageGap, MISSING_NAMESPACE, NOT_APPLIED};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Embedding;
use cpcap_compare::changed_files::DELETED_IN_USE;
use cpcap_compare::plan::NeighborHazard;
use cpcap_compare::verdict::GapSubject;
use cpcap_compare::verdict::{Assessment, Category, EditedNeighbor};
use serde_json::{Map, Value};

use super::logins::find_login_hazards;
use super::unused_bindings::{CHANGED_OBJECT, find_unused_bindings};
use super::{CheckRequest, UnreadFile};

/// The code of a changed object that could not be checked.
const UNREAD_OBJECT: &str = "check/unknown";
const MAX_NAMES: usize = 3;

/// How a change affects an object.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NeighborEdit<'a> {
    /// It changes, but has no namespace, so the Shoot may mean another object of that name.
    Unplaced,
    Added,
    Modified,
    /// A Secret is replaced with an object of this kind, from which a controller may create it.
    Generated(&'a str),
    /// Its manifest is removed, but its deployer does not delete it.
    Orphaned,
    /// A Project no longer has the Shoot's namespace.
    Moved,
    Removed,
    /// A registration loses the extension type of this name.
    Unregistered(&'a str),
}

/// A changed object, and one Shoot that depends on it.
#[derive(Clone, Copy)]
struct Dependency<'a> {
    object: InputObject<'a>,
    /// The object in the base.
    old: Option<InputObject<'a>>,
    edit: NeighborEdit<'a>,
    /// What the object is to the Shoot.
    role: &'static str,
    /// See [`ShootReference::parsed_key`].
    parsed_key: Option<&'static str>,
    shoot: InputObject<'a>,
}

/// The report's item for a changed object that Shoots depend on.
pub(super) struct NeighborChange {
    category: Category,
    gap: Option<CoverageGap>,
    pub finding: Finding,
    /// Set if the edit is to be reviewed by hand.
    review: Option<EditedNeighbor>,
    pub hazards: Vec<NeighborHazard>,
}

impl NeighborChange {
    /// `is_failing` says whether the object has an error already.
    pub(super) fn add_to(mut self, assessment: &mut Assessment<'_>, is_failing: bool) {
        let is_unanalyzed =
            matches!(self.gap, Some(CoverageGap::UnanalyzedField | CoverageGap::UnusedBinding));
        if is_failing && (is_unanalyzed || self.category == Category::Routine) {
            return;
        }
        if let Some(review) = self.review {
            self.finding.place = review.place;
            assessment.summary.record_gap(CoverageGap::UnanalyzedField, review.gap.clone());
            assessment.summary.shoots.neighbors.push(review);
        } else if let Some(gap) = self.gap {
            assessment.summary.record_gap(gap, GapSubject::from(&*self.finding.subject));
        }
        assessment.add_findings(self.category, [self.finding]);
    }
}

/// Returns one item for each changed object that a Shoot depends on.
pub(super) fn list_changed_neighbors(
    neighbors: &Neighbors<'_>,
    request: CheckRequest<'_>,
) -> Vec<NeighborChange> {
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
    dependencies.extend(find_removed_extension_profiles(neighbors, base));
    let by_object = dependencies.into_iter().map(|dependency| (dependency.object.id(), dependency));
    let map = SourceMap::new(neighbors.sources);
    let describe = |(_, users): (_, Vec<Dependency<'_>>)| {
        let mut change = describe_edit(neighbors, &users)?;
        map.relocate(&mut change.finding);
        if let Some(review) = &mut change.review {
            review.place = map.locate_edit(review.place, &[], Reach::Entry);
            let logins =
                users.iter().filter(|user| user.role == ShootReference::AUTHENTICATION.role);
            if let Some(old) = users[0].old {
                let config_maps = Revisions::new(old, users[0].object);
                change.hazards =
                    find_login_hazards(config_maps, review, logins.map(|user| user.shoot));
            }
        }
        if change.category == Category::Warning && request.deny <= Severity::Warning {
            change.category = Category::Error;
        }
        Some(change)
    };
    let groups = group_by_key(by_object);
    let used = groups.iter().map(|(id, _)| *id).collect();
    let unused = find_unused_bindings(neighbors, base, &used).into_iter();
    let unused = unused.map(|(gap, mut finding)| {
        map.relocate(&mut finding);
        let category = if gap.is_some() { Category::Gap } else { Category::Routine };
        NeighborChange { category, gap, finding, review: None, hazards: Vec::new() }
    });
    groups.into_iter().filter_map(describe).chain(unused).collect()
}

/// Finds the changed objects that Shoots refer to.
fn find_references<'a>(
    neighbors: &Neighbors<'a>,
    base: &ObjectIndex<'a>,
    unread_files: &[UnreadFile],
) -> Vec<Dependency<'a>> {
    let manifests = &neighbors.manifests;
    let mut found = Vec::new();
    for shoot in neighbors.shoots() {
        for target in neighbors.list_dependencies(shoot) {
            let mut old = base.resolve(target);
            let mut new = manifests.resolve(target);
            if old.is_none() && manifests.candidates(target).is_empty() {
                old = base.find_generator(target);
                new = manifests.find_generator(target);
            }
            let change = match (old, new) {
                (Some(old), Some(new)) => {
                    (!old.has_same_content(new)).then_some((new, NeighborEdit::Modified))
                }
                (None, Some(new)) => {
                    base.namesakes(new).is_empty().then_some((new, NeighborEdit::Added))
                }
                (Some(_), None) if unread_files.iter().any(|file| file.may_define(target)) => None,
                (Some(old), None) => {
                    classify_removal(neighbors, base, old, target).map(|edit| (old, edit))
                }
                (None, None) => {
                    find_unplaced(manifests, base, target).map(|new| (new, NeighborEdit::Unplaced))
                }
            };
            if let Some((object, edit)) = change {
                found.push(Dependency {
                    object,
                    old,
                    edit,
                    role: target.reference.role,
                    parsed_key: target.reference.parsed_key,
                    shoot,
                });
            }
        }
    }
    found
}

/// Tells what becomes of an object whose manifest is gone. Returns `None` if it may have another.
fn classify_removal<'a>(
    neighbors: &Neighbors<'a>,
    base: &ObjectIndex<'a>,
    old: InputObject<'a>,
    target: ReferenceTarget<'a>,
) -> Option<NeighborEdit<'a>> {
    let manifests = &neighbors.manifests;
    let remains = [target.namespace, ""]
        .iter()
        .any(|namespace| !manifests.find(target.kind, namespace, target.name).is_empty());
    // The object may have belonged to a Shoot of the same name in another landscape.
    let is_shared =
        !neighbors.sources.deployment().is_one_landscape && base.namesakes(target.owner).len() > 1;
    if remains
        || manifests.hides_names(target.kind)
        || is_shared && !old.source.is_beside(target.owner.source)
    {
        return None;
    }
    if let Some(generator) = manifests.find_generator(target) {
        return Some(NeighborEdit::Generated(generator.kind));
    }
    Some(classify_deletion(neighbors, old))
}

/// Tells whether the deployer deletes an object whose only manifest is gone.
fn classify_deletion<'a>(neighbors: &Neighbors<'a>, old: InputObject<'a>) -> NeighborEdit<'a> {
    let units = &neighbors.sources.units;
    let owners = units
        .old
        .as_ref()
        .zip(old.member_key())
        .map(|(units, key)| units.find_all(&key))
        .unwrap_or_default();
    let is_deleted = owners.is_empty() || owners.into_iter().any(|owner| units.deletes(owner));
    if is_deleted { NeighborEdit::Removed } else { NeighborEdit::Orphaned }
}

/// Finds a changed or removed object without a namespace that has the name of `target`.
fn find_unplaced<'a>(
    manifests: &ObjectIndex<'a>,
    base: &ObjectIndex<'a>,
    target: ReferenceTarget<'a>,
) -> Option<InputObject<'a>> {
    let changed = match manifests.find(target.kind, "", target.name) {
        [] => base.find(target.kind, "", target.name).first().copied(),
        unplaced => unplaced.iter().copied().find(|new| {
            base.counterpart(*new).is_none_or(|old| !new.list_effective_edits(old).is_empty())
        }),
    }?;
    if manifests.candidates(target).is_empty() { Some(changed) } else { None }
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
    let (projects, registrations): (Vec<_>, Vec<_>) =
        edited.chain(removed).partition(|(object, _)| object.kind == PROJECT);
    let mut found = Vec::new();
    for (object, edit) in projects {
        let old = base.counterpart(object);
        let has_namespace = object.is_readable && literal(object.get("spec.namespace")).is_some();
        for shoot in neighbors.shoots() {
            let is_member = |project: InputObject<'_>| project.provides_namespace(shoot.namespace);
            let edit = match old {
                _ if is_member(object) => edit,
                Some(old) if is_member(old) && has_namespace => NeighborEdit::Moved,
                Some(old) if is_member(old) => edit,
                _ => continue,
            };
            found.push(Dependency { object, old, edit, role: "project", parsed_key: None, shoot });
        }
    }
    found.extend(find_extension_users(neighbors, base, &registrations));
    found
}

/// Finds the removed ExtensionProfiles from which a Shoot pins a version.
fn find_removed_extension_profiles<'a>(
    neighbors: &Neighbors<'a>,
    base: &ObjectIndex<'a>,
) -> Vec<Dependency<'a>> {
    let manifests = &neighbors.manifests;
    let mut found = Vec::new();
    for &object in base.of_kind(EXTENSION_PROFILE) {
        if !manifests.namesakes(object).is_empty() || manifests.hides_names(object.kind) {
            continue;
        }
        let is_pinned = |extension: &Cursor<'_>| {
            let versions =
                extension.field("components").list(|item| item.field("version").is_set());
            literal(extension.field("type")) == Some(object.name) && versions.contains(&true)
        };
        let pins = |shoot: &InputObject<'a>| {
            shoot.get("spec.extensions").list(|item| item).iter().any(is_pinned)
        };
        found.extend(neighbors.shoots().filter(pins).map(|shoot| Dependency {
            object,
            old: Some(object),
            edit: classify_deletion(neighbors, object),
            role: "source of a pinned version",
            parsed_key: None,
            shoot,
        }));
    }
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
    let unmanaged = neighbors.stored.of_kind(CONTROLLER_REGISTRATION).iter().filter(|stored| {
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
                old: base.counterpart(*object),
                edit,
                role: "registration of an extension",
                parsed_key: None,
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
) -> Option<NeighborChange> {
    let worst = dependencies.iter().max_by_key(|user| user.edit)?;
    let object = worst.object;
    let role = worst.role;
    let users = dependencies.iter().filter(|user| user.edit == worst.edit);
    let mut names: Vec<String> = users.map(|user| user.shoot.qualified()).collect();
    names.dedup();
    let shoots = join_truncated(&names, MAX_NAMES - 1, MAX_NAMES);
    let is_templated = || {
        let values = object.get("data").map(|_, value| value.string().value);
        object.kind == CONFIG_MAP
            && values.iter().any(|text| has_placeholder(object.cursor(), text))
    };
    let fields = worst.old.map(|old| object.list_effective_edits(old));
    let fields: Vec<_> = fields.iter().flatten().map(|path| quoted(path)).collect();
    let mut gap = None;
    let (category, code, message) = match worst.edit {
        NeighborEdit::Removed => (
            Category::Error,
            DELETED_IN_USE,
            format!("is removed, but is still the {role} of {shoots}"),
        ),
        NeighborEdit::Unregistered(name) => (
            // Without an export, a registration that is not in the input may take over.
            match neighbors.stored.of_kind(CONTROLLER_REGISTRATION) {
                [] => Category::Warning,
                _ => Category::Error,
            },
            DELETED_IN_USE,
            format!(
                "no longer registers the type {}, which is still used by {shoots}",
                quoted(name)
            ),
        ),
        NeighborEdit::Moved => (
            Category::Error,
            CHANGED_OBJECT,
            format!("`spec.namespace` cannot be changed, and the old namespace still has {shoots}"),
        ),
        NeighborEdit::Orphaned => {
            gap = NOT_APPLIED.gap;
            let message = format!(
                "its manifest is removed, but it is not pruned, and remains the {role} of {shoots}"
            );
            (Category::Gap, NOT_APPLIED.name, message)
        }
        NeighborEdit::Generated(kind) => {
            gap = Some(CoverageGap::UndeterminedValue);
            let message = format!(
                "the {role} of {shoots} is removed, and the {kind} that replaces it was not checked"
            );
            (Category::Gap, UNREAD_OBJECT, message)
        }
        NeighborEdit::Unplaced => {
            gap = Some(CoverageGap::UndeterminedValue);
            let message = format!(
                "it may be the {role} of {shoots}, but has no namespace, and was not checked"
            );
            (Category::Gap, MISSING_NAMESPACE, message)
        }
        _ if !object.is_readable || is_templated() => {
            gap = Some(CoverageGap::UndeterminedValue);
            let message = format!(
                "the {role} of {shoots} has a placeholder or a syntax error, and was not fully checked"
            );
            (Category::Gap, UNREAD_OBJECT, message)
        }
        NeighborEdit::Modified if !fields.is_empty() => {
            gap = Some(CoverageGap::UnanalyzedField);
            let message = format!(
                "it is the {role} of {shoots}, and the effect of changing {} was not analyzed",
                join_truncated(&fields, MAX_NAMES - 1, MAX_NAMES)
            );
            (Category::Gap, CHANGED_OBJECT, message)
        }
        NeighborEdit::Added => {
            (Category::Routine, CHANGED_OBJECT, format!("added as the {role} of {shoots}"))
        }
        NeighborEdit::Modified => {
            (Category::Routine, CHANGED_OBJECT, format!("modified; it is the {role} of {shoots}"))
        }
    };
    let severity = match category {
        Category::Error => Severity::Error,
        _ => Severity::Warning,
    };
    let help = match worst.edit {
        NeighborEdit::Removed | NeighborEdit::Unregistered(_) => Some(
            "change the Shoots first. If it is deployed from elsewhere now, add a copy to the \
             paths under `with` in .cpcap.yaml",
        ),
        NeighborEdit::Moved => {
            Some("keep the namespace, and create another Project for the new one")
        }
        NeighborEdit::Unplaced => Some("set `metadata.namespace`"),
        NeighborEdit::Orphaned => Some("restore the manifest, or change the Shoots first"),
        NeighborEdit::Added | NeighborEdit::Modified | NeighborEdit::Generated(_) => None,
    };
    let finding = Finding {
        subject: object.subject(),
        help: help.map(str::to_owned),
        ..Finding::without_rule(code, severity, Origin::Change, object.name_place(), message)
    };
    let is_unanalyzed = gap == Some(CoverageGap::UnanalyzedField);
    let review = is_unanalyzed.then(|| prepare_review(worst, names)).flatten();
    Some(NeighborChange { category, gap, finding, review, hazards: Vec::new() })
}

fn prepare_review(dependency: &Dependency<'_>, shoots: Vec<String>) -> Option<EditedNeighbor> {
    let objects = Revisions::new(dependency.old?, dependency.object);
    let paths = objects.new.list_effective_edits(objects.old);
    // The key of a ConfigMap can contain dots.
    let first = paths.first()?.splitn(2, '.').fold(objects.new.cursor(), Cursor::field);
    let is_secret = objects.new.kind == SECRET || generates_secret(objects.new.kind);
    let is_public = objects.iter().all(|object| {
        !is_secret
            && !object.source.is_confidential
            && !matches!(object.source.embedding, Some(Embedding::Text))
    });
    let (paths, hidden_keys): (Vec<_>, Vec<_>) =
        paths.iter().cloned().partition(|path| may_show_value(dependency, path));
    Some(EditedNeighbor {
        hidden_keys,
        subject: objects.new.subject(),
        gap: GapSubject::Neighbor(objects.new.kind.to_string(), objects.new.qualified()),
        // No report may quote a line with a secret value.
        place: if is_secret { objects.new.name_place() } else { objects.new.place(first.span()) },
        role: dependency.role,
        shoots,
        content: is_public.then(|| objects.map(|object| select_fields(object, &paths))),
    })
}

/// A ConfigMap can hold credentials in any syntax, so only the files that cpcap parses are shown.
fn may_show_value(dependency: &Dependency<'_>, path: &str) -> bool {
    let is_data = matches!(path.split('.').next(), Some("data" | "binaryData"));
    if dependency.object.kind != CONFIG_MAP || !is_data {
        return true;
    }
    dependency.parsed_key.is_some_and(|key| path.strip_prefix("data.") == Some(key))
}

/// Returns the part of an object that has the given paths, which are at most two keys long.
fn select_fields(object: InputObject<'_>, paths: &[String]) -> Value {
    let mut fields = Map::new();
    for path in paths {
        let field = path.splitn(2, '.').fold(object.cursor(), Cursor::field);
        if !field.is_set() {
            continue;
        }
        let Some(node) = field.node() else { continue };
        let value = field.tree().to_json(node);
        if let Some((section, key)) = path.split_once('.') {
            if let Value::Object(section) = fields.entry(section).or_insert(Map::new().into()) {
                section.insert(key.to_owned(), value);
            }
        } else {
            fields.insert(path.clone(), value);
        }
    }
    Value::Object(fields)
}
