//! Finds the objects in a parsed part of an export, and refuses everything else that it contains.

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::{API_VERSION, ObjectKind, RETIRED_GROUP, group_of, is_map};
use cpcap_base::model::spelling::near;
use cpcap_base::source::{FilePosition, LineOrigins};
use cpcap_base::yaml::{NodeId, NodeValue, ProblemKind, YamlDocument};

use super::copies::ObjectState;
use super::foreign_lines::{TABLE, quote};
use super::section::ObjectText;
use super::unused_fields::find_unused_fields;
use super::{ExportError, NEIGHBOR_KINDS, StoredObject};

/// The kinds that are kept besides the three: they have feature gates and the owners of Shoots.
const RELATED_KINDS: [&str; 2] = ["Garden", "Project"];
/// A ConfigMap is kept only if it has one of these. Gardens have several others for each Shoot.
const CONFIG_MAP_MARKERS: [&str; 3] =
    ["audit.k8s.io/", "AuthenticationConfiguration", "gardenerAPIServer"];
const LIST_FIELDS: [&str; 4] = ["apiVersion", "kind", "metadata", "items"];

/// A parsed document, and where its text is in the export.
pub(super) struct LocatedDocument<'a> {
    pub document: &'a YamlDocument<'a>,
    pub text: &'a str,
    /// Set if the document is all of `text`, so that its root can be copied as it is written.
    pub origins: Option<&'a LineOrigins>,
    pub locate: &'a dyn Fn(u32) -> FilePosition,
}

impl<'a> LocatedDocument<'a> {
    fn cursor(&self, node: NodeId) -> Cursor<'a> {
        Cursor::new(&self.document.tree, self.text, node)
    }

    fn start_of(&self, node: NodeId) -> FilePosition {
        (self.locate)(self.document.tree.span(node).start)
    }
}

/// An object whose kind has not been looked at. The items of a typed list, such as a ShootList,
/// have no kind of their own, and that of the list may follow them.
struct Candidate {
    api_version: Option<String>,
    kind: Option<String>,
    namespace: String,
    name: String,
    has_spec: bool,
    /// Whether it has a field that only profiles and Shoots have in their API group.
    has_known_spec: bool,
    line: u32,
    state: ObjectState,
    text: ObjectText,
}

/// Collects the objects of one export.
pub(super) struct ObjectCollector<'a> {
    has_manifest: &'a dyn Fn(&OwnedObjectKey) -> bool,
    pub objects: Vec<StoredObject>,
    /// The items of the current list that wait for its kind.
    untyped: Vec<Candidate>,
    /// The number of objects of kinds that cpcap does not read.
    pub others: usize,
    /// The bytes of text that are kept.
    pub size: usize,
}

impl<'a> ObjectCollector<'a> {
    pub(super) fn new(has_manifest: &'a dyn Fn(&OwnedObjectKey) -> bool) -> Self {
        Self { has_manifest, objects: Vec::new(), untyped: Vec::new(), others: 0, size: 0 }
    }

    /// The number of objects of all kinds.
    pub(super) fn count(&self) -> usize {
        self.objects.len() + self.untyped.len() + self.others
    }

    /// Adds a document, or an item of the list that ends with the next [`Self::end_list`].
    pub(super) fn add_document(&mut self, source: &LocatedDocument<'_>) -> Result<(), ExportError> {
        if let Some(problem) =
            source.document.problems.iter().find(|problem| {
                problem.kind.rejects() || problem.kind == ProblemKind::IgnoredContent
            })
        {
            return Err(ExportError::Syntax((source.locate)(problem.span.start)));
        }
        let root = source.document.tree.root();
        root.map_or(Ok(()), |root| self.add_node(source, root))
    }

    /// Gives the waiting items the type of their list, if that is an `apiVersion` and a kind.
    pub(super) fn end_list(&mut self, item_type: Option<(&str, &str)>) -> Result<(), ExportError> {
        for mut item in std::mem::take(&mut self.untyped) {
            if let Some((api_version, kind)) = item_type {
                if item.kind.is_none() {
                    item.text.prepend_field("kind", kind);
                    item.kind = Some(kind.to_owned());
                }
                if item.api_version.is_none() {
                    item.text.prepend_field("apiVersion", api_version);
                    item.api_version = Some(api_version.to_owned());
                }
            }
            self.add_candidate(item)?;
        }
        Ok(())
    }

