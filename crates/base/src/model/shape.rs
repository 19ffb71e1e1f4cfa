//! Strict decoding: collects every value that the API server's decoder would reject, whereas the
//! API server stops at the first (`docs/gardener/reading.md#decoding`).

use foldhash::HashSet;

use crate::model::duration::{Duration, DurationError};
use crate::model::path::{FieldPath, Path};
use crate::model::quantity::{Quantity, QuantityError};
use crate::model::schema::{Shape, Type};
use crate::model::time::{Time, TimeError};
use crate::source::Span;
use crate::yaml::{NodeId, NodeValue, Tree};

/// A value that strict decoding rejects.
#[derive(Clone, Debug, PartialEq)]
pub struct ShapeProblem {
    pub kind: ShapeKind,
    /// The path of the value.
    pub field: FieldPath,
    pub node: NodeId,
    /// The key that leads to it, where it is the value of a field.
    pub key: Option<NodeId>,
    /// The bytes to point at: the value, or the key of an unknown field.
    pub span: Span,
}

/// A value that decodes, but probably not as intended.
#[derive(Clone, Debug, PartialEq)]
pub struct SuspiciousValue {
    pub kind: Suspicion,
    pub field: FieldPath,
    pub node: NodeId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suspicion {
    /// A null in a list of this type.
    NullEntry(ExpectedType),
    /// A quantity such as `Gi`.
    QuantityWithoutNumber,
}

/// What one walk of an object finds, in source order.
#[derive(Default)]
pub struct ShapeReport {
    pub problems: Vec<ShapeProblem>,
    pub suspicious: Vec<SuspiciousValue>,
}

/// The reason why a value cannot be decoded.
#[derive(Clone, Debug, PartialEq)]
pub enum ShapeKind {
    /// A field that its object does not have.
    UnknownField {
        name: String,
        /// The type of the object.
        owner: &'static str,
        /// There are too many unknown fields to search for spelling suggestions.
        is_one_of_many: bool,
    },
    /// A value of the wrong JSON type.
    WrongType { expected: ExpectedType, found: ActualValue },
    /// An integer that does not fit its field.
    OutOfRange { range: (i64, i64) },
    /// An invalid timestamp.
    Time(TimeError),
    /// An invalid duration.
    Duration(DurationError),
    /// An invalid quantity.
    Quantity(QuantityError),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedType {
    String,
    Bool,
    Integer,
    Number,
    Quantity,
    Time,
    Duration,
    IntOrString,
    List,
    Map,
    /// An object with fixed fields.
    Object,
}

/// The value in the text, as the server sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActualValue {
    Bool(bool),
    /// A number; with kubectl's text of it.
    Number,
    String,
    List,
    Map,
}

/// Collects an object's decoding problems in source order. Undefined aliases and `.nan` are
/// reported by the parser instead.
#[must_use]
pub fn check(tree: &Tree<'_>, object: NodeId, root: &'static Type) -> Vec<ShapeProblem> {
    ShapeOptions::default().check(tree, object, root, &Path::ROOT)
}

/// What a decoder accepts besides the exact names of the API's fields.
#[derive(Clone, Copy, Default)]
pub struct ShapeOptions {
    /// Whether the fields of previews are known.
    pub has_preview_fields: bool,
    /// Whether field names match in any case, as in Go's `encoding/json`.
    pub ignores_case: bool,
}

impl ShapeOptions {
    pub fn for_preview(has_preview_fields: bool) -> Self {
        Self { has_preview_fields, ..Self::default() }
    }

    /// Like [`check`], for the object at `path`.
    pub fn check(
        self,
        tree: &Tree<'_>,
        object: NodeId,
        root: &'static Type,
        path: &Path<'_>,
    ) -> Vec<ShapeProblem> {
        self.inspect(tree, object, root, path).problems
    }

