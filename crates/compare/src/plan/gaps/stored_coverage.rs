//! Reports where the stored objects do not describe what a change is applied to.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::messages::{describe_object, join_truncated, quoted};
use cpcap_analysis::namesakes::{StoredNamesakes, advise_key, describe_candidates, lacks_name};
use cpcap_apply::OutdatedExports;
use cpcap_base::coverage::{CoverageGap, EXPORT_DIFFERS, SHOOT_NOT_STORED, UNDEPLOYED_EDIT};
use cpcap_base::finding::{Finding, Label, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::source::Sources;

use crate::plan::pairs::deletions::decide_deletion;
use crate::plan::pairs::objects::ObjectPair;
use crate::plan::results::diagnostics::{Diagnostic, Diagnostics};
use crate::plan::{ChangeState, DeletionOutcome};

/// The code of the note about an export that is older than the base.
const OUTDATED_EXPORT: &str = "input/outdated-export";
const MAX_LISTED: usize = 3;

pub(crate) fn report_gap(
    code: &'static str,
    item: &DecodedObject<'_>,
    message: impl Into<Message>,
    help: &str,
) -> Finding {
    let place = item.name_at();
    Finding {
        subject: Arc::clone(item.subject()),
        help: Some(help.to_owned()),
        ..Finding::without_rule(code, Severity::Warning, Origin::Input, place, message)
    }
}

/// Finds the changed Shoots that should be among the stored objects, but are not. `exports` are the
/// stored objects that have a manifest, and `context` has the others.
pub(crate) fn find_missing_shoots(
    pairs: &[ObjectPair<'_>],
    exports: &[DecodedObject<'_>],
    context: &Landscape<'_>,
    sources: &Sources,
) -> Diagnostics {
    let mut gaps = Diagnostics::default();
    if sources.deployment().stored_files.is_empty() {
        return gaps;
    }
    let stored: HashSet<_> = exports.iter().map(DecodedObject::key).collect();
    let namesakes = StoredNamesakes::new(context.items.iter(), sources);
    for pair in pairs.iter().filter(|pair| pair.is_selected_change()) {
        let Some(shoot) = pair.new.or(pair.old).filter(|item| item.is_shoot()) else {
            continue;
        };
        if stored.contains(&shoot.key()) || shoot.is_stored_state(sources) {
            continue;
        }
        let candidates = namesakes.find_candidates(shoot);
        let unmatched = || {
            Diagnostic::gap(
                CoverageGap::ShootNotStored,
                report_unmatched(shoot, &candidates, sources),
            )
        };
        let rejects_deletion = |export: &&DecodedObject<'_>| {
            matches!(decide_deletion(shoot, Some(export)), DeletionOutcome::Rejected(_))
        };
        match pair.state {
            ChangeState::Changed if candidates.is_empty() => {
                gaps.notes.push(Diagnostic::gap(
                    CoverageGap::ShootNotStored,
                    report_absent(shoot, namesakes.of(shoot), sources),
                ));
            }
            ChangeState::Changed => gaps.unknown.push(unmatched()),
            _ if shoot.is_create_only(sources) => {}
            ChangeState::Added if !candidates.is_empty() => gaps.notes.push(unmatched()),
            ChangeState::Removed if candidates.iter().any(rejects_deletion) => {
                gaps.unknown.push(unmatched());
            }
            _ => {}
        }
    }
    gaps
}

fn label_namesakes(shoots: &[&DecodedObject<'_>]) -> Vec<Label> {
    let label = |shoot: &&DecodedObject<'_>| Label {
        place: shoot.name_at(),
        text: format!("stored as {}", quoted(&shoot.object.qualified())),
    };
    shoots.iter().take(MAX_LISTED).map(label).collect()
}

fn report_unmatched(
    shoot: &DecodedObject<'_>,
    candidates: &[&DecodedObject<'_>],
    sources: &Sources,
) -> Finding {
    let reason = describe_candidates(shoot, candidates);
    let message = Message::new(reason).append(", so the change was not checked against it");
    let help = advise_key(shoot, sources);
    Finding {
        related: label_namesakes(candidates),
        ..report_gap(SHOOT_NOT_STORED, shoot, message, help)
    }
}

fn report_absent(
    shoot: &DecodedObject<'_>,
    namesakes: &[&DecodedObject<'_>],
    sources: &Sources,
) -> Finding {
    let message = "this existing Shoot is not among the live objects, so the change was checked \
                   only against its old manifest";
    let exports = &sources.deployment().exports;
    let mut read = exports.iter().filter_map(|export| export.namespaces.as_ref());
    let help = if lacks_name(shoot) {
        advise_key(shoot, sources)
    } else if read.any(|names| !names.iter().any(|name| name == shoot.object.namespace())) {
        "read its namespace too, with `--namespace`"
    } else if exports.iter().all(|export| export.shoots == 0) {
        "export the Shoots too; if you can read only one project, replace `-A` with `-n NAMESPACE`"
    } else {
        "check its name and namespace, and that the export is current"
    };
    Finding {
        related: label_namesakes(namesakes),
        ..report_gap(SHOOT_NOT_STORED, shoot, message.to_owned(), help)
    }
}

/// Says which exported objects lack edits of the base, and what was assumed about them.
pub(crate) fn report_outdated_exports(
    outdated: &OutdatedExports<'_>,
    exports: &[DecodedObject<'_>],
    pairs: &[ObjectPair<'_>],
) -> Vec<Diagnostic> {
    let mut notes = Vec::new();
    let as_gap = |finding| Diagnostic::gap(CoverageGap::UnknownStoredState, finding);
    let changed = pairs.iter().filter(|pair| pair.is_selected_change());
    let changed: HashMap<_, _> =
        changed.filter_map(ObjectPair::item).map(|item| (item.key(), item)).collect();
    if let Some(&first) = outdated.outdated.first()
        && !changed.is_empty()
    {
        let names = outdated.outdated.iter().map(|position| describe_object(&exports[*position]));
        let message = format!(
            "the live objects lack edits that the base has made to {}; cpcap assumed that they \
             have been deployed since",
            join_truncated(names, MAX_LISTED, MAX_LISTED)
        );
        let place = exports[first].name_at();
        let code = OUTDATED_EXPORT;
        let origin = Origin::Input;
        notes.push(Diagnostic::remark(Finding::without_rule(
            code,
            Severity::Note,
            origin,
            place,
            message,
        )));
    }
    for (position, fields) in &outdated.unattributed {
        let fields = fields.iter().map(|field| quoted(&field.to_string()));
        let message = format!(
            "the exported Shoot differs from the base in {}. cpcap assumed that the export is \
             outdated; if the live Shoot was edited instead, applying the manifest overwrites that",
            join_truncated(fields, MAX_LISTED, MAX_LISTED)
        );
        let help = "export the Shoots again with `--show-managed-fields`, or use `--live`";
        let shoot = changed.get(&exports[*position].key());
        notes.extend(shoot.map(|shoot| as_gap(report_gap(EXPORT_DIFFERS, shoot, message, help))));
    }
    for position in &outdated.reverted {
        let message = Message::new("the change undoes an edit that the live Shoot does not have")
            .explain("It was checked as if that edit was never deployed");
        let help = "if it has been deployed, check again with a current export";
        let shoot = changed.get(&exports[*position].key());
        notes.extend(
            shoot.map(|shoot| as_gap(report_gap(UNDEPLOYED_EDIT, shoot, message.clone(), help))),
        );
    }
    notes
}
