//! Shows the difference between two values as a short YAML diff.

use cpcap_analysis::messages::pluralize;
use cpcap_base::line_diff::{DiffLine, diff_lines};
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::ManifestValue;
use cpcap_base::yaml;
use serde_json::Value;
use similar::ChangeTag;

/// A longer diff is complete only with `--expand`.
const MAX_LINES: usize = 40;
/// The unchanged lines that are shown before and after a changed one.
const CONTEXT_LINES: usize = 2;

#[derive(Clone, Debug)]
pub struct ValueDiffLine {
    pub tag: ChangeTag,
    pub text: String,
}

impl ValueDiffLine {
    fn remark(text: impl Into<String>) -> Self {
        Self { tag: ChangeTag::Equal, text: text.into() }
    }

    /// The line with its sign.
    pub(crate) fn line(&self) -> String {
        format!("{} {}", self.tag, self.text)
    }
}

/// Compares the values of a field. Secrets are hidden.
pub(super) fn diff_values(
    values: &Revisions<Option<ManifestValue>>,
    expand: bool,
) -> Vec<ValueDiffLine> {
    let values = values.clone().map(|value| value.map(ManifestValue::parse_embedded));
    if !values.is_changed() {
        return vec![ValueDiffLine::remark("# only comments or formatting change")];
    }
    let texts = values.mask().map(|value| match value {
        None => String::new(),
        Some(Value::String(text)) => text,
        Some(value) => yaml::write(&value).unwrap_or_else(|_| value.to_string()),
    });
    let sides = texts.as_ref().map(|text| text.lines().collect::<Vec<_>>());
    let mut lines = select_lines(&diff_lines(&sides.old, &sides.new));
    if lines.is_empty() {
        lines.push(ValueDiffLine::remark("# only hidden values or line endings change"));
    }
    if !expand && lines.len() > MAX_LINES + 1 {
        let omitted = pluralize(lines.split_off(MAX_LINES).len(), "more line");
        lines.push(ValueDiffLine::remark(format!("# {omitted} (use --expand)")));
    }
    lines
}

/// Keeps the changed lines, those next to them, and the keys and list items that enclose them.
fn select_lines(lines: &[DiffLine<'_>]) -> Vec<ValueDiffLine> {
    let mut is_shown = vec![false; lines.len()];
    let mut enclosed_depth = 0;
    for (index, (tag, text)) in lines.iter().enumerate().rev() {
        let end = lines.len().min(index + CONTEXT_LINES + 1);
        let nearby = &lines[index.saturating_sub(CONTEXT_LINES)..end];
        let depth = measure_depth(text);
        let is_near = nearby
            .iter()
            .any(|(other, line)| *other != ChangeTag::Equal && measure_depth(line) == depth);
        if *tag != ChangeTag::Equal || is_near || depth < enclosed_depth {
            is_shown[index] = true;
            enclosed_depth = depth;
        }
    }
    let mut selected = Vec::new();
    for (index, (tag, text)) in lines.iter().enumerate().filter(|(index, _)| is_shown[*index]) {
        if !selected.is_empty() && !is_shown[index - 1] {
            let indent = text.len() - text.trim_start_matches(' ').len();
            selected.push(ValueDiffLine::remark(format!("{}…", &text[..indent])));
        }
        selected.push(ValueDiffLine { tag: *tag, text: (*text).to_owned() });
    }
    selected
}

/// A list item is below a key with the same indentation.
fn measure_depth(line: &str) -> usize {
    let content = line.trim_start_matches(' ');
    line.len() - content.len() + usize::from(content.starts_with("- "))
}
