//! CI services can attach a finding only to a file of the repository.

use std::borrow::Cow;

use crate::analysis::source_map::SourceMap;
use crate::base::finding::Finding;
use crate::base::source::{FileChange, FileId, Place, Sources};

/// Moves the locations in rendered text to the lines that most likely produce them. The order of
/// the findings stays, so that fingerprints can be computed from the original ones.
pub(super) fn locate_in_repository<'f>(
    findings: &'f [Finding],
    sources: &Sources,
) -> Cow<'f, [Finding]> {
    let is_rendered = |place: Place| sources.get(place.file).rendered_from().is_some();
    let map = SourceMap::likely(sources);
    let mut located = Cow::Borrowed(findings);
    for (index, finding) in findings.iter().enumerate() {
        if is_rendered(finding.place)
            || finding.related.iter().any(|label| is_rendered(label.place))
        {
            let moved = &mut located.to_mut()[index];
            map.relocate(moved);
            // A template or a base serves several objects, so the new location does not name one.
            if let Some(kind) =
                finding.subject.kind.as_ref().filter(|_| moved.place != finding.place)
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
