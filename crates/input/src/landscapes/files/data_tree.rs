//! A file of values, patches or variables as a tree, in which formatting plays no part.
//!
//! YAML inside a string is part of the tree. Text that is not YAML is a list of lines.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::ops::Range;

use cpcap_base::yaml::{self, NodeId, NodeKind, NodeValue, Style, Tree};
use serde_json::Value;

use crate::landscapes::files::content::MAX_NESTING;
use crate::landscapes::files::hunks::CodeLines;
use crate::landscapes::files::value_lines::ValueLine;

#[derive(Clone)]
pub(crate) struct DataNode {
    /// Unique within a file.
    pub id: usize,
    /// The ID of the first node that is written at the same place. It differs behind an alias.
    pub origin: usize,
    /// `None` outside a map.
    pub key: Option<Scalar>,
    /// The indices of its lines in the file.
    pub lines: Range<usize>,
    pub shape: Shape,
    pub children: Vec<Self>,
    /// Equal for nodes with the same data.
    pub digest: u64,
}

#[derive(Clone)]
pub(crate) enum Shape {
    Scalar(Scalar),
    Map,
    List,
    /// A file or a string that has YAML or JSON documents, with its text.
    Documents {
        text: String,
        is_json: bool,
    },
    /// A file or a string that has other text.
    Lines {
        text: String,
    },
    /// A line that sets a value, or a run of other lines. `code` lacks the comments.
    Line {
        text: String,
        code: String,
    },
}

#[derive(Clone)]
pub(crate) struct Scalar {
    pub value: Value,
    /// How it is written, if it has no quotes. Tools differ in the types that they give such text.
    pub plain: Option<String>,
}

impl DataNode {
    /// Returns `None` unless `text` has nothing but valid YAML or JSON collections.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        Parser::default().parse_documents(text, &LineMap::Offset(0), 0)
    }

    pub(crate) fn split_lines(text: &str) -> Self {
        Parser::default().parse_lines(text, &LineMap::Offset(0))
    }

    /// Returns the key of a map entry, or of a line that sets a value.
    pub(crate) fn name(&self) -> Option<&str> {
        match (&self.key, &self.shape) {
            (Some(key), _) => key.value.as_str(),
            (None, Shape::Line { code, .. }) => ValueLine::parse(code).map(|line| line.key),
            _ => None,
        }
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Self> {
        self.children.iter().find(|child| child.key.is_some() && child.name() == Some(key))
    }

    /// Returns the text of a file or a string that has children.
    pub(crate) fn text(&self) -> Option<&str> {
        match &self.shape {
            Shape::Documents { text, .. } | Shape::Lines { text } => Some(text),
            _ => None,
        }
    }

    /// Returns the value of a scalar, of an empty collection, or of a line that sets one.
    pub(crate) fn leaf_value(&self) -> Option<Value> {
        match &self.shape {
            Shape::Scalar(scalar) => Some(scalar.value.clone()),
            Shape::Line { code, .. } => Some(ValueLine::parse(code)?.read_value()),
            Shape::Map if self.children.is_empty() => Some(Value::Object(Default::default())),
            Shape::List if self.children.is_empty() => Some(Value::Array(Vec::new())),
            _ => None,
        }
    }

    /// Returns this leaf with another value.
    pub(crate) fn with_value(&self, value: Value) -> Self {
        let line = match &self.shape {
            Shape::Line { code, .. } => ValueLine::parse(code).map(|line| line.with_value(&value)),
            _ => None,
        };
        let shape = match line {
            Some(text) => Shape::Line { code: text.trim_end().to_owned(), text },
            None => Shape::Scalar(Scalar { value, plain: None }),
        };
        Self { shape, ..self.clone() }
    }

    /// Visits this node and all below it.
    pub(crate) fn visit<'n>(&'n self, visit: &mut dyn FnMut(&'n Self)) {
        visit(self);
        self.children.iter().for_each(|child| child.visit(visit));
    }
}

