//! The third step of an apply: running the lint rules on merged objects.

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::pairing::{KnownPairing, StoredObjects};
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::resolution::projects::ProjectFacts;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;
use cpcap_linter::lint;
use cpcap_linter::lint::decisions::describes_request;

use crate::object::MergedRequest;
pub use cpcap_linter::lint::decisions::is_rejection;
use cpcap_linter::rules::provider::uncertain_rejection;
use cpcap_linter::rules::{self, RuleRole};

pub(super) fn find_rejection(findings: &[Finding]) -> Option<&Finding> {
    findings.iter().find(|finding| is_rejection(finding))
}

/// Whether a finding describes the change, or says what could not be checked.
fn describes_change(finding: &Finding, operation: Operation) -> bool {
    match rules::role(finding.rule) {
        Some(RuleRole::Dropped) => operation == Operation::Create,
        Some(role) if describes_request(role) => true,
        _ => finding.rule == uncertain_rejection::RULE.name,
    }
}

/// Validates requests against the stored objects in `context`, and returns the findings of each.
pub(super) fn admit_requests(
    requests: &[&MergedRequest<'_>],
    context: &Landscape<'_>,
    projects: &ProjectFacts<'_>,
    sources: &Sources,
    settings: &Settings,
) -> Vec<Vec<Finding>> {
    let input = Landscape::from_objects(requests.iter().map(|request| request.content.item()));
    let previous = requests.iter().filter_map(|request| request.previous.as_ref());
    let stored = Landscape::from_objects(previous.map(|content| content.item()));
    let updated =
        input.items.iter().zip(requests).filter(|(_, request)| request.previous.is_some());
    let mut pairing = KnownPairing::default();
    pairing.stored.extend(
        updated.zip(&stored.items).map(|((new, _), old)| (new.object_id(), old.object_id())),
    );
    let pairs = StoredObjects::known(&input, &stored, &pairing);
    let snapshot = Snapshot::new(&input, context, sources, &settings.provider_rules)
        .with_preview(settings.preview);

    let positions: HashMap<_, usize> =
        input.items.iter().map(DecodedObject::subject_id).zip(0..).collect();
    let mut findings = vec![Vec::new(); requests.len()];
    for mut finding in lint::validate_objects(&snapshot, &stored, &pairs, projects, settings) {
        if (is_rejection(&finding) || describes_change(&finding, settings.operation))
            && let Some(&position) = positions.get(&finding.subject_id())
        {
            // A fix could refer to retained fields, which are not in the file.
            let retained = requests[position].object.overlay.as_ref();
            if retained.is_some_and(|overlay| !overlay.is_empty()) {
                finding.fix = None;
            }
            findings[position].push(finding);
        }
    }
    findings
}
