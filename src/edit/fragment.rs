//! Renders YAML fragments, which combine existing nodes with new values.

use serde_json::Value as Json;

use super::layout::{SourceLayout, break_to};
use super::scalar::quote_like;
use crate::base::yaml::NodeId;

/// A value to write into a document.
pub(crate) enum Fragment {
    /// An existing node, copied with its formatting.
    Node(NodeId),
    /// A new value in flow style.
    Flow(Json),
    /// A string that is written verbatim, such as a snippet placeholder.
    Raw(String),
    Map(Vec<FragmentEntry>),
    FlowMap(Vec<FragmentEntry>),
    List(Vec<FragmentItem>),
    FlowList(Vec<FragmentItem>),
}

pub(crate) enum FragmentEntry {
    /// An existing key and value, copied with their comments.
    Kept(NodeId, NodeId),
    New(&'static str, Fragment),
    /// A new entry whose key is only known at run time.
    Named(String, Fragment),
    /// A new entry whose key is written verbatim.
    Raw(String, Fragment),
}

pub(crate) struct FragmentItem {
    /// The existing item whose comments are copied to this one.
    pub lead: Option<NodeId>,
    pub value: Fragment,
}

impl Fragment {
    /// Switches a collection to flow style if `flow` is set.
    pub(crate) fn flow_if(self, flow: bool) -> Self {
        match self {
            Self::Map(pairs) if flow => Self::FlowMap(pairs),
            Self::List(items) if flow => Self::FlowList(items),
            other => other,
        }
    }
}

/// Creates a block list of new items.
pub(crate) fn block_list(items: impl IntoIterator<Item = Fragment>) -> Fragment {
    Fragment::List(
        items
            .into_iter()
            .map(|value| FragmentItem { lead: None, value })
            .collect(),
    )
}

fn comma_separated(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join(", ")
}

impl SourceLayout<'_> {
    /// Returns the value that a fragment represents.
    pub(crate) fn value(&self, fragment: &Fragment) -> Json {
        match fragment {
            Fragment::Node(node) => self.tree.to_json(*node),
            Fragment::Flow(value) => value.clone(),
            Fragment::Raw(text) => text.as_str().into(),
            Fragment::List(items) | Fragment::FlowList(items) => {
                items.iter().map(|item| self.value(&item.value)).collect()
            }
            Fragment::Map(pairs) | Fragment::FlowMap(pairs) => {
                let entry = |pair: &FragmentEntry| match pair {
                    FragmentEntry::Kept(key, value) => {
                        (self.tree.key(*key).to_owned(), self.tree.to_json(*value))
                    }
                    FragmentEntry::New(name, value) => ((*name).to_owned(), self.value(value)),
                    FragmentEntry::Named(name, value) | FragmentEntry::Raw(name, value) => {
                        (name.clone(), self.value(value))
                    }
                };
                Json::Object(pairs.iter().map(entry).collect())
            }
        }
    }

    /// Renders a key or a string value.
    pub(super) fn string(&self, text: &str) -> String {
        quote_like("", self.json, text)
    }

    /// Renders a fragment in flow style.
    pub(super) fn flow(&self, fragment: &Fragment) -> String {
        match fragment {
            Fragment::Node(node) => self.slice(self.start(*node), self.end(*node)).to_owned(),
            Fragment::Flow(value) => self.flow_value(value),
            Fragment::Raw(text) => text.clone(),
            Fragment::List(items) | Fragment::FlowList(items) => format!(
                "[{}]",
                comma_separated(items.iter().map(|item| self.flow(&item.value)))
            ),
            Fragment::Map(pairs) | Fragment::FlowMap(pairs) => {
                format!("{{{}}}", self.flow_pairs(pairs))
            }
        }
    }

    pub(super) fn flow_pairs(&self, pairs: &[FragmentEntry]) -> String {
        comma_separated(pairs.iter().map(|pair| {
            match pair {
                FragmentEntry::Kept(key, value) => self
                    .slice(self.start(*key), self.entry_end((*key, *value)))
                    .to_owned(),
                FragmentEntry::New(name, value) => {
                    format!("{}: {}", self.string(name), self.flow(value))
                }
                FragmentEntry::Named(name, value) => {
                    format!("{}: {}", self.string(name), self.flow(value))
                }
                FragmentEntry::Raw(name, value) => format!("{name}: {}", self.flow(value)),
            }
        }))
    }

    fn flow_value(&self, value: &Json) -> String {
        match value {
            Json::String(text) => self.string(text),
            Json::Array(items) => format!(
                "[{}]",
                comma_separated(items.iter().map(|item| self.flow_value(item)))
            ),
            Json::Object(map) => {
                let entries = map.iter().map(|(key, value)| {
                    format!("{}: {}", self.string(key), self.flow_value(value))
                });
                format!("{{{}}}", comma_separated(entries))
            }
            value => value.to_string(),
        }
    }

    /// Renders a fragment in block style. All lines but the first are indented to `column`.
    pub(crate) fn block(&self, fragment: &Fragment, column: usize) -> String {
        match fragment {
            Fragment::Node(node) => {
                self.reindent(self.start(*node), self.line_end(self.end(*node)), column)
            }
            Fragment::Map(pairs) if !pairs.is_empty() => self.block_pairs(pairs, column),
            Fragment::List(items) if !items.is_empty() => self.block_items(items, column),
            _ => self.flow(fragment),
        }
    }

    pub(super) fn block_pairs(&self, pairs: &[FragmentEntry], column: usize) -> String {
        let mut lines: Vec<String> = Vec::new();
        for pair in pairs {
            let (key, value) = match pair {
                FragmentEntry::Kept(key, value) => {
                    if !lines.is_empty() {
                        lines.extend(self.leading_comments(*key, false));
                    }
                    let end = self.line_end(self.entry_end((*key, *value)));
                    lines.push(self.reindent(self.start(*key), end, column));
                    continue;
                }
                FragmentEntry::New(name, value) => (self.string(name), value),
                FragmentEntry::Named(name, value) => (self.string(name), value),
                FragmentEntry::Raw(name, value) => (name.clone(), value),
            };
            let nested =
                |column| format!("{key}:{}{}", break_to(column), self.block(value, column));
            lines.push(match value {
                Fragment::Map(pairs) if !pairs.is_empty() => nested(column + 2),
                Fragment::List(items) if !items.is_empty() => nested(column + self.dash),
                _ => format!("{key}: {}", self.flow(value)),
            });
        }
        lines.join(&break_to(column))
    }

    fn block_items(&self, items: &[FragmentItem], column: usize) -> String {
        let mut lines = Vec::new();
        for item in items {
            let mut line = format!("- {}", self.block(&item.value, column + 2));
            if let Some(original) = item.lead {
                lines.extend(self.leading_comments(original, true));
                if self.is_flow(original) && !matches!(item.value, Fragment::Node(_)) {
                    let end = self.end(original);
                    line.push_str(self.slice(end, self.line_end(end)));
                }
            }
            lines.push(line);
        }
        lines.join(&break_to(column))
    }
}
