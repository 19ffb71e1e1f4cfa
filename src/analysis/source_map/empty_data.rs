//! Names the Helm value behind a ConfigMap entry or a required field that renders empty.

use std::ops::Range;

use serde_json::Value;

use super::SourceMap;
use crate::analysis::messages::quoted_unique_list;
use crate::analysis::neighbors::object::CONFIG_MAP;
use crate::analysis::template_outline::TemplateOutline;
use crate::base::finding::{ErrorType, Finding};
use crate::base::source::{Place, Source};
use crate::base::yaml::NodeValue;

impl SourceMap<'_> {
    /// Returns the help for a finding about such an entry. `origin` is the source of the rendered value.
    pub(super) fn explain_empty_data(
        &self,
        finding: &Finding,
        origin: Option<Place>,
    ) -> Option<String> {
        let is_data =
            finding.field.after(["data"]).is_some() && finding.subject.kind() == CONFIG_MAP;
        if !is_data && finding.error_type != Some(ErrorType::Required) {
            return None;
        }
        let file = self.find_template(finding.place)?;
        let key = finding.field.last_name();
        let advice = self.files.with_tree(finding.place, |tree| {
            if is_data {
                let advice = "add a values file with the configuration to this source";
                return is_empty(&tree.to_json(tree.root()?)["data"], key).then_some(advice);
            }
            let is_null =
                tree.value(finding.field.find_node(tree, tree.root()?)?) == NodeValue::Null;
            is_null.then_some("set that value, or correct its name in the template")
        })?;
        let template = self.sources.get(file);
        let origin =
            origin.filter(|origin| origin.file == file).map(|origin| origin.span.range().start);
        let mut entries = find_entries(template, key);
        if entries.is_empty() && is_data {
            entries = find_entries(template, "data");
        }
        if entries.len() > 1 {
            entries.retain(|entry| origin.is_some_and(|offset| entry.contains(&offset)));
        }
        let entry = entries.first()?;
        let outline = TemplateOutline::read(template.text());
        let actions = outline.actions.iter().filter(|action| entry.contains(&action.offset));
        // The later actions of a field are usually conditions around the next one.
        let actions = actions.take(if is_data { usize::MAX } else { 1 });
        let paths = actions.flat_map(|action| &action.values).map(String::as_str);
        let values: Vec<&str> = paths.filter(|path| path.starts_with(".Values.")).collect();
        if values.is_empty() {
            return None;
        }
        Some(format!("the template renders it from {}; {advice}", quoted_unique_list(values)))
    }
}

/// Whether a ConfigMap has no `data`, or no content in its entry `key`.
fn is_empty(data: &Value, key: &str) -> bool {
    match data.get(key) {
        Some(Value::String(text)) => matches!(text.trim(), "" | "{}" | "null"),
        Some(entry) => entry.is_null(),
        None => data.as_object().is_none_or(serde_json::Map::is_empty),
    }
}

/// Returns the extent of each entry with this key. An action belongs to it at any indentation.
fn find_entries(template: &Source, key: &str) -> Vec<Range<usize>> {
    let mut entries: Vec<Range<usize>> = Vec::new();
    let mut key_indentation = None;
    for line in 0..template.line_starts().len() {
        let span = template.line_span(line);
        let code = template.slice(span).trim_start();
        let indentation = span.len() - code.len();
        let is_continued = key_indentation
            .is_some_and(|outer| indentation > outer || code.is_empty() || code.starts_with("{{"));
        if is_continued && let Some(entry) = entries.last_mut() {
            entry.end = span.range().end;
        } else if code
            .split_once(':')
            .is_some_and(|(name, _)| name.trim_matches(['"', '\'']) == key)
        {
            entries.push(span.range());
            key_indentation = Some(indentation);
        } else {
            key_indentation = None;
        }
    }
    entries
}
