//! Converts the field names of GEP-33, even if that reveals errors in the fields.

use std::collections::BTreeSet;

use cpcap_base::finding::Finding;
use cpcap_edit::examples::is_draft_field;
use cpcap_linter::rules::schema::renamed_field;

use super::verifier::FixVerifier;
use super::{FixJob, FixResult, FixRound, group_by_file};

pub(crate) fn is_draft_name(finding: &Finding) -> bool {
    finding.rule == renamed_field::RULE.name && is_draft_field(finding.field.last_name())
}

/// The other fixes must not add an error. These only expose those that decoding has hidden.
pub(super) fn rename_draft_fields(
    result: &mut FixResult,
    job: FixJob<'_>,
    verifier: &FixVerifier<'_>,
) {
    let findings = &result.outcome.findings;
    if !findings.iter().any(is_draft_name) {
        return;
    }
    let round = FixRound { sources: &result.sources, before: &result.outcome, job, verifier };
    let mut candidates = round.select_candidates(&BTreeSet::new());
    candidates.retain(|candidate| {
        candidate.findings.iter().all(|index| is_draft_name(&findings[*index]))
    });
    let by_file = group_by_file(round.without_side_effects(candidates, &mut BTreeSet::new()));
    let fixed: Vec<_> = by_file
        .iter()
        .filter_map(|(file, candidates)| round.build_fixed_file(*file, candidates))
        .collect();
    for mut file in fixed {
        for fix in file.findings.iter_mut().flat_map(|finding| &mut finding.fix) {
            fix.safe = false;
        }
        result.sources.replace(file.file, file.text);
        result.fixed.entry(file.file).or_default().extend(file.findings);
    }
    result.outcome = verifier.lint(&result.sources, job);
}
