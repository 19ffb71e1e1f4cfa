//! Finds the Shoot fields that a Kustomize base leaves to its patches.

use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, Path};

/// The unrendered Shoot patches in the input, by the name of their target.
pub(super) struct ShootPatches<'a>(HashMap<&'a str, Vec<&'a DecodedObject<'a>>>);

impl<'a> ShootPatches<'a> {
    pub(crate) fn new(patches: &'a [DecodedObject<'a>]) -> Self {
        let mut by_name: HashMap<_, Vec<_>> = HashMap::new();
        for patch in patches.iter().filter(|patch| patch.object.kind == ObjectKind::Shoot) {
            by_name.entry(*patch.object.meta.name).or_default().push(patch);
        }
        Self(by_name)
    }

    /// The fields that `base` omits and one of its patches sets.
    pub(crate) fn added_fields(&self, base: &DecodedObject<'a>) -> Vec<FieldPath> {
        if base.object.kind != ObjectKind::Shoot {
            return Vec::new();
        }
        let meta = &base.object.meta;
        let patches = self.0.get(*meta.name);
        let mut added = Vec::new();
        for patch in patches.into_iter().flatten() {
            let namespaces = [*meta.namespace, *patch.object.meta.namespace];
            if namespaces.contains(&"") || namespaces[0] == namespaces[1] {
                collect_added(base.cursor(), patch.cursor(), &Path::ROOT, &mut added);
            }
        }
        added
    }
}

fn collect_added(base: Cursor<'_>, patch: Cursor<'_>, path: &Path<'_>, added: &mut Vec<FieldPath>) {
    for (name, value) in patch.map(|name, value| (*name, value)).value {
        let existing = base.field(name);
        let path = path.field(name);
        if existing.is_set() {
            collect_added(existing, value, &path, added);
        } else if value.is_set() {
            added.push(path.into());
        }
    }
}
