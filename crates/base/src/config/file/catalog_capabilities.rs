//! The `catalog-capabilities` setting: what a capability's values are called in a machine catalog.

use crate::config::file::read::ConfigParser;
use crate::hardware_words::{FEATURES, PROCESSOR};
use crate::machine_catalog::CapabilityMapping;
use crate::source::Span;
use crate::yaml::NodeId;

/// An entry of `catalog-capabilities`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfiguredMapping {
    pub mapping: CapabilityMapping,
    /// The key that names the capability.
    pub span: Span,
    /// The key of each of the mapping's values.
    pub value_spans: Vec<Span>,
}

impl ConfigParser<'_, '_> {
    pub(super) fn catalog_capabilities(
        &mut self,
        map: NodeId,
        field: &str,
    ) -> Vec<ConfiguredMapping> {
        let mut mappings = Vec::new();
        for capability in self.entries(map, field, &[]) {
            let field = format!("{field}.{}", capability.key);
            if capability.key == PROCESSOR.name {
                let message = "this entry is ignored, because the architecture needs no mapping";
                self.warn(capability.span, &field, message.to_owned());
                continue;
            }
            let mut written = Vec::new();
            for entry in self.entries(capability.node, &field, &[]) {
                written.extend(
                    self.scalar(entry.node, &field, "a value of the catalog")
                        .map(|value| (entry.key, entry.span, value.value)),
                );
            }
            let mapping = if written.is_empty() {
                None
            } else {
                FEATURES.iter().find_map(|feature| {
                    let values = written.iter().map(|(key, _, value)| {
                        Some(((*key).to_owned(), feature.normalize(value)?.to_owned()))
                    });
                    Some(CapabilityMapping {
                        capability: capability.key.to_owned(),
                        feature: feature.name.to_owned(),
                        values: values.collect::<Option<_>>()?,
                    })
                })
            };
            if mapping.is_none() {
                let pairs = FEATURES.map(|feature| feature.list_values().join(" and "));
                let help = format!("map them to one of these pairs: {}", pairs.join("; "));
                let message = format!(
                    "the values of `{}` describe no single feature of a catalog",
                    capability.key.escape_debug()
                );
                self.report(capability.span, &field, message, Some(&help));
            }
            mappings.extend(mapping.map(|mapping| ConfiguredMapping {
                mapping,
                span: capability.span,
                value_spans: written.iter().map(|(_, span, _)| *span).collect(),
            }));
        }
        mappings
    }
}
