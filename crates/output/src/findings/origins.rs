//! CI services can attach a finding only to a file of the repository.

use std::borrow::Cow;

use cpcap_analysis::source_map::SourceMap;
use cpcap_base::finding::Finding;
use cpcap_base::source::{FileChange, FileId, Place, Sources, Span};

/// Moves the locations that are still in rendered text to a file of its source. The order of
/// the findings stays, so that fingerprints can be computed from the original ones.
pub(super) fn locate_in_repository<'f>(
    findings: &'f [Finding],
    sources: &Sources,
) -> Cow<'f, [Finding]> {
    let is_rendered = |place: Place| sources.get(place.file).rendered_from().is_some();
    let map = SourceMap::for_annotations(sources);
    let mut located = Cow::Borrowed(findings);
    for (index, finding) in findings.iter().enumerate() {
        if is_rendered(finding.place)
            || finding.related.iter().any(|label| is_rendered(label.place))
        {
            let moved = &mut located.to_mut()[index];
            map.relocate(moved);
            // A template or a base serves several objects, so the new location does not name one.
            if let Some(kind) = &finding.subject.kind
                && moved.place != finding.place
            {
                moved.message += &format!(" (in {kind} {})", finding.subject.qualified());
            }
        }
    }
    located
}

/// Names a file that the change deletes without its revision, as the pull request does.
pub(super) fn name_file(file: FileId, sources: &Sources) -> &str {
    let name = sources.get(file).name();
    match (sources.change_of(file), name.split_once(':')) {
        (Some(FileChange::Removed), Some((_, path))) => path,
        _ => name,
    }
}

/// Moves the findings in deleted files, the base, directories and the cluster to a file that `exists`,
/// because code scanning cannot show them there. A changed file is preferred.
pub fn move_to_existing_files(
    findings: &mut [Finding],
    sources: &Sources,
    exists: &dyn Fn(&str) -> bool,
) {
    let is_file = |file: FileId| exists(sources.get(file).name());
    let files = || sources.iter().map(|(file, _)| file);
    let changed = files().filter(|file| sources.change_of(*file).is_some());
    let fallback = changed.chain(files()).find(|file| is_file(*file));
    let located = locate_in_repository(findings, sources).into_owned();
    for (finding, mut located) in findings.iter_mut().zip(located) {
        let count = located.related.len();
        located.related.retain(|label| is_file(label.place.file));
        let file = located.place.file;
        let successor = match sources.change_of(file) {
            Some(FileChange::Before { new }) => Some(new).filter(|new| is_file(*new)),
            _ => None,
        };
        if let Some(other) = successor.or(fallback)
            && !is_file(file)
        {
            // A note about the whole run has only a placeholder for its file.
            if !sources.get(file).text().is_empty() {
                located.message += &format!(" (at {})", sources.place_of(located.place));
            }
            *finding =
                Finding { place: Place { file: other, span: Span::at(0) }, fix: None, ..located };
        } else if located.related.len() < count {
            finding.related = located.related;
        }
    }
}
