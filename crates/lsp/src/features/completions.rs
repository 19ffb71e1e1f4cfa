//! Completion of field names, values and list entries.

use cpcap_base::model::schema::{Field, Shape};
use cpcap_base::sanitize::escape_line as clean;
use cpcap_base::source::Span;
use cpcap_edit::quote_like;
use cpcap_output::schemas;
use lsp_types::{
    CompletionItem, CompletionItemKind, CompletionTextEdit, Documentation, InsertTextFormat,
    InsertTextMode, MarkupContent, MarkupKind, TextEdit,
};

use super::DocumentAnalysis;
use super::completion_context::{block_context, flow_context, parse_line};
use super::hover::{describe_field, describe_field_type};
use super::snippets::{EntrySnippet, build_snippet};
use super::values::{list_key_candidates, list_value_candidates};

/// The completions at an offset. Set `with_placeholders` if the client supports snippets.
#[must_use]
pub fn completions(
    analysis: &DocumentAnalysis<'_>,
    byte: u32,
    with_placeholders: bool,
) -> Vec<CompletionItem> {
    let file = analysis.file;
    let positions = analysis.positions;
    let Some(line) = parse_line(file, byte) else {
        return Vec::new();
    };
    let context_in = |item| {
        let block = || Some((line, block_context(item, file, &line)?));
        let (line, context) = flow_context(item, file, byte).or_else(block)?;
        Some((item, line, context))
    };
    let Some((item, line, context)) = analysis.items.iter().copied().find_map(context_in) else {
        return Vec::new();
    };
    // Completing in the middle of a word replaces the whole word.
    let [before, after] = line.word.map(|part| Span::at(part.len()).start);
    let replaced = Span::new((byte - before) as usize, (byte + after) as usize);
    let complete = |label: &str, text: String| CompletionItem {
        label: label.to_owned(),
        text_edit: Some(CompletionTextEdit::Edit(TextEdit::new(positions.range(replaced), text))),
        ..CompletionItem::default()
    };
    let is_quoted = file.source.slice(Span::new(0, replaced.start as usize)).ends_with(['"', '\'']);
    // Do not add quotes inside quotes.
    let written = |value: &str| {
        if is_quoted { value.to_owned() } else { quote_like("", item.document.json, value) }
    };
    let with_colon = |key: String| if line.is_key { key } else { key + ": " };
    let opening = |field: &Field| {
        if line.is_key || line.in_brackets {
            with_colon(written(field.name))
        } else {
            format_field_start(field, line.column)
        }
    };
    match line.key.or(context.list) {
        Some(key) => {
            let schema = context.owner.and_then(|owner| Some((owner, owner.field(key)?)));
            let mut items = Vec::new();
            let mut add = |value: &str, detail: Option<String>| {
                if context.others.contains(&value) {
                    return;
                }
                items.push(CompletionItem {
                    kind: Some(CompletionItemKind::VALUE),
                    detail: detail.map(|text| clean(&text).into_owned()),
                    sort_text: Some(format!("{:05}", items.len())),
                    ..complete(&clean(value), written(value))
                });
            };
            if let Some((owner, field)) = schema {
                let listed = schemas::values(owner, field.name);
                listed.iter().for_each(|value| add(value, None));
                if matches!(field.shape, Shape::Bool) {
                    ["true", "false"].iter().for_each(|value| add(value, None));
                }
            }
            for (value, detail) in list_value_candidates(analysis, item, &context, key) {
                add(&value, detail);
            }
            items
        }
        None => {
            let mut items = Vec::new();
            if !line.is_key
                && let Some(snippet) = build_snippet(analysis, item, &line, &context)
            {
                items.push(snippet_item(snippet, with_placeholders, complete));
            }
            let fields = context
                .owner
                .into_iter()
                .flat_map(|owner| owner.fields.iter().map(move |field| (owner, field)));
            for (owner, field) in fields {
                if context.keys.contains(field.name) {
                    continue;
                }
                items.push(CompletionItem {
                    kind: Some(CompletionItemKind::FIELD),
                    detail: Some(describe_field_type(field)),
                    documentation: Some(Documentation::MarkupContent(MarkupContent {
                        kind: MarkupKind::Markdown,
                        value: describe_field(owner, field),
                    })),
                    // The text is already indented.
                    insert_text_mode: Some(InsertTextMode::AS_IS),
                    ..complete(field.name, opening(field))
                });
            }
            for (name, detail) in list_key_candidates(analysis, item, &context) {
                if !context.keys.contains(&*name) {
                    items.push(CompletionItem {
                        kind: Some(CompletionItemKind::FIELD),
                        detail: detail.map(|text| clean(&text).into_owned()),
                        ..complete(&clean(&name), with_colon(written(&name)))
                    });
                }
            }
            items
        }
    }
}

/// A field name and colon, followed by the start of a nested block if needed.
fn format_field_start(field: &Field, column: usize) -> String {
    let name = field.name;
    match field.shape {
        Shape::List(_) => format!("{name}:\n{:column$}- ", ""),
        Shape::Map(_) | Shape::Object(_) | Shape::Raw => {
            format!("{name}:\n{:1$}", "", column + 2)
        }
        _ => format!("{name}: "),
    }
}

fn snippet_item(
    EntrySnippet { label, text, plain }: EntrySnippet,
    with_placeholders: bool,
    complete: impl Fn(&str, String) -> CompletionItem,
) -> CompletionItem {
    let format = if with_placeholders {
        (InsertTextFormat::SNIPPET, InsertTextMode::ADJUST_INDENTATION)
    } else {
        (InsertTextFormat::PLAIN_TEXT, InsertTextMode::AS_IS)
    };
    CompletionItem {
        kind: Some(CompletionItemKind::SNIPPET),
        sort_text: Some("0".to_owned()),
        insert_text_format: Some(format.0),
        insert_text_mode: Some(format.1),
        ..complete(label, if with_placeholders { text } else { plain })
    }
}
