//! Reads a Kubernetes configuration file, and checks its field names and types.

use std::fmt::Display;

use cpcap_analysis::messages::{quoted, quoted_list};
use cpcap_analysis::neighbors::object::has_placeholder;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::spelling::near;
use cpcap_base::source::Span;
use cpcap_base::yaml::NodeValue;

pub(super) struct ConfigProblem {
    pub span: Span,
    pub message: String,
    pub help: Option<String>,
    pub is_rejected: bool,
}

impl ConfigProblem {
    pub(super) fn error(span: Span, message: String) -> Self {
        Self { span, message, help: None, is_rejected: true }
    }
}

/// The type of a field.
pub(super) enum FieldType {
    Any,
    Bool,
    Text,
    List(&'static Self),
    Object(&'static [(&'static str, Self)]),
}

/// A field, which may be absent.
#[derive(Clone)]
pub(super) struct ConfigField<'a> {
    pub value: Cursor<'a>,
    path: FieldPath,
    /// The value in the ConfigMap that has the whole file.
    file: Cursor<'a>,
    /// Whether a placeholder stands for the field, or for one that contains it.
    is_hidden: bool,
}

impl<'a> ConfigField<'a> {
    pub(super) fn root(value: Cursor<'a>, file: Cursor<'a>) -> Self {
        Self { value, path: FieldPath::ROOT, file, is_hidden: false }
    }

    fn child(&self, value: Cursor<'a>, path: FieldPath) -> Self {
        let written = self.file.string().value.get(value.span().range());
        let is_placeholder = match value.value() {
            NodeValue::String(text) => has_placeholder(self.file, text),
            _ => value.is_set() && written.is_some_and(|text| text.starts_with("{{")),
        };
        Self { value, path, file: self.file, is_hidden: self.is_hidden || is_placeholder }
    }

    pub(super) fn get(&self, name: &str) -> Self {
        self.child(self.value.field(name), self.path.clone().field(name))
    }

    pub(super) fn items(&self) -> Vec<Self> {
        let items = self.value.list(|item| item).value.into_iter().enumerate();
        items.map(|(index, item)| self.child(item, self.path.clone().index(index))).collect()
    }

    pub(super) fn text(&self) -> &'a str {
        self.value.string().value
    }

    /// Reports the field, unless its value is unknown.
    pub(super) fn reject(&self, predicate: impl Display, out: &mut Vec<ConfigProblem>) {
        let span = match self.value.value() {
            NodeValue::Mapping | NodeValue::Sequence => self.value.at(),
            _ => self.value.span(),
        };
        let message = format!("`{}` {predicate}", self.path);
        out.extend((!self.is_hidden).then(|| ConfigProblem::error(span, message)));
    }

    pub(super) fn require_one_of(&self, allowed: &[&str], out: &mut Vec<ConfigProblem>) {
        if allowed.contains(&self.text()) {
            return;
        }
        let expected = match allowed {
            [only] => quoted(only),
            _ => format!("one of {}", quoted_list(allowed.iter().copied())),
        };
        match self.text() {
            "" => self.reject(format!("is required, and must be {expected}"), out),
            text => self.reject(format!("must be {expected}, not {}", quoted(text)), out),
        }
    }

    /// Reports wrong types, and warns about unknown fields.
    pub(super) fn check_type(&self, expected: &FieldType, out: &mut Vec<ConfigProblem>) {
        match (expected, self.value.value()) {
            _ if self.is_hidden => {}
            (FieldType::Any, _)
            | (_, NodeValue::Null)
            | (FieldType::Bool, NodeValue::Bool(_))
            | (FieldType::Text, NodeValue::String(_)) => {}
            (FieldType::List(item_type), NodeValue::Sequence) => {
                for item in self.items() {
                    item.check_type(item_type, out);
                }
            }
            (FieldType::Object(fields), NodeValue::Mapping) => self.check_fields(fields, out),
            (FieldType::Bool, _) => self.reject("must be `true` or `false`", out),
            (FieldType::Text, _) => self.reject("must be a string", out),
            (FieldType::List(_), _) => self.reject("must be a list", out),
            (FieldType::Object(_), _) => self.reject("must be a mapping", out),
        }
    }

    fn check_fields(&self, fields: &[(&str, FieldType)], out: &mut Vec<ConfigProblem>) {
        for key in self.value.map(|key, _| key).value {
            let field = self.get(key.value);
            if let Some((_, expected)) = fields.iter().find(|(name, _)| *name == key.value) {
                field.check_type(expected, out);
                continue;
            }
            let meant = near(key.value, fields.iter().map(|(name, _)| *name));
            out.push(ConfigProblem {
                span: key.span,
                message: format!("`{}` is an unknown field, so it cannot take effect", field.path),
                help: meant.map(|meant| format!("did you mean `{meant}`?")),
                is_rejected: false,
            });
        }
    }
}

pub(super) fn has_error(problems: &[ConfigProblem]) -> bool {
    problems.iter().any(|problem| problem.is_rejected)
}
