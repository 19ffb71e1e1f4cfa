//! Follows a `${NAME}` in a manifest or in values to the line that sets the variable.

use cpcap_base::source::Place;

use super::SourceMap;
use super::rendered_value::{QUOTES, RenderedValue, find_scalar_value};

impl SourceMap<'_> {
    /// Returns the only input that gives the variable at `usage` the value at `place`.
    pub(super) fn find_variable(&self, usage: Place, place: Place) -> Option<Place> {
        let read = |place: Place| self.sources.slice(place).trim_matches(QUOTES);
        let expression = read(usage).strip_prefix("${")?;
        let name = expression.split(['}', ':', '=']).next()?;
        let data = self.sources.list_renderings(place.file).flat_map(|(_, job)| &job.data);
        let find_value = |key| self.files.with_inner_tree(key, |tree| find_scalar_value(tree, key));
        let mut values = self.search(place, self.find_outer(place).file, |search, path| {
            // A finding can mark a part of the value, such as its unit.
            let whole = path.last()?;
            let key = RenderedValue { text: name, key: name, is_key: true, ..whole.clone() };
            let values = search.list_equal(&key, data).into_iter().filter_map(find_value);
            Some(Vec::from_iter(values.filter(|value| read(*value) == whole.text)))
        })?;
        values.dedup();
        let [only] = values[..] else { return None };
        Some(only)
    }
}
