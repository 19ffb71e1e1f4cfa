//! Decides whether a garden has a field that cpcap's tables lack
//! (`docs/reference/gardener-releases.md#unknown-fields`).
//!
//! For a field that cpcap does not know, the first of these that matches applies:
//!
//! - It is declared in `extra-fields`, or is in a live object of the same kind and extension:
//!   accepted.
//! - It is a near miss of a known field, or is renamed, removed or too new for the release: an
//!   error.
//! - It may be new, because the release is newer than cpcap's tables, and is not misplaced: a
//!   warning. The tables of an extension without a known version are those of Gardener 1.150.
//! - It is in the same object in the old revision: a warning. If there are live objects and none
//!   has it, an edit of that object is not checked.
//! - Anything else is an error.
//!
//! A field is misplaced if an enclosing or adjacent object has a field of that name which accepts
//! the value. In an extension's configuration, and in an unknown release, a misplaced field may be new too.

use cpcap_base::config::file::EXTRA_FIELDS;
use cpcap_base::field_evidence::{FieldEvidence, FieldKey, ObjectField};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::schema::{self, Shape, Type};
use cpcap_base::model::shape::{ShapeKind, ShapeProblem, has_shape};
use cpcap_base::model::spelling::near_miss;
use cpcap_base::release::{GardenerRelease, ReleaseEffect};
use cpcap_base::source::Span;
use cpcap_base::yaml::{MappingEntry, NodeValue};

use crate::misplaced_fields::{LocatedField, TypedPath, find_adjacent_field};
use crate::release_fields::find_field_change;
use crate::renamed_fields::find_rename;

/// A part of an object that one component decodes.
#[derive(Clone, Debug)]
pub struct DecodedSection {
    pub path: FieldPath,
    pub schema: &'static Type,
    /// `None` for the whole object, which the API server decodes.
    pub extension: Option<&'static str>,
}

impl DecodedSection {
    pub fn whole_object(kind: ObjectKind) -> Option<Self> {
        Some(Self { path: FieldPath::ROOT, schema: schema::root(kind.as_str())?, extension: None })
    }

    /// Names the component and the version whose fields cpcap knows.
    pub fn describe_version(&self) -> String {
        self.extension.map_or_else(
            || format!("Gardener {}", GardenerRelease::NEWEST),
            schema::extensions::describe_version,
        )
    }

    /// Returns the field if `problem`, whose path starts at the object, is an unknown one.
    pub fn to_unknown_field(&self, problem: &ShapeProblem) -> Option<UnknownField> {
        let ShapeKind::UnknownField { owner, is_one_of_many, .. } = problem.kind else {
            return None;
        };
        Some(UnknownField {
            section: self.clone(),
            path: problem.field.clone(),
            span: problem.span,
            owner,
            is_one_of_many,
        })
    }
}

/// A field that the schema of its section lacks.
#[derive(Clone, Debug)]
pub struct UnknownField {
    pub section: DecodedSection,
    /// The path from the root of the object.
    pub path: FieldPath,
    /// The span of the key.
    pub span: Span,
    owner: &'static str,
    /// Whether the object has too many unknown fields to search for similar names.
    is_one_of_many: bool,
}

impl UnknownField {
    pub fn name(&self) -> &str {
        self.path.last_name()
    }

