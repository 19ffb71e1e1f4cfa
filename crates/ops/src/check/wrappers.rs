//! Finds the edits to the objects that contain Gardener manifests. Their controllers decide what
//! becomes of a manifest, and cpcap models none of their other fields.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::embedded::wrappers::{Wrapper, list_wrappers};
use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::messages::{join_truncated, quoted};
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::source::{FileId, Place, Sources};

use super::CheckRequest;

const CODE: &str = "check/wrapper-changed";
const MAX_LISTED: usize = 3;

/// Returns a finding for each edited wrapper, with the path of its first changed field.
pub(super) fn find_wrapper_edits(request: CheckRequest<'_>) -> Vec<(String, Finding)> {
    let old = list_changed_wrappers(request.old, request.new, request.sources);
    if old.is_empty() {
        return Vec::new();
    }
    // A wrapper is identified by its contents, because its own name can change too.
    let mut by_manifest: HashMap<&str, Vec<&Wrapper>> = HashMap::new();
    for (_, wrapper) in &old {
        for manifest in &wrapper.manifests {
            by_manifest.entry(manifest).or_default().push(wrapper);
        }
    }
    let new = list_changed_wrappers(request.new, request.old, request.sources);
    let report = |(file, wrapper): &(FileId, Wrapper)| {
        let known = wrapper.manifests.iter().filter_map(|label| by_manifest.get(label.as_str()));
        let differences = known.flatten().map(|previous| wrapper.list_differences(previous));
        let paths = differences.min_by_key(Vec::len)?;
        let first = *paths.first()?;
        let field = wrapper.fields.get(first).map(|(_, span)| *span);
        let span = wrapper.span.map(|object| field.unwrap_or(object)).unwrap_or_default();
        let message = format!(
            "{} changes {}, whose effect on the Gardener objects is not analyzed",
            wrapper.label,
            join_truncated(paths.iter().map(|path| quoted(path)), MAX_LISTED, MAX_LISTED)
        );
        let place = Place { file: *file, span };
        let help = Some("review what its controller does with the new value".to_owned());
        let finding =
            Finding::without_rule(CODE, Severity::Warning, Origin::Change, place, message);
        Some((first.to_owned(), Finding { help, ..finding }))
    };
    new.iter().filter_map(report).collect()
}

/// Lists the wrappers in the `files` that the `other` revision does not share.
fn list_changed_wrappers(
    files: &[InputFile],
    other: &[InputFile],
    sources: &Sources,
) -> Vec<(FileId, Wrapper)> {
    let shared: HashSet<FileId> = other.iter().map(|input| input.file).collect();
    let changed = files.iter().map(|input| input.file).filter(|file| !shared.contains(file));
    let list = |file| {
        let wrappers = list_wrappers(sources.get(file).text());
        wrappers.into_iter().map(move |wrapper| (file, wrapper))
    };
    changed.flat_map(list).collect()
}
