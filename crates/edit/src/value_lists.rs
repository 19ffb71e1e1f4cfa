//! Changes the values of a list, so that each comment stays with its value or goes with it.

use cpcap_base::finding::Edit;
use cpcap_base::text::LINE_BREAKS;
use cpcap_base::yaml::{NodeId, NodeKind};
use serde_json::Value as Json;

use super::fragment::Fragment;
use super::layout::{SourceLayout, format_line_break, strip_newline, to_lf};

/// The comments of one item of a flow list.
#[derive(Clone, Default)]
struct ItemComments<'t> {
    above: Vec<&'t str>,
    trailing: Option<&'t str>,
}

fn find_comment(line: &str) -> Option<&str> {
    line.find('#').map(|start| line[start..].trim_end())
}

impl SourceLayout<'_> {
    /// Whether a node is an alias, or has one. An edit within it would reach other places.
    pub fn is_shared(&self, node: NodeId) -> bool {
        let tree = self.tree;
        tree.target(node) != node
            || tree.anchor(node).is_some()
                && tree.ids().any(|other| other != node && tree.target(other) == node)
    }

    /// Gives the list under `key` the scalars in `value`. Returns `None` unless both are lists of
    /// scalars, and the old one has comments.
    pub(super) fn update_commented_list(
        &self,
        (key, list): (NodeId, NodeId),
        value: &Fragment,
    ) -> Option<Edit> {
        let NodeKind::Sequence(items @ [_, ..]) = self.tree.node(list).kind else {
            return None;
        };
        let end = if self.is_flow(list) { self.end(list) } else { self.after_item(*items.last()?) };
        if !self.slice(self.end(key), end).contains('#')
            || self.is_shared(list)
            || items.iter().any(|item| self.tree.is_collection(*item))
        {
            return None;
        }
        let Json::Array(values) = self.evaluate_fragment(value) else { return None };
        if values.is_empty() || values.iter().any(|value| value.is_array() || value.is_object()) {
            return None;
        }
        // Each value, with the index of the item that has it.
        let locate = |value: Json| {
            (items.iter().position(|item| self.tree.to_json(*item) == value), Fragment::Flow(value))
        };
        let values: Vec<_> = values.into_iter().map(locate).collect();
        if self.is_flow(list) {
            Some(self.update_flow_list(key, list, &values))
        } else {
            self.update_block_list(items, &values)
        }
    }

    fn update_block_list(
        &self,
        items: &[NodeId],
        values: &[(Option<usize>, Fragment)],
    ) -> Option<Edit> {
        let locate = |index| Some(self.before_item(items, index)?..self.after_item(items[index]));
        let ranges: Vec<_> = (0..items.len()).map(locate).collect::<Option<_>>()?;
        let first = self.start(items[0]);
        let dash = self.slice(self.line_start(first), first);
        // What stands between the items belongs to none of them, and stays.
        let mut gaps =
            ranges.array_windows().map(|[first, second]| self.slice(first.end, second.start));
        let mut written_gaps = 0;
        let mut text = String::new();
        for (index, value) in values {
            if let Some(index) = *index {
                text.extend(gaps.by_ref().take(index.saturating_sub(written_gaps)));
                written_gaps = written_gaps.max(index);
                text += strip_newline(self.slice(ranges[index].start, ranges[index].end));
            } else {
                text += dash;
                text += &self.render_flow(value);
            }
            text.push('\n');
        }
        text.extend(gaps);
        let end = strip_newline(self.slice(0, ranges.last()?.end)).len();
        Some(self.replace(ranges[0].start, end, to_lf(&text).trim_end()))
    }

    /// Writes one value per line, if there are comments between the brackets.
    fn update_flow_list(
        &self,
        key: NodeId,
        list: NodeId,
        values: &[(Option<usize>, Fragment)],
    ) -> Edit {
        let items = self.tree.items(list);
        let open = self.content_start(list);
        let mut end = self.end(list);
        let render = |(index, value): &(Option<usize>, Fragment)| match index {
            Some(index) => self.render_flow(&Fragment::Node(items[*index])),
            None => self.render_flow(value),
        };
        if !self.slice(open, end).contains('#') {
            let values: Vec<String> = values.iter().map(render).collect();
            return self.replace(open, end, &format!("[{}]", values.join(", ")));
        }
        // A comment after the closing bracket is about the last value, if that is on the same line.
        if items.last().is_some_and(|last| self.line_start(end) <= self.start(*last)) {
            end = self.line_end(end);
        }
        // The additional element has the comments after the last item.
        let mut comments = vec![ItemComments::default(); items.len() + 1];
        let mut general = Vec::new();
        let mut is_alone = false;
        for index in 0..=items.len() {
            let start = index.checked_sub(1).map_or(open, |previous| self.end(items[previous]));
            let gap = self.slice(start, items.get(index).map_or(end, |item| self.start(*item)));
            let mut lines = gap.split(LINE_BREAKS).map(find_comment);
            match lines.next().flatten() {
                Some(comment) if is_alone => comments[index - 1].trailing = Some(comment),
                comment => general.extend(comment),
            }
            comments[index].above.extend(lines.flatten());
            is_alone = index == 0 || gap.contains(LINE_BREAKS);
        }
        let append = |text: String, comment: Option<&str>| match comment {
            Some(comment) => format!("{text} {comment}"),
            None => text,
        };
        let mut general = general.into_iter();
        let mut lines = vec![append("[".to_owned(), general.next())];
        lines.extend(general.map(str::to_owned));
        for value in values {
            let item_comments = value.0.map(|index| comments[index].clone()).unwrap_or_default();
            lines.extend(item_comments.above.into_iter().map(str::to_owned));
            lines.push(append(render(value) + ",", item_comments.trailing));
        }
        lines.extend(comments[items.len()].above.iter().map(|comment| (*comment).to_owned()));
        lines.push("]".to_owned());
        self.replace(open, end, &lines.join(&format_line_break(self.column(self.start(key)) + 2)))
    }
}
