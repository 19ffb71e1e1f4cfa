//! Finds the text of each item in a list of profiles, such as the output of `kubectl get`.

use std::ops::Range;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::yaml::{self, NodeId, YamlDocument};

/// Returns the range of each item, if `document`, the only one in `text`, is a list with several
/// profiles, and if each item parses the same when it is the only one.
pub(super) fn split_list(text: &str, document: &YamlDocument<'_>) -> Option<Vec<Range<usize>>> {
    let items = read_items(document)?;
    let tree = &document.tree;
    let read_kind = |node| Cursor::new(tree, text, node).field("kind").optional_string().value;
    let item_kind = read_kind(tree.root()?)?.strip_suffix("List")?;
    let is_profile =
        |item: &&NodeId| read_kind(**item).unwrap_or(item_kind).ends_with("CloudProfile");
    items.iter().filter(is_profile).nth(1)?;
    let ranges: Vec<_> =
        items.iter().map(|item| extend_item(text, tree.span(*item).range())).collect();
    if ranges.array_windows().any(|[first, second]| first.end > second.start) {
        return None;
    }
    let head = &text[..ranges.first()?.start];
    let tail = &text[ranges.last()?.end..];
    let is_unchanged = |(range, item): (&Range<usize>, &NodeId)| {
        let alone = [head, &text[range.clone()], tail].concat();
        let [reparsed] = &yaml::read(&alone)[..] else {
            return false;
        };
        matches!(read_items(reparsed), Some([only]) if reparsed.tree.has_same_json(*only, tree, *item))
    };
    ranges.iter().zip(items).all(is_unchanged).then_some(ranges)
}

/// Returns the items of a list, unless it has a problem.
fn read_items<'d>(document: &'d YamlDocument<'_>) -> Option<&'d [NodeId]> {
    let tree = &document.tree;
    if document.incomplete || !document.problems.is_empty() {
        return None;
    }
    let root = tree.root()?;
    Some(tree.items(tree.get(root, "items")?.value))
}

/// Extends an item in block style over the comments after it, up to their last line break.
fn extend_item(text: &str, item: Range<usize>) -> Range<usize> {
    if text[item.start..].starts_with('{') {
        return item;
    }
    let mut start = item.start + text[item.clone()].trim_end().len();
    let mut end = start;
    for line in text[start..].split_inclusive('\n') {
        if !line.trim().is_empty() && !line.trim_start().starts_with('#') {
            break;
        }
        end = start + line.trim_end_matches(['\r', '\n']).len();
        start += line.len();
    }
    item.start..end
}
