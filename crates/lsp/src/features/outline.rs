//! Document symbols, folding ranges and selection ranges.

use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::sanitize::escape_name;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeKind, NodeValue, Tree};
use lsp_types::{
    DocumentSymbol, FoldingRange, FoldingRangeKind, Location, Position, SelectionRange,
    SymbolInformation, SymbolKind, Uri,
};

use super::positions::touches_cursor;
use super::{DocumentAnalysis, PositionConverter};

/// The keys whose value labels a list item.
const NAMES: [&str; 3] = ["name", "version", "key"];

/// The outline: each object, the lists in its `spec`, and their named entries.
#[must_use]
pub fn symbols(analysis: &DocumentAnalysis<'_>) -> Vec<DocumentSymbol> {
    let positions = analysis.positions;
    analysis
        .items
        .iter()
        .map(|item| {
            let tree = &item.document.tree;
            let span = tree.span(item.object.node);
            let name = match item.object.meta.name.value {
                "" => item.object.kind.as_str(),
                name => name,
            };
            let children = tree
                .get(item.object.node, "spec")
                .map_or_else(Vec::new, |spec| child_symbols(tree, spec.value, positions, 3));
            build_symbol(
                name,
                Some(item.object.kind.as_str()),
                SymbolKind::CLASS,
                (span, first_line(span, positions)),
                children,
                positions,
            )
        })
        .collect()
}

/// Lists each symbol before its children, for a client that cannot nest them.
pub(crate) fn flatten_symbols(
    symbols: Vec<DocumentSymbol>,
    container: Option<&str>,
    uri: &Uri,
) -> Vec<SymbolInformation> {
    let mut flat = Vec::new();
    for symbol in symbols {
        let children =
            flatten_symbols(symbol.children.unwrap_or_default(), Some(&symbol.name), uri);
        #[allow(deprecated, reason = "the type has this field still")]
        flat.push(SymbolInformation {
            name: symbol.name,
            kind: symbol.kind,
            tags: None,
            deprecated: None,
            location: Location::new(uri.clone(), symbol.range),
            container_name: container.map(str::to_owned),
        });
        flat.extend(children);
    }
    flat
}

/// The named children of a map or list, up to `depth` levels deep.
fn child_symbols(
    tree: &Tree<'_>,
    node: NodeId,
    positions: PositionConverter<'_>,
    depth: usize,
) -> Vec<DocumentSymbol> {
    if depth == 0 {
        return Vec::new();
    }
    match &tree.node(node).kind {
        NodeKind::Mapping(pairs) => pairs
            .iter()
            .filter(|(_, value)| !matches!(tree.node(*value).kind, NodeKind::Scalar { .. }))
            .map(|(key, value)| {
                let children = child_symbols(tree, *value, positions, depth - 1);
                let span = tree.span(*key).to(tree.span(*value));
                build_symbol(
                    tree.key(*key),
                    None,
                    SymbolKind::FIELD,
                    (span, tree.span(*key)),
                    children,
                    positions,
                )
            })
            .collect(),
        NodeKind::Sequence(items) => items
            .iter()
            .filter_map(|item| {
                let entry = NAMES.iter().find_map(|name| tree.get(*item, name))?;
                let NodeValue::String(name) = tree.value(entry.value) else {
                    return None;
                };
                let children = child_symbols(tree, *item, positions, depth - 1);
                let spans = (tree.span(*item), tree.span(entry.value));
                let kind = SymbolKind::OBJECT;
                Some(build_symbol(name, None, kind, spans, children, positions))
            })
            .collect(),
        NodeKind::Scalar { .. } | NodeKind::Alias(_) => Vec::new(),
    }
}

fn build_symbol(
    name: &str,
    detail: Option<&str>,
    kind: SymbolKind,
    (whole, name_span): (Span, Span),
    children: Vec<DocumentSymbol>,
    positions: PositionConverter<'_>,
) -> DocumentSymbol {
    // With an alias, the name can be outside the entry's range, which the protocol forbids.
    let selection =
        if whole.contains(name_span) { name_span } else { first_line(whole, positions) };
    #[allow(deprecated, reason = "the type has this field still")]
    DocumentSymbol {
        name: escape_name(name).into_owned(),
        detail: detail.map(str::to_owned),
        kind,
        tags: None,
        deprecated: None,
        range: positions.range(whole),
        selection_range: positions.range(selection),
        children: (!children.is_empty()).then_some(children),
    }
}

/// The part of a span on its first line.
fn first_line(span: Span, positions: PositionConverter<'_>) -> Span {
    let source = positions.source();
    let end = source.line_span(source.line_index(span.start)).end;
    Span { start: span.start, end: span.end.min(end).max(span.start) }
}

/// One folding range for each multi-line map value.
#[must_use]
pub fn folds(analysis: &DocumentAnalysis<'_>) -> Vec<FoldingRange> {
    let file = analysis.file;
    let line = |byte: u32| Span::at(file.source.line_index(byte)).start;
    let fold = |start: u32, end: u32, kind| FoldingRange {
        start_line: start,
        end_line: end,
        kind: Some(kind),
        ..FoldingRange::default()
    };
    let mut ranges = Vec::new();
    for document in &file.documents {
        let tree = &document.tree;
        for id in tree.ids() {
            let NodeKind::Mapping(pairs) = tree.node(id).kind else {
                continue;
            };
            for (key, value) in pairs {
                let span = tree.span(*value);
                let start = line(tree.span(*key).start);
                let end = last_line(file, span);
                if !span.is_empty() && end > start {
                    ranges.push(fold(start, end, FoldingRangeKind::Region));
                }
            }
        }
    }
    ranges.stable_sort_by_key(|fold| (fold.start_line, fold.end_line));
    ranges.dedup();
    ranges
}

/// The line of the last non-whitespace character in a span.
fn last_line(file: &ParsedFile<'_>, span: Span) -> u32 {
    let text = file.text.get(span.range()).unwrap_or_default();
    let end = span.start as usize + text.trim_end().len();
    Span::at(file.source.line_index(Span::at(end.saturating_sub(1)).start)).start
}

/// The enclosing nodes of each position, innermost first.
pub(crate) fn selections(
    analysis: &DocumentAnalysis<'_>,
    cursors: &[Position],
) -> Vec<SelectionRange> {
    let file = analysis.file;
    let positions = analysis.positions;
    cursors
        .iter()
        .map(|cursor| {
            let byte = positions.byte(*cursor);
            let mut spans = vec![Span::new(0, file.text.len())];
            if let Some(document) = file.document_at(byte) {
                let tree = &document.tree;
                let enclosing = tree.ids().map(|id| tree.span(id));
                let mut enclosing: Vec<Span> =
                    enclosing.filter(|span| touches_cursor(*span, byte)).collect();
                enclosing.stable_sort_by_key(|span| std::cmp::Reverse(span.len()));
                spans.extend(enclosing);
                spans.dedup();
            }
            let mut selection = None;
            for span in spans {
                selection = Some(SelectionRange {
                    range: positions.range(span),
                    parent: selection.map(Box::new),
                });
            }
            selection.unwrap_or(SelectionRange {
                range: positions.range(Span::at(byte as usize)),
                parent: None,
            })
        })
        .collect()
}
