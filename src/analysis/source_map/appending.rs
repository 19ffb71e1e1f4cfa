//! A JSON patch that adds an entry at the path of its list replaces the whole list.

use super::SourceMap;
use crate::analysis::embedded::string_field;
use crate::analysis::probes::is_list_field;
use crate::base::finding::Finding;
use crate::base::source::Place;
use crate::base::yaml::{NodeValue, TreeStep};

impl SourceMap<'_> {
    /// Moves a finding about a list to the `path` of the operation at its origin, if that lacks `/-`.
    pub(super) fn explain_missing_index(&self, finding: &mut Finding) {
        let place = finding.place;
        let found = self.files.with_tree(place, |tree| {
            let TreeStep::Item(_, operation) = tree.way_to(place.span.start).into_iter().next()?
            else {
                return None;
            };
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
            lacks_index.then(|| (span, format!("to append an entry, write `{path}/-`")))
        });
        if let Some((span, help)) = found {
            finding.place = Place { span, ..place };
            finding.help = Some(help);
            finding.fix = None;
        }
    }
}
