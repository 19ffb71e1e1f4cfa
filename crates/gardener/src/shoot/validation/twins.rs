//! Shoots that differ only in their name and namespace. Fleets come from templates, so they have many.

use cpcap_base::model::cursor::Cursor;

use super::context::ShootCheck;
use super::{admission, metadata};

/// The checks that read the fields which a [`ValidationKey`] ignores, or the name of the project.
pub(super) const NAME_CHECKS: &[ShootCheck] =
    &[metadata::validate_name, admission::warn_about_name_length, admission::validate_name_length];

/// All that the other checks read of a manifest. It ignores `apiVersion`, `kind`, `metadata.name`
/// and, apart from one bit, `metadata.namespace`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ValidationKey<'a> {
    spec: &'a str,
    labels: &'a str,
    annotations: &'a str,
    may_be_in_garden: bool,
}

impl<'a> ValidationKey<'a> {
    /// Returns `None` if the manifest has other fields, or if its text does not determine its values.
    pub fn new(manifest: Cursor<'a>) -> Option<Self> {
        let metadata = manifest.field("metadata");
        if manifest.has_others(&["apiVersion", "kind", "metadata", "spec"])
            || metadata.has_others(&["name", "namespace", "labels", "annotations"])
        {
            return None;
        }
        Some(Self {
            spec: manifest.field_text("spec")?,
            labels: metadata.field_text("labels")?,
            annotations: metadata.field_text("annotations")?,
            may_be_in_garden: may_be_garden(*metadata.field("namespace").string()),
        })
    }
}

/// Some settings are allowed only in the namespace `garden`.
pub(super) fn may_be_garden(namespace: &str) -> bool {
    matches!(namespace, "" | "garden")
}
