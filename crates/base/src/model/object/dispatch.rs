//! Classifies a YAML value by `apiVersion` and `kind`, unpacking Lists.

use crate::model::cursor::{Cursor, Spanned};
use crate::model::object::{
    API_VERSION, DocumentContent, ForeignObject, ListFault, ObjectKind, ObjectMeta,
    RecognizedObject, UnrecognizedObject, is_map, is_of_group, is_skipped_kind,
};
use crate::model::path::FieldPath;
use crate::model::spelling;
use crate::yaml::{self, MappingEntry, NodeId, NodeValue, Tree};

/// The List of Gardener objects around the value that is being classified.
#[derive(Clone, Copy)]
pub(super) enum EnclosingList {
    /// The value is a document, or an item of a bare sequence or of a List of other API groups.
    None,
    /// A List object, with the item kind of a typed list.
    List(Option<ObjectKind>),
}

pub(super) fn classify_node<'t>(
    tree: &'t Tree<'t>,
    text: &'t str,
    node: NodeId,
    prefix: FieldPath,
    enclosing_list: EnclosingList,
    contents: &mut Vec<DocumentContent<'t>>,
) {
    let cursor = Cursor::new(tree, text, node);
    let api_version = cursor.field("apiVersion").optional_string();
    let kind = cursor.field("kind").optional_string();
    // Items of a typed list may omit `apiVersion` and `kind`.
    if let (EnclosingList::List(Some(item_kind)), None, None) =
        (enclosing_list, *api_version, *kind)
    {
        contents.push(DocumentContent::Object(read_recognized(cursor, node, item_kind, prefix)));
        return;
    }
    let skipped = |prefix| read_foreign(cursor, api_version, *kind, prefix);
    let invalid_list = |prefix, problem, span| {
        DocumentContent::Foreign(ForeignObject {
            list: Some((problem, span)),
            looks_like_ours: true,
            ..skipped(prefix)
        })
    };
    if matches!(enclosing_list, EnclosingList::List(_))
        && !is_map(tree, node)
        && tree.value(node) != NodeValue::Null
    {
        contents.push(DocumentContent::Foreign(ForeignObject {
            list: Some((ListFault::NoObject, tree.span(node))),
            ..skipped(prefix)
        }));
        return;
    }
    let list_kind = match (*api_version, *kind) {
        (Some("v1"), Some("List")) => Some(None),
        (Some(API_VERSION), Some(name)) => {
            name.strip_suffix("List").and_then(ObjectKind::from_name).map(Some)
        }
        _ => None,
    };
    if let Some(item_kind) = list_kind {
        let entry = tree.get(node, "items");
        let items = entry.map_or(&[][..], |entry| tree.items(entry.value));
        let other = find_misspelt_items(tree, node);
        // A list in a list is not unpacked, so that the depth stays bounded.
        let problem = match entry.map(|entry| tree.value(entry.value)) {
            _ if !prefix.is_root() => {
                let may_be_ours =
                    |item: &NodeId| has_gardener_group(tree, text, *item) || !is_map(tree, *item);
                items.iter().any(may_be_ours).then_some(ListFault::Nested)
            }
            None | Some(NodeValue::Null) => other.map(|_| ListFault::OtherItems),
            Some(NodeValue::Sequence | NodeValue::Invalid) => None,
            Some(_) => Some(ListFault::NoItems),
        };
        if let Some(problem) = problem {
            let span = other.or(entry).map_or(cursor.at(), |entry| tree.span(entry.key));
            contents.push(invalid_list(prefix, problem, span));
            return;
        }
        if !prefix.is_root() {
            contents.push(DocumentContent::Foreign(skipped(prefix)));
            return;
        }
        let has_ours =
            item_kind.is_some() || items.iter().any(|item| has_gardener_group(tree, text, *item));
        let enclosing_list = if has_ours || !items.iter().any(|item| is_map(tree, *item)) {
            EnclosingList::List(item_kind)
        } else {
            EnclosingList::None
        };
        for (index, item) in items.iter().enumerate() {
            let path = FieldPath::ROOT.field("items").index(index);
            classify_node(tree, text, *item, path, enclosing_list, contents);
        }
        return;
    }
    if is_malformed_list(cursor, text, node, *kind) {
        contents.push(invalid_list(prefix, ListFault::NoList, cursor.at()));
        return;
    }
    contents.push(match (*api_version, *kind) {
        (Some(API_VERSION), Some(name)) => match ObjectKind::from_name(name) {
            Some(kind) => DocumentContent::Object(read_recognized(cursor, node, kind, prefix)),
            None if is_skipped_kind(name.trim_suffix("List")) => {
                DocumentContent::Foreign(skipped(prefix))
            }
            None => DocumentContent::Unknown(read_unrecognized(cursor, true, prefix)),
        },
        // The one kind that the group serves in another version.
        (
            Some("core.gardener.cloud/v1"),
            Some("ControllerDeployment" | "ControllerDeploymentList"),
        ) => DocumentContent::Foreign(skipped(prefix)),
        (Some(version), _) if is_of_group(version) => {
            DocumentContent::Unknown(read_unrecognized(cursor, version == API_VERSION, prefix))
        }
        _ => DocumentContent::Foreign(skipped(prefix)),
    });
}

