//! What shows that a garden has fields which cpcap's tables lack.

use std::collections::HashSet;
use std::fmt;
use std::sync::{Arc, OnceLock};

/// An entry of the setting `extra-fields`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeclaredField {
    pub kind: &'static str,
    /// The field names from the root of the object. `*` stands for any key of a map.
    pub names: Vec<String>,
}

/// Identifies a field wherever its type is used.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FieldKey {
    pub kind: &'static str,
    /// The extension that decodes it, unless the API server does.
    pub extension: Option<&'static str>,
    /// The name of the type that lacks it.
    pub owner: &'static str,
    pub name: String,
}

/// A field of one object.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ObjectField {
    pub field: FieldKey,
    pub namespace: String,
    pub object: String,
}

/// Visits the unknown fields of the objects in a text.
pub type FieldScanner = fn(&str, &mut dyn FnMut(ObjectField));

/// The declared fields, and the objects that a garden has accepted. Most runs meet no unknown
/// field, so those objects are read only on demand.
#[derive(Clone, Default)]
pub struct FieldEvidence(Option<Arc<EvidenceInputs>>);

struct EvidenceInputs {
    declared: Vec<DeclaredField>,
    stored_texts: Vec<Arc<String>>,
    base_texts: Vec<Arc<String>>,
    scan: FieldScanner,
    stored: OnceLock<HashSet<FieldKey>>,
    in_base: OnceLock<HashSet<ObjectField>>,
}

impl FieldEvidence {
    pub(crate) fn new(
        declared: Vec<DeclaredField>,
        stored_texts: Vec<Arc<String>>,
        base_texts: Vec<Arc<String>>,
        scan: FieldScanner,
    ) -> Self {
        let is_empty = declared.is_empty() && stored_texts.is_empty() && base_texts.is_empty();
        Self((!is_empty).then(|| {
            Arc::new(EvidenceInputs {
                declared,
                stored_texts,
                base_texts,
                scan,
                stored: OnceLock::new(),
                in_base: OnceLock::new(),
            })
        }))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    pub fn has_base(&self) -> bool {
        let inputs = self.0.as_ref();
        inputs.is_some_and(|inputs| !inputs.base_texts.is_empty())
    }

    /// Whether the settings declare the field with these `names`, or a field inside it.
    pub fn is_declared<'n>(
        &self,
        kind: &str,
        names: &(impl Iterator<Item = &'n str> + Clone),
    ) -> bool {
        let mut declared = self.0.iter().flat_map(|inputs| &inputs.declared);
        declared.any(|declared| {
            let mut expected = declared.names.iter();
            let mut matches =
                |name| expected.next().is_some_and(|pattern| pattern == name || pattern == "*");
            declared.kind == kind && names.clone().all(&mut matches)
        })
    }

    /// Whether any stored object has the field.
    pub fn is_stored(&self, field: &FieldKey) -> bool {
        self.0.as_ref().is_some_and(|inputs| {
            let read = || inputs.collect(&inputs.stored_texts, |found| found.field);
            inputs.stored.get_or_init(read).contains(field)
        })
    }

    /// Whether the old revision of the same object has the field.
    pub fn is_in_base(&self, field: &ObjectField) -> bool {
        self.0.as_ref().is_some_and(|inputs| {
            let read = || inputs.collect(&inputs.base_texts, |found| found);
            inputs.in_base.get_or_init(read).contains(field)
        })
    }
}

impl EvidenceInputs {
    fn collect<T: Eq + std::hash::Hash>(
        &self,
        texts: &[Arc<String>],
        select: fn(ObjectField) -> T,
    ) -> HashSet<T> {
        let mut fields = HashSet::new();
        for text in texts {
            (self.scan)(text, &mut |found| {
                fields.insert(select(found));
            });
        }
        fields
    }
}

impl PartialEq for FieldEvidence {
    fn eq(&self, other: &Self) -> bool {
        self.0.as_ref().map(Arc::as_ptr) == other.0.as_ref().map(Arc::as_ptr)
    }
}

impl Eq for FieldEvidence {}

impl fmt::Debug for FieldEvidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FieldEvidence").finish_non_exhaustive()
    }
}
