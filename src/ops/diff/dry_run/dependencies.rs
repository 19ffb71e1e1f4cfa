//! Finds the other objects of a change that an object depends on. A dry run sees only what is stored.

use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};

use super::topics::{PROVIDER_CONFIG_TOPICS, Reason, list_topics};
use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::analysis::neighbors::object::{InputObject, PROJECT, list_objects};
use crate::analysis::neighbors::references::{
    is_registration, list_registered_types, list_required_types,
};
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::base::model::cursor::Cursor;
use crate::base::model::object::ObjectKind;
use crate::base::source::Place;
use crate::check::apply::{ObjectChange, Store, is_rejection, simulate_changes};
use crate::ops::diff::objects::ObjectPair;
use crate::ops::diff::pairing::PairedRevisions;

/// The kinds that a Shoot refers to by name.
const NAMED_KINDS: [&str; 8] = [
    "ConfigMap",
    "CredentialsBinding",
    "ExposureClass",
    "ExtensionProfile",
    "Secret",
    "SecretBinding",
    "Seed",
    "WorkloadIdentity",
];
/// The fields of a profile that admission reads in ways which the simulation may not know, each with
/// the words of such a rejection.
const UNMODELED_FIELDS: [(&str, &[&str]); 2] =
    [("providerConfig", PROVIDER_CONFIG_TOPICS), ("seedSelector", &["seed"])];

/// Identifies a rejection in both simulations.
pub(super) type RejectionKey = (&'static str, Place);

pub(super) fn identify_rejection(finding: &Finding) -> RejectionKey {
    (finding.rule, finding.place)
}

/// An added or modified object of another kind.
struct OtherChange<'a> {
    object: InputObject<'a>,
    /// `None` if it is added.
    old: Option<InputObject<'a>>,
}

impl OtherChange<'_> {
    fn may_explain(&self, reason: &Reason<'_>) -> bool {
        let object = self.object;
        let changes_quotas =
            |old: InputObject<'_>| !old.get("quotas").same_as(object.get("quotas"));
        reason.mentions(list_topics(object.kind))
            || reason.quotes(object.name)
            || self.old.is_some_and(changes_quotas) && reason.mentions(list_topics("Quota"))
    }
}

pub(super) struct Dependencies<'d, 'a> {
    paired: &'d PairedRevisions<'a>,
    changes: &'d [ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    settings: &'a Settings,
    others: Vec<OtherChange<'a>>,
    /// For each kind, the rejections of its objects if only that kind changes.
    alone: [OnceCell<HashMap<usize, HashSet<RejectionKey>>>; 3],
}

