//! Finds the origin of a rendered key or value in a render with markers.
//!
//! Only strings carry a marker. A map comes from where its strings come from, and its keys,
//! numbers and booleans are then looked up there.

use std::collections::VecDeque;

use cpcap_base::source::rendering::{MarkedObject, MarkedOutput};
use cpcap_base::source::{FileId, Place, Span};
use cpcap_base::yaml::{NodeId, NodeValue, Tree, TreeStep};

use super::SourceMap;
use crate::embedded::string_field;
use crate::probes::markers::{identify_object, render_marked_strings};

/// The number of nodes below a map or list that are asked for its origin.
const MAX_WITNESSES: usize = 64;

/// The votes of a string whose path has the same keys in the input. A renamed one has a single vote.
const SAME_PATH_VOTES: usize = 2;

/// A node in an input, with its ancestors.
struct SourceNode {
    /// A place in its document.
    place: Place,
    levels: Vec<TreeStep>,
}

/// An object as it is rendered with and without markers.
pub(super) struct Probe<'p, 's> {
    map: &'p SourceMap<'s>,
    marked: &'p MarkedObject,
    plain_tree: &'p Tree<'s>,
    marked_tree: &'p Tree<'s>,
}

impl<'s> SourceMap<'s> {
    /// `name` is the key that a finding is about. At any other first key of a list item, it is about the item.
    pub(super) fn find_probed_origin(&self, place: Place, name: &str) -> Option<Place> {
        let probes = self.sources.probes.as_deref()?;
        self.sources.list_renderings(place.file).find_map(|(position, rendering)| {
            let marked = render_marked_strings(rendering, self.sources, &probes.marked[position]);
            self.read_marked(place, marked, |probe| probe.locate(place.span, name))
        })
    }

    /// Passes the object at `place` to `read`, as it is rendered with and without markers.
    pub(super) fn read_marked<T>(
        &self,
        place: Place,
        output: &'s MarkedOutput,
        read: impl FnOnce(&Probe<'_, 's>) -> Option<T>,
    ) -> Option<T> {
        self.files.with_tree(place, |plain_tree| {
            let marked = output.objects.get(&identify_object(plain_tree)?)?;
            let documents = self.files.parse_derived(&marked.text);
            read(&Probe { map: self, marked, plain_tree, marked_tree: &documents.first()?.tree })
        })
    }
}

impl Probe<'_, '_> {
    /// Lists the marked inputs that reach the key or value at `span`. Returns `None` if the render
    /// does not show that, because it has something else there.
    pub(super) fn list_arrivals(&self, span: Span) -> Option<Vec<Place>> {
        let tree = self.plain_tree;
        let levels = list_levels(tree, span.start)?;
        let twins = self.list_twins(&levels)?;
        let last = levels.last()?;
        let (node, twin) = match last.key().filter(|key| tree.span(*key) == span) {
            Some(key) => (key, self.marked_tree.get(twins[twins.len() - 2], tree.key(key))?.key),
            None => (last.node(), *twins.last()?),
        };
        let arrivals = self.marked.list_origins(self.marked_tree.span(twin));
        (!arrivals.is_empty() || self.marked_tree.key(twin) == tree.key(node)).then_some(arrivals)
    }

    /// The marked object counts only as far as it has the same structure.
    fn list_twins(&self, levels: &[TreeStep]) -> Option<Vec<NodeId>> {
        let mut twins = vec![self.marked_tree.root()?];
        for [parent, child] in levels.array_windows() {
            twins.push(self.find_twin(parent.node(), twins[twins.len() - 1], *child)?);
        }
        Some(twins)
    }

    fn locate(&self, span: Span, name: &str) -> Option<Place> {
        let tree = self.plain_tree;
        let mut levels = list_levels(tree, span.start)?;
        let mut key = levels.last()?.key().filter(|key| tree.span(*key).start == span.start);
        if let (Some(first), [_, .., item, _]) = (key, levels.as_slice())
            && item.key().is_none()
            && tree.span(item.node()).start == span.start
            && name != tree.key(first)
        {
            levels.pop();
            key = None;
        }
        let twins = self.list_twins(&levels)?;
        (0..levels.len()).rev().find_map(|depth| {
            let source = self.find_source(levels[depth].node(), twins[depth])?;
            let place = source.place;
            let span = self.map.files.with_inner_tree(place, |input| {
                self.descend(input, source, &levels[depth..], key, name)
            })?;
            Some(Place { span, ..place })
        })
    }

    fn find_twin(&self, parent: NodeId, twin: NodeId, step: TreeStep) -> Option<NodeId> {
        match step {
            TreeStep::Key(key, _) => {
                Some(self.marked_tree.get(twin, self.plain_tree.key(key))?.value)
            }
            TreeStep::Item(index, _) => {
                let items = self.marked_tree.items(twin);
                (items.len() == self.plain_tree.items(parent).len()).then(|| items[index])
            }
        }
    }

