//! Snippets for new versions, flavors and machine types, modelled on neighbouring entries.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::cloudprofile::{CapabilityDefinition, CloudProfile};
use cpcap_base::yaml::{NodeId, NodeKind, Tree};
use cpcap_edit::{Fragment, FragmentEntry, SourceLayout, block_list, quote_like};

use super::DocumentAnalysis;
use super::completion_context::{CompletionContext, CursorLine};

/// A new entry.
pub(super) struct EntrySnippet {
    pub label: &'static str,
    /// The text in snippet syntax.
    pub text: String,
    /// The text with default values, for clients without snippet support.
    pub plain: String,
}

/// A node of a snippet.
enum SnippetNode {
    /// Literal text.
    Text(String),
    /// A placeholder, with its default value and quote character.
    Placeholder(String, &'static str),
    Map(Vec<(String, Self)>, Flow),
    List(Vec<Self>, Flow),
}

/// Whether a collection uses flow style.
type Flow = bool;

/// A list whose entries have snippets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SnippetKind {
    KubernetesVersion,
    ImageVersion,
    Flavor,
    MachineType,
}

impl SnippetKind {
    /// Recognises a list by its field path.
    fn from_path(path: &[&str]) -> Option<Self> {
        Some(match path {
            ["spec", "kubernetes", "versions"] => Self::KubernetesVersion,
            [.., "machineImages", "versions"] => Self::ImageVersion,
            [.., "versions", "capabilityFlavors"] => Self::Flavor,
            ["spec", "machineTypes"] => Self::MachineType,
            _ => return None,
        })
    }

    fn label(self) -> &'static str {
        match self {
            Self::KubernetesVersion => "new Kubernetes version",
            Self::ImageVersion => "new image version",
            Self::Flavor => "new flavor",
            Self::MachineType => "new machine type",
        }
    }
}

/// The snippet for a line that starts a new list item.
pub(super) fn build_snippet<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    line: &CursorLine<'_>,
    context: &CompletionContext<'_>,
) -> Option<EntrySnippet> {
    if !line.is_element || line.key.is_some() || context.list.is_some() || item.document.json {
        return None;
    }
    let path = context.field_path();
    let kind = SnippetKind::from_path(&path)?;
    let list = context.enclosing.iter().rfind(|level| level.field.is_some())?;
    let tree = &item.document.tree;
    let is_map = |node: &&NodeId| matches!(tree.node(**node).kind, NodeKind::Mapping(pairs) if !pairs.is_empty());
    let siblings = tree.items(list.node).iter().filter(is_map);
    let before = |node: &&NodeId| tree.span(**node).start < line.start;
    let nearest = siblings.clone().rfind(before).or_else(|| siblings.clone().next());
    let mut elsewhere = Vec::new();
    collect_entries(tree, item.object.node, &path, &mut elsewhere);
    let template = nearest.copied().or_else(|| elsewhere.first().copied());
    let node = analysis.with_profile(item, |profile| {
        let builder = SnippetBuilder {
            item,
            profile: &profile.profile,
            kind,
            in_config: path.contains(&"providerConfig"),
        };
        template
            .map_or_else(|| builder.build_default_entry(), |template| builder.copy_entry(template))
    })??;
    let layout = SourceLayout::for_object(item);
    // Editors add the current line's indentation to the following lines of a snippet.
    let text = layout.render_block(&node.to_fragment(&mut Some(0)), line.column - line.dash);
    let plain = layout.render_block(&node.to_fragment(&mut None), line.column);
    Some(EntrySnippet { label: kind.label(), text, plain })
}

/// Collects the maps in all lists at a field path.
fn collect_entries(tree: &Tree<'_>, node: NodeId, path: &[&str], entries: &mut Vec<NodeId>) {
    match (&tree.node(node).kind, path) {
        (NodeKind::Sequence(items), []) => {
            let is_map =
                |element: &&NodeId| matches!(tree.node(**element).kind, NodeKind::Mapping(_));
            entries.extend(items.iter().filter(is_map));
        }
        (NodeKind::Sequence(items), path) => {
            for element in *items {
                collect_entries(tree, *element, path, entries);
            }
        }
        (NodeKind::Mapping(_), [name, rest @ ..]) => {
            if let Some(entry) = tree.get(node, name) {
                collect_entries(tree, entry.value, rest, entries);
            }
        }
        _ => {}
    }
}

/// Builds a snippet from an existing entry.
struct SnippetBuilder<'c, 'v> {
    item: &'v DecodedObject<'v>,
    profile: &'c CloudProfile<'v>,
    kind: SnippetKind,
    in_config: bool,
}

