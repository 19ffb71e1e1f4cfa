//! Reads one file: which objects it has, and which of its keys or lines a change edits.

pub(super) mod ciphertext;
pub(super) mod config_entries;
pub(super) mod content;
pub(super) mod data_patches;
pub(super) mod data_tree;
pub(super) mod here_documents;
pub(super) mod hunks;
pub(super) mod inline_files;
pub(super) mod key_edits;
pub(super) mod limits;
pub(super) mod mentions;
pub(super) mod outline;
pub(super) mod scalars;
pub(super) mod syntax;
pub(super) mod value_lines;
