//! Architecture helpers shared by several rules.

use cpcap_base::hardware_words::PROCESSOR;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary};

use crate::rules::messages;

/// Whether Gardener knows the architecture.
pub(super) fn is_known(architecture: &str) -> bool {
    ARCHITECTURES.contains(&architecture)
}

/// The architecture that was most likely meant.
pub(in crate::rules) fn suggest_architecture(text: &str) -> Option<&'static str> {
    PROCESSOR
        .suggest_value(text)
        .filter(|value| *value != text)
        .or_else(|| messages::unique_closest_match(text, ARCHITECTURES))
}

/// The values allowed in an image version's legacy `architectures` field.
pub(super) fn list_allowed<'a>(vocabulary: &'a Vocabulary<'_>) -> impl Iterator<Item = &'a str> {
    let known = vocabulary.is_empty().then_some(ARCHITECTURES).into_iter().flatten();
    known.chain(vocabulary.architectures().iter().map(|value| value.value))
}

/// Whether the value is allowed in an image version's legacy `architectures` field.
pub(super) fn is_allowed(vocabulary: &Vocabulary<'_>, architecture: &str) -> bool {
    if vocabulary.is_empty() {
        return is_known(architecture);
    }
    vocabulary.get(ARCHITECTURE).is_some_and(|definition| definition.has(architecture))
}
