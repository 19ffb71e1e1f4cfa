//! Recognizes the files that SOPS manages.

use super::YamlDocument;

/// Whether a text has the block that SOPS adds to each document that it encrypts.
pub fn has_sops_metadata(text: &str) -> bool {
    memchr::memmem::find(text.as_bytes(), b"sops").is_some()
        && super::read(text).iter().any(has_metadata)
}

fn has_metadata(document: &YamlDocument<'_>) -> bool {
    let tree = &document.tree;
    let metadata = tree.root().and_then(|root| tree.get(root, "sops"));
    metadata.is_some_and(|entry| tree.get(entry.value, "mac").is_some())
}
