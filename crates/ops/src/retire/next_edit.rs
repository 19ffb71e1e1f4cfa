//! Decides which edit the retirement of an entry needs next.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;

use super::usage::EntryUsage;
use super::{RetireRequest, RetirementState, deprecation};
use crate::editing::{find_version, locate_entry};

/// See the fields of [`super::Retirement`].
pub(super) struct NextEdit<'a> {
    pub request: RetireRequest<'a>,
    pub state: RetirementState,
    pub is_override: bool,
    pub date: Option<Time>,
    pub until: Option<Time>,
    pub action: NextEditKind<'a>,
    /// Whether a NamespacedCloudProfile has its own machine type of this name.
    pub is_redefined: bool,
}

pub(super) enum NextEditKind<'a> {
    Nothing,
    Deprecate,
    /// Sets only the date of an override.
    Reschedule,
    /// Removes the entry from these profiles.
    Remove(Vec<&'a DecodedObject<'a>>),
}

impl<'a> NextEdit<'a> {
    pub(super) fn new(
        item: &'a DecodedObject<'a>,
        spec: &CloudProfile<'a>,
        parent: Option<&CloudProfile<'a>>,
        usage: &EntryUsage<'a>,
        request: RetireRequest<'a>,
        allow_removal: bool,
        now: Time,
    ) -> Self {
        let entry = request.entry;
        let version = find_version(spec, entry);
        let expires = version.and_then(ExpirableVersion::expiration);
        let has_ended = match version {
            Some(version) => version.classification_at(now) == Classification::Expired,
            None => deprecation::is_unusable(spec, entry.name),
        };
        let is_unused = usage.is_unused_by_shoots() && usage.children.is_empty();
        let is_override = parent.is_some_and(|parent| locate_entry(parent, entry).is_some());
        let state = match expires {
            _ if is_unused && (allow_removal || has_ended) => RetirementState::Removable,
            _ if has_ended => RetirementState::InUse,
            Some(date) if date == request.notice || !request.replaces => {
                RetirementState::Wait(date)
            }
            _ => RetirementState::Announce,
        };
        let date = match state {
            RetirementState::Announce => version.map(|_| request.notice),
            _ => expires,
        };
        // A NamespacedCloudProfile can extend a version beyond its parent's expiration date.
        let extensions = usage
            .children
            .iter()
            .filter_map(|child| find_version(child.body.profile()?, entry)?.expiration());
        let until = extensions.chain(date).max().filter(|until| *until > now);
        let action = match state {
            RetirementState::Announce
                if is_override && version.is_some_and(|version| version.stages().is_empty()) =>
            {
                NextEditKind::Reschedule
            }
            RetirementState::Announce => NextEditKind::Deprecate,
            _ if !allow_removal => NextEditKind::Nothing,
            RetirementState::Removable => NextEditKind::Remove(vec![item]),
            // The API server rejects the removal while a child lists the version, so children go first.
            RetirementState::InUse if usage.is_unused_by_shoots() && until.is_none() => {
                NextEditKind::Remove(usage.children.clone())
            }
            _ => NextEditKind::Nothing,
        };
        Self { request, state, is_override, date, until, action, is_redefined: usage.is_redefined }
    }

    /// Whether the entry can go, and no parent continues to offer it.
    pub(super) fn removes_offer(&self) -> bool {
        self.state == RetirementState::Removable && !self.is_override
    }
}
