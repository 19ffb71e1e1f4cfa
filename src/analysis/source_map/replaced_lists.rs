//! Explains that something is missing because values or a merge patch replace a whole list.

use super::SourceMap;
use super::rendered_value::QUOTES;
use crate::analysis::messages::quoted;
use crate::analysis::probes::texts::{DataText, ParsedData, parse_data};
use crate::base::finding::Finding;
use crate::base::model::path::{FieldPath, PathStep};
use crate::base::source::rendering::Rendering;
use crate::base::source::{FileChange, FileId, Place};
use crate::base::yaml::{NodeId, Tree};

impl SourceMap<'_> {
    /// Returns the help for a missing field that the base has, in a list that a merge patch repeats.
    pub(super) fn explain_replaced_list(&self, finding: &Finding, origin: Place) -> Option<String> {
        let steps = finding.field.steps();
        let index = steps.iter().position(|step| matches!(step, PathStep::Index(_)))?;
        let list = FieldPath::of(&steps[..index]);
        let field = FieldPath::of(&steps[index + 1..]);
        let has = |place: Place, path: &FieldPath| {
            self.files.with_tree(place, |tree| path.find_node(tree, tree.root()?)).is_some()
        };
        if has(finding.place, &finding.field) || !has(origin, &list) {
            return None;
        }
        let base = self.find_base(finding).filter(|base| base.file != origin.file)?;
        self.files.with_tree(base, |tree| {
            let entries = tree.items(list.find_node(tree, tree.root()?)?);
            entries.iter().find_map(|entry| field.find_node(tree, *entry))
        })?;
        Some(format!(
            "Kustomize replaces the list `{}`, and does not merge its entries; repeat the fields of {}, or use a JSON patch",
            list.last_name(),
            self.sources.get(base.file).name()
        ))
    }

    /// Returns the help for a finding about a value that only a list has which other Helm values replace.
    pub(super) fn explain_replaced_entry(&self, finding: &Finding) -> Option<String> {
        // The finding about a removal has the entry as a location in the base.
        let removed =
            finding.related.first().map(|label| label.place).filter(|place| {
                self.sources.change_of(place.file).is_some_and(FileChange::is_in_base)
            });
        let removed = removed.map(|place| self.sources.slice(self.find_value(place)));
        let value = removed.map(|text| text.trim_matches(QUOTES)).or(finding.value.as_deref());
        let value = value.filter(|value| !value.is_empty())?;
        let mut places = finding.related.iter().map(|label| label.place).chain([finding.place]);
        let reason = places.find_map(|place| self.explain_lost_value(place.file, value))?;
        let reason = format!("{reason}; to keep {}, repeat its entry there", quoted(value));
        Some(
            finding.help.iter().fold(reason, |reason, help| format!("{reason}. Otherwise: {help}")),
        )
    }

    /// Says which values replace a list that has `value`, if a rendered `manifest` lacks it for that reason.
    pub(crate) fn explain_lost_value(&self, manifest: FileId, value: &str) -> Option<String> {
        let mut renderings = self.sources.list_renderings(manifest);
        renderings.find_map(|(_, rendering)| self.describe_replacement(rendering, value))
    }

    fn describe_replacement(&self, rendering: &Rendering, value: &str) -> Option<String> {
        let sources = self.sources;
        let mut output = rendering.output.iter().map(|file| sources.get(*file).text());
        if rendering.data.len() < 2 || !rendering.is_helm || output.any(|text| text.contains(value))
        {
            return None;
        }
        let files = parse_data(&rendering.data, true, sources);
        let texts = files.iter().flat_map(ParsedData::list_texts);
        let texts: Vec<_> = texts.filter(|text| text.is_values).collect();
        for lost in &texts {
            for path in list_holders(&lost.document.tree, lost.root, value) {
                let mut others =
                    texts.iter().rev().filter(|other| other.data.defaults_of.is_none());
                if let Some(place) =
                    others.find_map(|other| find_list_without(other, lost, &path, value))
                {
                    return Some(format!(
                        "Helm replaces the list of {} with that at {}, and does not merge them",
                        sources.get(lost.data.file).name(),
                        sources.place_of(place)
                    ));
                }
            }
        }
        None
    }
}

/// Returns the key of the list at `path` in `text`, if that lacks `value`. The path is one of the `lost` text.
fn find_list_without(
    text: &DataText<'_>,
    lost: &DataText<'_>,
    path: &[&str],
    value: &str,
) -> Option<Place> {
    let tree = &text.document.tree;
    let subchart = lost.data.defaults_of.as_deref().filter(|name| !name.is_empty());
    let keys = [subchart.as_slice(), path].concat();
    let (key, parents) = keys.split_last()?;
    let list = tree.get(tree.follow(text.root, parents)?, key)?;
    let is_replacement = tree.is_collection(list.value) && !has_value(tree, list.value, value);
    is_replacement.then_some(Place { file: text.data.file, span: tree.span(list.key) })
}

/// Lists the keys that lead to each outermost list with `value`.
fn list_holders<'t>(tree: &'t Tree<'_>, map: NodeId, value: &str) -> Vec<Vec<&'t str>> {
    let mut paths = Vec::new();
    for entry in tree.entries(map) {
        let mut inner = list_holders(tree, entry.value, value);
        if tree.items(entry.value).iter().any(|item| has_value(tree, *item, value)) {
            inner.push(Vec::new());
        }
        paths.extend(inner.into_iter().map(|path| [vec![tree.key(entry.key)], path].concat()));
    }
    paths
}

fn has_value(tree: &Tree<'_>, node: NodeId, value: &str) -> bool {
    let mut children =
        tree.entries(node).map(|entry| entry.value).chain(tree.items(node).iter().copied());
    if tree.is_collection(node) {
        children.any(|child| has_value(tree, child, value))
    } else {
        tree.key(node) == value
    }
}
