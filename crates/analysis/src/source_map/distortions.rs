//! Shows the patch or the template that distorts correct values.

use cpcap_base::finding::Finding;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::source::Place;
use cpcap_base::yaml::NodeValue;

use super::SourceMap;
use super::operations::{find_operation, is_index};
use super::trials::Effort;
use crate::embedded::string_field;
use crate::probes::is_list_field;

impl SourceMap<'_> {
    /// Moves a finding about a list to the `path` of the operation at its origin, if that lacks `/-`.
    pub(super) fn explain_missing_index(&self, finding: &mut Finding) {
        let place = finding.place;
        let found = self.files.with_inner_tree(place, |tree| {
            let operation = find_operation(tree, place)?;
            let path = string_field(tree, operation, "path")?;
            let mut keys = path.rsplit('/').filter(|part| !is_index(part));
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

    /// Moves a finding to the template if its key is below another one in the values, but beside that
    /// one at `rendered`.
    pub(super) fn explain_shallow_insertion(&self, finding: &mut Finding, rendered: Place) {
        let parent = self.files.with_inner_tree(finding.place, |tree| {
            let [.., parent, key] = tree.locate(finding.place.span.start)?.keys[..] else {
                return None;
            };
            (tree.span(key).start == finding.place.span.start).then(|| tree.key(parent).to_owned())
        });
        let Some(parent) = parent else { return };
        let empty = self.files.with_tree(rendered, |tree| {
            let entry =
                tree.get(*tree.locate(rendered.span.start)?.collections.first()?, &parent)?;
            (tree.value(entry.value) == NodeValue::Null).then(|| tree.span(entry.key))
        });
        let effort = Effort::for_finding(finding);
        let key = empty.and_then(|span| self.find_template_key(Place { span, ..rendered }, effort));
        if let Some(key) = key.filter(|key| key.file != finding.place.file) {
            finding.place = key;
            finding.help = Some(format!(
                "the values are right; in the template, increase the indentation of the entries below `{parent}`"
            ));
            finding.fix = None;
        }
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
}
