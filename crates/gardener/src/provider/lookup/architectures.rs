//! The architecture that a provider image is used or named for. An image boots on only one.

use cpcap_base::hardware_words::{PROCESSOR, split_words};
use cpcap_base::model::cursor::Spanned;

use crate::capability::Vocabulary;
use crate::provider::config::{ProviderFieldNames, ProviderVersion};
use crate::provider::lookup::references::list_references;

/// An image reference that `providerConfig` maps to a single architecture.
#[derive(Clone, Copy, Debug)]
pub struct ArchitectureUse<'t> {
    pub field: &'static str,
    pub artifact: Spanned<&'t str>,
    pub architecture: &'t str,
}

/// Lists a version's image references that have a single architecture.
pub fn list_uses<'t>(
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
pub fn find_named_architecture(reference: &str) -> Option<&'static str> {
    let mut architectures = split_words(reference).filter_map(|word| PROCESSOR.read_keyword(word));
    let first = architectures.next()?;
    architectures.all(|other| other == first).then_some(first)
}
