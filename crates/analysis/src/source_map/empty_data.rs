//! Names the Helm value behind a ConfigMap entry or a required field that renders empty.

use std::ops::Range;

use cpcap_base::finding::{ErrorType, Finding};
use cpcap_base::source::{Source, Span};
use cpcap_base::yaml::NodeValue;
use serde_json::Value;

use super::SourceMap;
use super::trials::Effort;
use crate::messages::quoted_unique_list;
use crate::neighbors::object::CONFIG_MAP;
use crate::template_outline::TemplateOutline;

impl SourceMap<'_> {
    /// Returns the help for a finding about such an entry.
    pub(super) fn explain_empty_data(&self, finding: &Finding, effort: Effort) -> Option<String> {
        let is_data =
            finding.field.after(["data"]).is_some() && finding.subject.kind() == CONFIG_MAP;
        if !is_data && finding.error_type != Some(ErrorType::Required) {
            return None;
        }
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
        let key = self.find_template_key(finding.place, effort)?;
        let template = self.sources.get(key.file);
        let entry = find_extent(template, template.line_index(key.span.start));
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

/// Returns the extent of the entry that starts in a line. An action belongs to it at any indentation.
fn find_extent(template: &Source, first: usize) -> Range<usize> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let key = template.line_span(first);
    let lines = (first + 1..template.line_starts().len()).map(|line| template.line_span(line));
    let continued = lines.take_while(|span| {
        let line = template.slice(*span);
        let code = line.trim_start();
        indent(line) > indent(template.slice(key)) || code.is_empty() || code.starts_with("{{")
    });
    continued.fold(key, Span::to).range()
}
