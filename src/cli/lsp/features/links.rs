//! Document links from profile references to profiles, and from suppression comments to rule
//! documentation.

use lsp_types::{DocumentLink, Uri};
use serde_json::json;

use super::DocumentAnalysis;
use super::occurrences::{ProfileSymbol, SymbolOccurrence, find_occurrences};
use super::workspace_edit::DocumentUris;
use crate::analysis::landscape::DecodedObject;
use crate::base::source::Span;
use crate::check::rules;
use crate::check::suppress::SuppressionIndex;

/// The links in a file. Without a documentation URL, a rule link carries the rule name in `data`
/// and is resolved later.
#[must_use]
pub fn links(view: &DocumentAnalysis<'_>, names: &dyn DocumentUris) -> Vec<DocumentLink> {
    let mut found: Vec<(Span, DocumentLink)> = Vec::new();
    for item in &view.items {
        for mention in find_occurrences(item)
            .into_iter()
            .filter(|mention| !mention.defines)
        {
            let target = target(view, item, &mention, names);
            found.extend(target.map(|target| (mention.span, link(view, mention.span, target))));
        }
    }
    let items = view.items.iter().copied();
    let silences = SuppressionIndex::new(std::iter::once(view.file), items, view.sources);
    let own = silences
        .all
        .iter()
        .filter(|suppression| suppression.place.file == view.file.file);
    for selector in own.flat_map(|suppression| &suppression.selectors) {
        let Some(rule) = rules::find(&selector.text) else {
            continue;
        };
        let mut link = match crate::docs_url(rule.name).and_then(|url| url.parse().ok()) {
            Some(target) => link(view, selector.span, target),
            None => DocumentLink {
                range: view.positions.range(selector.span),
                target: None,
                tooltip: None,
                data: Some(json!(rule.name)),
            },
        };
        link.tooltip = Some(format!("Documentation for {}", rule.name));
        found.push((selector.span, link));
    }
    found.sort_by_key(|(span, _)| *span);
    found.into_iter().map(|(_, link)| link).collect()
}

fn link(view: &DocumentAnalysis<'_>, span: Span, target: Uri) -> DocumentLink {
    DocumentLink {
        range: view.positions.range(span),
        target: Some(target),
        tooltip: None,
        data: None,
    }
}

/// The URI of the referenced profile, with the line number as a fragment.
fn target<'v>(
    view: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    mention: &SymbolOccurrence<'_>,
    names: &dyn DocumentUris,
) -> Option<Uri> {
    let ProfileSymbol::Profile(name) = mention.thing else {
        return None;
    };
    let mut definers = view.definers(item).into_iter();
    let profile = definers.find(|profile| {
        !profile.is_same_object(item) && *profile.object.meta.name.value == *name
    })?;
    let line = profile
        .source
        .position(profile.object.meta.name.span.start)
        .line;
    let uri = names.uri(profile.file)?;
    format!("{}#L{line}", uri.as_str()).parse().ok()
}

/// A rule's documentation, as Markdown.
#[must_use]
pub fn page(rule: &str) -> Option<&'static str> {
    rules::find(rule).map(|rule| rule.docs)
}
