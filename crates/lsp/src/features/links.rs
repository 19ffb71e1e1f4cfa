//! Document links from profile references to profiles, and from suppression comments to rule
//! documentation.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::manual::rule_url;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_linter::rules;
use cpcap_linter::suppress::SuppressionIndex;
use lsp_types::{DocumentLink, Uri};
use serde_json::json;

use super::DocumentAnalysis;
use super::occurrences::{ProfileSymbol, SymbolOccurrence, find_occurrences};
use super::workspace_edit::DocumentUris;

/// The links in a file. Without a documentation URL, a rule link carries the rule name in `data`
/// and is resolved later.
pub(crate) fn links(analysis: &DocumentAnalysis<'_>, uris: &dyn DocumentUris) -> Vec<DocumentLink> {
    let mut links: Vec<(Span, DocumentLink)> = Vec::new();
    for item in &analysis.items {
        for occurrence in
            find_occurrences(item).into_iter().filter(|occurrence| !occurrence.defines)
        {
            let target = find_profile_uri(analysis, item, &occurrence, uris);
            links
                .extend(target.map(|target| {
                    (occurrence.span, build_link(analysis, occurrence.span, target))
                }));
        }
    }
    let items = analysis.items.iter().copied();
    let suppressions =
        SuppressionIndex::new(std::iter::once(analysis.file), items, analysis.sources);
    let in_file =
        suppressions.all.iter().filter(|suppression| suppression.place.file == analysis.file.file);
    for selector in in_file.flat_map(|suppression| &suppression.selectors) {
        let Some(rule) = rules::find(&selector.text) else {
            continue;
        };
        let mut link = match rule_url(rule.name).and_then(|url| url.parse().ok()) {
            Some(target) => build_link(analysis, selector.span, target),
            None => DocumentLink {
                range: analysis.positions.range(selector.span),
                target: None,
                tooltip: None,
                data: Some(json!(rule.name)),
            },
        };
        link.tooltip = Some(format!("Documentation for {}", rule.name));
        links.push((selector.span, link));
    }
    links.stable_sort_by_key(|(span, _)| *span);
    links.into_iter().map(|(_, link)| link).collect()
}

fn build_link(analysis: &DocumentAnalysis<'_>, span: Span, target: Uri) -> DocumentLink {
    DocumentLink {
        range: analysis.positions.range(span),
        target: Some(target),
        tooltip: None,
        data: None,
    }
}

/// The URI of the referenced profile, with the line number as a fragment.
fn find_profile_uri<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    occurrence: &SymbolOccurrence<'_>,
    uris: &dyn DocumentUris,
) -> Option<Uri> {
    let ProfileSymbol::Profile(name) = occurrence.symbol else {
        return None;
    };
    let profile = analysis.find_defining_profiles(item).into_iter().find(|profile| {
        !profile.is_same_object(item) && *profile.object.meta.name.value == *name
    })?;
    let line = profile.source.position(profile.object.meta.name.span.start).line;
    let uri = uris.uri(profile.file)?;
    format!("{}#L{line}", uri.as_str()).parse().ok()
}

/// A rule's documentation, as Markdown.
pub(crate) fn page(rule: &str) -> Option<&'static str> {
    rules::find(rule).map(|rule| rule.docs)
}
