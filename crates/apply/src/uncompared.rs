//! Reports the stored Shoots whose versions `lint` could not compare with a manifest, so that the
//! absence of findings means that nothing has drifted.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::namesakes::find_unmatched_shoots;
use cpcap_base::finding::Finding;
use cpcap_base::source::{GapEffect, Sources};
use cpcap_linter::lint::LintedUpdate;
use cpcap_linter::rules::change::version_drift::{self, UncomparedReason};

pub(super) fn report_uncompared_shoots(
    update: &LintedUpdate<'_>,
    sources: &Sources,
    out: &mut Vec<Finding>,
) {
    for shoot in find_unmatched_shoots(update.input, update.context, update.exports, sources) {
        version_drift::report_unmatched(&shoot, sources, out);
    }
    let mut manifests: HashMap<_, Vec<&DecodedObject<'_>>> = HashMap::new();
    let mut stored = Vec::new();
    for shoot in
        update.input.items.iter().chain(&update.context.items).filter(|item| item.is_shoot())
    {
        if shoot.is_stored_state(sources) {
            stored.push(shoot);
        } else {
            manifests.entry(shoot.key()).or_default().push(shoot);
        }
    }
    let selected: HashSet<_> = update
        .input
        .items
        .iter()
        .filter(|item| !item.is_create_only(sources))
        .map(DecodedObject::key)
        .collect();
    let mut seen = HashSet::new();
    for export in update.exports.iter().filter(|export| selected.contains(&export.key())) {
        let reason = match manifests.get(&export.key()).map(Vec::as_slice) {
            Some([first, second, ..]) => {
                UncomparedReason::SeveralManifests(first.source.name(), second.source.name())
            }
            Some([manifest]) if !manifest.document.readable() => {
                UncomparedReason::Unreadable(manifest.source.name())
            }
            Some(_) if !seen.insert(export.key()) => UncomparedReason::SeveralExports,
            _ => continue,
        };
        version_drift::report_uncompared(export, reason, out);
    }
    let other_forms = update.input.other_forms().iter().chain(update.context.other_forms());
    let matched: HashSet<_> = other_forms.map(DecodedObject::key).collect();
    stored.retain(|shoot| !manifests.contains_key(&shoot.key()) && !matched.contains(&shoot.key()));
    let [first, others @ ..] = &stored[..] else {
        return;
    };
    let unrendered = sources.gaps.iter().find(|gap| gap.effect != GapEffect::Note);
    let unreadable = update.input.files().iter().find(|file| {
        update.input.hides_objects && file.documents.iter().any(|document| !document.readable())
    });
    if let Some(file) = unrendered.map(|gap| gap.file).or(unreadable.map(|file| file.file)) {
        let unread = sources.get(file).name();
        let reason = UncomparedReason::NoManifest { unread, others: others.len() };
        version_drift::report_uncompared(first, reason, out);
    }
}