impl<'d, 'a> Dependencies<'d, 'a> {
    pub(super) fn new(
        paired: &'d PairedRevisions<'a>,
        changes: &'d [ObjectChange<'a>],
        exports: &'a [DecodedObject<'a>],
        settings: &'a Settings,
    ) -> Self {
        let key = |object: InputObject<'a>| (object.kind, object.namespace, object.name);
        let old = paired.old.files.iter().flat_map(list_objects);
        let old: HashMap<_, _> = old.map(|object| (key(object), object)).collect();
        let new = paired.new.files.iter().flat_map(list_objects);
        let others = new.filter_map(|object| {
            let old = old.get(&key(object)).copied();
            // The labels of other kinds, such as Seeds, may take part in admission.
            let is_changed = old.is_none_or(|old| match object.is_neighbor {
                true => !object.list_effective_edits(old).is_empty(),
                false => !old.has_same_content(object),
            });
            (is_changed && ObjectKind::from_name(object.kind).is_none())
                .then_some(OtherChange { object, old })
        });
        Self {
            paired,
            changes,
            exports,
            settings,
            others: others.collect(),
            alone: Default::default(),
        }
    }

    /// The rejections of a changed object if the objects of other kinds stay as they are stored.
    pub(super) fn reject_alone(&self, id: usize, kind: ObjectKind) -> HashSet<RejectionKey> {
        let rejections = self.alone[kind as usize].get_or_init(|| {
            let keep_kind = |change: &ObjectChange<'a>| match change.new.or(change.old) {
                Some(item) if item.object.kind == kind => *change,
                _ => ObjectChange { new: change.old, is_changed: false, ..*change },
            };
            let changes: Vec<_> = self.changes.iter().map(keep_kind).collect();
            let store = Store::new(self.paired.sources, self.settings)
                .with_projects(&[self.paired.old.objects, self.paired.old.context]);
            let results = simulate_changes(store, &changes, self.exports, false).objects;
            let results = results.iter().map(|result| {
                let rejections = result.findings.iter().filter(|error| is_rejection(error));
                (result.request.id, rejections.map(identify_rejection).collect())
            });
            results.collect()
        });
        rejections.get(&id).cloned().unwrap_or_default()
    }

    /// Names the Namespace or Project that the change adds for an object.
    pub(super) fn find_added_namespace(&self, item: &DecodedObject<'_>) -> Option<String> {
        let namespace = item.object.namespace();
        let mut added = self.others.iter().filter(|other| other.old.is_none());
        let added = added.find(|other| other.object.provides_namespace(namespace))?;
        Some(name_object(added.object))
    }

    /// Names a changed object that a rejection can be about, and whose effect on admission the
    /// simulation does not model.
    pub(super) fn find_unmodeled(
        &self,
        item: &'a DecodedObject<'a>,
        message: &str,
    ) -> Option<String> {
        let reason = Reason::new(message);
        let may_explain = |pair: &ObjectPair<'a>| match (pair.old, pair.new) {
            (Some(old), Some(new)) => UNMODELED_FIELDS.iter().any(|(name, topics)| {
                let [old, new] = [old, new].map(|item| item.cursor().field("spec").field(name));
                !old.same_as(new) && reason.mentions(topics)
            }),
            (None, Some(new)) => {
                reason.mentions(list_topics(new.object.kind.as_str()))
                    || reason.quotes(new.object.meta.name.value)
            }
            (_, None) => false,
        };
        let profile = self.list_profiles(item).into_iter().find(may_explain);
        let profile = profile.and_then(|pair| pair.item()).map(name_object);
        let namespace =
            || self.find_added_namespace(item).filter(|_| reason.mentions(list_topics(PROJECT)));
        profile.or_else(namespace).or_else(|| self.find_other_kind(item, &reason))
    }

    /// Names a changed profile that an object uses, or a changed user of a profile.
    pub(super) fn find_related(&self, item: &'a DecodedObject<'a>) -> Option<String> {
        let profiles = self.list_profiles(item);
        let uses_item = |pair: &&ObjectPair<'a>| {
            let mut forms = pair.old.into_iter().chain(pair.new);
            forms.any(|user| self.list_profile_keys(user).contains(&item.key()))
        };
        let related = profiles.first().or_else(|| self.changed().find(uses_item));
        related.and_then(ObjectPair::item).map(name_object)
    }

    fn changed(&self) -> impl Iterator<Item = &ObjectPair<'a>> {
        let pairs = self.paired.pairs.iter();
        pairs.filter(|pair| pair.is_selected_change())
    }

    /// The changed ones among the profile of an object and the parent of that.
    fn list_profiles(&self, item: &'a DecodedObject<'a>) -> Vec<ObjectPair<'a>> {
        let keys = self.list_profile_keys(item);
        let is_used =
            |pair: &&ObjectPair<'a>| pair.item().is_some_and(|item| keys.contains(&item.key()));
        self.changed().filter(is_used).copied().collect()
    }

    fn list_profile_keys(
        &self,
        item: &'a DecodedObject<'a>,
    ) -> Vec<(ObjectKind, &'a str, &'a str)> {
        let Some(profile) = find_profile_key(item) else {
            return Vec::new();
        };
        let is_child = profile.0 == ObjectKind::NamespacedCloudProfile;
        let child = is_child.then(|| self.paired.new.items().find(|item| item.key() == profile));
        let child = child.flatten();
        let parent = child.and_then(find_profile_key);
        [profile].into_iter().chain(parent).collect()
    }

    fn find_other_kind(&self, item: &'a DecodedObject<'a>, reason: &Reason<'_>) -> Option<String> {
        if !item.is_shoot() {
            return None;
        }
        let shoot = InputObject::from(item);
        let mut names = HashSet::new();
        collect_strings(shoot.get("spec"), &mut names);
        let required = list_required_types(shoot);
        let is_used = |other: &InputObject<'a>| match other.kind {
            PROJECT => other.provides_namespace(shoot.namespace),
            // The Shoot's binding may name any Quota.
            "Quota" => true,
            _ if other.is_neighbor && is_registration(*other) => list_registered_types(*other)
                .iter()
                .any(|registered| required.iter().any(|used| used.required == *registered)),
            kind => {
                NAMED_KINDS.contains(&kind)
                    && ["", shoot.namespace].contains(&other.namespace)
                    && names.contains(other.name)
            }
        };
        let others = self.others.iter().filter(|other| other.may_explain(reason));
        let mut others = others.map(|other| other.object);
        others.find(is_used).map(name_object)
    }
}

fn find_profile_key<'a>(item: &'a DecodedObject<'a>) -> Option<(ObjectKind, &'a str, &'a str)> {
    let (kind, name) = match &item.body {
        ObjectSpec::Shoot(Some(reference)) => (reference.object_kind()?, *reference.name),
        ObjectSpec::NamespacedCloudProfile(child) => (ObjectKind::CloudProfile, *child.parent.name),
        ObjectSpec::Shoot(None) | ObjectSpec::CloudProfile(_) => return None,
    };
    let namespace = Some(item.object.namespace()).filter(|_| kind.namespaced());
    Some((kind, namespace.unwrap_or_default(), name))
}

fn collect_strings<'t>(field: Cursor<'t>, out: &mut HashSet<&'t str>) {
    out.extend(*field.optional_string());
    let values = field.map(|_, value| value).value;
    for child in values.into_iter().chain(field.list(|item| item).value) {
        collect_strings(child, out);
    }
}

fn name_object<'a>(object: impl Into<InputObject<'a>>) -> String {
    let object = object.into();
    format!("{} {}", object.kind, object.qualified())
}