    /// Returns the node of an input that the strings in `node` point to, the nearest ones first.
    fn find_source(&self, node: NodeId, twin: NodeId) -> Option<SourceNode> {
        let tree = self.plain_tree;
        let mut ballots: Vec<((FileId, Span), SourceNode, usize)> = Vec::new();
        let mut pending = VecDeque::from([(node, twin, Vec::new())]);
        for _ in 0..MAX_WITNESSES {
            let Some((node, twin, path)) = pending.pop_front() else { break };
            let entries = tree.entries(node).map(|entry| TreeStep::Key(entry.key, entry.value));
            let items = tree.items(node).iter().take(MAX_WITNESSES / 8).enumerate();
            for step in entries.chain(items.map(|(index, item)| TreeStep::Item(index, *item))) {
                if let Some(child_twin) = self.find_twin(node, twin, step) {
                    pending.push_back((step.node(), child_twin, [&path[..], &[step]].concat()));
                }
            }
            if !tree.is_collection(node)
                && let [place] = self.marked.list_origins(self.marked_tree.span(twin))[..]
                && self.marked_tree.key(twin) == tree.key(node)
                && let Some((span, source, votes)) = self.climb(place, &path)
            {
                match ballots.iter_mut().find(|(known, ..)| *known == (place.file, span)) {
                    Some((.., total)) => *total += votes,
                    None => ballots.push(((place.file, span), source, votes)),
                }
            }
        }
        let (_, source, votes) = ballots.into_iter().rev().max_by_key(|(.., votes)| *votes)?;
        // One `{{ .Values.name }}` does not make the whole values file the origin of an entry.
        let required = if source.levels.len() == 1 { 2 * SAME_PATH_VOTES } else { SAME_PATH_VOTES };
        (votes >= required).then_some(source)
    }

    /// Goes up from a marked string by as many steps as `path` leads down to it in the object.
    fn climb(&self, place: Place, path: &[TreeStep]) -> Option<(Span, SourceNode, usize)> {
        self.map.files.with_inner_tree(place, |input| {
            let mut levels = list_levels(input, place.span.start)?;
            let mut votes = SAME_PATH_VOTES;
            for step in path.iter().rev() {
                let written = levels.pop()?.key().map(|key| input.key(key));
                if let TreeStep::Key(key, _) = step
                    && written != Some(self.plain_tree.key(*key))
                {
                    votes = 1;
                }
            }
            Some((input.span(levels.last()?.node()), SourceNode { place, levels }, votes))
        })
    }

    /// Follows the `rendered` levels in the input. The first of them is the last of `source`.
    fn descend(
        &self,
        input: &Tree<'_>,
        SourceNode { place: Place { file, .. }, levels: mut source }: SourceNode,
        rendered: &[TreeStep],
        key: Option<NodeId>,
        name: &str,
    ) -> Option<Span> {
        let tree = self.plain_tree;
        let target = rendered.last()?.node();
        for pair in rendered.windows(2) {
            let parent = *source.last()?;
            let child = match pair[1] {
                TreeStep::Key(key, _) => {
                    let entry = input.get(parent.node(), tree.key(key));
                    entry.map(|entry| TreeStep::Key(entry.key, entry.value))
                }
                TreeStep::Item(index, _) => {
                    let items = input.items(parent.node());
                    if items.len() != tree.items(pair[0].node()).len() {
                        return None;
                    }
                    Some(TreeStep::Item(index, items[index]))
                }
            };
            let Some(child) = child else {
                // The template prints nothing for a field that the entry lacks, or prints the entry's key.
                let is_own_key = parent.key().is_some_and(|key| input.key(key) == tree.key(target));
                return (is_blank(tree, target) || is_own_key).then(|| mark_entry(input, parent));
            };
            source.push(child);
        }
        let found = *source.last()?;
        // Flux substitutes a variable only after the render.
        let is_equal = input.value(found.node()) == tree.value(target)
            || input.key(found.node()) == tree.key(target)
            || input.key(found.node()).starts_with("${");
        // Other values may replace a list with one of the same length.
        let is_replaced = rendered[1..].iter().any(|step| step.key().is_none())
            && input.is_collection(found.node())
            && !self.marked.has_arrival(Place { file, span: input.span(found.node()) });
        if rendered.len() > 1 && !is_equal || is_replaced {
            return None;
        }
        match key {
            Some(key)
                if tree.key(key) == name
                    || found.key().is_some_and(|written| input.key(written) == tree.key(key)) =>
            {
                find_key(input, &source, tree.key(key))
            }
            Some(_) => Some(mark_entry(input, found)),
            None if input.is_collection(found.node()) || input.span(found.node()).is_empty() => {
                Some(mark_entry(input, found))
            }
            None => Some(input.span(found.node())),
        }
    }
}

/// Lists the steps to an offset. The first one leads to the root, as to an item of its file.
fn list_levels(tree: &Tree<'_>, offset: u32) -> Option<Vec<TreeStep>> {
    Some([vec![TreeStep::Item(0, tree.root()?)], tree.way_to(offset)].concat())
}

fn is_blank(tree: &Tree<'_>, node: NodeId) -> bool {
    matches!(tree.value(node), NodeValue::Null | NodeValue::String(""))
}

/// Returns a key that stands for a map or list. Its values are left out, because one may be secret.
fn mark_entry(input: &Tree<'_>, entry: TreeStep) -> Span {
    let first = input.written_pairs(entry.node()).first().map(|(key, _)| *key);
    // The `value` of a JSON patch says nothing about the entry.
    let key = entry.key().filter(|key| input.key(*key) != "value").or(first).or(entry.key());
    key.map_or(Span::at(input.span(entry.node()).range().start), |key| input.span(key))
}

/// Returns the key of the last level, unless the template has chosen the rendered `name`.
fn find_key(input: &Tree<'_>, source: &[TreeStep], name: &str) -> Option<Span> {
    let [.., parent, entry] = source else { return None };
    let key = entry.key()?;
    if input.key(key) == name {
        return Some(input.span(key));
    }
    // A JSON patch has the key at the end of its path.
    let is_in_path = string_field(input, parent.node(), "path")?.rsplit('/').next() == Some(name);
    is_in_path.then_some(input.span(input.get(parent.node(), "path")?.value))
}
