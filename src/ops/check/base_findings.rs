//! Recognizes the lint findings of the base, in whichever file their object now is.

use std::collections::{HashMap, HashSet};

use crate::analysis::landscape::{Landscape, ParsedFile};
use crate::base::config::Preview;
use crate::base::finding::{Finding, Subject};
use crate::base::model::object::list_item_path;
use crate::base::model::path::FieldPath;
use crate::base::source::{FileId, Sources};

/// The ways to identify a finding within its object.
#[derive(Clone, Copy)]
enum Identity {
    /// Survives edits elsewhere in the object.
    Anchor,
    /// Survives a different notation, such as a renderer's.
    Message,
}

impl Identity {
    fn describe(self, finding: &Finding) -> (&'static str, String, String) {
        let detail = match self {
            Self::Anchor => finding.anchor.clone(),
            Self::Message => {
                let field = finding.field.below(&list_item_path(&finding.field));
                let field = FieldPath::of(field.unwrap_or_default());
                format!("{field}: {}", finding.message)
            }
        };
        (finding.rule, name_object(&finding.subject), detail)
    }
}

fn name_object(subject: &Subject) -> String {
    format!("{} {}", subject.kind(), subject.qualified())
}

/// Tells for each of `findings` whether it is among those of the `base`. `changed` and `unchanged`
/// are the files of the new revision.
pub(super) fn mark_existing(
    findings: &[Finding],
    base: &[Finding],
    changed: &[ParsedFile<'_>],
    unchanged: &HashSet<FileId>,
    sources: &Sources,
) -> Vec<bool> {
    let mut marks = vec![false; findings.len()];
    if base.is_empty() {
        return marks;
    }
    let path = |finding: &Finding| sources.get(finding.place.file).path();
    let landscape = Landscape::with_preview(changed, Preview::default());
    let objects = landscape.items.iter();
    let objects: HashSet<_> =
        objects.map(|item| (item.source.path(), name_object(item.subject()))).collect();
    // Landscapes share names, so only an object that has left its file can be in another one.
    let has_left = |finding: &Finding| {
        !unchanged.contains(&finding.place.file)
            && !objects.contains(&(path(finding), name_object(&finding.subject)))
    };
    let mut is_matched = vec![false; base.len()];
    for is_moved in [false, true] {
        for identity in [Identity::Anchor, Identity::Message] {
            let key = |finding| (identity.describe(finding), (!is_moved).then(|| path(finding)));
            let mut candidates: HashMap<_, Vec<usize>> = HashMap::new();
            for (index, finding) in base.iter().enumerate() {
                if !is_matched[index] && (!is_moved || has_left(finding)) {
                    candidates.entry(key(finding)).or_default().push(index);
                }
            }
            for (finding, mark) in findings.iter().zip(&mut marks) {
                if !*mark && let Some(index) = candidates.get_mut(&key(finding)).and_then(Vec::pop)
                {
                    (*mark, is_matched[index]) = (true, true);
                }
            }
        }
    }
    marks
}