    /// Like [`Self::check`], with the suspicious values.
    pub fn inspect(
        self,
        tree: &Tree<'_>,
        object: NodeId,
        root: &'static Type,
        path: &Path<'_>,
    ) -> ShapeReport {
        let mut checker = ShapeChecker::new(tree, self);
        checker.value(object, None, &Shape::Object(root), path);
        checker.report
    }
}

/// Whether a value would decode in a field of this shape.
pub fn has_shape(tree: &Tree<'_>, node: NodeId, shape: &Shape) -> bool {
    let mut checker = ShapeChecker::new(tree, ShapeOptions::default());
    checker.value(node, None, shape, &Path::ROOT);
    checker.report.problems.is_empty()
}

struct ShapeChecker<'a> {
    tree: &'a Tree<'a>,
    report: ShapeReport,
    /// The first distinct names of unknown fields.
    unknown: HashSet<&'a str>,
    options: ShapeOptions,
}

/// The number of distinct unknown field names per object that get spelling suggestions.
const MAX_SUGGESTED_NAMES: usize = 100;

impl<'a> ShapeChecker<'a> {
    fn new(tree: &'a Tree<'a>, options: ShapeOptions) -> Self {
        Self { tree, report: ShapeReport::default(), unknown: HashSet::default(), options }
    }

    #[inline(always)]
    fn value(&mut self, node: NodeId, key: Option<NodeId>, shape: &Shape, path: &Path<'_>) {
        // Most values are strings in string fields.
        if !matches!(shape, Shape::String) || self.tree.obvious_string(node).is_none() {
            self.check_value(node, key, shape, path);
        }
    }

    fn check_value(&mut self, node: NodeId, key: Option<NodeId>, shape: &Shape, path: &Path<'_>) {
        let value = self.tree.value(node);
        // Null leaves every field unset; what is invalid has been reported by the reader.
        if matches!(value, NodeValue::Null | NodeValue::Invalid) {
            if value == NodeValue::Null && key.is_none() && !matches!(shape, Shape::Raw) {
                self.suspect(Suspicion::NullEntry(to_expected_type(shape)), node, path);
            }
            return;
        }
        let kind = match (shape, value) {
            (Shape::Raw, _)
            | (Shape::String, NodeValue::String(_))
            | (Shape::Bool, NodeValue::Bool(_)) => None,
            (Shape::Float64, NodeValue::Int(_) | NodeValue::Float(_))
            | (Shape::IntOrString, NodeValue::String(_)) => None,
            (Shape::Int32 | Shape::IntOrString, NodeValue::Int(_) | NodeValue::Float(_)) => {
                check_integer(value, i32::MIN.into(), i32::MAX.into())
            }
            (Shape::Int64, NodeValue::Int(_) | NodeValue::Float(_)) => {
                check_integer(value, i64::MIN, i64::MAX)
            }
            (Shape::Time, NodeValue::String(text)) => Time::parse(text).err().map(ShapeKind::Time),
            (Shape::Duration, NodeValue::String(text)) => {
                Duration::parse(text).err().map(ShapeKind::Duration)
            }
            (Shape::Quantity, NodeValue::String(text)) => {
                let quantity = Quantity::decode(text);
                if quantity.as_ref().is_ok_and(|quantity| !quantity.has_digits()) {
                    self.suspect(Suspicion::QuantityWithoutNumber, node, path);
                }
                quantity.err().map(ShapeKind::Quantity)
            }
            (Shape::Quantity, NodeValue::Int(_) | NodeValue::Float(_)) => None,
            (Shape::List(inner), NodeValue::Sequence) => return self.list(node, inner, path),
            (Shape::Map(inner), NodeValue::Mapping) => return self.map(node, inner, path),
            (Shape::Object(schema), NodeValue::Mapping) => return self.object(node, schema, path),
            _ => Some(ShapeKind::WrongType {
                expected: to_expected_type(shape),
                found: to_actual_value(value),
            }),
        };
        // The type of a templated or encrypted value is unknown until it is substituted.
        if let Some(kind) = kind
            && !matches!(value, NodeValue::String(text) if self.tree.is_unknown_text(text))
        {
            self.problem(kind, node, key, self.tree.span(node), path);
        }
    }

