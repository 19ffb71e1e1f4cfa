//! Lets Helm evaluate the Go templates of an ApplicationSet. Both have the functions of Sprig.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_host::process::ProcessError;
use serde_json::{Map, Value, json};

use crate::landscapes::deployers::argo::budget::MemoryBudget;
use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{parse_documents, string_at};
use crate::landscapes::rendering::queries::RenderQueries;
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::FileTree;

/// What a run counts for in the budget, which thereby also limits their number.
const RUN_BYTES: usize = 1 << 20;
const MAX_REASON_LENGTH: usize = 200;

/// Evaluates the templates `0` to `count - 1` for each parameter set. `require` takes a value and a
/// chain of keys, and emulates `missingkey=error`, which Helm has no flag for. `reject-null` takes
/// the same arguments, and fails if the chain leads through an explicit null, as Go does.
const DRIVER: &str = r#"
{{- define "normalize" }}
  {{- regexReplaceAll "[^a-z0-9.-]" (lower .) "-" | trunc 253 | trimAll "-." }}
{{- end }}
{{- define "require" }}
  {{- $value := first . }}
  {{- range $key := rest . }}
    {{- if typeIs "map[string]interface {}" $value }}
      {{- if not (hasKey $value $key) }}{{ fail (printf "there is no parameter `%s`" $key) }}{{ end }}
      {{- $value = get $value $key }}
    {{- end }}
  {{- end }}found
{{- end }}
{{- define "reject-null" }}
  {{- $value := first . }}
  {{- range $key := initial (rest .) }}
    {{- if and (typeIs "map[string]interface {}" $value) (hasKey $value $key) }}
      {{- $value = get $value $key }}
      {{- if kindIs "invalid" $value }}{{ fail (printf "the parameter `%s` is null" $key) }}{{ end }}
    {{- else }}
      {{- $value = "" }}
    {{- end }}
  {{- end }}found
{{- end }}
{{- $input := .Files.Get "input.json" | fromJson }}
results:
{{- range $parameters := $input.sets }}
  {{- $texts := list }}
  {{- range until (int $input.count) }}
    {{- $texts = append $texts (include (toString .) $parameters) }}
  {{- end }}
- {{ toJson $texts }}
{{- end }}
"#;

/// Returns one filled copy of `template` for each of `sets`.
pub(super) fn evaluate(
    template: &Value,
    sets: &[&Map<String, Value>],
    rejects_missing_keys: bool,
    helm: RenderQueries<'_>,
    tree: &FileTree,
    budget: &mut MemoryBudget,
) -> Result<Vec<Value>, Unknown> {
    budget.spend(RUN_BYTES)?;
    let mut texts = BTreeSet::new();
    map_templates(template, &mut |text| {
        texts.insert(text.to_owned());
        Ok(String::new())
    })?;
    let texts = Vec::from_iter(texts);
    let mut files = BTreeMap::from([
        ("input.json".to_owned(), json!({"sets": sets, "count": texts.len()}).to_string()),
        ("templates/results.yaml".to_owned(), DRIVER.to_owned()),
    ]);
    for (index, text) in texts.iter().enumerate() {
        let body = adapt(text, rejects_missing_keys)?;
        // The trimmed space keeps a final brace of the text apart from those of `end`.
        let separator = if body.ends_with('{') { " {{- " } else { "{{" };
        let definition = format!("{{{{define \"{index}\"}}}}{body}{separator}end}}}}");
        files.insert(format!("templates/_{index}.tpl"), definition);
    }
    let answer = helm.run(&mut RenderJob::generated_chart(files), tree);
    let output = parse_documents(answer.as_deref().map_err(|error| explain(error))?)
        .pop()
        .unwrap_or_default();
    let results = output["results"]
        .as_array()
        .filter(|results| results.len() == sets.len())
        .ok_or_else(|| Unknown::Helm("its output is incomplete".to_owned()))?;
    let fill = |result: &Value| {
        map_templates(template, &mut |text| {
            let filled =
                string_at(&result[texts.partition_point(|other| other.as_str() < text)], "");
            budget.spend(filled.len())?;
            Ok(filled.to_owned())
        })
    };
    results.iter().map(fill).collect()
}

