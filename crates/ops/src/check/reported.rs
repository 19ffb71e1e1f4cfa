//! Indexes what a comparison reports, so that no lint finding repeats it.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, Origin, Subject};
use cpcap_base::model::object::{ObjectKind, qualified_name};
use cpcap_base::source::{FileId, Place};
use cpcap_compare::impact::ImpactKind;
use cpcap_compare::plan::{ChangeState, ChangedObject, Comparison, FieldEdit};
use cpcap_linter::rules::provider::flavors_share_image;
use cpcap_linter::rules::selection::{dropped_flavor, omitted_capability};
use cpcap_linter::rules::yaml::unrendered_template;
use cpcap_linter::rules::{self, RuleRole};

pub(super) struct ReportedFindings {
    /// The Shoots whose update was validated, or that have a risk which the policy may accept.
    assessed_shoots: HashSet<(FileId, String)>,
    problems: HashSet<(&'static str, Place)>,
    notes: HashSet<(&'static str, Place)>,
    files_with_placeholders: HashSet<FileId>,
    /// The profiles that were compared with the base, each with its new and edited machine types.
    compared_profiles: HashMap<Arc<Subject>, HashSet<String>>,
}

impl ReportedFindings {
    /// `existing` are the findings of deploying the base.
    pub(super) fn new(comparison: &Comparison<'_>, existing: &[Finding]) -> Self {
        let problems = [&comparison.refused, &comparison.unreadable].into_iter().flatten();
        let problems = problems.chain(comparison.unchecked()).chain(existing);
        let placeholders = comparison.diagnostics.list_notes(CoverageGap::Placeholder);
        Self {
            assessed_shoots: list_assessed_shoots(comparison),
            problems: problems.map(identify).collect(),
            notes: comparison.notes().map(identify).collect(),
            files_with_placeholders: placeholders.map(|note| note.place.file).collect(),
            compared_profiles: comparison
                .objects
                .iter()
                .filter(|object| object.profile.is_some())
                .map(|object| {
                    (Arc::clone(object.item.subject()), list_touched_machine_types(object))
                })
                .collect(),
        }
    }

    /// Whether a finding in a manifest is about the admission of a Shoot that has been assessed.
    pub(super) fn covers_admission(&self, finding: &Finding) -> bool {
        (matches!(finding.origin, Origin::Admission | Origin::Provider)
            || rules::role(finding.rule) == Some(RuleRole::Unchecked))
            && finding.subject.kind() == ObjectKind::Shoot.as_str()
            && self.assessed_shoots.contains(&(finding.place.file, finding.subject.qualified()))
    }

    /// Whether a warning compares the entries of an edited profile with each other, and the comparison
    /// with the base says more. It covers the versions that the change touches, and blames no other entry.
    pub(super) fn supersedes(&self, finding: &Finding) -> bool {
        let Some(touched) = self.compared_profiles.get(&finding.subject) else {
            return false;
        };
        [dropped_flavor::RULE.name, flavors_share_image::RULE.name].contains(&finding.rule)
            || finding.rule == omitted_capability::RULE.name
                && finding.value.as_ref().is_some_and(|name| !touched.contains(name))
    }

    /// `finding` must have been traced to its source.
    pub(super) fn has_problem(&self, finding: &Finding) -> bool {
        self.problems.contains(&identify(finding))
    }

    /// `finding` must have been traced to its source.
    pub(super) fn has_note(&self, finding: &Finding) -> bool {
        self.notes.contains(&identify(finding))
            || finding.rule == unrendered_template::RULE.name
                && self.files_with_placeholders.contains(&finding.place.file)
    }
}

fn list_touched_machine_types(object: &ChangedObject<'_>) -> HashSet<String> {
    let additions = object.impacts.iter().filter(|change| change.kind() == ImpactKind::Added);
    let added = additions.flat_map(|change| &change.machine_types).map(|name| (*name).to_owned());
    let edited = object.other_edits.iter().filter_map(FieldEdit::find_selection_entry);
    added.chain(edited.map(|(_, name)| name)).collect()
}

fn identify(finding: &Finding) -> (&'static str, Place) {
    (finding.rule, finding.place)
}

fn list_assessed_shoots(comparison: &Comparison<'_>) -> HashSet<(FileId, String)> {
    let mut shoots = HashSet::new();
    for object in &comparison.objects {
        if object.item.object.kind == ObjectKind::Shoot && object.state == ChangeState::Changed {
            shoots.insert((object.item.file, object.item.object.qualified()));
        }
        if object.is_removed_in_use() {
            shoots.extend(
                object.lost.shoots.iter().map(|shoot| (shoot.file, shoot.object.qualified())),
            );
        }
        let pools =
            object.risks.iter().filter(|risk| risk.date.is_none()).flat_map(|risk| &risk.pools);
        shoots.extend(pools.map(|pool| (pool.at.file, qualified_name(pool.namespace, pool.shoot))));
    }
    shoots
}