/// Whether a map holds Gardener objects like a List, but has the wrong `apiVersion` or `kind`.
fn is_malformed_list(cursor: Cursor<'_>, text: &str, node: NodeId, kind: Option<&str>) -> bool {
    let tree = cursor.tree();
    let is_listed = |entry: MappingEntry| {
        let key = tree.key(entry.key);
        ["apiVersion", "kind", "metadata", "items"]
            .iter()
            .any(|known| spelling::differs_by_one_typo(key, known))
    };
    // Skip the typo check for known kinds, which occur tens of thousands of times.
    let may_be_list = |kind: &str| {
        let is_object_kind = ObjectKind::from_name(kind).is_some();
        !is_object_kind
            && (spelling::differs_by_one_typo(kind, "List") || yaml::template(kind).is_some())
    };
    // A non-string value is reported separately.
    let is_text = |name| {
        let field = cursor.field(name);
        !field.is_set() || field.optional_string().is_some()
    };
    kind.is_none_or(may_be_list)
        && is_text("apiVersion")
        && is_text("kind")
        && tree.entries(node).all(is_listed)
        && tree.get(node, "items").or_else(|| find_misspelt_items(tree, node)).is_some_and(
            |entry| {
                tree.items(entry.value).iter().any(|item| has_gardener_group(tree, text, *item))
            },
        )
}

/// Finds a misspelt `items` key.
fn find_misspelt_items(tree: &Tree<'_>, node: NodeId) -> Option<MappingEntry> {
    let is_misspelt = |entry: &MappingEntry| {
        let key = tree.key(entry.key);
        key != "items" && spelling::differs_by_one_typo(key, "items")
    };
    let mut entries = tree.entries(node).filter(is_misspelt);
    entries.find(|entry| tree.value(entry.value) == NodeValue::Sequence)
}

/// Whether a list item claims to be a Gardener object.
fn has_gardener_group(tree: &Tree<'_>, text: &str, node: NodeId) -> bool {
    let object = Cursor::new(tree, text, node);
    let version = object.field("apiVersion").optional_string();
    version.is_some_and(is_of_group)
}

fn read_recognized<'t>(
    cursor: Cursor<'t>,
    node: NodeId,
    kind: ObjectKind,
    prefix: FieldPath,
) -> RecognizedObject<'t> {
    RecognizedObject { kind, node, prefix, meta: ObjectMeta::read(cursor) }
}

fn read_unrecognized(
    cursor: Cursor<'_>,
    known_version: bool,
    prefix: FieldPath,
) -> UnrecognizedObject<'_> {
    UnrecognizedObject {
        api_version: cursor.field("apiVersion").string(),
        kind: cursor.field("kind").string(),
        known_version,
        name: *cursor.field("metadata").field("name").optional_string(),
        prefix,
    }
}

fn read_foreign<'t>(
    cursor: Cursor<'t>,
    api_version: Spanned<Option<&'t str>>,
    kind: Option<&'t str>,
    prefix: FieldPath,
) -> ForeignObject<'t> {
    let spec = cursor.field("spec");
    let gardener_fields = [
        "machineImages",
        "machineTypes",
        "machineCapabilities",
        "cloudProfile",
        "cloudProfileName",
        "parent",
    ];
    let has_known_kind = kind.is_some_and(ObjectKind::is_meant_by);
    let looks_like_ours = api_version.is_none() && has_known_kind
        || (api_version.is_none() || kind.is_none())
            && gardener_fields.iter().any(|field| spec.field(field).is_set());
    let no_text = ["apiVersion", "kind"].into_iter().find_map(|name| {
        let field = cursor.field(name);
        let node = field.node()?;
        if !field.is_set() || field.optional_string().is_some() {
            return None;
        }
        let is_readable = cursor.tree().value(node) != NodeValue::Invalid;
        Some((name, is_readable.then(|| field.span())))
    });
    ForeignObject {
        api_version,
        kind,
        at: cursor.at(),
        no_text,
        looks_like_ours,
        list: None,
        is_fragment: false,
        prefix,
    }
}
