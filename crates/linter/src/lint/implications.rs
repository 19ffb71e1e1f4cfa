//! What each finding means for its object, whatever is selected, suppressed or given another
//! severity.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Finding, MissingInput, Origin, Severity, Subject};
use cpcap_base::source::FileId;

use crate::rules::{self, Rule, RuleImplication};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Implication {
    /// The API server or a webhook rejects the object.
    Rejected,
    /// The text is no manifest that kubectl sends as it is meant.
    InvalidInput,
    /// It is an error only with the target release of Gardener or Kubernetes.
    BlocksUpgrade,
    /// An error that the API server does not report.
    Broken,
    Suspicious,
    Unchecked(Option<MissingInput>),
}

impl Implication {
    /// `finding` must still have the severity that its rule gave it.
    fn new(finding: &Finding, missing: Option<&MissingInput>) -> Self {
        let declared = find_declared(finding);
        if rules::find(finding.rule).is_some_and(Rule::is_gap)
            && !super::decisions::is_rejection(finding)
            || finding.severity == Severity::Warning && declared == RuleImplication::GapIfWarning
        {
            Self::Unchecked(missing.cloned())
        } else if finding.severity != Severity::Error {
            Self::Suspicious
        } else if finding.stage.is_some() || declared == RuleImplication::Rejection {
            Self::Rejected
        } else if finding.origin == Origin::Input {
            Self::InvalidInput
        } else if declared == RuleImplication::UpgradeBlocker {
            Self::BlocksUpgrade
        } else {
            Self::Broken
        }
    }
}

fn find_declared(finding: &Finding) -> RuleImplication {
    rules::find(finding.rule).map_or(RuleImplication::ByStage, |spec| spec.implication)
}

/// Identifies a finding, even after a fix or a source map has moved it.
type FindingKey = (&'static str, Arc<Subject>, String);

fn identify(finding: &Finding) -> FindingKey {
    (finding.rule, Arc::clone(&finding.subject), finding.anchor.clone())
}

/// What a lint run knew before it filtered its findings. The default knows of no accepted object.
#[derive(Clone, Debug, Default)]
pub struct Implications {
    /// Only those that the final finding does not show.
    recorded: HashMap<FindingKey, Implication>,
    /// Objects in different files can have equal subjects, and count as accepted only if all are.
    is_accepted: HashMap<Arc<Subject>, bool>,
    /// Points to `migrate` if only a hidden note does.
    pub migration_advice: Option<String>,
    /// The files with an object that was not validated completely.
    pub incomplete_files: BTreeSet<FileId>,
}

impl Implications {
    /// Decides which objects are accepted. `findings` are unfiltered, and `partial` has the
    /// documents that were not validated completely.
    pub(super) fn new(
        findings: &[Finding],
        objects: &[&DecodedObject<'_>],
        partial: &BTreeSet<(FileId, usize)>,
    ) -> Self {
        let mut new = Self::default();
        let mut doubtful = partial.clone();
        for finding in findings {
            let is_accepted = allows_acceptance(finding, &Implication::new(finding, None));
            if finding.subject.kind.is_some() {
                new.add_object(&finding.subject, is_accepted);
            } else if !is_accepted {
                doubtful.insert((finding.place.file, finding.subject.document));
            }
        }
        for item in objects {
            if doubtful.contains(&(item.file, item.document.index)) {
                new.add_object(item.subject(), false);
            }
        }
        new
    }

    fn add_object(&mut self, subject: &Arc<Subject>, is_accepted: bool) {
        *self.is_accepted.entry(Arc::clone(subject)).or_insert(true) &= is_accepted;
    }

    /// Remembers the implication of a finding whose severity is about to change, or that names a
    /// missing input.
    pub(super) fn record(&mut self, finding: &Finding) {
        let implication = Implication::new(finding, finding.missing_input.as_ref());
        self.recorded.insert(identify(finding), implication);
    }

    /// Adds the `findings` that only a run for the target release has, with that run's `target`.
    pub fn add_upgrade(&mut self, findings: &[Finding], target: &Self) {
        for finding in findings {
            let implication = match target.of(finding) {
                Implication::Rejected | Implication::Broken => Implication::BlocksUpgrade,
                other => other,
            };
            self.recorded.insert(identify(finding), implication);
        }
    }

    /// Adds the result of another landscape.
    pub(crate) fn merge(&mut self, other: Self) {
        self.migration_advice = self.migration_advice.take().or(other.migration_advice);
        self.recorded.extend(other.recorded);
        self.incomplete_files.extend(other.incomplete_files);
        #[expect(clippy::iter_over_hash_type, reason = "the result does not depend on the order")]
        for (subject, is_accepted) in other.is_accepted {
            self.add_object(&subject, is_accepted);
        }
    }

    pub fn of(&self, finding: &Finding) -> Implication {
        let recorded = self.recorded.get(&identify(finding)).cloned();
        recorded.unwrap_or_else(|| Implication::new(finding, None))
    }

    /// Also takes into account the findings that a fix has uncovered since the run.
    pub fn list_accepted(&self, findings: &[Finding]) -> HashSet<&Subject> {
        let accepted = self.is_accepted.iter().filter(|(_, is_accepted)| **is_accepted);
        let mut accepted: HashSet<&Subject> = accepted.map(|(subject, _)| &**subject).collect();
        for finding in findings {
            if !allows_acceptance(finding, &self.of(finding)) {
                accepted.remove(&*finding.subject);
            }
        }
        accepted
    }
}

fn allows_acceptance(finding: &Finding, implication: &Implication) -> bool {
    match implication {
        Implication::Rejected | Implication::InvalidInput | Implication::Unchecked(_) => false,
        Implication::BlocksUpgrade | Implication::Broken => true,
        Implication::Suspicious => find_declared(finding) != RuleImplication::Condition,
    }
}

/// Whether a finding says that something was not checked.
pub fn reports_gap(finding: &Finding) -> bool {
    matches!(Implication::new(finding, None), Implication::Unchecked(_))
}
