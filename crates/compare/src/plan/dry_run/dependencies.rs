//! Finds the other part of a change that resolves a rejection. A dry run sees only what is stored.
//!
//! The reason must name the object, value or field that the other part adds or frees.
//!
//! A rejection is set aside if each of its reasons refers to one of these:
//!
//! - a missing object that the change adds, such as a binding, Secret, Project or profile;
//! - a profile entry, extension type or toleration that the change adds, or a quota that it raises;
//! - a Secret or ConfigMap whose content the change edits;
//! - a user of a removed profile entry, if the change moves that user to another entry.

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::neighbors::object::{CONFIG_MAP, InputObject, PROJECT, SECRET};
use cpcap_analysis::neighbors::references::{
    is_registration, list_registered_types, list_required_types,
};
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;

use super::edits::{ObjectEdit, list_strings};
use super::location::{is_about_field, resolve_path};
use super::quotas::{QUOTA, Quotas, RESOURCE_QUOTA};
use super::reason::{MissingObject, Reason};
use crate::plan::pairing::PairedRevisions;

pub(super) const NAMESPACE: &str = "Namespace";

/// The possible dependencies of one rejected object.
pub(super) struct Dependencies<'d, 'a> {
    pub rejected: &'d ObjectEdit<'a>,
    /// The errors that the simulation predicts for the object alone, but not for the whole change.
    pub resolved: Vec<&'d Finding>,
    pub edits: &'d [ObjectEdit<'a>],
    pub paired: &'d PairedRevisions<'a>,
    pub quotas: &'d Quotas<'d, 'a>,
}

impl<'d, 'a> Dependencies<'d, 'a> {
    /// Returns the edits that resolve a reason, or `None` if the reason counts.
    pub(super) fn find(&self, message: &str) -> Option<Vec<&'d ObjectEdit<'a>>> {
        let reason = Reason::new(message);
        let missing = reason.list_missing_objects();
        if !missing.is_empty() {
            return missing.iter().map(|object| self.find_missing(object, &reason)).collect();
        }
        let users = self.list_named_users(&reason);
        if !users.is_empty() {
            return users.into_iter().map(|user| self.find_former_user(user)).collect();
        }
        let edit = self.edits.iter().find(|other| self.resolves(other, &reason))?;
        Some(vec![edit])
    }

    fn find_missing(
        &self,
        missing: &MissingObject<'_>,
        reason: &Reason<'_>,
    ) -> Option<&'d ObjectEdit<'a>> {
        self.edits.iter().filter(|other| !other.is_removed).find(|other| {
            let object = other.object;
            let is_named = missing.has_kind(object.kind) && missing.name == object.name;
            match object.kind {
                // A Project creates its namespace, and the server looks it up by namespace.
                NAMESPACE | PROJECT => {
                    object.provides_namespace(self.rejected.object.namespace)
                        && (missing.has_kind(NAMESPACE) || missing.has_kind(object.kind))
                }
                _ if other.simulated.is_none() => is_named && self.rejected.refers_to(object),
                // An extension can report an entry of a profile in the same form.
                _ => {
                    self.uses_profile(self.rejected, other)
                        && (is_named
                            || reason.field().is_some()
                                && self.list_added_entries(other).contains(&missing.name))
                }
            }
        })
    }

