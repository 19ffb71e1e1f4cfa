//! Marks profile changes whose harm cannot be assessed, because the input has no Shoots.

use std::sync::Arc;

use crate::analysis::Snapshot;
use crate::analysis::impact::Change;
use crate::analysis::impact::harm::find_potential_risk;
use crate::base::finding::{Finding, Origin, Severity};
use crate::ops::diff::ChangedObject;

/// The code of the note.
pub(crate) const NO_SHOOTS: &str = "input/no-shoots";

/// Returns a note if the change would harm the Shoots of a profile, but `revision` has none.
pub(super) fn build_note(
    object: &ChangedObject<'_>,
    changes: &[Change<'_>],
    revision: &Snapshot<'_>,
) -> Option<Finding> {
    let is_unassessed = object.profiles.is_some()
        && changes
            .iter()
            .any(|change| find_potential_risk(change).is_some())
        && !revision.has_shoots(object.item);
    is_unassessed.then(|| Finding {
        subject: Arc::clone(object.item.subject()),
        help: Some("pass the Shoots with --with".to_owned()),
        ..Finding::without_rule(
            NO_SHOOTS,
            Severity::Warning,
            Origin::Input,
            object.item.name_at(),
            "the change may harm Shoots that are not in the input".to_owned(),
        )
    })
}
