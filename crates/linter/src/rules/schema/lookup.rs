//! Searches the schema for where an unknown field belongs.

use std::collections::BTreeSet;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::{self, Field, Shape, Type};
use cpcap_base::model::shape::{ShapeKind, ShapeProblem};
use cpcap_base::model::spelling::{differs_by_one_typo, near};
use cpcap_gardener::misplaced_fields::{TypedPath, find_adjacent_field};
use cpcap_gardener::provider;

use crate::rules::ObjectView;
use crate::rules::schema::location::{EnclosingObject, enclosing_objects, find_object_type};

/// The place where a misplaced field belongs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CorrectLocation {
    /// Another path of the same object.
    Path(FieldPath),
    /// The parent CloudProfile of a NamespacedCloudProfile.
    Parent,
    /// A NamespacedCloudProfile, rather than this CloudProfile.
    Child,
}

/// Finds the correct location of a field that is one level off or in the wrong kind of profile.
/// Returns `None` if a typo is more likely.
pub(crate) fn correct_location(
    view: &ObjectView<'_>,
    problem: &ShapeProblem,
) -> Option<CorrectLocation> {
    let ShapeKind::UnknownField { name, .. } = &problem.kind else {
        return None;
    };
    let steps = enclosing_objects(view, &problem.field).0;
    let (owner, outer) = steps.split_last()?;
    if near(name, owner.object_type.fields.iter().map(|field| field.name))
        .is_some_and(|intended| differs_by_one_typo(name, intended))
    {
        return None;
    }
    if let Some(origin) = other_kind(view.item.object.kind, owner, name) {
        return Some(origin);
    }
    let to_typed_path = |object: &EnclosingObject| TypedPath {
        path: object.path.clone(),
        object_type: object.object_type,
    };
    let parent = outer.last().map(to_typed_path);
    let found = find_adjacent_field(&to_typed_path(owner), parent.as_ref(), name)?;
    Some(CorrectLocation::Path(found.path))
}

/// Fields of the spec that only the other kind of profile has.
fn other_kind(kind: ObjectKind, owner: &EnclosingObject, name: &str) -> Option<CorrectLocation> {
    if owner.path != "spec" {
        return None;
    }
    match kind {
        ObjectKind::NamespacedCloudProfile
            if name == "capabilities" || spec_has("CloudProfile", name) =>
        {
            Some(CorrectLocation::Parent)
        }
        ObjectKind::CloudProfile if spec_has("NamespacedCloudProfile", name) => {
            Some(CorrectLocation::Child)
        }
        _ => None,
    }
}

fn spec_has(kind: &str, name: &str) -> bool {
    spec_type(kind).is_some_and(|spec| spec.field(name).is_some())
}

fn spec_type(kind: &str) -> Option<&'static Type> {
    find_object_type(&schema::root(kind)?.field("spec")?.shape)
}

/// Returns the path patterns of all spec fields with this name.
pub(crate) fn find_field_paths(kind: &str, name: &str) -> Vec<String> {
    spec_type(kind).map_or_else(Vec::new, |spec| search_type(spec, name))
}

/// Returns the path patterns of all fields with this name, as if `root` were the spec.
fn search_type(root: &'static Type, name: &str) -> Vec<String> {
    let mut search =
        SchemaSearch { name, seen: BTreeSet::new(), path: Vec::new(), matches: Vec::new() };
    search.visit_type(root);
    search.matches
}

struct SchemaSearch<'a> {
    name: &'a str,
    /// The types already searched.
    seen: BTreeSet<&'static str>,
    /// The path to the current type.
    path: Vec<&'static Field>,
    matches: Vec<String>,
}

impl SchemaSearch<'_> {
    fn visit_type(&mut self, object_type: &'static Type) {
        if !self.seen.insert(object_type.name) {
            return;
        }
        for field in object_type.fields {
            if field.name == self.name {
                let outer = self.path.iter().map(|field| {
                    format!(".{}{}", field.name, if is_list(&field.shape) { "[]" } else { "" })
                });
                self.matches.push(format!("spec{}.{}", outer.collect::<String>(), field.name));
            }
            if let Some(inner) = find_object_type(&field.shape) {
                self.path.push(field);
                self.visit_type(inner);
                self.path.pop();
            }
        }
    }
}

/// Whether `name` is a provider setting that belongs in the adjacent `providerConfig`. The
/// configuration of other extensions, such as networking, is not considered.
pub(crate) fn is_setting(view: &ObjectView<'_>, owner: &EnclosingObject, name: &str) -> bool {
    let spec = view.item.cursor().field("spec");
    let (provider_type, settings) = match view.item.object.kind {
        ObjectKind::Shoot => {
            (spec.field("provider").field("type"), owner.path.after(["spec", "provider"]).is_some())
        }
        ObjectKind::CloudProfile | ObjectKind::NamespacedCloudProfile => {
            (spec.field("type"), owner.path == "spec")
        }
    };
    let config_provider = view.part.map(|part| part.provider);
    let Some(provider) = config_provider.or_else(|| provider::find(*provider_type.string())) else {
        return false;
    };
    let mut types = provider
        .config
        .into_iter()
        .chain(provider.others.iter().map(|(_, object_type)| *object_type));
    settings
        && owner.object_type.field("providerConfig").is_some()
        && types.any(|object_type| !search_type(object_type, name).is_empty())
}

fn is_list(shape: &Shape) -> bool {
    matches!(shape, Shape::List(_))
}