impl SnippetBuilder<'_, '_> {
    fn tree(&self) -> &Tree<'_> {
        &self.item.document.tree
    }

    fn copy_entry(&self, template: NodeId) -> Option<SnippetNode> {
        if self.kind == SnippetKind::Flavor && !self.in_config {
            return Some(self.build_flavor(self.is_flow(template)));
        }
        let NodeKind::Mapping(pairs) = self.tree().node(template).kind else {
            return None;
        };
        // A new entry should not inherit the end of life of an old one.
        let is_left_out = |name| ["expirationDate", "lifecycle", "usable", "<<"].contains(&name);
        let pairs = pairs.iter().copied();
        let pairs = pairs.filter(|(key, _)| !is_left_out(self.tree().key(*key)));
        self.copy_map(template, pairs, |name, value| self.copy_value(name, value))
    }

    /// Copies selected entries of a map, keeping its style.
    fn copy_map(
        &self,
        node: NodeId,
        pairs: impl Iterator<Item = (NodeId, NodeId)>,
        value: impl Fn(&str, NodeId) -> Option<SnippetNode>,
    ) -> Option<SnippetNode> {
        let entry = |(key, child): (NodeId, NodeId)| {
            Some((self.written(key)?, value(self.tree().key(key), child)?))
        };
        let entries: Option<Vec<_>> = pairs.map(entry).collect();
        Some(SnippetNode::Map(entries?, self.is_flow(node)))
    }

    /// Copies a field's value, replacing scalars with placeholders where appropriate.
    fn copy_value(&self, name: &str, node: NodeId) -> Option<SnippetNode> {
        match &self.tree().node(node).kind {
            NodeKind::Mapping(_) if self.kind == SnippetKind::Flavor && name == "capabilities" => {
                Some(self.build_flavor(self.is_flow(node)))
            }
            _ if self.is_verbatim(name) => self.copy_verbatim(node),
            NodeKind::Scalar { .. } => Some(self.build_placeholder(name, node)),
            NodeKind::Mapping(pairs) => {
                let pairs = pairs.iter().copied();
                self.copy_map(node, pairs, |name, value| self.copy_value(name, value))
            }
            NodeKind::Sequence(items) if name == "regions" && self.in_config => {
                let first = items.first()?;
                let regions = self
                    .profile
                    .regions
                    .iter()
                    .map(|region| self.copy_for_region(*region.name, *first));
                let regions: Option<Vec<SnippetNode>> = regions.collect();
                let regions = regions.filter(|regions| !regions.is_empty());
                Some(SnippetNode::List(regions?, self.is_flow(node)))
            }
            NodeKind::Sequence(items) => {
                let nodes: Option<Vec<SnippetNode>> =
                    items.iter().map(|element| self.copy_value(name, *element)).collect();
                Some(SnippetNode::List(nodes?, self.is_flow(node)))
            }
            NodeKind::Alias(_) => None,
        }
    }

    /// Whether a field is copied verbatim.
    fn is_verbatim(&self, name: &str) -> bool {
        match self.kind {
            SnippetKind::MachineType => false,
            _ if self.in_config => {
                matches!(name, "capabilities" | "architecture" | "architectures")
            }
            _ => !matches!(name, "version" | "classification"),
        }
    }

    /// Copies a region entry for a different region.
    fn copy_for_region(&self, region: &str, template: NodeId) -> Option<SnippetNode> {
        let NodeKind::Mapping(pairs) = self.tree().node(template).kind else {
            return None;
        };
        self.copy_map(template, pairs.iter().copied(), |name, value| match name {
            "name" => Some(SnippetNode::Text(quote_like("", false, region))),
            name => self.copy_value(name, value),
        })
    }

    fn build_placeholder(&self, name: &str, node: NodeId) -> SnippetNode {
        let text = self.slice(node);
        let (inner, quote) = match text.as_bytes() {
            [b'"', .., b'"'] => (&text[1..text.len() - 1], "\""),
            [b'\'', .., b'\''] => (&text[1..text.len() - 1], "'"),
            _ => (text, ""),
        };
        let default = match name {
            "classification" => "supported",
            // Leave image references empty, so that the old version's is not reused by accident.
            _ if self.in_config => "",
            "name" | "version" => "",
            _ if inner.contains('\n') => "",
            _ => inner,
        };
        SnippetNode::Placeholder(default.to_owned(), quote)
    }

    /// Copies a value verbatim.
    fn copy_verbatim(&self, node: NodeId) -> Option<SnippetNode> {
        match &self.tree().node(node).kind {
            NodeKind::Mapping(pairs) => {
                self.copy_map(node, pairs.iter().copied(), |_, value| self.copy_verbatim(value))
            }
            NodeKind::Sequence(items) => {
                let nodes: Option<Vec<SnippetNode>> =
                    items.iter().map(|element| self.copy_verbatim(*element)).collect();
                Some(SnippetNode::List(nodes?, self.is_flow(node)))
            }
            NodeKind::Scalar { .. } => self.written(node).map(SnippetNode::Text),
            NodeKind::Alias(_) => None,
        }
    }

    /// The source text of a node, if it fits on one line.
    fn written(&self, node: NodeId) -> Option<String> {
        let text = self.slice(node);
        (!text.contains('\n')).then(|| text.to_owned())
    }

    fn slice(&self, node: NodeId) -> &str {
        let span = self.tree().span(node);
        self.item.text.get(span.range()).unwrap_or_default()
    }

    fn is_flow(&self, node: NodeId) -> Flow {
        self.slice(node).starts_with(['{', '['])
    }

    /// A flavor that lists every capability with all its values.
    fn build_flavor(&self, flow: Flow) -> SnippetNode {
        let capability = |definition: &CapabilityDefinition<'_>| {
            let values: Vec<&str> = definition.values.iter().map(|value| value.value).collect();
            let values = match *definition.name {
                // A flavor has one architecture.
                "architecture" => values.first().copied().unwrap_or_default().to_owned(),
                _ => values.join(", "),
            };
            let name = quote_like("", false, *definition.name);
            let values = vec![SnippetNode::Placeholder(values, "")];
            (name, SnippetNode::List(values, true))
        };
        SnippetNode::Map(self.profile.machine_capabilities.iter().map(capability).collect(), flow)
    }

    /// A default entry, for lists with nothing to copy.
    fn build_default_entry(&self) -> Option<SnippetNode> {
        if self.in_config {
            return None;
        }
        let hole = |name: &str, default: &str| {
            let quote = if name == "cpu" || name == "gpu" { "\"" } else { "" };
            (name.to_owned(), SnippetNode::Placeholder(default.to_owned(), quote))
        };
        let has_vocabulary = !self.profile.machine_capabilities.is_empty();
        let mut entries = match self.kind {
            SnippetKind::KubernetesVersion | SnippetKind::ImageVersion => vec![hole("version", "")],
            SnippetKind::Flavor => return has_vocabulary.then(|| self.build_flavor(false)),
            SnippetKind::MachineType => {
                vec![hole("name", ""), hole("cpu", "2"), hole("gpu", "0"), hole("memory", "8Gi")]
            }
        };
        match self.kind {
            SnippetKind::ImageVersion if has_vocabulary => {
                let flavors = SnippetNode::List(vec![self.build_flavor(false)], false);
                entries.push(("capabilityFlavors".to_owned(), flavors));
            }
            SnippetKind::MachineType if has_vocabulary => {
                entries.push(("capabilities".to_owned(), self.build_flavor(false)));
            }
            _ => {}
        }
        Some(SnippetNode::Map(entries, false))
    }
}

