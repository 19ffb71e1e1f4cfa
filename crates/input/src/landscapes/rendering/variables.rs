//! Substitutes the variables in a manifest, as `envsubst` and Flux do.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::embedded::string_field;
use cpcap_base::secrets::is_secret_variable;
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::{self, NodeKind, NodeValue, Tree};
use serde_json::Value;

use crate::landscapes::files::content::parse_documents;
use crate::landscapes::files::hunks::first_word;
use crate::landscapes::rendering::expressions::{Environment, expand};

/// The label or annotation that turns substitution off for an object.
pub(crate) const SUBSTITUTE_KEY: &str = "kustomize.toolkit.fluxcd.io/substitute";

/// What becomes of a variable that has no value. One that is left in place counts as unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum UndefinedVariable {
    /// It gets its default, or is left in place.
    #[default]
    DefaultOnly,
    /// It gets its default, or is empty.
    Empty,
    /// It gets its default, or the substitution fails.
    Rejected,
    /// It is left in place, because a source outside the repository may define it.
    Unknown,
}

/// Where a secret variable comes from.
#[derive(Debug)]
pub(crate) struct SecretVariable {
    pub file: String,
    /// The value as it is written, which may be encrypted. It only serves to detect an edit.
    pub written: Value,
}

#[derive(Debug, Default)]
pub(crate) struct Variables {
    /// `None` for a value that is secret.
    pub values: BTreeMap<String, Option<String>>,
    pub secrets: BTreeMap<String, SecretVariable>,
    pub undefined: UndefinedVariable,
    /// Whether Kustomize rewrites each manifest first, even one that cpcap reads as a plain file.
    pub follows_build: bool,
}

impl Variables {
    /// Adds variables, replacing those of the same name.
    pub(crate) fn extend(&mut self, variables: &[(String, String)]) {
        let values = variables.iter().cloned();
        self.values.extend(values.map(|(name, value)| (name, Some(value))));
    }

    /// Replaces the variables in a manifest. `$${NAME}` escapes a literal `${NAME}`.
    pub(crate) fn substitute(&self, text: &str) -> String {
        let mut replacements = Vec::new();
        for document in yaml::read(text) {
            let tree = &document.tree;
            if is_disabled(tree) {
                let range = document.span.range();
                replacements.push((range.clone(), text[range].to_owned()));
            } else if self.follows_build && document.readable() {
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
        let mut result = String::new();
        let mut end = 0;
        for (range, replacement) in replacements {
            if let Some(before) = text.get(end..range.start) {
                result += &self.substitute_text(before);
                result += &replacement;
                end = range.end;
            }
        }
        result + &self.substitute_text(&text[end..])
    }

    /// Lists the values of the secret variables in a manifest, and the scalars that they become part
    /// of. An expression such as `${TOKEN^^}` changes a value beyond recognition.
    pub(crate) fn list_secret_values(&self, text: &str) -> Vec<String> {
        let mut secrets = Vec::new();
        let mut values = self.values.clone();
        for (name, value) in &mut values {
            if text.contains(name.as_str()) {
                secrets.extend(value.take_if(|value| is_secret_variable(name, value)));
            }
        }
        if secrets.is_empty() {
            return secrets;
        }
        let withheld = Self { values, secrets: BTreeMap::new(), ..*self };
        let public = list_scalars(&withheld.substitute(text));
        secrets.extend(list_scalars(&self.substitute(text)).difference(&public).cloned());
        secrets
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
        expand(text, &mut Evaluation::new(self))
    }

    /// Finds what the values of a manifest need and do not get. Comments are dropped by the build.
    pub(crate) fn find_problems(&self, text: &str) -> VariableProblems {
        let mut evaluation = Evaluation::new(self);
        if !text.contains("${") {
            return evaluation.problems;
        }
        for document in yaml::read(text) {
            let tree = &document.tree;
            if !document.readable() {
                let lines = text[document.span.range()].lines();
                for line in lines.filter(|line| !line.trim_start().starts_with('#')) {
                    expand(line, &mut evaluation);
                }
            } else if !is_disabled(tree) {
                for node in tree.ids() {
                    if let NodeValue::String(value) = tree.value(node) {
                        expand(value, &mut evaluation);
                    }
                }
            }
        }
        evaluation.problems
    }
}

#[derive(Default)]
pub(crate) struct VariableProblems {
    /// The secret variables, which are left in place.
    pub withheld: BTreeSet<String>,
    /// Why the substitution fails.
    pub defects: BTreeSet<String>,
}

struct Evaluation<'v> {
    variables: &'v Variables,
    problems: VariableProblems,
}

impl<'v> Evaluation<'v> {
    fn new(variables: &'v Variables) -> Self {
        Self { variables, problems: VariableProblems::default() }
    }
}

impl Environment for Evaluation<'_> {
    fn look_up(&mut self, name: &str, has_default: bool) -> Option<&str> {
        match (self.variables.values.get(name), self.variables.undefined) {
            (Some(Some(value)), _) => Some(value),
            (Some(None), _) => {
                self.problems.withheld.insert(name.to_owned());
                None
            }
            (None, UndefinedVariable::Unknown) => None,
            (None, UndefinedVariable::DefaultOnly) => has_default.then_some(""),
            (None, UndefinedVariable::Rejected) if !has_default => {
                self.problems.defects.insert(format!(
                    "the variable `{name}` is not set and has no default, which is an error since Flux 2.9"
                ));
                Some("")
            }
            (None, UndefinedVariable::Empty | UndefinedVariable::Rejected) => Some(""),
        }
    }

    fn reject(&mut self, expression: &str) {
        if self.variables.undefined != UndefinedVariable::DefaultOnly {
            // The rest may be a part of a secret.
            let start = first_word(expression);
            self.problems.defects.insert(format!(
                "`${{{start}…}}` is not a valid substitution; write `$${{` for a literal `${{`"
            ));
        }
    }
}

fn list_scalars(text: &str) -> BTreeSet<String> {
    let mut scalars = BTreeSet::new();
    for document in yaml::read(text) {
        for node in document.tree.ids() {
            if let NodeKind::Scalar { text, .. } = document.tree.node(node).kind {
                scalars.insert(text.to_owned());
            }
        }
    }
    scalars
}

fn is_disabled(tree: &Tree<'_>) -> bool {
    let setting = |field: &str| {
        let metadata = tree.get(tree.root()?, "metadata")?.value;
        string_field(tree, tree.get(metadata, field)?.value, SUBSTITUTE_KEY)
    };
    ["labels", "annotations"].into_iter().any(|field| setting(field) == Some("disabled"))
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
            variables.substitute("${A} ${A:=2} ${B:=3} ${EMPTY:-4} ${B} $${A} ${B/x/y} ${A"),
            "1 1 3 4 ${B} ${A} ${B/x/y} ${A"
        );
    }
}
