//! Recognizes the lint findings of the base, in whichever file their object now is.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::{Landscape, ParsedFile};
use cpcap_base::config::Preview;
use cpcap_base::finding::Finding;
use cpcap_base::grouping::group_by_key;
use cpcap_base::source::{FileId, Sources};
use cpcap_linter::base_findings::{ManifestState, find_in_base};

/// Tells for each of `findings` whether it is among those of the `base`. `changed` and `unchanged`
/// are the files of the new revision.
pub(super) fn mark_existing(
    findings: &[Finding],
    base: &[Finding],
    changed: &[&ParsedFile<'_>],
    unchanged: &HashSet<FileId>,
    sources: &Sources,
) -> Vec<bool> {
    let mut marks = vec![false; findings.len()];
    if base.is_empty() {
        return marks;
    }
    let path = |finding: &Finding| sources.get(finding.place.file).path();
    let landscape = Landscape::with_preview(changed.iter().copied(), Preview::default());
    let objects: HashSet<_> = landscape
        .items
        .iter()
        .map(|item| (item.source.path(), item.subject().kind_and_name()))
        .collect();
    // Landscapes share names, so only an object that has left its file can be in another one.
    let has_left = |finding: &Finding| {
        !unchanged.contains(&finding.place.file)
            && !objects.contains(&(path(finding), finding.subject.kind_and_name()))
    };
    let mut is_matched = vec![false; base.len()];
    for is_moved in [false, true] {
        let key = |finding: &Finding| {
            (finding.subject.kind_and_name(), (!is_moved).then(|| path(finding)))
        };
        let mut candidates: HashMap<_, Vec<usize>> = HashMap::new();
        for (index, finding) in base.iter().enumerate() {
            if !is_matched[index] && (!is_moved || has_left(finding)) {
                candidates.entry(key(finding)).or_default().push(index);
            }
        }
        let unmarked: Vec<_> = (0..findings.len())
            .filter(|index| !marks[*index])
            .map(|index| (key(&findings[index]), index))
            .collect();
        for (object, indexes) in group_by_key(unmarked) {
            let candidates = candidates.remove(&object).unwrap_or_default();
            let new: Vec<_> = indexes.iter().map(|index| &findings[*index]).collect();
            let old: Vec<_> = candidates.iter().map(|index| &base[*index]).collect();
            let positions = find_in_base(&new, &old, ManifestState::PossiblyEdited);
            for (index, position) in indexes.into_iter().zip(positions) {
                if let Some(position) = position {
                    marks[index] = true;
                    is_matched[candidates[position]] = true;
                }
            }
        }
    }
    marks
}
