//! Finds what only follows from a mistake in a change, by checking it again with the mistake repaired.

use std::collections::{HashMap, HashSet};

use cpcap_base::finding::{ErrorType, Finding, Repair, Severity};
use cpcap_compare::verdict::{Assessment, FindingId};
use cpcap_linter::lint::apply_repairs;
use cpcap_linter::rules::schema::wrong_type;

use super::linting::LintFinding;
use super::{CheckRequest, CheckStorage, check_change};

/// What the linter found out about the mistakes in the new revision.
#[derive(Default)]
pub(super) struct Causes {
    /// The cause of each finding that has one.
    links: HashMap<FindingId, FindingId>,
    /// The new errors that have a repair.
    repaired: Vec<FindingId>,
    repairs: Vec<Repair>,
    /// The new warnings that mark a mistake from which an error follows.
    leading: Vec<FindingId>,
}

impl Causes {
    pub(super) fn new(findings: &[LintFinding], request: CheckRequest<'_>) -> Self {
        let mut causes = Self::default();
        let errors = findings
            .iter()
            .map(|linted| &linted.finding)
            .filter(|finding| finding.severity == Severity::Error);
        let behind_errors: HashSet<_> =
            errors.filter_map(|error| Some(error.cause.as_ref()?.key())).collect();
        for LintFinding { finding, is_in_base, .. } in findings {
            if let Some(cause) = FindingId::of_cause(finding) {
                causes.links.insert(FindingId::new(finding), cause);
            } else if let Some(repair) = &finding.repair
                && !is_in_base
                && finding.severity >= request.deny
                // An edit to a file that both revisions share would change the base too.
                && request.old.iter().all(|old| old.file != repair.file)
            {
                causes.repaired.push(FindingId::new(finding));
                causes.repairs.push(repair.clone());
            } else if finding.repair.is_some() && behind_errors.contains(&finding.key())
                || request.sources.has_input_mistake(finding.place)
            {
                causes.leading.push(FindingId::new(finding));
            }
        }
        causes
    }

    pub(super) fn mark_consequences(
        &self,
        assessment: &mut Assessment<'_>,
        request: CheckRequest<'_>,
    ) {
        assessment.mark_linked_findings(&self.links);
        assessment.mark_input_consequences(request.sources);
        assessment.failure_causes.clone_from(&self.leading);
        if !assessment.needs_trial(&self.repaired) {
            return;
        }
        let repairs = Vec::from_iter(&self.repairs);
        let Some((sources, _)) = apply_repairs(request.sources, &repairs) else {
            return;
        };
        let request = CheckRequest { sources: &sources, dry_run: None, coverage: None, ..request };
        let mut storage = CheckStorage::default();
        let (comparison, findings) = check_change(request, &mut storage);
        let repaired = findings.collect_items(&comparison, &sources, assessment.policy);
        assessment.mark_repaired(&self.repaired, &repaired);
    }
}

/// Gives the simulated `rejections` the help that the linter's trials have found for them. A trial
/// adds nothing to the help for a missing field, and that for a wrong type may already name a template.
pub(super) fn copy_help(findings: &[LintFinding], rejections: &mut [Finding]) {
    let repaired = findings.iter().map(|linted| &linted.finding).filter(|finding| {
        finding.repair.is_some()
            && finding.error_type != Some(ErrorType::Required)
            && finding.rule != wrong_type::RULE.name
    });
    let help: HashMap<_, _> = repaired
        .map(|finding| ((FindingId::new(finding), &finding.message), &finding.help))
        .collect();
    for rejection in rejections {
        let found =
            help.get(&(FindingId::new(rejection), &rejection.message)).map(|help| (*help).clone());
        if let Some(help) = found {
            rejection.help = help;
        }
    }
}