impl SnippetNode {
    /// Converts to snippet syntax, counting the `placeholders`, or to plain text if that is `None`.
    fn to_fragment(&self, placeholders: &mut Option<usize>) -> Fragment {
        let is_snippet = placeholders.is_some();
        let literal = |text: &str| {
            if is_snippet { escape_snippet(text) } else { text.to_owned() }
        };
        match self {
            Self::Text(text) => Fragment::Raw(literal(text)),
            Self::Placeholder(default, quote) => Fragment::Raw(match placeholders {
                Some(number) => {
                    *number += 1;
                    let default = escape_snippet(default).replace('}', "\\}");
                    format!("{quote}${{{number}:{default}}}{quote}")
                }
                None => format!("{quote}{default}{quote}"),
            }),
            Self::Map(entries, flow) => {
                let entries = entries.iter().map(|(key, value)| {
                    FragmentEntry::Raw(literal(key), value.to_fragment(placeholders))
                });
                Fragment::Map(entries.collect()).flow_if(*flow)
            }
            Self::List(items, flow) => {
                block_list(items.iter().map(|item| item.to_fragment(placeholders))).flow_if(*flow)
            }
        }
    }
}

/// Escapes snippet metacharacters.
fn escape_snippet(text: &str) -> String {
    text.replace('\\', "\\\\").replace('$', "\\$")
}
