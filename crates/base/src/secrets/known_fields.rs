//! Decides whether the keys above a value are a reason to show it.

use super::keys::is_public_section;
use crate::model::schema::{Shape, list_field_shapes};

/// Fields of Gardener's API whose names other programs use for anything, including credentials.
/// They count only below a field that has them.
const GENERIC_NAMES: [&str; 29] = [
    "application",
    "caCert",
    "certificateAuthorityData",
    "codes",
    "config",
    "credentials",
    "default",
    "description",
    "email",
    "endpoint",
    "host",
    "hosts",
    "httpProxy",
    "httpsProxy",
    "id",
    "key",
    "keyID",
    "keys",
    "message",
    "metadata",
    "node",
    "options",
    "parameters",
    "raw",
    "server",
    "uid",
    "url",
    "value",
    "values",
];
/// Fields of charts, Kustomize, Flux, Argo CD and baselines, and Gardener's maps that values often
/// reduce to a name.
const OTHER_NAMES: [&str; 32] = [
    "bases",
    "branch",
    "chart",
    "cloudProfile",
    "components",
    "envs",
    "fieldPaths",
    "file",
    "files",
    "from",
    "group",
    "labelSelector",
    "machine",
    "machineImage",
    "nameSuffix",
    "op",
    "parent",
    "patches",
    "patchesStrategicMerge",
    "project",
    "releaseName",
    "repoURL",
    "repository",
    "resources",
    "rule",
    "targetNamespace",
    "targetPath",
    "targetRevision",
    "valueFiles",
    "valuesKey",
    "$patch",
    "<<",
];

/// `keys` lead from a value to the root of its document. Most values need only the first.
pub(super) fn is_known_field<'k>(keys: impl Iterator<Item = &'k str>) -> bool {
    let mut keys = keys.peekable();
    if !keys.peek().is_some_and(|key| OTHER_NAMES.contains(key)) {
        return is_gardener_field(keys);
    }
    let keys: Vec<&str> = keys.collect();
    !keys.iter().any(|key| is_opaque(key)) || is_gardener_field(keys.into_iter())
}

/// Like [`is_known_field`], without the fields of other programs.
pub(super) fn is_gardener_field<'k>(mut keys: impl Iterator<Item = &'k str>) -> bool {
    let Some(key) = keys.next() else {
        return false;
    };
    if has_specific_name(key) || is_public_section(key) {
        return true;
    }
    let Some(parent) = keys.next() else {
        return false;
    };
    let mut typed = std::iter::once(parent).chain(keys).take_while(|key| !is_opaque(key));
    !is_opaque(key) && (has_field(parent, key) || typed.any(is_public_section))
}

/// Whether a key is a field of Gardener's API, with any type that cpcap knows.
pub(super) fn is_typed_field(key: &str) -> bool {
    !GENERIC_NAMES.contains(&key)
        && list_field_shapes(key).any(|shape| !matches!(shape, Shape::Raw))
}

/// Like [`is_known_field`], in a Gardener object. There, even a generic name is one of its fields,
/// whose parent is misspelled.
pub(super) fn is_misplaced_field<'k>(mut keys: impl Iterator<Item = &'k str>) -> bool {
    keys.next().is_some_and(|key| GENERIC_NAMES.contains(&key)) && !keys.any(is_opaque)
}

fn has_specific_name(key: &str) -> bool {
    let is_scalar = |shape: &Shape| !matches!(shape, Shape::Object(_) | Shape::Map(_) | Shape::Raw);
    list_field_shapes(key).any(is_scalar) && !GENERIC_NAMES.contains(&key)
}

fn has_field(parent: &str, key: &str) -> bool {
    list_field_shapes(parent).any(|shape| match shape {
        Shape::Object(api_type) => api_type.field(key).is_some(),
        Shape::Map(_) => !GENERIC_NAMES.contains(&parent),
        _ => false,
    })
}

/// Whether a field holds the configuration of an extension.
fn is_opaque(key: &str) -> bool {
    list_field_shapes(key).any(|shape| matches!(shape, Shape::Raw))
}