/// Replaces each key and string that has an action.
fn map_templates(
    value: &Value,
    replace: &mut dyn FnMut(&str) -> Result<String, Unknown>,
) -> Result<Value, Unknown> {
    match value {
        Value::String(text) if text.contains("{{") => replace(text).map(Value::from),
        Value::Array(items) => items.iter().map(|item| map_templates(item, replace)).collect(),
        Value::Object(entries) => {
            let mut mapped = Map::new();
            for (key, value) in entries {
                let key = if key.contains("{{") { replace(key)? } else { key.clone() };
                mapped.insert(key, map_templates(value, replace)?);
            }
            Ok(mapped.into())
        }
        other => Ok(other.clone()),
    }
}

/// Leaves out the positions, which are those in the generated chart.
fn explain(error: &RenderError) -> Unknown {
    match error {
        RenderError::Renderer(_, ProcessError::TooMuchOutput) => Unknown::TooLarge,
        RenderError::Renderer(_, ProcessError::Failed(message)) => {
            let message = message.split(" Use --debug").next().unwrap_or_default();
            let message = message.rsplit(">: ").next().unwrap_or_default();
            let reason = message.rsplit("): ").next().unwrap_or_default();
            Unknown::Template(reason.chars().take(MAX_REASON_LENGTH).collect())
        }
        error => Unknown::Helm(error.to_string()),
    }
}

/// Rewrites the words of each action that mean something else to Helm.
fn adapt(mut text: &str, rejects_missing_keys: bool) -> Result<String, Unknown> {
    let mut adapted = String::new();
    while let Some((before, action)) = text.split_once("{{") {
        adapted.extend([before, "{{"]);
        text = action;
        while !text.is_empty() && !text.starts_with("}}") {
            let (token, rest) = text.split_at(measure_token(text));
            text = rest;
            match token {
                "normalize" => adapted.push_str("include \"normalize\""),
                "slugify" | "tpl" | "define" | "block" | "template" => {
                    return Err(Unknown::Expression(token.to_owned()));
                }
                "include" | "required" | "lookup" | "toToml" | "mustToToml" | "fromToml"
                | "fromJsonArray" | "mustToYaml" | "toYamlPretty" => {
                    return Err(Unknown::Template(format!("only Helm has the function `{token}`")));
                }
                _ if !adapted.ends_with(')') => {
                    adapted.push_str(
                        adapt_reference(token, rejects_missing_keys).as_deref().unwrap_or(token),
                    );
                }
                _ => adapted.push_str(token),
            }
        }
    }
    Ok(adapted + text)
}

/// Returns the length of the comment, string, word or character that `text` starts with.
fn measure_token(text: &str) -> usize {
    let is_word = |c: char| c.is_alphanumeric() || "_.$".contains(c);
    let end = match text.chars().next() {
        Some('/') if text.starts_with("/*") => text.find("*/").map(|end| end + 2),
        Some(quote @ ('"' | '\'' | '`')) => {
            let mut is_escaped = false;
            let is_end = |c: char| {
                let is_end = c == quote && !is_escaped;
                is_escaped = c == '\\' && quote != '`' && !is_escaped;
                is_end
            };
            text[1..].find(is_end).map(|end| end + 2)
        }
        Some(first) if is_word(first) => text.find(|c| !is_word(c)),
        first => first.map(char::len_utf8),
    };
    end.unwrap_or(text.len())
}

/// Makes a reference such as `.a.b` or `$item.a` treat a missing key as Argo CD does.
fn adapt_reference(token: &str, rejects_missing_keys: bool) -> Option<String> {
    let (variable, keys) = token.split_once('.')?;
    if !token.starts_with(['.', '$']) || !keys.starts_with(|c: char| c.is_alphabetic() || c == '_')
    {
        return None;
    }
    let root = if variable.is_empty() { "." } else { variable };
    let arguments = format!("(list {root} \"{}\")", keys.replace('.', "\" \""));
    if rejects_missing_keys {
        return Some(format!("(and (include \"require\" {arguments}) {token})"));
    }
    // In Helm, a field of a missing key is empty only if that key is in parentheses.
    let (first, rest) = keys.split_once('.')?;
    let chain = rest
        .split('.')
        .fold(format!("{variable}.{first}"), |chain, key| format!("({chain}).{key}"));
    Some(format!("(and (include \"reject-null\" {arguments}) {chain})"))
}
