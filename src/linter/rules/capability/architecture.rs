//! Architecture helpers shared by several rules.

use crate::gardener::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary};
use crate::linter::rules::messages;

/// Common aliases of the supported architectures.
const ALIASES: [(&str, &str); 8] = [
    ("x86_64", "amd64"),
    ("x86-64", "amd64"),
    ("x86", "amd64"),
    ("x64", "amd64"),
    ("intel", "amd64"),
    ("aarch64", "arm64"),
    ("armv8", "arm64"),
    ("arm", "arm64"),
];

/// Whether Gardener knows the architecture.
pub(super) fn is_known(architecture: &str) -> bool {
    ARCHITECTURES.contains(&architecture)
}

/// The architecture that was most likely meant.
pub(in crate::linter::rules) fn suggest_architecture(text: &str) -> Option<&'static str> {
    let lower = text.to_lowercase();
    let alias = ALIASES.iter().find(|(alias, _)| *alias == lower).map(|(_, name)| *name);
    alias.or_else(|| messages::closest_match(text, ARCHITECTURES))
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
