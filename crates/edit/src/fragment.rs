//! Renders YAML fragments, which combine existing nodes with new values.

use cpcap_base::yaml::NodeId;
use serde_json::Value as Json;

use super::layout::{SourceLayout, format_line_break};
use super::scalar::quote_like;

/// A value to write into a document.
pub enum Fragment {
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
    /// An item of a block list, with comment lines above it.
    Commented(Vec<String>, Box<Fragment>),
}

pub enum FragmentEntry {
    /// An existing key and value, copied with their comments.
    Kept(NodeId, NodeId),
    Named(String, Fragment),
    /// A new entry whose key is written verbatim.
    Raw(String, Fragment),
}

impl FragmentEntry {
    pub fn new(name: &str, value: Fragment) -> Self {
        Self::Named(name.to_owned(), value)
    }
}

pub struct FragmentItem {
    /// The existing item whose comments are copied to this one.
    pub comment_source: Option<NodeId>,
    pub value: Fragment,
}

impl Fragment {
    /// Switches a collection to flow style if `flow` is set.
    pub fn flow_if(self, flow: bool) -> Self {
        match self {
            Self::Map(pairs) if flow => Self::FlowMap(pairs),
            Self::List(items) if flow => Self::FlowList(items),
            other => other,
        }
    }
}

/// Creates a block list of new items.
pub fn block_list(items: impl IntoIterator<Item = Fragment>) -> Fragment {
    Fragment::List(
        items.into_iter().map(|value| FragmentItem { comment_source: None, value }).collect(),
    )
}

fn join_flow_members(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join(", ")
}

impl SourceLayout<'_> {
    /// Returns the value that a fragment represents.
    pub fn evaluate_fragment(&self, fragment: &Fragment) -> Json {
        match fragment {
            Fragment::Node(node) => self.tree.to_json(*node),
            Fragment::Flow(value) => value.clone(),
            Fragment::Commented(_, value) => self.evaluate_fragment(value),
            Fragment::Raw(text) => text.as_str().into(),
            Fragment::List(items) | Fragment::FlowList(items) => {
                items.iter().map(|item| self.evaluate_fragment(&item.value)).collect()
            }
            Fragment::Map(pairs) | Fragment::FlowMap(pairs) => {
                let entry = |pair: &FragmentEntry| match pair {
                    FragmentEntry::Kept(key, value) => {
                        (self.tree.key(*key).to_owned(), self.tree.to_json(*value))
                    }
                    FragmentEntry::Named(name, value) | FragmentEntry::Raw(name, value) => {
                        (name.clone(), self.evaluate_fragment(value))
                    }
                };
                Json::Object(pairs.iter().map(entry).collect())
            }
        }
    }

    /// Renders a key or a string value.
    pub(super) fn render_string(&self, text: &str) -> String {
        quote_like("", self.json, text)
    }

    /// Renders a fragment in flow style.
    pub(super) fn render_flow(&self, fragment: &Fragment) -> String {
        match fragment {
            Fragment::Node(node) => self.slice(self.start(*node), self.end(*node)).to_owned(),
            Fragment::Flow(value) => self.render_flow_value(value),
            Fragment::Raw(text) => text.clone(),
            Fragment::Commented(_, value) => self.render_flow(value),
            Fragment::List(items) | Fragment::FlowList(items) => format!(
                "[{}]",
                join_flow_members(items.iter().map(|item| self.render_flow(&item.value)))
            ),
            Fragment::Map(pairs) | Fragment::FlowMap(pairs) => {
                format!("{{{}}}", self.render_flow_entries(pairs))
            }
        }
    }

    pub(super) fn render_flow_entries(&self, pairs: &[FragmentEntry]) -> String {
        join_flow_members(pairs.iter().map(|pair| match pair {
            FragmentEntry::Kept(key, value) => {
                self.slice(self.start(*key), self.entry_end((*key, *value))).to_owned()
            }
            FragmentEntry::Named(name, value) => {
                format!("{}: {}", self.render_string(name), self.render_flow(value))
            }
            FragmentEntry::Raw(name, value) => format!("{name}: {}", self.render_flow(value)),
        }))
    }

    fn render_flow_value(&self, value: &Json) -> String {
        match value {
            Json::String(text) => self.render_string(text),
            Json::Array(items) => format!(
                "[{}]",
                join_flow_members(items.iter().map(|item| self.render_flow_value(item)))
            ),
            Json::Object(map) => {
                let entries = map.iter().map(|(key, value)| {
                    format!("{}: {}", self.render_string(key), self.render_flow_value(value))
                });
                format!("{{{}}}", join_flow_members(entries))
            }
            value => value.to_string(),
        }
    }

    /// Renders a fragment in block style. All lines but the first are indented to `column`.
    pub fn render_block(&self, fragment: &Fragment, column: usize) -> String {
        match fragment {
            Fragment::Node(node) => {
                self.reindent(self.start(*node), self.line_end(self.end(*node)), column)
            }
            Fragment::Map(pairs) if !pairs.is_empty() => self.render_block_entries(pairs, column),
            Fragment::List(items) if !items.is_empty() => self.render_block_items(items, column),
            _ => self.render_flow(fragment),
        }
    }

    pub(super) fn render_block_entries(&self, pairs: &[FragmentEntry], column: usize) -> String {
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
                FragmentEntry::Named(name, value) => (self.render_string(name), value),
                FragmentEntry::Raw(name, value) => (name.clone(), value),
            };
            let nested = |column| {
                format!("{key}:{}{}", format_line_break(column), self.render_block(value, column))
            };
            lines.push(match value {
                Fragment::Map(pairs) if !pairs.is_empty() => nested(column + 2),
                Fragment::List(items) if !items.is_empty() => nested(column + self.dash_indent),
                _ => format!("{key}: {}", self.render_flow(value)),
            });
        }
        lines.join(&format_line_break(column))
    }

    fn render_block_items(&self, items: &[FragmentItem], column: usize) -> String {
        let mut lines = Vec::new();
        for item in items {
            let (comments, value) = match &item.value {
                Fragment::Commented(comments, value) => (comments.as_slice(), &**value),
                value => (&[][..], value),
            };
            let mut line = format!("- {}", self.render_block(value, column + 2));
            if let Some(original) = item.comment_source {
                lines.extend(self.leading_comments(original, true));
                if self.is_flow(original) && !matches!(value, Fragment::Node(_)) {
                    let end = self.end(original);
                    line.push_str(self.slice(end, self.line_end(end)));
                }
            }
            lines.extend_from_slice(comments);
            lines.push(line);
        }
        lines.join(&format_line_break(column))
    }
}
