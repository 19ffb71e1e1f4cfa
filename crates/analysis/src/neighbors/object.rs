//! An object of any kind, read without decoding it.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::finding::Subject;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::qualified_name;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{FileId, Place, Source, Span};
use cpcap_base::yaml::{NodeId, YamlDocument, template};

use crate::landscape::{DecodedObject, ParsedFile};

pub const SHOOT: &str = "Shoot";
pub const CONFIG_MAP: &str = "ConfigMap";
pub const SECRET: &str = "Secret";
pub const WORKLOAD_IDENTITY: &str = "WorkloadIdentity";
pub const CREDENTIALS_BINDING: &str = "CredentialsBinding";
pub const SECRET_BINDING: &str = "SecretBinding";
pub const PROJECT: &str = "Project";
pub const CONTROLLER_REGISTRATION: &str = "ControllerRegistration";
pub const EXTENSION_PROFILE: &str = "ExtensionProfile";
/// The kind from which gardener-operator generates a ControllerRegistration.
pub(crate) const OPERATOR_EXTENSION: &str = "Extension";

/// The API group of each kind that says something about a Shoot.
const GROUPS: [(&str, &str); 10] = [
    (SHOOT, "core.gardener.cloud"),
    (CONFIG_MAP, ""),
    (SECRET, ""),
    (WORKLOAD_IDENTITY, "security.gardener.cloud"),
    (CREDENTIALS_BINDING, "security.gardener.cloud"),
    (SECRET_BINDING, "core.gardener.cloud"),
    (PROJECT, "core.gardener.cloud"),
    (CONTROLLER_REGISTRATION, "core.gardener.cloud"),
    (EXTENSION_PROFILE, "core.gardener.cloud"),
    (OPERATOR_EXTENSION, "operator.gardener.cloud"),
];

/// The fields whose edits reach no Shoot.
const DESCRIPTIVE_FIELDS: [&str; 5] =
    ["apiVersion", "metadata", "spec.description", "spec.purpose", "status"];

/// A manifest or a stored object.
#[derive(Clone, Copy, Debug)]
pub struct InputObject<'a> {
    pub kind: &'a str,
    pub namespace: &'a str,
    pub name: &'a str,
    pub file: FileId,
    pub source: &'a Source,
    document: &'a YamlDocument<'a>,
    node: NodeId,
    /// Whether it is a Shoot, or of a kind that Shoots are checked against.
    pub is_neighbor: bool,
    /// Whether the document has no syntax error.
    pub is_readable: bool,
}

/// Lists the objects of a file, including the items of Lists. A patch is no object.
pub fn list_objects<'a>(file: &'a ParsedFile<'a>) -> impl Iterator<Item = InputObject<'a>> {
    let documents = if file.patch_of.is_none() { file.documents.as_slice() } else { &[] };
    let roots = documents.iter().filter_map(|document| Some((document, document.tree.root()?)));
    roots.flat_map(move |(document, root)| {
        let tree = &document.tree;
        let cursor = move |node| Cursor::new(tree, file.text, node);
        let item_kind = cursor(root).field("kind").string().value.strip_suffix("List");
        let items = if item_kind.is_some() { tree.get(root, "items") } else { None };
        let items = items.map_or(&[][..], |entry| tree.items(entry.value));
        let nodes = items.iter().copied().chain(item_kind.is_none().then_some(root));
        nodes.filter_map(move |node| {
            // The items of a typed list may omit their type.
            let object = cursor(node);
            let list = cursor(root);
            let kind = object.field("kind").optional_string().value.or(item_kind)?;
            let version = object.field("apiVersion").optional_string().value;
            let version = version.or_else(|| list.field("apiVersion").optional_string().value)?;
            let group = version.split_once('/').map_or("", |(group, _)| group);
            let metadata = object.field("metadata");
            let object = InputObject {
                kind,
                namespace: metadata.field("namespace").string().value,
                name: metadata.field("name").string().value,
                file: file.file,
                source: file.source,
                document,
                node,
                is_neighbor: GROUPS.contains(&(kind, group)) || generates_secret(kind),
                is_readable: document.readable()
                    && !document.incomplete
                    && !file.strangers.contains(&document.index),
            };
            (!object.is_superseded()).then_some(object)
        })
    })
}

/// Whether a controller probably creates a Secret from such an object, as from a SealedSecret.
pub fn generates_secret(kind: &str) -> bool {
    kind != SECRET && kind.ends_with(SECRET)
}

/// Whether a text from the document of `context` is not known yet.
pub fn has_placeholder(context: Cursor<'_>, text: &str) -> bool {
    template(text).is_some() || context.tree().is_unknown_text(text)
}

/// Returns a string that is neither empty nor a placeholder.
pub fn literal(field: Cursor<'_>) -> Option<&str> {
    Some(field.string().value).filter(|text| !text.is_empty() && !has_placeholder(field, text))
}

