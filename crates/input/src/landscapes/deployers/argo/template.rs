//! Fills the template of an ApplicationSet with the parameters of a generator.

use serde_json::{Map, Value};

use crate::landscapes::deployers::argo::budget::{MemoryBudget, digest, measure};
use crate::landscapes::deployers::argo::go_template;
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::files::content::strings_in;

/// What Go prints for a missing key.
const NO_VALUE: &str = "<no value>";
/// Limits the text that is inserted into one copy of a template.
const MAX_LENGTH: usize = 1 << 20;

/// One parameter set. Flat templates have only strings, with dots in their keys.
pub(super) type Parameters = Map<String, Value>;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TemplateSyntax {
    Flat,
    Go { rejects_missing_keys: bool },
}

impl TemplateSyntax {
    pub(crate) fn from_spec(spec: &Value) -> Self {
        if spec["goTemplate"] == true {
            Self::Go {
                rejects_missing_keys: strings_in(&spec["goTemplateOptions"])
                    .contains(&"missingkey=error"),
            }
        } else {
            Self::Flat
        }
    }

    /// Returns the syntax in which an expression with a missing key stays as it is.
    pub(crate) fn strict(self) -> Self {
        match self {
            Self::Flat => Self::Flat,
            Self::Go { .. } => Self::Go { rejects_missing_keys: true },
        }
    }
}

/// One copy of a template.
pub(super) struct FilledTemplate {
    pub value: Value,
    /// Why it still has expressions.
    pub unknown: Option<Unknown>,
    /// Differs if the parameters that those name do.
    pub unevaluated_inputs: Vec<u64>,
}

/// Fills `template` once for each of `sets`. Anything but a reference to a parameter is left to Helm,
/// if `context` has it. Fails only if the result is too large.
pub(super) fn fill_all(
    template: &Value,
    sets: &[&Parameters],
    syntax: TemplateSyntax,
    context: &SourceContext<'_>,
    budget: &mut MemoryBudget,
) -> Result<Vec<FilledTemplate>, Unknown> {
    let mut copies = Vec::new();
    for parameters in sets {
        let mut filler = TemplateFiller::new(syntax, parameters);
        let value = filler.fill(template);
        budget.spend(measure(&value))?;
        copies.push(FilledTemplate {
            value,
            unknown: filler.unknown,
            unevaluated_inputs: filler.unevaluated_inputs,
        });
    }
    if let Some(helm) = context.renderer
        && copies.iter().any(|copy| matches!(copy.unknown, Some(Unknown::Expression(_))))
    {
        let is_strict = syntax == syntax.strict();
        match go_template::evaluate(template, sets, is_strict, helm, context.tree, budget) {
            Ok(values) => {
                let exact =
                    |value| FilledTemplate { value, unknown: None, unevaluated_inputs: Vec::new() };
                copies = values.into_iter().map(exact).collect();
            }
            Err(Unknown::TooLarge) => return Err(Unknown::TooLarge),
            Err(unknown) => {
                for copy in &mut copies {
                    copy.unknown = Some(unknown.clone());
                }
            }
        }
    }
    Ok(copies)
}

/// Substitutes one parameter set. An expression that cannot be evaluated stays as it is.
pub(super) struct TemplateFiller<'p> {
    syntax: TemplateSyntax,
    parameters: &'p Parameters,
    /// The first expression that could not be evaluated.
    pub unknown: Option<Unknown>,
    /// A digest of each parameter that such expressions name.
    unevaluated_inputs: Vec<u64>,
    inserted_length: usize,
}

impl<'p> TemplateFiller<'p> {
    pub(crate) fn new(syntax: TemplateSyntax, parameters: &'p Parameters) -> Self {
        Self {
            syntax,
            parameters,
            unknown: None,
            unevaluated_inputs: Vec::new(),
            inserted_length: 0,
        }
    }

    /// Fills each key and each string of `template`.
    pub(crate) fn fill(&mut self, template: &Value) -> Value {
        match template {
            Value::String(text) => self.fill_text(text).into(),
            Value::Array(items) => items.iter().map(|item| self.fill(item)).collect(),
            Value::Object(entries) => {
                entries.iter().map(|(key, value)| (self.fill_text(key), self.fill(value))).collect()
            }
            scalar => scalar.clone(),
        }
    }

