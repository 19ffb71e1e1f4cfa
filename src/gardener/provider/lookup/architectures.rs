//! The architecture that a provider image is used or named for. An image boots on only one.

use crate::base::model::cursor::Spanned;
use crate::gardener::capability::{Vocabulary, traits};
use crate::gardener::provider::config::{ProviderFieldNames, ProviderVersion};
use crate::gardener::provider::lookup::references::list_references;

/// Each word in the name of an image, with the architecture that it implies.
pub(crate) const ARCHITECTURE_KEYWORDS: &[(&str, &str)] = &[
    ("amd64", "amd64"),
    ("x86", "amd64"),
    ("x64", "amd64"),
    ("arm64", "arm64"),
    ("aarch64", "arm64"),
];

/// An image reference that `providerConfig` maps to a single architecture.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ArchitectureUse<'t> {
    pub field: &'static str,
    pub artifact: Spanned<&'t str>,
    pub architecture: &'t str,
}

/// Lists a version's image references that have a single architecture.
pub(crate) fn list_uses<'t>(
    fields: &ProviderFieldNames,
    vocabulary: &Vocabulary<'t>,
    version: &ProviderVersion<'t>,
) -> Vec<ArchitectureUse<'t>> {
    list_references(fields, vocabulary, version)
        .into_iter()
        .filter(|usage| fields.of_one_architecture.contains(&usage.field))
        .filter_map(|usage| {
            Some(ArchitectureUse {
                field: usage.field,
                artifact: usage.artifact,
                architecture: usage.architecture?,
            })
        })
        .collect()
}

/// Returns the architecture in a reference such as `gardenlinux-arm64-1877`, if it names only one.
pub(crate) fn find_named_architecture(reference: &str) -> Option<&'static str> {
    let mut architectures = traits::words(reference).filter_map(|word| {
        ARCHITECTURE_KEYWORDS.iter().find(|(keyword, _)| *keyword == word).map(|(_, value)| *value)
    });
    let first = architectures.next()?;
    architectures.all(|other| other == first).then_some(first)
}
