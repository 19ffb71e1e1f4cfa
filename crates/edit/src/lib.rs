//! Edits YAML and JSON manifests while preserving their formatting.
//!
//! `scalar` decides quoting, `layout` detects indentation, flow style and line endings, and
//! `fragment` renders new nodes. `insert`, `remove` and `restructure` use them to produce text
//! edits. Results are parsed again before they are used: [`ObjectEditor`] compares them with the expected
//! object, and [`verify`] checks that lint fixes leave everything else unchanged. `transfer`
//! moves an edit of rendered output to its source files.

mod comments;
mod copies;
pub(crate) mod examples;
mod fields;
mod fill;
mod fragment;
mod imitation;
mod insert;
mod kept_comments;
pub(crate) mod layout;
mod object;
pub(crate) mod patch;
mod protection;
mod remove;
mod restored_comments;
mod restructure;
mod restyle;
mod scalar;
mod transfer;
mod unified_diff;
mod value_lists;
pub(crate) mod verify;

pub(crate) use comments::find_dropped_comments;
pub(crate) use copies::ItemCopy;
pub(crate) use fields::{find_owner, remove_among, remove_enclosing_item, remove_field};
pub(crate) use fill::fill;
pub(crate) use fragment::{Fragment, FragmentEntry, FragmentItem, block_list};
pub(crate) use imitation::{ImitatedItem, build_plain};
pub(crate) use insert::{insert_entry_after, prepend_entries, replace_field, set_value};
pub(crate) use kept_comments::ItemMerge;
pub(crate) use layout::SourceLayout;
pub(crate) use object::{ObjectEditor, finish_all};
pub(crate) use protection::Protection;
pub(crate) use remove::{remove_duplicate_item, remove_entry, remove_entry_at, remove_list_item};
pub(crate) use restored_comments::KeptComments;
pub(crate) use restructure::{
    map_to_definitions, names_to_objects, nest_entries, nest_scalar, rename_key,
    scalar_to_reference, unnest_entry,
};
pub(crate) use scalar::{content_span, is_simple_name, quote_like, replace_name, replace_scalar};
pub(crate) use transfer::{
    FileTexts, SourceEdit, Transfer, TransferObstacle, UnresolvedChange, ValueOrigin,
    apply_source_edits, changed_paths, first_difference, input_files, is_template, renamed_paths,
    replaced_paths,
};
pub(crate) use unified_diff::unified_diff;
