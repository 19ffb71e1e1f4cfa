//! Lints the Shoots of an export. They are facts, so their text gets no advice.

use std::collections::HashSet;

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::parse_files;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;

use crate::lint::{LintRequest, take_upgrade_findings};
use crate::rules::shoot::cannot_be_updated;
use crate::rules::shoot::upgrade_blocker;

/// Returns all findings about the stored Shoots among `files`.
fn lint_stored_shoots(sources: &Sources, files: &[InputFile], settings: &Settings) -> Vec<Finding> {
    let (shoots, others): (Vec<InputFile>, Vec<InputFile>) =
        files.iter().partition(|input| sources.get(input.file).has_stored_shoots());
    if shoots.is_empty() {
        return Vec::new();
    }
    let settings = Settings { operation: Operation::Update, ..settings.clone() };
    let mut sources = sources.clone();
    sources.deployment_mut().objects_exist = true;
    // A stored Shoot is checked even if it has a manifest.
    for export in &shoots {
        sources.link_manifests(export.file, HashSet::new());
    }
    let files = [&shoots, &others].map(|inputs| parse_files(&sources, inputs));
    let [input, context] = files.each_ref().map(Vec::from_iter);
    let mut findings = LintRequest::new(&sources, &input, &context, &settings).list_findings();
    findings.retain(|finding| finding.subject.kind() == ObjectKind::Shoot.as_str());
    for finding in &mut findings {
        finding.fix = None;
    }
    findings
}

/// Returns what keeps the stored Shoots from being updated, or upgraded to `--target-kubernetes`.
pub fn find_stored_upgrade_blockers(
    sources: &Sources,
    files: &[InputFile],
    settings: &Settings,
) -> Vec<Finding> {
    let has_target = sources.deployment().target_kubernetes.is_some();
    let mut findings = lint_stored_shoots(sources, files, settings);
    findings.retain(|finding| {
        finding.rule == cannot_be_updated::RULE.name
            || has_target && finding.rule == upgrade_blocker::RULE.name
    });
    findings
}

/// Returns the findings that stored Shoots have in the Gardener release `after`, but not `before`.
pub fn find_stored_release_findings(
    before: (&Sources, &Settings),
    after: (&Sources, &Settings),
    files: &[InputFile],
) -> Vec<Finding> {
    let [existing, mut findings] =
        [before, after].map(|(sources, settings)| lint_stored_shoots(sources, files, settings));
    take_upgrade_findings(&existing, &mut findings, after.0.deployment())
}

/// Adds findings about stored Shoots, except those that their manifests have too.
pub fn add_stored_findings(findings: &mut Vec<Finding>, mut stored: Vec<Finding>) {
    let key =
        |finding: &Finding| (finding.rule, finding.subject.qualified(), finding.field.clone());
    let reported: HashSet<_> = findings.iter().map(key).collect();
    stored.retain(|finding| !reported.contains(&key(finding)));
    findings.append(&mut stored);
}
