//! Edits YAML and JSON manifests while preserving their formatting.
//!
//! `scalar` decides quoting, `layout` detects indentation, flow style and line endings, and
//! `fragment` renders new nodes. `insert`, `remove` and `restructure` use them to produce text
//! edits. Results are parsed again before they are used: [`ObjectEditor`] compares them with the expected
//! object, and [`verify`] checks that lint fixes leave everything else unchanged. `transfer`
//! moves an edit of rendered output to its source files.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

mod comments;
mod copies;
pub mod examples;
mod extension;
mod fields;
mod fill;
mod fragment;
mod imitation;
mod insert;
mod kept_comments;
mod layout;
mod object;
pub mod patch;
mod protection;
mod remove;
mod restored_comments;
mod restructure;
mod restyle;
mod scalar;
mod transfer;
mod unified_diff;
mod value_lists;
pub mod verify;

pub use comments::find_dropped_comments;
pub use copies::ItemCopy;
pub use extension::extend_object;
pub use fields::{find_owner, remove_among, remove_enclosing_item, remove_field};
pub use fill::fill;
pub use fragment::{Fragment, FragmentEntry, FragmentItem, block_list};
pub use imitation::{ImitatedItem, build_plain};
pub use insert::{insert_entry_after, prepend_entries, replace_field, set_value};
pub use kept_comments::ItemMerge;
pub use layout::SourceLayout;
pub use object::{ObjectEditor, finish_all};
pub use protection::Protection;
pub use remove::{remove_duplicate_item, remove_entry, remove_entry_at, remove_list_item};
pub use restored_comments::KeptComments;
pub use restructure::{
    map_to_definitions, names_to_objects, nest_entries, nest_scalar, rename_key,
    scalar_to_reference, unnest_entry,
};
pub use scalar::{content_span, is_simple_name, quote_like, replace_name, replace_scalar};
pub use transfer::{
    FileTexts, SourceEdit, Transfer, TransferObstacle, UnresolvedChange, ValueOrigin,
    apply_source_edits, changed_paths, first_difference, input_files, is_template, renamed_paths,
    replaced_paths,
};
pub use unified_diff::{diff_public_texts, unified_diff};