/// Lists each `apiVersion` and `kind` with its value, even inside strings and templates.
pub(crate) fn list_types(text: &str) -> Vec<(&'static str, String)> {
    let root = DataNode::parse(text).unwrap_or_else(|| DataNode::split_lines(text));
    let mut types = Vec::new();
    root.visit(&mut |node| {
        let key = ["apiVersion", "kind"].into_iter().find(|key| node.name() == Some(key));
        if let Some((key, Value::String(value))) =
            key.and_then(|key| Some((key, node.leaf_value()?)))
        {
            types.push((key, value));
        }
    });
    types
}

/// Converts a line of a text to one of the file.
enum LineMap {
    Offset(usize),
    /// The text is a string with escaped or folded lines.
    Fixed(Range<usize>),
}

impl LineMap {
    fn convert(&self, lines: Range<usize>) -> Range<usize> {
        match self {
            Self::Offset(offset) => lines.start + offset..lines.end + offset,
            Self::Fixed(lines) => lines.clone(),
        }
    }
}

/// A document that is being converted.
struct Document<'d> {
    tree: &'d Tree<'d>,
    text: &'d str,
    /// The offset of each line end.
    line_ends: &'d [usize],
    line_map: &'d LineMap,
    /// The number of strings that enclose it.
    depth: usize,
    origins: HashMap<NodeId, usize>,
}

impl Document<'_> {
    fn locate(&self, node: NodeId) -> Range<usize> {
        let start = self.tree.span(node).range().start;
        let last = start + self.tree.raw(node, self.text).trim_end().len().saturating_sub(1);
        let line = |offset: usize| self.line_ends.partition_point(|end| *end < offset);
        line(start)..line(last) + 1
    }

    fn read_scalar(&self, node: NodeId, value: Value) -> Scalar {
        let target = self.tree.target(node);
        let plain = match self.tree.node(target).kind {
            NodeKind::Scalar { text, style: Style::Plain } if self.tree.tag(target).is_none() => {
                Some(text.to_owned()).filter(|text| !text.is_empty() && !text.contains('\n'))
            }
            _ => None,
        };
        Scalar { value, plain }
    }

    /// Only the lines of a literal block are those of the file.
    fn map_string(&self, node: NodeId, string: &str) -> LineMap {
        let lines = self.locate(node);
        let last = self.line_map.convert(lines.clone()).end;
        let is_literal =
            matches!(self.tree.node(node).kind, NodeKind::Scalar { style: Style::Literal, .. });
        match self.line_map {
            LineMap::Offset(_) if is_literal => {
                LineMap::Offset(last.saturating_sub(string.trim_end().lines().count()))
            }
            _ => LineMap::Fixed(self.line_map.convert(lines)),
        }
    }
}

#[derive(Default)]
struct Parser {
    count: usize,
}

impl Parser {
    fn create(&mut self, shape: Shape, children: Vec<DataNode>, lines: Range<usize>) -> DataNode {
        let mut parts: Vec<_> = children.iter().map(|child| (child.name(), child.digest)).collect();
        let mut hasher = DefaultHasher::new();
        match &shape {
            Shape::Scalar(scalar) => scalar.value.to_string().hash(&mut hasher),
            Shape::Line { code, .. } => code.hash(&mut hasher),
            Shape::Map => parts.sort_unstable(),
            Shape::List | Shape::Documents { .. } | Shape::Lines { .. } => {}
        }
        (std::mem::discriminant(&shape), parts).hash(&mut hasher);
        self.count += 1;
        let id = self.count;
        DataNode { id, origin: id, key: None, lines, shape, children, digest: hasher.finish() }
    }