    fn fill_text(&mut self, mut text: &str) -> String {
        let mut filled = String::new();
        while let Some((before, rest)) = text.split_once("{{")
            && let Some((action, after)) = rest.split_once("}}")
        {
            filled.push_str(before);
            text = after;
            let mut expression = action;
            if self.syntax != TemplateSyntax::Flat {
                if let Some(rest) = expression.strip_prefix("- ") {
                    filled.truncate(filled.len() - (before.len() - before.trim_end().len()));
                    expression = rest;
                }
                if let Some(rest) = expression.strip_suffix(" -") {
                    expression = rest;
                    text = text.trim_start();
                }
            }
            let value = if self.inserted_length > MAX_LENGTH {
                Err(Unknown::TooLarge)
            } else {
                self.evaluate(expression.trim())
            };
            match value {
                Ok(Some(value)) => {
                    self.inserted_length += value.len();
                    filled.push_str(&value);
                }
                unfilled => {
                    self.unknown = self.unknown.take().or(unfilled.err());
                    self.record_inputs(expression);
                    filled.extend(["{{", action, "}}"]);
                }
            }
        }
        filled + text
    }

    fn record_inputs(&mut self, expression: &str) {
        let words = expression.split(|c: char| !c.is_alphanumeric() && !"_.".contains(c));
        for path in words.filter_map(|word| word.strip_prefix('.')) {
            let mut keys = path.split('.');
            let value = match keys.next() {
                Some("") | None => Some(digest(self.parameters)),
                Some(first) => {
                    let root = self.parameters.get(first);
                    root.map(|root| digest(keys.fold(root, |value, key| &value[key])))
                }
            };
            self.unevaluated_inputs.extend(value);
        }
    }

    /// Returns `None` for an unknown key of a flat template, which is not an error.
    fn evaluate(&self, expression: &str) -> Result<Option<String>, Unknown> {
        let TemplateSyntax::Go { rejects_missing_keys } = self.syntax else {
            return Ok(self.parameters.get(expression).and_then(format_scalar));
        };
        let unsupported = || Unknown::Expression(expression.to_owned());
        let missing = || Unknown::MissingParameter(expression.to_owned());
        let words: Vec<&str> = expression.split_whitespace().collect();
        let (fields, indices) = match words[..] {
            [fields] => (fields, &[][..]),
            ["index", fields, _, ..] => (fields, &words[2..]),
            _ => return Err(unsupported()),
        };
        let keys = fields.strip_prefix('.').ok_or_else(unsupported)?;
        let mut steps = Vec::new();
        for key in keys.split_terminator('.') {
            let is_name = !key.is_empty() && key.chars().all(|c| c.is_alphanumeric() || c == '_');
            steps.push(is_name.then(|| key.into()).ok_or_else(unsupported)?);
        }
        let field_count = steps.len();
        for index in indices {
            steps.push(serde_json::from_str::<Value>(index).map_err(|_| unsupported())?);
        }
        let mut value: Option<&Value> = None;
        for (position, step) in steps.iter().enumerate() {
            value = match (value, step) {
                (None, Value::String(key)) => self.parameters.get(key),
                (Some(Value::Object(entries)), Value::String(key)) => entries.get(key),
                (Some(Value::Array(items)), Value::Number(index)) => {
                    let index = index.as_u64().and_then(|index| usize::try_from(index).ok());
                    Some(index.and_then(|index| items.get(index)).ok_or_else(missing)?)
                }
                _ => return Err(missing()),
            };
            if value.is_none() {
                // `index` ignores the option for missing keys, but cannot descend into one.
                let is_accepted = if indices.is_empty() {
                    !rejects_missing_keys
                } else {
                    position >= field_count && position + 1 == steps.len()
                };
                return is_accepted.then(|| Some(NO_VALUE.to_owned())).ok_or_else(missing);
            }
        }
        match value {
            Some(Value::Null) => Ok(Some(NO_VALUE.to_owned())),
            value => value.and_then(format_scalar).map(Some).ok_or_else(unsupported),
        }
    }
}

/// Prints a scalar as Go does. Every number is a float there, so `1.30` becomes `1.3`.
pub(super) fn format_scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Bool(flag) => Some(flag.to_string()),
        Value::Number(number) => {
            let number = number.as_f64()?;
            if number == 0.0 || (1e-4..1e6).contains(&number.abs()) {
                return Some(number.to_string());
            }
            let scientific = format!("{number:e}");
            let (mantissa, exponent) = scientific.split_once('e')?;
            Some(format!("{mantissa}e{:+03}", exponent.parse::<i32>().ok()?))
        }
        Value::Null => Some("<nil>".to_owned()),
        Value::Array(_) | Value::Object(_) => None,
    }
}
