//! Lists the objects in a manifest, without the bulk of their fields.

use cpcap_analysis::neighbors::references::find_referenced_kind;
use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::object::{GROUP, ObjectKind};
use cpcap_base::source::Span;
use cpcap_base::yaml::{self, NodeId, NodeValue, Tree};
use serde_json::{Map, Value};

use crate::landscapes::files::content::{parse_documents, string_at};

/// A document of a manifest, or an item of a list in it.
pub(crate) struct DocumentOutline {
    /// Null if the document is not valid YAML.
    pub object: Value,
    /// The whole document, unless it has other objects too.
    pub span: Option<Span>,
    pub name_span: Span,
}

impl DocumentOutline {
    /// Keeps `apiVersion`, `kind`, `metadata` and `sops`, and all fields if `is_needed` accepts those.
    pub(crate) fn read_all(text: &str, is_needed: &dyn Fn(&Value) -> bool) -> Vec<Self> {
        let mut outlines = Vec::new();
        for document in yaml::read(text) {
            let tree = &document.tree;
            if !document.readable() {
                outlines.push(Self {
                    object: Value::Null,
                    span: Some(document.span),
                    name_span: document.span,
                });
                continue;
            }
            let Some(root) = tree.root().filter(|root| tree.value(*root) != NodeValue::Null) else {
                continue;
            };
            let outline = Self::read(tree, root, is_needed);
            match tree.get(root, "items") {
                Some(items) if string_at(&outline.object, "/kind").ends_with("List") => {
                    outlines.extend(
                        tree.items(items.value)
                            .iter()
                            .map(|item| Self::read(tree, *item, is_needed)),
                    );
                }
                _ => outlines.push(Self { span: Some(document.span), ..outline }),
            }
        }
        outlines
    }

    fn read(tree: &Tree<'_>, node: NodeId, is_needed: &dyn Fn(&Value) -> bool) -> Self {
        let mut fields = Map::new();
        for key in ["apiVersion", "kind", "metadata", "sops"] {
            let entry = tree.get(node, key);
            fields.extend(entry.map(|entry| (key.to_owned(), tree.to_json(entry.value))));
        }
        let mut object = Value::Object(fields);
        if is_needed(&object) {
            object = tree.to_json(node);
        }
        let metadata = tree.get(node, "metadata");
        let name = metadata.and_then(|metadata| tree.get(metadata.value, "name"));
        Self { object, span: None, name_span: tree.span(name.map_or(node, |name| name.value)) }
    }

    /// Returns the API group, kind, namespace and name, if the document is an object.
    pub(crate) fn identity(&self) -> Option<[&str; 4]> {
        let field = |pointer| string_at(&self.object, pointer);
        let group = field("/apiVersion").split_once('/').unwrap_or_default().0;
        let kind = field("/kind");
        let name = field("/metadata/name");
        (!kind.is_empty() && !name.is_empty())
            .then(|| [group, kind, field("/metadata/namespace"), name])
    }

    /// Returns the identity of an object that a Shoot can refer to.
    pub(crate) fn neighbor_key(&self) -> Option<OwnedObjectKey> {
        let [_, kind, namespace, name] = self.identity()?;
        Some(OwnedObjectKey {
            kind: find_referenced_kind(kind)?,
            namespace: namespace.to_owned(),
            name: name.to_owned(),
        })
    }

    /// Returns the identity of a CloudProfile, NamespacedCloudProfile or Shoot.
    pub(crate) fn gardener_key(&self) -> Option<OwnedObjectKey> {
        let [group, kind, namespace, name] = self.identity()?;
        if group != GROUP {
            return None;
        }
        let kind = ObjectKind::from_name(kind)?;
        let namespace = match kind {
            ObjectKind::CloudProfile => "",
            _ => namespace,
        };
        Some(OwnedObjectKey {
            kind: kind.as_str(),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
        })
    }
}

/// Lists the names of the profiles that the objects in a manifest refer to.
pub(crate) fn list_profile_references(text: &str) -> Vec<String> {
    let mut names = Vec::new();
    for object in parse_documents(text) {
        for pointer in ["/spec/cloudProfile/name", "/spec/cloudProfileName", "/spec/parent/name"] {
            names.extend(object.pointer(pointer).and_then(Value::as_str).map(str::to_owned));
        }
    }
    names
}
