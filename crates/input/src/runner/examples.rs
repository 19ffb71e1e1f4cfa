//! Reads pasted examples as CloudProfiles: fragments that start at `spec:`, and the names of GEP-33.

use cpcap_base::finding::Edit;
use cpcap_base::source::{FilePosition, LineOrigins, Source};
use cpcap_edit::examples::ExampleEdits;
use cpcap_edit::patch::Patch;
use cpcap_host::Io;

use super::LoadedInputs;
use crate::input_errors::lint_hint;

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
    let edits = ExampleEdits::find(source);
    let readings = match (edits.headers.is_empty(), edits.renames.is_empty()) {
        (true, true) => return None,
        (false, true) => FRAGMENT.to_owned(),
        (true, false) => DRAFT.to_owned(),
        (false, false) => format!("{FRAGMENT}, and {DRAFT}"),
    };
    Some((apply_edits(source, &edits.combine())?, readings))
}

fn apply_edits(source: &Source, edits: &[Edit]) -> Option<Source> {
    let text = Patch::new(edits)?.apply(source.text())?;
    let locate = |byte: u32| {
        let position = source.position(byte);
        FilePosition { line: position.line, column: position.column, byte }
    };
    let mut origins = LineOrigins::default();
    origins.start_run(0, FilePosition::START);
    let mut read = 0;
    let mut written = 0;
    for edit in edits {
        written += edit.span.range().start - read;
        origins.start_reformatted_run(written, locate(edit.span.start));
        written += edit.text.len();
        origins.start_run(written, locate(edit.span.end));
        read = edit.span.range().end;
    }
    Some(source.convert(text, origins))
}
