//! Marks profile changes whose harm cannot be assessed, because the input has no Shoots.

use std::sync::Arc;

use crate::analysis::Snapshot;
use crate::analysis::impact::{find_potential_risk, merge_risks};
use crate::base::finding::{Finding, Origin, Severity};
use crate::ops::diff::diagnostics::{Diagnostic, DiagnosticKind};
use crate::ops::diff::{ChangedObject, ObjectDetails};

/// The code of the note.
pub(crate) const NO_SHOOTS: &str = "input/no-shoots";

/// If `revision` has no Shoots of a profile, adds the risks that any Shoot would have, and returns
/// a note about them.
pub(super) fn add_potential_risks(
    object: &ChangedObject<'_>,
    details: &mut ObjectDetails<'_>,
    revision: &Snapshot<'_>,
) -> Option<Diagnostic> {
    object.profiles?;
    let risks = merge_risks(details.changes.iter().filter_map(find_potential_risk));
    if risks.is_empty() || revision.has_shoots(object.item) {
        return None;
    }
    details.risks.extend(risks);
    let finding = Finding {
        subject: Arc::clone(object.item.subject()),
        help: Some("pass the Shoots with --with".to_owned()),
        ..Finding::without_rule(
            NO_SHOOTS,
            Severity::Warning,
            Origin::Input,
            object.item.name_at(),
            "the change may harm Shoots that are not in the input".to_owned(),
        )
    };
    Some(Diagnostic { finding, kind: DiagnosticKind::NoShoots })
}