    fn add_node(&mut self, source: &LocatedDocument<'_>, node: NodeId) -> Result<(), ExportError> {
        let tree = &source.document.tree;
        if tree.value(node) == NodeValue::Sequence {
            return tree.items(node).iter().try_for_each(|item| self.add_node(source, *item));
        }
        let object = source.cursor(node);
        let line = source.start_of(node).line;
        if !is_map(tree, node) {
            return Err(ExportError::NotAnObject { line });
        }
        // A repeated key is what remains of two objects that were run together.
        if let Some(entry) = tree.replaced(node).next() {
            return Err(ExportError::DuplicateKey {
                line: source.start_of(entry.key).line,
                key: quote(tree.key(entry.key).as_bytes()),
            });
        }
        let format = match *object.field("kind").string() {
            "Status" if *object.field("status").string() != "Success" => {
                let message = Some(*object.field("message").string());
                let message = message.filter(|message| !message.is_empty());
                let message = quote(message.unwrap_or(*object.field("reason").string()).as_bytes());
                return Err(ExportError::Status { line, message });
            }
            "Table" => TABLE,
            "PartialObjectMetadata" | "PartialObjectMetadataList" => "only metadata",
            "" if object.field("type").is_set() && object.field("object").is_set() => {
                "a stream of watch events"
            }
            kind if tree.get(node, "items").is_some() || is_known_list_kind(kind) => {
                return self.add_list(source, node);
            }
            _ => return self.add_object(source, node),
        };
        Err(ExportError::OutputFormat(format))
    }

    fn add_list(&mut self, source: &LocatedDocument<'_>, node: NodeId) -> Result<(), ExportError> {
        let tree = &source.document.tree;
        let list = source.cursor(node);
        let line_of = |field: Cursor<'_>| (source.locate)(field.span().start).line;
        let mut keys = tree.entries(node).map(|entry| entry.key);
        if let Some(key) = keys.find(|key| !LIST_FIELDS.contains(&tree.key(*key))) {
            let line = source.start_of(key).line;
            return Err(ExportError::NotAList { line });
        }
        let token = list.field("metadata").field("continue");
        if !token.string().is_empty() {
            let line = line_of(token);
            return Err(ExportError::Paginated { line });
        }
        let api_version = list.field("apiVersion");
        let kind = list.field("kind");
        // `jq '{items}'` leaves out both fields. kubectl writes the kind after the items.
        if api_version.is_set() && !kind.is_set() && !source.document.json {
            let line = (source.locate)(tree.span(node).end).line;
            return Err(ExportError::Truncated { line });
        }
        let item_kind = kind.string().value.strip_suffix("List");
        if kind.is_set() && item_kind.is_none() {
            let line = line_of(kind);
            return Err(ExportError::NotAList { line });
        }
        let items = list.field("items");
        // `jq` makes up `"items": null` for an input that is no List.
        if items.is_set() || source.document.json && !kind.is_set() {
            let line = line_of(items);
            let (Some(sequence), NodeValue::Sequence) = (items.node(), items.value()) else {
                return Err(ExportError::NotAnObject { line });
            };
            self.add_node(source, sequence)?;
        }
        let item_kind = item_kind.filter(|kind| !kind.is_empty());
        self.end_list(api_version.optional_string().value.zip(item_kind))
    }

