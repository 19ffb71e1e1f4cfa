//! What the linter knows about an object once a change has been simulated.
//!
//! On its own, the linter sees neither the stored object nor the request. Its predictions of what
//! the API server rejects count only where the simulation has no answer.

use std::collections::HashMap;
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{ErrorType, Finding, Origin, Severity, Subject, SubjectId};
use cpcap_base::source::Place;

use crate::rules::provider::already_in_parent;
use crate::rules::shoot::{unknown_image_version, unknown_kubernetes_version};
use crate::rules::{Rule, RuleRole};

/// Whether a finding means that the object is not stored.
#[must_use]
pub fn is_rejection(finding: &Finding) -> bool {
    finding.severity == Severity::Error && can_reject(finding.origin)
}

fn can_reject(origin: Origin) -> bool {
    matches!(
        origin,
        Origin::Decode | Origin::Static | Origin::Admission | Origin::Provider | Origin::Size
    )
}

/// Whether a rule describes a change, or says what could not be checked.
pub fn describes_request(role: RuleRole) -> bool {
    matches!(
        role,
        RuleRole::Change | RuleRole::Dropped | RuleRole::Withdrawal | RuleRole::Unchecked
    )
}

/// Which findings the caller of a validation reads.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    AllFindings,
    /// All errors, whether or not the API server reports them.
    Errors,
    /// Only the rejections, including those that an unreadable value elsewhere in the object could cause.
    Rejections,
    /// The rejections of a request, and the findings that describe it.
    Request,
    /// The entries of a parent that a NamespacedCloudProfile shadows.
    Shadows,
}

impl Purpose {
    /// Whether a rule for profiles has to run.
    pub(super) fn needs(self, rule: &Rule) -> bool {
        match self {
            Self::AllFindings => true,
            Self::Errors => rule.severity == Severity::Error || Self::Request.needs(rule),
            Self::Rejections => can_reject(rule.origin),
            Self::Request => can_reject(rule.origin) || rule.role().is_some_and(describes_request),
            Self::Shadows => rule.role() == Some(RuleRole::Shadow),
        }
    }
}

/// How the simulation has decided about a manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// It was validated as a new object.
    Create,
    /// It was validated as an update.
    Update,
    /// The same, but the Shoot is only assumed to run the versions of its old manifest.
    AssumedUpdate,
    /// It equals the stored Shoot, so nothing is validated.
    NoRequest,
    /// It is untouched, and keeps its stored parent, because a removal from that is rejected.
    ParentKept,
}

/// What a change does to an object.
#[derive(Clone, Copy, Debug)]
pub struct ObjectDecision {
    pub simulated: Option<Decision>,
    /// Whether the change sends the object to the API server, now or when its deployer resumes.
    pub is_sent: bool,
    pub is_new_shoot: bool,
}

pub type DecisionLookup<'a> = &'a (dyn Fn(&DecodedObject<'_>) -> ObjectDecision + Sync);

/// How a finding of the linter depends on the request that a change sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The simulation has validated the actual request.
    Simulated,
    /// The profile lacks a version that the simulation has assumed the Shoot to run. The API server
    /// keeps a version in use, so the Shoot runs another one, and the manifest cannot be applied.
    UnlistedVersion,
    /// It assumes the new parent, which the API server rejects.
    ParentKept,
    /// The Shoot exists, and only a new one would be rejected.
    CreateOnly,
    /// The object is rejected only when it is applied again.
    NextApply,
    /// It is a warning that applies because the Shoot is created.
    NewShoot,
}

impl Decision {
    fn find_condition(self, rejection: &Finding) -> Option<Condition> {
        let is_simulated = match self {
            // Whether a manifest can be decoded does not depend on the request.
            _ if rejection.origin == Origin::Decode => false,
            Self::Create => true,
            Self::AssumedUpdate if is_about_unlisted_version(rejection) => {
                return Some(Condition::UnlistedVersion);
            }
            // The stored object can supply a missing field. A mistake that the merge only hides,
            // such as a duplicate list item, remains one.
            Self::Update | Self::AssumedUpdate => {
                rejection.origin != Origin::Static
                    || rejection.error_type == Some(ErrorType::Required)
            }
            // A malformed value is a mistake even in a field that the deployer does not send.
            Self::NoRequest => rejection.origin == Origin::Admission,
            Self::ParentKept => return Some(Condition::ParentKept),
        };
        is_simulated.then_some(Condition::Simulated)
    }
}

fn is_about_unlisted_version(rejection: &Finding) -> bool {
    [unknown_kubernetes_version::RULE.name, unknown_image_version::RULE.name]
        .contains(&rejection.rule)
}

impl ObjectDecision {
    /// `rejects_update` tells whether an update that changes nothing gets the `rejection` too.
    pub(super) fn find_condition(
        self,
        item: &DecodedObject<'_>,
        rejection: &Finding,
        rejects_update: impl FnOnce() -> bool,
    ) -> Option<Condition> {
        if let Some(condition) =
            self.simulated.and_then(|decision| decision.find_condition(rejection))
        {
            Some(condition)
        } else if self.is_sent || !matches!(rejection.origin, Origin::Admission | Origin::Provider)
        {
            None
        } else if item.is_shoot() {
            (!rejects_update()).then_some(Condition::CreateOnly)
        } else {
            (rejection.rule == already_in_parent::RULE.name).then_some(Condition::NextApply)
        }
    }
}

/// The conditions of a run. Superseded findings stay in its outcome, because suppressions and
/// follow-up errors refer to them. Each subject is kept so that its ID stays valid.
#[derive(Default)]
pub struct Conditions(HashMap<FindingKey, (Condition, Arc<Subject>)>);

type FindingKey = (SubjectId, &'static str, Place);

fn identify(finding: &Finding) -> FindingKey {
    (finding.subject_id(), finding.rule, finding.place)
}

impl Conditions {
    pub(super) fn insert(&mut self, finding: &Finding, condition: Condition) {
        self.0.insert(identify(finding), (condition, Arc::clone(&finding.subject)));
    }

    pub(super) fn append(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    pub fn get(&self, finding: &Finding) -> Option<Condition> {
        self.0.get(&identify(finding)).map(|(condition, _)| *condition)
    }
}