    fn list(&mut self, node: NodeId, inner: &Shape, path: &Path<'_>) {
        let tree = self.tree;
        for (index, item) in tree.items(node).iter().enumerate() {
            self.value(*item, None, inner, &path.index(index));
        }
    }

    fn map(&mut self, node: NodeId, inner: &Shape, path: &Path<'_>) {
        let tree = self.tree;
        for entry in tree.entries(node) {
            self.value(entry.value, Some(entry.key), inner, &path.field(tree.key(entry.key)));
        }
    }

    fn object(&mut self, node: NodeId, schema: &'static Type, path: &Path<'_>) {
        let tree = self.tree;
        for entry in tree.entries(node) {
            let name = tree.key(entry.key);
            let path = path.field(name);
            let other_field = || {
                if self.options.has_preview_fields {
                    schema.preview_field(name)
                } else if self.options.ignores_case {
                    schema.fields.iter().find(|field| field.name.eq_ignore_ascii_case(name))
                } else {
                    None
                }
            };
            if let Some(field) = schema.field(name).or_else(other_field) {
                self.value(entry.value, Some(entry.key), &field.shape, &path);
            } else if name == "sops"
                && tree.root() == Some(node)
                && tree.get(entry.value, "mac").is_some()
            {
                // SOPS removes its metadata when it decrypts the file.
            } else {
                if self.unknown.len() < MAX_SUGGESTED_NAMES {
                    self.unknown.insert(name);
                }
                let kind = ShapeKind::UnknownField {
                    name: name.to_owned(),
                    owner: schema.name,
                    is_one_of_many: !self.unknown.contains(name),
                };
                self.problem(kind, entry.value, Some(entry.key), tree.span(entry.key), &path);
            }
        }
    }

    #[cold]
    fn suspect(&mut self, kind: Suspicion, node: NodeId, path: &Path<'_>) {
        self.report.suspicious.push(SuspiciousValue { kind, field: path.into(), node });
    }

    fn problem(
        &mut self,
        kind: ShapeKind,
        node: NodeId,
        key: Option<NodeId>,
        span: Span,
        path: &Path<'_>,
    ) {
        self.report.problems.push(ShapeProblem { kind, field: path.into(), node, key, span });
    }
}

fn check_integer(value: NodeValue<'_>, min: i64, max: i64) -> Option<ShapeKind> {
    let whole = match value {
        NodeValue::Int(value) => value,
        // Floats above 2⁵³ have no fraction, and the range check rejects those above 2⁶³.
        NodeValue::Float(value) if value.fract() == 0.0 => value as i128,
        _ => {
            return Some(ShapeKind::WrongType {
                expected: ExpectedType::Integer,
                found: ActualValue::Number,
            });
        }
    };
    (whole < i128::from(min) || whole > i128::from(max))
        .then_some(ShapeKind::OutOfRange { range: (min, max) })
}

fn to_expected_type(shape: &Shape) -> ExpectedType {
    match shape {
        Shape::String => ExpectedType::String,
        Shape::Bool => ExpectedType::Bool,
        Shape::Int32 | Shape::Int64 => ExpectedType::Integer,
        Shape::Float64 => ExpectedType::Number,
        Shape::Quantity => ExpectedType::Quantity,
        Shape::Time => ExpectedType::Time,
        Shape::Duration => ExpectedType::Duration,
        Shape::IntOrString => ExpectedType::IntOrString,
        Shape::List(_) => ExpectedType::List,
        Shape::Map(_) => ExpectedType::Map,
        // Raw takes everything; nothing is ever unexpected there.
        Shape::Raw | Shape::Object(_) => ExpectedType::Object,
    }
}

fn to_actual_value(value: NodeValue<'_>) -> ActualValue {
    match value {
        NodeValue::Bool(value) => ActualValue::Bool(value),
        NodeValue::Int(_) | NodeValue::Float(_) => ActualValue::Number,
        NodeValue::Sequence => ActualValue::List,
        NodeValue::Mapping => ActualValue::Map,
        NodeValue::String(_) | NodeValue::Null | NodeValue::Invalid => ActualValue::String,
    }
}