    fn add_object(
        &mut self,
        source: &LocatedDocument<'_>,
        node: NodeId,
    ) -> Result<(), ExportError> {
        let object = source.cursor(node);
        let start = source.start_of(node);
        let metadata = object.field("metadata");
        let read =
            |field: &str| Some(*object.field(field).string()).filter(|value| !value.is_empty());
        let api_version = read("apiVersion");
        let kind = read("kind");
        let is_typed = api_version.is_some() && kind.is_some();
        if api_version.is_none() && kind.is_none() && !metadata.is_set() {
            return Err(ExportError::NotAnObject { line: start.line });
        }
        let namespace = metadata.field("namespace").string().to_string();
        let name = metadata.field("name").string().to_string();
        let is_applied = |kind: ObjectKind| {
            (self.has_manifest)(&build_key(kind.as_str(), namespace.clone(), name.clone()))
        };
        let keeps_all_fields = match kind {
            Some(kind) if NEIGHBOR_KINDS.contains(&kind) => false,
            Some(kind) => ObjectKind::from_name(kind).is_none_or(is_applied),
            // Without a namespace, it may turn out to be one of the related kinds.
            None => namespace.is_empty() || ObjectKind::ALL.into_iter().any(is_applied),
        };
        let document = source.document;
        let text = source.text;
        // Client libraries write a missing type as null. It must make room for that of the list.
        let is_blank = |field: &&str| object.field(field).node().is_some() && read(field).is_none();
        let blank: Vec<_> = ["apiVersion", "kind"].into_iter().filter(is_blank).collect();
        let is_whole_text = document.tree.root() == Some(node)
            && (is_typed || blank.is_empty() && document.tree.span(node).start == 0);
        let origins = if is_whole_text { source.origins } else { None };
        let text = match origins {
            Some(origins) if keeps_all_fields => {
                ObjectText::verbatim(text, origins, &[], document.json)
            }
            Some(origins) => {
                let unused = find_unused_fields(document, text, node);
                ObjectText::verbatim(text, origins, &unused, document.json)
            }
            None => {
                let mut json = document.tree.to_json(node);
                if let Some(fields) = json.as_object_mut() {
                    fields.retain(|field, _| !blank.contains(&field.as_str()));
                }
                ObjectText::reformatted(&json, start)
            }
        };
        self.size += text.as_str().len();
        let candidate = Candidate {
            api_version: api_version.map(str::to_owned),
            kind: kind.map(str::to_owned),
            namespace,
            name,
            has_spec: object.field("spec").value() == NodeValue::Mapping,
            has_known_spec: ["kubernetes", "parent"]
                .iter()
                .any(|field| object.field("spec").field(field).is_set()),
            line: start.line,
            state: ObjectState::read(object),
            text,
        };
        if is_typed {
            return self.add_candidate(candidate);
        }
        self.untyped.push(candidate);
        Ok(())
    }

    fn add_candidate(&mut self, object: Candidate) -> Result<(), ExportError> {
        let line = object.line;
        let missing = |field| ExportError::MissingField { line, field };
        let kind = object.kind.ok_or_else(|| missing("kind"))?;
        let api_version = object.api_version.ok_or_else(|| missing("apiVersion"))?;
        let group = group_of(&api_version);
        let is_gardener =
            group.is_some_and(|group| group.contains("gardener") || group == RETIRED_GROUP);
        if is_gardener && object.name.is_empty() {
            return Err(missing("metadata.name"));
        }
        let kinds = ObjectKind::ALL.map(ObjectKind::as_str);
        let mut related = RELATED_KINDS.into_iter().chain(NEIGHBOR_KINDS);
        let related = related.find(|related| *related == kind);
        let has_marker = |marker: &&str| object.text.as_str().contains(marker);
        let kind = match ObjectKind::from_name(&kind) {
            Some(_) if api_version == API_VERSION && !object.has_spec => {
                return Err(missing("spec"));
            }
            Some(kind) if api_version == API_VERSION => Some(kind.as_str()),
            // Another API group may have a kind of the same name.
            Some(_) if is_gardener || group.is_none() => {
                return Err(ExportError::UnsupportedType { line });
            }
            None if is_gardener && near(&kind, kinds).is_some()
                || api_version == API_VERSION && object.has_known_spec =>
            {
                return Err(ExportError::UnsupportedType { line });
            }
            None if kind == "ConfigMap" => {
                let is_relevant = group.is_none() && CONFIG_MAP_MARKERS.iter().any(has_marker);
                if is_relevant { related } else { None }
            }
            _ if is_gardener => related,
            _ => None,
        };
        match kind {
            Some(kind) => self.objects.push(StoredObject {
                key: build_key(kind, object.namespace, object.name),
                line,
                state: object.state,
                text: object.text,
            }),
            None => {
                self.others += 1;
                self.size = self.size.saturating_sub(object.text.as_str().len());
            }
        }
        Ok(())
    }
}

fn is_known_list_kind(kind: &str) -> bool {
    kind.ends_with("List") && (kind == "List" || ObjectKind::is_meant_by(kind))
}

fn build_key(kind: &'static str, mut namespace: String, name: String) -> OwnedObjectKey {
    let is_namespaced = ObjectKind::from_name(kind).is_some_and(ObjectKind::namespaced);
    if !is_namespaced && !NEIGHBOR_KINDS.contains(&kind) {
        namespace.clear();
    }
    OwnedObjectKey { kind, namespace, name }
}