    /// The names of the fields that may stand next to this one.
    pub fn known_siblings(&self) -> impl Iterator<Item = &'static str> + use<> {
        let owner = self.list_owners().and_then(|mut owners| owners.pop());
        let fields = owner.map_or(&[][..], |owner| owner.object_type.fields);
        fields.iter().map(|field| field.name)
    }

    /// The objects of its section that enclose the field, outermost first.
    fn list_owners(&self) -> Option<Vec<TypedPath>> {
        let steps = self.path.steps();
        let mut shape = Some(Shape::Object(self.section.schema));
        let mut owners = Vec::new();
        for (depth, step) in steps.iter().enumerate().skip(self.section.path.steps().len()) {
            shape = match shape? {
                Shape::Object(object_type) => {
                    let path = FieldPath::of(&steps[..depth]);
                    owners.push(TypedPath { path, object_type });
                    object_type.field(step.name()?).map(|field| field.shape)
                }
                Shape::List(inner) | Shape::Map(inner) => Some(*inner),
                _ => return None,
            };
        }
        Some(owners)
    }

    /// Whether the field is close enough to take the place of a missing one at `path`.
    pub fn may_replace(&self, path: &FieldPath) -> bool {
        let parent = self.path.parent().unwrap_or_default();
        path.below(&parent).is_some_and(|rest| rest.len() == 1 || parent != self.section.path)
    }

    pub(crate) fn identify(&self, kind: ObjectKind, object: Cursor<'_>) -> ObjectField {
        let metadata = object.field("metadata");
        let namespace = kind.namespaced().then(|| *metadata.field("namespace").string());
        ObjectField {
            field: FieldKey {
                kind: kind.as_str(),
                extension: self.section.extension,
                owner: self.owner,
                name: self.name().to_owned(),
            },
            namespace: namespace.unwrap_or_default().to_owned(),
            object: (*metadata.field("name").string()).to_owned(),
        }
    }

    /// Whether an API could have a field of this name.
    fn has_plausible_name(&self) -> bool {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        let name = self.name();
        name.starts_with(|first: char| first.is_ascii_alphabetic()) && name.bytes().all(is_plain)
    }
}

/// What is known about an unknown field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldSupport {
    /// The settings declare it, or a stored object has it.
    Confirmed,
    /// The selected release may be newer than cpcap's tables.
    MaybeNewer,
    /// The old revision of the object has it too.
    InBase,
    Rejected,
}

/// Classifies the unknown fields of one object.
#[derive(Clone, Copy)]
pub struct FieldClassifier<'a> {
    pub kind: ObjectKind,
    pub object: Cursor<'a>,
    pub release: GardenerRelease,
    pub evidence: &'a FieldEvidence,
}