/// The path of a rendered object is that of its job, followed by `#` and a label.
fn strip_object_label(path: &str) -> &str {
    let parts = path.rsplit_once('#');
    let parts = parts.filter(|(_, label)| !label.contains('/'));
    parts.map_or(path, |(job, _)| job)
}

impl<'a> From<&'a DecodedObject<'a>> for InputObject<'a> {
    fn from(item: &'a DecodedObject<'a>) -> Self {
        Self {
            kind: item.object.kind.as_str(),
            namespace: item.object.namespace(),
            name: item.object.meta.name.value,
            file: item.file,
            source: item.source,
            document: item.document,
            node: item.object.node,
            is_neighbor: item.object.kind.as_str() == SHOOT,
            is_readable: item.document.readable() && !item.document.incomplete,
        }
    }
}

impl<'a> InputObject<'a> {
    pub fn cursor(self) -> Cursor<'a> {
        Cursor::new(&self.document.tree, self.source.text(), self.node)
    }

    /// The field at a dotted path.
    pub fn get(self, path: &str) -> Cursor<'a> {
        path.split('.').fold(self.cursor(), Cursor::field)
    }

    pub fn place(self, span: Span) -> Place {
        Place { file: self.file, span }
    }

    pub fn name_place(self) -> Place {
        self.place(self.get("metadata.name").span())
    }

    pub fn qualified(self) -> String {
        qualified_name(self.namespace, self.name)
    }

    pub fn subject(self) -> Arc<Subject> {
        let named = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        Arc::new(Subject {
            document: self.document.index,
            kind: named(self.kind),
            namespace: named(self.namespace),
            name: named(self.name),
            ..Subject::default()
        })
    }

    /// The path from the root of its document.
    pub fn prefix(self) -> FieldPath {
        let tree = &self.document.tree;
        let items = tree.root().and_then(|root| tree.get(root, "items"));
        let items = items.map_or(&[][..], |entry| tree.items(entry.value));
        match items.iter().position(|item| *item == self.node) {
            Some(index) => FieldPath::from("items").index(index),
            None => FieldPath::ROOT,
        }
    }

    /// Tells it from every other object in the input.
    pub fn id(self) -> (FileId, u32) {
        (self.file, self.document.tree.span(self.node).start)
    }

    /// Identifies a Shoot, or an object that one can refer to, among the members of a unit.
    pub fn member_key(self) -> Option<OwnedObjectKey> {
        let (kind, _) = GROUPS.iter().find(|(kind, _)| *kind == self.kind)?;
        Some(OwnedObjectKey {
            kind,
            namespace: self.namespace.to_owned(),
            name: self.name.to_owned(),
        })
    }

    pub fn has_same_content(self, other: InputObject<'_>) -> bool {
        self.is_readable == other.is_readable && self.cursor().same_as(other.cursor())
    }

    /// Lists the fields that differ from `old`, unless they only describe the object.
    pub fn list_effective_edits(self, old: InputObject<'a>) -> Vec<String> {
        let list_changed = |old: Cursor<'a>, new: Cursor<'a>| {
            let keys = [old, new].into_iter().flat_map(|map| map.map(|key, _| key.value).value);
            keys.filter(|key| !old.field(key).same_as(new.field(key))).collect::<BTreeSet<_>>()
        };
        let mut paths = Vec::new();
        for key in list_changed(old.cursor(), self.cursor()) {
            if matches!(key, "data" | "stringData" | "spec") {
                let names = list_changed(old.get(key), self.get(key));
                paths.extend(names.iter().map(|name| format!("{key}.{name}")));
            } else {
                paths.push(key.to_owned());
            }
        }
        paths.retain(|path| !DESCRIPTIVE_FIELDS.contains(&path.as_str()));
        paths
    }

    /// Whether a Namespace or a Project provides this namespace.
    pub fn provides_namespace(self, namespace: &str) -> bool {
        match (self.kind, literal(self.get("spec.namespace"))) {
            ("Namespace", _) => self.name == namespace,
            (PROJECT, Some(provided)) => provided == namespace,
            (PROJECT, None) => namespace.strip_prefix("garden-") == Some(self.name),
            _ => false,
        }
    }

    /// Whether both are plain files in one directory.
    pub fn shares_directory(self, other: InputObject<'_>) -> bool {
        let this = self.source.path();
        let other = other.source.path();
        [this, other].into_iter().all(|path| strip_object_label(path) == path)
            && Path::new(this).parent() == Path::new(other).parent()
    }

    /// Whether both are in one file, or in the output of one chart or kustomization.
    pub fn is_deployed_with(self, other: InputObject<'_>) -> bool {
        strip_object_label(self.source.path()) == strip_object_label(other.source.path())
    }

    fn is_superseded(self) -> bool {
        self.kind == SHOOT
            && self.source.is_superseded(|| OwnedObjectKey {
                kind: SHOOT,
                namespace: self.namespace.to_owned(),
                name: self.name.to_owned(),
            })
    }
}
