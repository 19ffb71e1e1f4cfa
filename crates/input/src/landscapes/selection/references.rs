//! Finds the profiles and parents that objects refer to, and that the input lacks.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec, parse_files};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;

use crate::landscapes::loading::job_filter::WantedObject;

/// A kind, a namespace and a name. A CloudProfile has no namespace.
type ProfileKey = (ObjectKind, String, String);

/// The profiles of some files, each with its parent.
#[derive(Clone, Default)]
pub(crate) struct KnownProfiles(BTreeMap<ProfileKey, Option<ProfileKey>>);

impl KnownProfiles {
    pub(crate) fn add_files(&mut self, inputs: &[InputFile], sources: &Sources) {
        let mut files = parse_files(sources, inputs);
        files.retain(|file| !file.template.is_some_and(|template| template.broken));
        self.add_objects(&Landscape::new(&files).items);
    }

    pub(crate) fn add_objects(&mut self, items: &[DecodedObject<'_>]) {
        for item in items.iter().filter(|item| item.body.profile().is_some()) {
            let (kind, namespace, name) = item.key();
            self.0.insert(build_key(kind, namespace, name), find_reference(item));
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the profile of `item`, or the parent of that, if it is not known.
    pub(crate) fn find_missing(&self, item: &DecodedObject<'_>) -> Option<WantedObject> {
        let mut key = find_reference(item)?;
        // Only a CloudProfile can be a parent, so this ends after two steps.
        while let Some(parent) = self.find_parent(&key) {
            key = parent.clone()?;
        }
        Some((key.0, key.2))
    }

    /// An object without a namespace can be applied to any.
    fn find_parent(&self, key: &ProfileKey) -> Option<&Option<ProfileKey>> {
        let fits = |other: &ProfileKey| {
            other.0 == key.0 && other.2 == key.2 && (other.1.is_empty() || key.1.is_empty())
        };
        self.0
            .get(key)
            .or_else(|| self.0.iter().find(|(other, _)| fits(other)).map(|(_, parent)| parent))
    }
}

fn find_reference(item: &DecodedObject<'_>) -> Option<ProfileKey> {
    let (kind, name) = match &item.body {
        ObjectSpec::CloudProfile(_) | ObjectSpec::Shoot(None) => return None,
        ObjectSpec::NamespacedCloudProfile(child) => (None, *child.parent.name),
        ObjectSpec::Shoot(Some(reference)) => {
            (ObjectKind::from_name(*reference.kind), *reference.name)
        }
    };
    Some(build_key(kind.unwrap_or(ObjectKind::CloudProfile), item.object.namespace(), name))
}

fn build_key(kind: ObjectKind, namespace: &str, name: &str) -> ProfileKey {
    let namespace = if kind == ObjectKind::CloudProfile { "" } else { namespace };
    (kind, namespace.to_owned(), name.to_owned())
}

/// Lists the profiles and parents that the objects of `primary` refer to, and that neither they nor `context` have.
pub(crate) fn list_missing_profiles(
    primary: &[InputFile],
    context: &[InputFile],
    sources: &Sources,
) -> BTreeSet<WantedObject> {
    let parsed = parse_files(sources, primary);
    let objects = Landscape::new(&parsed).items;
    let mut known = KnownProfiles::default();
    known.add_objects(&objects);
    known.add_files(context, sources);
    objects.iter().filter_map(|item| known.find_missing(item)).collect()
}
