//! Reads pasted examples as CloudProfiles: fragments that start at `spec:`, and the names of GEP-33.

use super::LoadedInputs;
use crate::base::finding::Edit;
use crate::base::model::cursor::Cursor;
use crate::base::model::object::ObjectKind;
use crate::base::sort::StableSort as _;
use crate::base::source::{FilePosition, LineOrigins, Source};
use crate::base::yaml;
use crate::edit::examples::{
    complete_fragment, may_be_fragment, may_have_draft_fields, rename_draft_fields,
};
use crate::edit::patch::Patch;
use crate::host::Io;
use crate::input::input_errors::lint_hint;

const FRAGMENT: &str = "a fragment as a CloudProfile";
const DRAFT: &str = "the draft names of GEP-33 as `machineCapabilities` and `capabilityFlavors`";

/// Converts the examples in the input, with one note for each.
pub(super) fn convert_examples(loaded: &mut LoadedInputs<'_>, io: &mut Io<'_>) {
    for input in loaded.all().into_iter().filter(|input| input.fault.is_none()) {
        let source = loaded.sources.get(input.file);
        if let Some((converted, readings)) = convert(source) {
            let name = source.name();
            io.complain(&format!(
                "note: {name}: reading {readings}. Gardener rejects it as written; {}",
                lint_hint(name)
            ));
            loaded.sources.reuse(input.file, converted);
        }
    }
}

/// Returns the converted file, and what was read differently.
fn convert(source: &Source) -> Option<(Source, String)> {
    let text = source.text();
    // In a directory, a fragment is more likely a patch or a values file.
    let reads_fragments =
        !source.was_searched() && source.is_patch_of().is_none() && may_be_fragment(text);
    if !reads_fragments && !may_have_draft_fields(text) {
        return None;
    }
    let mut headers = Vec::new();
    let mut renames = Vec::new();
    for document in yaml::read(text).iter().filter(|document| document.readable()) {
        let tree = &document.tree;
        let Some(root) = tree.root() else { continue };
        let object = Cursor::new(tree, text, root);
        let header = complete_fragment(tree, text).filter(|_| reads_fragments);
        let kind = ObjectKind::from_name(*object.field("kind").string());
        if header.is_some() || kind.is_some_and(|kind| kind != ObjectKind::Shoot) {
            renames.extend(rename_draft_fields(object.field("spec"), text));
        }
        headers.extend(header);
    }
    let readings = match (headers.is_empty(), renames.is_empty()) {
        (true, true) => return None,
        (false, true) => FRAGMENT.to_owned(),
        (true, false) => DRAFT.to_owned(),
        (false, false) => format!("{FRAGMENT}, and {DRAFT}"),
    };
    Some((apply_edits(source, [headers, renames].concat())?, readings))
}

fn apply_edits(source: &Source, mut edits: Vec<Edit>) -> Option<Source> {
    // Entries that share an anchor have the same edit.
    edits.stable_sort_by_key(|edit| edit.span);
    edits.dedup();
    let text = Patch::new(&edits)?.apply(source.text())?;
    let locate = |byte: u32| {
        let position = source.position(byte);
        FilePosition { line: position.line, column: position.column, byte }
    };
    let mut origins = LineOrigins::default();
    origins.start_run(0, FilePosition::START);
    let mut read = 0;
    let mut written = 0;
    for edit in &edits {
        written += edit.span.range().start - read;
        origins.start_reformatted_run(written, locate(edit.span.start));
        written += edit.text.len();
        origins.start_run(written, locate(edit.span.end));
        read = edit.span.range().end;
    }
    Some(source.convert(text, origins))
}
