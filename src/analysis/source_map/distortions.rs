//! Shows the patch or the template that distorts correct values.

use super::SourceMap;
use super::probed::find_surroundings;
use crate::analysis::embedded::string_field;
use crate::analysis::probes::is_list_field;
use crate::base::finding::Finding;
use crate::base::model::path::{FieldPath, PathStep};
use crate::base::source::{Place, Span};
use crate::base::yaml::{NodeId, NodeValue, Tree, TreeStep};

impl SourceMap<'_> {
    /// Moves a finding about a list to the `path` of the operation at its origin, if that lacks `/-`.
    pub(super) fn explain_missing_index(&self, finding: &mut Finding) {
        let place = finding.place;
        let found = self.files.with_inner_tree(place, |tree| {
            let operation = find_operation(tree, place)?;
            let path = string_field(tree, operation, "path")?;
            let mut keys = path.rsplit('/').filter(|part| part.parse::<usize>().is_err());
            let (list, owner) = keys.next().zip(keys.next())?;
            let lacks_index = string_field(tree, operation, "op") == Some("add")
                && path.ends_with(list)
                && list == finding.field.last_name()
                && !finding.field.is_element()
                && is_list_field(owner, list)
                && tree.value(tree.get(operation, "value")?.value) != NodeValue::Sequence;
            let span = tree.span(tree.get(operation, "path")?.value);
            lacks_index.then(|| (span, format!("to append an entry, write `{path}/-`; if the object has no such list yet, make `value` a list instead")))
        });
        if let Some((span, help)) = found {
            finding.place = Place { span, ..place };
            finding.help = Some(help);
            finding.fix = None;
        }
    }

    /// Whether `place` is in an operation of a JSON patch that addresses an entry by its index.
    pub(super) fn is_in_indexed_operation(&self, place: Place) -> bool {
        let has_index = self.files.with_inner_tree(place, |tree| {
            let path = string_field(tree, find_operation(tree, place)?, "path")?;
            Some(path.split('/').any(|part| part.parse::<usize>().is_ok()))
        });
        has_index == Some(true)
    }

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

    /// Moves a finding to the template if its key is below another one in the values, but beside that
    /// one at `rendered`.
    pub(super) fn explain_shallow_insertion(&self, finding: &mut Finding, rendered: Place) {
        let parent = self.files.with_inner_tree(finding.place, |tree| {
            let (keys, _) = find_surroundings(tree, finding.place.span.start)?;
            let [.., parent, key] = keys[..] else { return None };
            (tree.span(key).start == finding.place.span.start).then(|| tree.key(parent).to_owned())
        });
        let Some(parent) = parent else { return };
        let is_beside = self.files.with_tree(rendered, |tree| {
            let (_, map) = find_surroundings(tree, rendered.span.start)?;
            Some(tree.value(tree.get(map, &parent)?.value) == NodeValue::Null)
        });
        let template = if is_beside == Some(true) { self.find_template(rendered) } else { None };
        let Some(file) = template.filter(|file| *file != finding.place.file) else { return };
        let key = format!("{parent}:");
        let starts: Vec<_> = self.sources.get(file).text().match_indices(&key).collect();
        if let [(start, _)] = starts[..] {
            finding.place = Place { file, span: Span::new(start, start + parent.len()) };
            finding.help = Some(format!(
                "the values are right; in the template, increase the indentation of the entries below `{parent}`"
            ));
            finding.fix = None;
        }
    }
}

/// Returns the outermost list item around `place`.
pub(super) fn find_operation(tree: &Tree<'_>, place: Place) -> Option<NodeId> {
    match tree.way_to(place.span.start).into_iter().next()? {
        TreeStep::Item(_, operation) => Some(operation),
        TreeStep::Key(_) => None,
    }
}
