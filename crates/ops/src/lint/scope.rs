//! Limits the findings to the Shoots that the paths name.

use std::collections::HashSet;

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::parse_files;
use cpcap_base::model::object::ObjectKind;
use cpcap_linter::lint::LintOutcome;

use super::LintJob;

/// Removes the findings about Shoots that are neither named nor users of a named profile.
pub(super) fn remove_other_shoots(outcome: &mut LintOutcome, job: &LintJob<'_>) {
    if !job.is_limited || outcome.findings.is_empty() {
        return;
    }
    let sources = job.sources;
    let input = parse_files(sources, job.primary);
    let context = parse_files(sources, job.context);
    let manifests = Manifests::new(&input, &context);
    let snapshot = manifests.snapshot(sources, &job.settings.provider_rules);
    let uses = snapshot.index_references();
    let profiles = uses.profiles.iter().filter(|profile| profile.asked);
    let users = profiles.flat_map(|profile| &profile.shoots);
    let shoots: HashSet<String> = users
        .map(|user| user.item)
        .chain(&snapshot.input.items)
        .filter(|item| item.object.kind == ObjectKind::Shoot)
        .map(|item| item.subject().qualified())
        .collect();
    outcome.findings.retain(|finding| {
        finding.subject.kind() != ObjectKind::Shoot.as_str()
            || shoots.contains(&finding.subject.qualified())
            || input.iter().any(|file| file.file == finding.place.file)
    });
    outcome.recount();
}
