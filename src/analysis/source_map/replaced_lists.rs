//! Explains that a field is missing because a merge patch replaces a whole list.

use super::SourceMap;
use crate::base::finding::Finding;
use crate::base::model::path::{FieldPath, PathStep};
use crate::base::source::Place;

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
}