    /// Lists the users that keep a profile from being changed.
    fn list_named_users<'r>(&self, reason: &Reason<'r>) -> Vec<(ObjectKind, &'r str, &'r str)> {
        let kinds: &[ObjectKind] = match ObjectKind::from_name(self.rejected.object.kind) {
            Some(ObjectKind::CloudProfile) => {
                &[ObjectKind::NamespacedCloudProfile, ObjectKind::Shoot]
            }
            Some(ObjectKind::NamespacedCloudProfile) => &[ObjectKind::Shoot],
            Some(ObjectKind::Shoot) | None => &[],
        };
        let mut users = Vec::new();
        for kind in kinds {
            for (namespace, name) in reason.list_objects(kind.as_str()) {
                users.push((*kind, namespace, name));
            }
        }
        users
    }

    fn find_former_user(&self, key: (ObjectKind, &str, &str)) -> Option<&'d ObjectEdit<'a>> {
        if self.resolved.is_empty() {
            return None;
        }
        self.edits.iter().find(|other| other.simulated.is_some_and(|user| user.item.key() == key))
    }

    fn resolves(&self, other: &ObjectEdit<'a>, reason: &Reason<'_>) -> bool {
        if self.uses_profile(other, self.rejected) {
            return !self.resolved.is_empty()
                && other.list_freed_values("spec").iter().any(|value| reason.names(value));
        }
        if other.is_removed {
            return false;
        }
        let rejected = self.rejected.object;
        let object = other.object;
        match object.kind {
            CONFIG_MAP | SECRET => {
                reason.names_kind(object.kind)
                    && reason.names(object.name)
                    && self.rejected.refers_to(object)
                    && other.old.is_some()
                    && other.is_effective()
            }
            PROJECT => allows_toleration(other, rejected, reason),
            QUOTA => {
                reason.names_kind(QUOTA)
                    && raises_limits(other, "spec.metrics", reason)
                    && self
                        .quotas
                        .list_for(rejected)
                        .is_ok_and(|quotas| quotas.contains(&object.qualified()))
            }
            RESOURCE_QUOTA => {
                object.namespace == rejected.namespace
                    && reason.names(object.name)
                    && raises_limits(other, "spec.hard", reason)
            }
            _ if is_registration(object) => registers_type(other, rejected, reason),
            _ => self.uses_profile(self.rejected, other) && self.adds_entry(other, reason),
        }
    }

    fn adds_entry(&self, profile: &ObjectEdit<'a>, reason: &Reason<'_>) -> bool {
        // Gardener names only the kind of a missing parent, and of a volume type under a quota.
        if profile.simulated.is_some_and(|profile| profile.stored.is_none()) {
            return reason.field().is_none() && reason.names_kind(profile.object.kind);
        }
        let needs_volume_type =
            |error: &&Finding| error.field.to_string().ends_with(".volume.type");
        if reason.names_kind("VolumeType") && self.resolved.iter().any(needs_volume_type) {
            return true;
        }
        let is_resolved = |path| {
            self.resolved.iter().any(|error| is_about_field(error, self.rejected.object, path))
        };
        reason.field().is_some_and(is_resolved)
            || self.list_added_entries(profile).iter().any(|value| reason.names(value))
    }

    /// Lists the values that a modified profile gains, and that the rejected object may need.
    fn list_added_entries(&self, profile: &ObjectEdit<'a>) -> Vec<&'a str> {
        if profile.old.is_none() {
            return Vec::new();
        }
        // The simulation knows how Gardener reads a profile, but not how every extension does.
        let path = if self.resolved.is_empty() { "spec.providerConfig" } else { "spec" };
        let used = list_strings(self.rejected.object.get("spec"));
        let mut values = profile.list_added_values(path);
        values.retain(|value| used.contains(value));
        values
    }

    /// Whether either revision of `user` refers to a profile, directly or through a child.
    fn uses_profile(&self, user: &ObjectEdit<'a>, profile: &ObjectEdit<'a>) -> bool {
        let Some((user, profile)) = user.simulated.zip(profile.simulated) else {
            return false;
        };
        let wanted = profile.item.key();
        let find_parent = |key: (ObjectKind, &'a str, &'a str)| {
            find_profile_key(self.paired.new.items().find(|item| item.key() == key)?)
        };
        user.old.into_iter().chain([user.item]).filter_map(find_profile_key).any(|key| {
            key == wanted
                || key.0 == ObjectKind::NamespacedCloudProfile
                    && wanted.0 == ObjectKind::CloudProfile
                    && find_parent(key) == Some(wanted)
        })
    }
}

fn find_profile_key<'a>(item: &'a DecodedObject<'a>) -> Option<(ObjectKind, &'a str, &'a str)> {
    let (kind, name) = match &item.body {
        ObjectSpec::Shoot(Some(reference)) => (reference.object_kind()?, *reference.name),
        ObjectSpec::NamespacedCloudProfile(child) => (ObjectKind::CloudProfile, *child.parent.name),
        ObjectSpec::Shoot(None) | ObjectSpec::CloudProfile(_) => return None,
    };
    let namespace = if kind.namespaced() { item.object.namespace() } else { "" };
    Some((kind, namespace, name))
}

/// Whether the Shoot's Project newly allows the rejected toleration.
fn allows_toleration(
    project: &ObjectEdit<'_>,
    shoot: InputObject<'_>,
    reason: &Reason<'_>,
) -> bool {
    let Some(path) = reason.field().filter(|path| path.starts_with("spec.tolerations[")) else {
        return false;
    };
    let toleration = resolve_path(shoot.cursor(), path);
    let is_allowed = |project: InputObject<'_>| {
        project.get("spec.tolerations.whitelist").list(|entry| entry).iter().any(|entry| {
            let value = entry.field("value");
            entry.field("key").same_as(toleration.field("key"))
                && (!value.is_set() || value.same_as(toleration.field("value")))
        })
    };
    project.object.provides_namespace(shoot.namespace)
        && is_allowed(project.object)
        && !project.old.is_some_and(is_allowed)
}

/// Whether a quota raises or drops every limit that a reason names.
fn raises_limits(quota: &ObjectEdit<'_>, path: &str, reason: &Reason<'_>) -> bool {
    let Some(old) = quota.old else {
        return false;
    };
    let mut limits = old.get(path).map(|name, limit| (name.value, limit)).value;
    limits.retain(|(name, _)| reason.names(name));
    !limits.is_empty()
        && limits.iter().all(|(name, old)| {
            let new = quota.object.get(path).field(name);
            !new.is_set() || new.quantity().value > old.quantity().value
        })
}

/// Whether a registration gains the rejected extension type.
fn registers_type<'a>(
    registration: &ObjectEdit<'a>,
    shoot: InputObject<'a>,
    reason: &Reason<'_>,
) -> bool {
    let old = registration.old.map(list_registered_types).unwrap_or_default();
    let new = list_registered_types(registration.object);
    list_required_types(shoot).iter().any(|used| {
        new.contains(&used.required)
            && !old.contains(&used.required)
            && reason.names(used.required.name)
            && reason.field().is_none_or(|path| used.path == path)
    })
}
