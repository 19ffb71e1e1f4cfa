//! The ConfigMaps, Secrets and source objects that deployers refer to.

use std::collections::HashMap;

use serde_json::Value;

use crate::landscapes::files::content::string_at;

/// Names an object. An empty namespace matches any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ObjectReference {
    pub kind: String,
    pub namespace: String,
    pub name: String,
}

impl ObjectReference {
    /// Reads `{kind, name, namespace}`, where the namespace defaults to that of `owner`.
    pub(crate) fn read(reference: &Value, owner: &Value) -> Self {
        let namespace = reference["namespace"].as_str();
        Self {
            kind: string_at(reference, "/kind").to_owned(),
            namespace: namespace.unwrap_or(string_at(owner, "/metadata/namespace")).to_owned(),
            name: string_at(reference, "/name").to_owned(),
        }
    }

    pub(crate) fn to(object: &Value) -> Self {
        Self {
            kind: string_at(object, "/kind").to_owned(),
            ..Self::read(&object["metadata"], object)
        }
    }

    pub(crate) fn is_value_object(&self) -> bool {
        matches!(self.kind.as_str(), "ConfigMap" | "Secret")
    }
}

#[derive(Clone, Debug)]
pub(crate) struct ClusterObject {
    pub object: Value,
    /// The files that supply it.
    pub files: Vec<String>,
}

/// Objects by kind and name.
#[derive(Default)]
pub(crate) struct ObjectStore(HashMap<(String, String), Vec<ClusterObject>>);

impl ObjectStore {
    pub(crate) fn insert(&mut self, object: Value, files: Vec<String>) {
        let ObjectReference { kind, name, .. } = ObjectReference::to(&object);
        let versions = self.0.entry((kind, name)).or_default();
        versions.push(ClusterObject { object, files });
    }

    /// Returns the matching objects in the order of their insertion.
    pub(crate) fn list(&self, reference: &ObjectReference) -> Vec<&ClusterObject> {
        let key = (reference.kind.clone(), reference.name.clone());
        let matches = |candidate: &&ClusterObject| {
            let namespace = string_at(&candidate.object, "/metadata/namespace");
            namespace == reference.namespace
                || namespace.is_empty()
                || reference.namespace.is_empty()
        };
        let candidates = self.0.get(&key).into_iter().flatten();
        candidates.filter(matches).collect()
    }

    /// Returns the object that was applied last.
    pub(crate) fn find(&self, reference: &ObjectReference) -> Option<&ClusterObject> {
        self.list(reference).pop()
    }

    /// Returns the object that is defined closest to `file`, since each cluster may have its own.
    pub(crate) fn find_near(
        &self,
        reference: &ObjectReference,
        file: &str,
    ) -> Option<&ClusterObject> {
        let count_shared = |other: &String| {
            let parts = other.split('/').zip(file.split('/'));
            parts.take_while(|(left, right)| left == right).count()
        };
        self.list(reference)
            .into_iter()
            .max_by_key(|candidate| candidate.files.iter().map(count_shared).max())
    }
}
