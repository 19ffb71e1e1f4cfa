//! Substitutes `${NAME}` and `${NAME:=default}`, as Flux does after a build.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::analysis::embedded::string_field;
use crate::base::sort::StableSort as _;
use crate::base::yaml::{self, NodeValue, Tree};
use crate::sources::landscapes::content::parse_documents;

/// The label or annotation that turns substitution off for an object.
pub(super) const SUBSTITUTE_KEY: &str = "kustomize.toolkit.fluxcd.io/substitute";

/// What becomes of a variable that has no value. One that is left in place counts as unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum UndefinedVariable {
    /// It gets its default, or is left in place.
    #[default]
    DefaultOnly,
    /// It gets its default, or is empty.
    Empty,
    /// It is left in place, because a source outside the repository may define it.
    Unknown,
}

#[derive(Debug, Default)]
pub(crate) struct Variables {
    /// `None` for a value that is secret.
    pub values: BTreeMap<String, Option<String>>,
    /// The files that set each secret variable.
    pub secret_files: BTreeMap<String, Vec<String>>,
    pub undefined: UndefinedVariable,
    /// The secret variables that substitutions have left in place.
    pub withheld: RefCell<BTreeSet<String>>,
}

impl Variables {
    /// Adds variables, replacing those of the same name.
    pub(crate) fn extend(&mut self, variables: &[(String, String)]) {
        let values = variables.iter().cloned();
        self.values
            .extend(values.map(|(name, value)| (name, Some(value))));
    }

    /// Replaces the variables in a manifest. `$${NAME}` escapes a literal `${NAME}`.
    pub(crate) fn substitute(&self, text: &str) -> String {
        let mut replacements = Vec::new();
        for document in yaml::read(text) {
            let tree = &document.tree;
            if is_disabled(tree) {
                let range = document.span.range();
                replacements.push((range.clone(), text[range].to_owned()));
            } else if document.readable() {
                for node in tree.ids().filter(|node| tree.target(*node) == *node) {
                    if let NodeValue::String(value) = tree.value(node)
                        && tree.raw(node, text).starts_with(['"', '\''])
                        && let Some(replacement) = self.substitute_quoted(value)
                    {
                        replacements.push((tree.span(node).range(), replacement));
                    }
                }
            }
        }
        replacements.stable_sort_by_key(|(range, _)| range.start);
        let (mut result, mut end) = (String::new(), 0);
        for (range, replacement) in replacements {
            if let Some(before) = text.get(end..range.start) {
                result += &self.substitute_text(before);
                result += &replacement;
                end = range.end;
            }
        }
        result + &self.substitute_text(&text[end..])
    }

    /// A build drops the quotes that a string does not need, so the result can change its type.
    fn substitute_quoted(&self, value: &str) -> Option<String> {
        let is_plain = value
            .starts_with(|first: char| first.is_alphanumeric() || "$/._".contains(first))
            && !value.ends_with([' ', ':'])
            && ![": ", " #", "\n"].iter().any(|part| value.contains(part));
        if !is_plain || !value.contains("${") {
            return None;
        }
        let plain = self.substitute_text(value);
        let parsed = parse_documents(&format!("value: {plain}")).pop();
        Some(match parsed.as_ref().map(|document| &document["value"]) {
            Some(Value::Bool(_) | Value::Number(_)) | None => plain,
            Some(value) => value.to_string(),
        })
    }

    fn substitute_text(&self, text: &str) -> String {
        let mut parts = text.split("${");
        let mut previous = parts.next().unwrap_or_default();
        let mut result = previous.to_owned();
        for part in parts {
            let replacement = part
                .split_once('}')
                .and_then(|(expression, rest)| Some([self.evaluate(expression)?, rest]));
            result.extend(match previous.ends_with('$') {
                true => ["{", part],
                false => replacement.unwrap_or(["${", part]),
            });
            previous = part;
        }
        result
    }

    fn evaluate<'a>(&'a self, expression: &'a str) -> Option<&'a str> {
        let operation = expression.trim_start_matches(|character: char| {
            character.is_ascii_alphanumeric() || character == '_'
        });
        let name = &expression[..expression.len() - operation.len()];
        let value = match (self.values.get(name), self.undefined) {
            (Some(Some(value)), _) => Some(value.as_str()),
            (Some(None), _) => {
                self.withheld.borrow_mut().insert(name.to_owned());
                return None;
            }
            (None, UndefinedVariable::Unknown) => return None,
            (None, UndefinedVariable::Empty) => Some(""),
            (None, UndefinedVariable::DefaultOnly) => None,
        };
        if operation.is_empty() {
            return value;
        }
        let default = [":=", ":-", "="]
            .iter()
            .find_map(|prefix| operation.strip_prefix(prefix))?;
        Some(value.filter(|value| !value.is_empty()).unwrap_or(default))
    }
}

fn is_disabled(tree: &Tree<'_>) -> bool {
    let setting = |field: &str| {
        let metadata = tree.get(tree.root()?, "metadata")?.value;
        string_field(tree, tree.get(metadata, field)?.value, SUBSTITUTE_KEY)
    };
    ["labels", "annotations"]
        .into_iter()
        .any(|field| setting(field) == Some("disabled"))
}

#[cfg(test)]
mod tests {
    use super::Variables;

    #[test]
    fn substitutes_values_and_defaults_and_keeps_the_rest() {
        let mut variables = Variables::default();
        variables
            .extend(&[("A", "1"), ("EMPTY", "")].map(|(name, value)| (name.into(), value.into())));
        assert_eq!(
            variables.substitute("${A} ${A:=2} ${B:=3} ${EMPTY:-4} ${B} $${A} ${A/x/y} ${A"),
            "1 1 3 4 ${B} ${A} ${A/x/y} ${A"
        );
    }
}
