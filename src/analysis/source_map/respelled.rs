//! Finds the origin of a number or boolean that a renderer prints in its own way. Those get no marker.

use super::SourceMap;
use super::quoting::QUOTES;
use crate::analysis::probes::texts::ParsedData;
use crate::base::model::path::FieldPath;
use crate::base::source::Place;
use crate::base::source::rendering::InputMistakeKind;
use crate::base::yaml::{self, NodeKind, Style};

impl SourceMap<'_> {
    pub(super) fn find_respelled_origin(&self, place: Place) -> Option<Place> {
        let mut origins = self.list_changed_scalars(place);
        if origins.is_empty() {
            origins = self.list_equal_scalars(place);
        }
        origins.dedup();
        origins.pop().filter(|_| origins.is_empty())
    }

    /// Lists the scalars for which a render has shown that they become the text at `place`.
    fn list_changed_scalars(&self, place: Place) -> Vec<Place> {
        let text = self.sources.get(place.file).slice(place.span).trim_matches(QUOTES);
        let positions: Vec<usize> =
            self.sources.list_renderings(place.file).map(|(position, _)| position).collect();
        let mistakes = self.sources.probes.iter().flat_map(|probes| probes.list_confirmed());
        let changed = mistakes.filter(|mistake| {
            positions.contains(&mistake.rendering)
                && matches!(&mistake.kind, InputMistakeKind::ChangedScalar { rendered, .. } if rendered == text)
        });
        changed.map(|mistake| mistake.place).collect()
    }

    /// Lists the scalars with the same key and value, if one of them has another spelling.
    fn list_equal_scalars(&self, place: Place) -> Vec<Place> {
        let text = self.sources.get(place.file).slice(place.span);
        let path = self.files.with_tree(place, |tree| Some(FieldPath::at(tree, place.span.start)));
        let is_typed = text.parse::<f64>().is_ok() || text.parse::<bool>().is_ok();
        let (Some(path), true) = (path, is_typed) else { return Vec::new() };
        let mut found = Vec::new();
        for (_, rendering) in self.sources.list_renderings(place.file) {
            for data in &rendering.data {
                let parsed = ParsedData::new(self.sources.get(data.file));
                for input in parsed.list_texts(data, rendering.is_helm) {
                    let tree = &input.document.tree;
                    for entry in tree.ids().filter_map(|map| tree.get(map, path.last_name())) {
                        if let NodeKind::Scalar { text: written, style: Style::Plain } =
                            tree.node(entry.value).kind
                            && have_same_value(written, text)
                        {
                            found.push(Place { file: data.file, span: tree.span(entry.value) });
                        }
                    }
                }
            }
        }
        let is_respelled =
            |origin: &Place| self.sources.get(origin.file).slice(origin.span) != text;
        if found.iter().any(is_respelled) { found } else { Vec::new() }
    }
}

pub(super) fn have_same_value(one: &str, other: &str) -> bool {
    let [one, other] =
        [one, other].map(|text| yaml::read(text).first().and_then(yaml::YamlDocument::to_json));
    one.zip(other).is_some_and(|(one, other)| {
        one == other || one.is_number() && one.as_f64() == other.as_f64()
    })
}
