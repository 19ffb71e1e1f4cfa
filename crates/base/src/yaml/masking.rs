//! Parses documents that are YAML except for unquoted placeholders, such as `name: {{ .Name }}`.

use std::collections::HashSet;

use super::tree::{NodeKind, Style};
use super::{YamlDocument, placeholder, template};
use crate::text::{Span, Substitution};

/// The Go template actions that `end` closes.
const BLOCK_ACTIONS: [&str; 5] = ["block", "define", "if", "range", "with"];

/// A text in which letters take the place of the placeholders.
struct MaskedText {
    text: String,
    /// The placeholders, in order.
    masks: Vec<Span>,
    /// The lines whose control flow reaches other lines, in order.
    control_flow: Vec<Span>,
}

/// Parses like [`read`](super::read), but takes the placeholders that `level` replaces for unknown
/// values. A document that is valid only with such values is used if `accepts` agrees.
pub fn read_with_placeholders<'s>(
    text: &'s str,
    level: Substitution,
    accepts: &dyn Fn(&YamlDocument<'s>) -> bool,
) -> Vec<YamlDocument<'s>> {
    accept_placeholders(super::read(text), text, level, accepts)
}

/// Like [`read_with_placeholders`], for the `documents` that were read from `text`.
pub fn accept_placeholders<'s>(
    mut documents: Vec<YamlDocument<'s>>,
    text: &'s str,
    level: Substitution,
    accepts: &dyn Fn(&YamlDocument<'s>) -> bool,
) -> Vec<YamlDocument<'s>> {
    // Flux parses a manifest before it substitutes variables.
    if level >= Substitution::Expressions && !documents.iter().all(YamlDocument::readable) {
        let masked = MaskedText::new(text, level);
        let parsed = (!masked.masks.is_empty()).then(|| super::read(&masked.text));
        for mut candidate in parsed.into_iter().flatten() {
            let position =
                documents.binary_search_by_key(&candidate.span, |document| document.span);
            let Some(broken) = position.ok().map(|position| &mut documents[position]) else {
                continue;
            };
            if broken.readable() || !masked.has_only_values(&candidate) {
                continue;
            }
            let tree = std::mem::take(&mut candidate.tree);
            let tree = tree.with_text(text, &|span| overlaps(&masked.masks, span));
            let restored = YamlDocument { index: broken.index, ..candidate.with_tree(tree) };
            if accepts(&restored) {
                *broken = restored;
            }
        }
    }
    for document in &mut documents {
        document.tree.substitution = level;
    }
    documents
}

/// Whether `span` overlaps one of the sorted `spans`.
fn overlaps(spans: &[Span], span: Span) -> bool {
    let next = spans.partition_point(|other| other.end <= span.start);
    spans.get(next).is_some_and(|other| other.start < span.end)
}

impl MaskedText {
    fn new(text: &str, level: Substitution) -> Self {
        let mut masked = Self {
            text: String::with_capacity(text.len()),
            masks: Vec::new(),
            control_flow: Vec::new(),
        };
        for line in text.split_inclusive('\n') {
            let start = masked.text.len();
            let mut found: Vec<_> =
                placeholder::scan_placeholders(template::strip_comment(line)).collect();
            found.retain(|placeholder| placeholder.level <= level);
            let expressions = found.iter().map(|placeholder| &line[placeholder.range.clone()]);
            if !is_self_contained(expressions) {
                masked.control_flow.push(Span::new(start, start + line.len()));
                found.clear();
            }
            let mut end = 0;
            for range in found.into_iter().map(|placeholder| placeholder.range) {
                masked.text.push_str(&line[end..range.start]);
                masked.text.extend(std::iter::repeat_n('x', range.len()));
                masked.masks.push(Span::new(start + range.start, start + range.end));
                end = range.end;
            }
            masked.text.push_str(&line[end..]);
        }
        masked
    }

    /// Whether a document is valid, and its placeholders can change nothing but their own values.
    fn has_only_values(&self, document: &YamlDocument<'_>) -> bool {
        let tree = &document.tree;
        let pairs = tree.ids().flat_map(|id| tree.written_pairs(id));
        let keys: HashSet<_> = pairs.map(|(key, _)| *key).collect();
        let is_value = |id| match tree.node(id).kind {
            NodeKind::Scalar { style, .. } if overlaps(&self.masks, tree.span(id)) => {
                // A placeholder on a line of its own only looks like the rest of the previous value.
                let is_continued = style == Style::Plain && tree.raw(id, &self.text).contains('\n');
                !keys.contains(&id) && !is_continued
            }
            _ => true,
        };
        document.readable()
            && !overlaps(&self.control_flow, document.span)
            && tree.ids().all(is_value)
    }
}

/// Whether the placeholders of a line only produce text on that line.
fn is_self_contained<'t>(placeholders: impl Iterator<Item = &'t str>) -> bool {
    let mut depth = 0_usize;
    for text in placeholders {
        if text.starts_with("{%") || text.starts_with("<%") && !text.starts_with("<%=") {
            return false;
        }
        let Some(action) = text.strip_prefix("{{") else {
            continue;
        };
        let action = action.trim_start_matches(['-', ' ']);
        // Mustache writes sections as `{{#name}}`, and Go comments as `{{/* … */}}`.
        if !action.ends_with("}}") || action.starts_with(['#', '^', '/']) {
            return false;
        }
        match action.split([' ', '-', '}', '(']).next().unwrap_or_default() {
            "end" | "else" if depth == 0 => return false,
            "end" => depth -= 1,
            word if BLOCK_ACTIONS.contains(&word) => depth += 1,
            _ if depth == 0 && action.contains(":=") => return false,
            _ => {}
        }
    }
    depth == 0
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn read(text: &str) -> Option<Value> {
        let documents = read_with_placeholders(text, Substitution::default(), &|_| true);
        if documents[0].readable() { documents[0].to_json() } else { None }
    }

    #[test]
    fn placeholders_become_strings() {
        for (text, value) in [
            ("a: {{ .B }}-ü", json!("{{ .B }}-ü")),
            ("a: [${B}, {{ c }}]", json!(["${B}", "{{ c }}"])),
            ("a: @NAME@", json!("@NAME@")),
            ("a: \"{{ b | f(\"c\", 1) }}\"", json!("{{ b | f(\"c\", 1) }}")),
            ("a:\n  {{ toYaml .B }}", json!("{{ toYaml .B }}")),
            ("a: {{ if .B }}c{{ end }}", json!("{{ if .B }}c{{ end }}")),
        ] {
            assert_eq!(read(text), Some(json!({"a": value})), "{text}");
        }
    }

    #[test]
    fn placeholders_that_may_change_the_structure_stay_errors() {
        for text in [
            "a: {{ .B }}\n{{ if .C }}\nd: e\n{{ end }}",
            "a: {{ b }}\n{% if c %}\nd: e\n{% endif %}",
            "a: {{ .B }}\n{{ .C }}: d",
            "a: {{ .B }}\n  {{- include \"c\" . }}",
            "a: {{ .B }}\nc: [",
        ] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
