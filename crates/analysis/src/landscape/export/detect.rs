//! Tells an export from a manifest, for files that were not named as exports.

use std::io::Read as _;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::{DocumentContent, classify_document};
use cpcap_base::yaml;

use super::decode::{decode, is_gzip};
use super::split::{EMPTY_ARRAY, PartKind, split_stream};
use super::{ExportError, HEAD_BYTES};

/// How a file starts.
struct FirstObject {
    /// Whether the first profile or Shoot, if any, was read from an API server.
    is_stored: Option<bool>,
    /// Whether stored objects lead up to an item of a List.
    is_list: bool,
}

/// Whether `head` has a List of profiles or Shoots that were read from an API server.
pub fn is_export(head: &[u8]) -> bool {
    memchr::memmem::find(head, b"items").is_some() && inspect(head).is_list
}

/// Whether a file that starts with `head` can only be read as an export, because it is compressed.
pub fn is_compressed_export(head: &[u8]) -> bool {
    is_gzip(head) && inspect(&decode_head(head)).is_stored.is_some()
}

/// Returns as much of the text as can be decoded from the start of a file.
pub fn decode_head(head: &[u8]) -> Vec<u8> {
    let mut text = Vec::new();
    if let Ok(input) = decode(head) {
        // `head` may end anywhere. The bytes before an error are kept.
        drop(input.take(HEAD_BYTES).read_to_end(&mut text));
    }
    text
}

fn inspect(mut head: &[u8]) -> FirstObject {
    let mut first = FirstObject { is_stored: None, is_list: false };
    // The error only ends the search.
    drop(split_stream(&mut head, &mut |kind, part| {
        let text = String::from_utf8_lossy(&part.bytes);
        for document in yaml::read(&text) {
            let tree = &document.tree;
            let is_ours = match &classify_document(tree, &text)[..] {
                [DocumentContent::Object(object)] => object.prefix.is_root(),
                // An item of a typed list.
                [DocumentContent::Foreign(other)] => other.kind.is_none() && other.looks_like_ours,
                _ => false,
            };
            let root = if is_ours { tree.root() } else { None };
            let Some(root) = root else {
                if kind == PartKind::Item || text == EMPTY_ARRAY {
                    continue;
                }
                return Err(ExportError::Empty);
            };
            let metadata = Cursor::new(tree, &text, root).field("metadata");
            let is_stored =
                metadata.field("uid").is_set() || metadata.field("resourceVersion").is_set();
            first.is_stored.get_or_insert(is_stored);
            first.is_list = is_stored && kind == PartKind::Item;
            if first.is_list || !is_stored {
                return Err(ExportError::Empty);
            }
        }
        Ok(())
    }));
    first
}