    fn parse_documents(
        &mut self,
        text: &str,
        line_map: &LineMap,
        depth: usize,
    ) -> Option<DataNode> {
        let line_ends: Vec<usize> = text.match_indices('\n').map(|(end, _)| end).collect();
        let documents = yaml::read(text);
        let mut children = Vec::new();
        for parsed in &documents {
            let tree = &parsed.tree;
            let root = tree.root().filter(|root| tree.value(*root) != NodeValue::Null);
            // A repeated key would hide an edit to its first value.
            let hides_keys = |problem: &yaml::SyntaxProblem| {
                !matches!(problem.kind, yaml::ProblemKind::LateMerge { .. })
            };
            if parsed.problems.iter().any(hides_keys)
                || root.is_some_and(|root| !tree.is_collection(root))
            {
                return None;
            }
            let origins = HashMap::new();
            let mut document =
                Document { tree, text, line_ends: &line_ends, line_map, depth, origins };
            children.extend(root.map(|root| self.parse_node(&mut document, root)));
        }
        let is_json = !children.is_empty() && serde_json::from_str::<Value>(text).is_ok();
        let lines = line_map.convert(0..text.lines().count());
        Some(self.create(Shape::Documents { text: text.to_owned(), is_json }, children, lines))
    }

    fn parse_node(&mut self, document: &mut Document<'_>, node: NodeId) -> DataNode {
        let tree = document.tree;
        let lines = document.line_map.convert(document.locate(node));
        let mut parsed = match tree.value(node) {
            NodeValue::Mapping => {
                let mut children = Vec::new();
                for entry in tree.entries(node) {
                    let mut child = self.parse_node(document, entry.value);
                    let key_lines = document.line_map.convert(document.locate(entry.key));
                    let is_missing = tree.span(entry.value).is_empty();
                    let end = if is_missing { key_lines.end } else { child.lines.end };
                    child.lines = key_lines.start..end.max(key_lines.end);
                    child.key = Some(document.read_scalar(entry.key, tree.key(entry.key).into()));
                    children.push(child);
                }
                self.create(Shape::Map, children, lines)
            }
            NodeValue::Sequence => {
                let items = tree.items(node).iter();
                let children = items.map(|item| self.parse_node(document, *item)).collect();
                self.create(Shape::List, children, lines)
            }
            _ => self.parse_string(document, node).unwrap_or_else(|| {
                let scalar = document.read_scalar(node, tree.to_json(node));
                self.create(Shape::Scalar(scalar), Vec::new(), lines)
            }),
        };
        parsed.origin = *document.origins.entry(tree.target(node)).or_insert(parsed.id);
        parsed
    }

    /// Returns `None` for any other scalar than a string with YAML or several lines.
    fn parse_string(&mut self, document: &Document<'_>, node: NodeId) -> Option<DataNode> {
        let NodeValue::String(text) = document.tree.value(node) else {
            return None;
        };
        let has_lines = text.trim_end().contains('\n');
        let may_be_yaml = has_lines || text.contains(": ") || text.starts_with(['{', '[']);
        if !may_be_yaml || document.depth == MAX_NESTING {
            return None;
        }
        let line_map = document.map_string(node, text);
        let parsed = self.parse_documents(text, &line_map, document.depth + 1);
        let parsed = parsed.filter(|parsed| !parsed.children.is_empty());
        parsed.or_else(|| has_lines.then(|| self.parse_lines(text, &line_map)))
    }

    fn parse_lines(&mut self, text: &str, line_map: &LineMap) -> DataNode {
        let lines = CodeLines::new(text);
        let indices: Vec<usize> = lines.indices(0..lines.raw.len()).collect();
        let sets_value = |index: &usize| {
            ValueLine::parse(&lines.code[*index]).is_some_and(|line| !line.key.is_empty())
        };
        let mut children = Vec::new();
        for run in indices.chunk_by(|first, second| !sets_value(first) && !sets_value(second)) {
            let range = run[0]..run[run.len() - 1] + 1;
            let code: Vec<&str> = run.iter().map(|index| lines.code[*index].as_str()).collect();
            let shape =
                Shape::Line { text: lines.raw[range.clone()].concat(), code: code.join("\n") };
            children.push(self.create(shape, Vec::new(), line_map.convert(range)));
        }
        let all = line_map.convert(0..lines.raw.len());
        self.create(Shape::Lines { text: text.to_owned() }, children, all)
    }
}