impl FieldClassifier<'_> {
    pub fn classify(&self, field: &UnknownField) -> FieldSupport {
        let names = field.path.steps().iter().filter_map(PathStep::name);
        let names = names.flat_map(|name| name.split('.'));
        if self.evidence.is_declared(self.kind.as_str(), &names) {
            return FieldSupport::Confirmed;
        }
        let identity = field.identify(self.kind, self.object);
        if let Some(change) = find_field_change(self.kind.as_str(), &field.path) {
            // If a selected release has removed a stored field, the garden is about to be upgraded.
            let is_upgrade = matches!(change.effect, ReleaseEffect::RemovesField(..))
                && !self.release.is_assumed();
            return if !is_upgrade && self.evidence.is_stored(&identity.field) {
                FieldSupport::Confirmed
            } else {
                FieldSupport::Rejected
            };
        }
        if self.is_exported_status(field) || self.evidence.is_stored(&identity.field) {
            FieldSupport::Confirmed
        } else if self.is_mistake(field) {
            FieldSupport::Rejected
        } else if self.may_be_newer(field) && !self.is_misplaced(field) {
            FieldSupport::MaybeNewer
        } else if self.evidence.is_in_base(&identity) {
            FieldSupport::InBase
        } else {
            FieldSupport::Rejected
        }
    }

    /// Whether the component that decodes a field may be newer than cpcap's tables.
    fn may_be_newer(&self, field: &UnknownField) -> bool {
        match field.section.extension {
            Some(name) if schema::extensions::known_version(name).is_none() => {
                self.release.is_newer_than_snapshots()
            }
            _ => self.release.is_newer_than_known(),
        }
    }

    /// Removes the unknown fields that the garden has, or may have, from the problems of a section.
    pub fn retain_rejected(&self, section: &DecodedSection, problems: &mut Vec<ShapeProblem>) {
        problems.retain(|problem| {
            let field = section.to_unknown_field(problem);
            field.is_none_or(|field| self.classify(&field) == FieldSupport::Rejected)
        });
    }

    /// Explains how to get a rejected field accepted, unless it is evidently a mistake.
    pub fn describe_workaround(&self, field: &UnknownField) -> Option<String> {
        let is_newer = self.may_be_newer(field);
        let is_declarable = field.has_plausible_name()
            && ["spec", "status"]
                .into_iter()
                .any(|root| field.path.after([root]).is_some_and(|rest| !rest.is_empty()));
        // A newer release may have a field that resembles an older one.
        if !is_declarable || !is_newer && (self.is_mistake(field) || self.is_misplaced(field)) {
            return None;
        }
        let owner = match field.section.extension {
            Some(_) => "your version of the extension",
            None => "your Gardener",
        };
        let alternative = if is_newer { "" } else { ", or set a newer `gardener-version`" };
        let fields = format!("{{{}: [\"{}\"]}}", self.kind.as_str(), field.path.pattern());
        Some(format!("if {owner} has this field, add {}{alternative}", EXTRA_FIELDS.advise(fields)))
    }

    /// Returns the path of a known field nearby that has the same name and accepts the value.
    pub fn find_intended_path(&self, field: &UnknownField) -> Option<FieldPath> {
        if field.is_one_of_many {
            return None;
        }
        let owners = field.list_owners()?;
        let (owner, outer) = owners.split_last()?;
        let tree = self.object.tree();
        let name = field.name();
        let value = field.path.find_node(tree, self.object.node()?)?;
        let accepts_value = |known: &LocatedField| has_shape(tree, value, &known.field.shape);
        // Further away, only a structure is evidence: names such as `type` and `kind` are everywhere.
        let distant = || {
            let ancestors = outer.iter().skip(1).rev();
            let mut known = ancestors.filter_map(|ancestor| ancestor.locate(name));
            known.find(|known| {
                matches!(known.field.shape, Shape::Object(_) | Shape::List(Shape::Object(_)))
                    && accepts_value(known)
            })
        };
        let adjacent = find_adjacent_field(owner, outer.last(), name).filter(accepts_value);
        adjacent.or_else(distant).map(|known| known.path)
    }

    /// Extensions move fields between their versions, and so may a release that cpcap does not know.
    fn is_misplaced(&self, field: &UnknownField) -> bool {
        field.section.extension.is_none()
            && !self.release.is_newer_than_known()
            && self.find_intended_path(field).is_some()
    }

    /// Only controllers write the status of an object that has a UID.
    fn is_exported_status(&self, field: &UnknownField) -> bool {
        field.path.after(["status"]).is_some()
            && self.object.field("metadata").field("uid").is_set()
    }

    /// Whether the field is a known one that is misspelled, outdated or unwrapped beyond doubt.
    fn is_mistake(&self, field: &UnknownField) -> bool {
        if !field.has_plausible_name() || find_rename(field.owner, field.name()).is_some() {
            return true;
        }
        if field.is_one_of_many {
            return false;
        }
        let tree = self.object.tree();
        let parent = field.path.parent().unwrap_or_default();
        let Some(map) = self.object.node().and_then(|root| parent.find_node(tree, root)) else {
            return false;
        };
        let is_list = |entry: MappingEntry| tree.value(entry.value) == NodeValue::Sequence;
        let is_unwrapped_capability = field.section.extension.is_some()
            && parent.last_name() == "capabilityFlavors"
            && tree.get(map, field.name()).is_some_and(is_list);
        let absent = field.known_siblings().filter(|name| tree.get(map, name).is_none());
        is_unwrapped_capability || near_miss(field.name(), absent).is_some()
    }
}

/// Joins advice about a field with its [workaround](FieldClassifier::describe_workaround).
pub fn join_advice(advice: Option<String>, workaround: Option<String>) -> Option<String> {
    match (advice, workaround) {
        (Some(advice), Some(workaround)) if advice.ends_with('?') => {
            Some(format!("{advice} Or, {workaround}"))
        }
        (Some(advice), Some(workaround)) => Some(format!("{advice}. Or, {workaround}")),
        (advice, workaround) => advice.or(workaround),
    }
}
