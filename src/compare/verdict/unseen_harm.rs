//! Leaves the result unknown if a change removes or replaces what a Shoot may well use, and the
//! input has no Shoots that would tell.

use std::collections::HashSet;
use std::sync::Arc;

use super::{Assessment, Category, ExitPolicy, ItemContent, RiskDecision};
use crate::analysis::messages::rejections::format_version;
use crate::base::config::file::NAME;
use crate::base::config::risk::RiskKind;
use crate::base::coverage::CoverageGap;
use crate::base::finding::{Finding, Origin, Severity, SubjectId};
use crate::base::message::Message;
use crate::base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::compare::impact::{
    FlavorEffect, Impact, ImpactEntryKind, ImpactKind, find_potential_risk,
};
use crate::compare::plan::{ChangeState, ChangedObject, NO_SHOOTS, OpenReason};

/// What a change would do to a Shoot that uses its entry.
struct UnseenHarm {
    kind: RiskKind,
    /// A clause that names the entry.
    effect: String,
}

impl<'a> Assessment<'a> {
    /// Adds one unknown for each profile, and returns those profiles. With `allow-missing`, the other
    /// gaps say enough.
    pub(super) fn add_unseen_harm(&mut self) -> HashSet<SubjectId> {
        let mut reported = HashSet::new();
        // A change that removes the last Shoots shows what they used.
        let removes_shoots = self
            .comparison
            .objects
            .iter()
            .any(|object| object.is_shoot() && object.state == ChangeState::Removed);
        if !matches!(self.exit, ExitPolicy::Gate)
            || self.policy.policy.allow_missing.shoots
            || removes_shoots
        {
            return reported;
        }
        for object in &self.comparison.objects {
            if object.lacks_shoots
                && !self.has_question_about_shoots(object)
                && let Some(finding) = self.report_unseen_harm(object)
            {
                let content = ItemContent::Finding(Box::new(finding));
                self.add_item(Category::Unknown, Some(CoverageGap::NoShoots), content);
                reported.insert(object.item.subject_id());
            }
        }
        reported
    }

    fn has_question_about_shoots(&self, object: &ChangedObject<'_>) -> bool {
        self.comparison.open.iter().any(|question| {
            matches!(question.why, OpenReason::NoShoots { .. })
                && question.places.contains(&object.item.name_at())
        })
    }

    /// Reports the first edit whose risk the policy does not accept for all Shoots.
    fn report_unseen_harm(&self, object: &'a ChangedObject<'a>) -> Option<Finding> {
        let (change, harm) = object.with_profiles(|profiles| {
            let old = &profiles.old?.profile;
            object.impacts.iter().find_map(|change| {
                let harm = self.find_harm(change, old)?;
                let decision = self.policy.decide_for_landscape(harm.kind);
                (decision == RiskDecision::Unaccepted).then_some((change, harm))
            })
        })?;
        let message = Message::new(format!("{}, but no Shoots were given", harm.effect));
        let help = format!(
            "pass the Shoots with --live or --stored, or add the risk `{}` to `check.accept` in \
             {NAME}, without `shoots`",
            harm.kind.code()
        );
        let place = change.new.unwrap_or_else(|| object.item.name_at());
        let finding =
            Finding::without_rule(NO_SHOOTS, Severity::Warning, Origin::Input, place, message);
        Some(Finding { subject: Arc::clone(object.item.subject()), help: Some(help), ..finding })
    }

    fn find_harm(&self, impact: &Impact<'_>, old: &CloudProfile<'_>) -> Option<UnseenHarm> {
        match impact.kind() {
            ImpactKind::Removed => describe_removal(impact, old),
            ImpactKind::Classification | ImpactKind::Stuck => self.describe_expiration(impact, old),
            _ => describe_replacement(impact, old, self.policy.now),
        }
    }

    /// A date with enough notice leaves the owners time to react.
    fn describe_expiration(
        &self,
        impact: &Impact<'_>,
        old: &CloudProfile<'_>,
    ) -> Option<UnseenHarm> {
        let risk = find_potential_risk(impact)?;
        let entry = impact.entry.as_ref()?;
        let version = (entry.of, &*entry.name);
        if self.policy.has_notice(risk.date) || !is_offered(old, version, self.policy.now) {
            return None;
        }
        let problem = match risk.kind {
            RiskKind::ForcedUpgrade => "expires without enough notice",
            _ => "expires without an upgrade path",
        };
        Some(UnseenHarm {
            kind: risk.kind,
            effect: format!("{} {problem}", format_version(version)),
        })
    }
}

/// The comparison itself asks for Shoots if a version is removed.
fn describe_removal(impact: &Impact<'_>, old: &CloudProfile<'_>) -> Option<UnseenHarm> {
    let entry = impact.entry.as_ref()?;
    let noun = match entry.list {
        ImpactEntryKind::MachineType if is_usable(old, &entry.name) => "machine type",
        ImpactEntryKind::VolumeType if is_usable_volume(old, &entry.name) => "volume type",
        ImpactEntryKind::Region => "region",
        ImpactEntryKind::Zone => "zone",
        _ => return None,
    };
    let effect = format!("{noun} {} is removed", entry.name);
    Some(UnseenHarm { kind: RiskKind::Unavailable, effect })
}

/// Describes a version on which pools would not keep their image.
fn describe_replacement(
    impact: &Impact<'_>,
    old: &CloudProfile<'_>,
    now: Time,
) -> Option<UnseenHarm> {
    if impact.is_repair || impact.is_out_of_service {
        return None;
    }
    let networking = impact.flavor.as_ref().and_then(FlavorEffect::networking);
    let is_replaced = impact.moves().iter().any(|moved| moved.before.is_some());
    let (kind, effect) = match (impact.kind(), networking) {
        (ImpactKind::NoArtifact, _) => (RiskKind::NoArtifact, "loses a provider image"),
        (ImpactKind::Incompatible, _) => (RiskKind::UpdatesBlocked, "loses a flavor"),
        (ImpactKind::Artifact, Some(true)) => {
            (RiskKind::ArtifactChanged, "gains accelerated networking")
        }
        (ImpactKind::Artifact, Some(false)) => {
            (RiskKind::ArtifactChanged, "loses accelerated networking")
        }
        (ImpactKind::Artifact, None) if is_replaced => {
            (RiskKind::ArtifactChanged, "gets a different image")
        }
        _ => return None,
    };
    let version = impact.images.iter().copied().find(|version| is_offered(old, *version, now))?;
    let version = format_version(version);
    let effect = match impact.machine_types[..] {
        [only] => format!("{version} {effect} on {only}"),
        _ => format!("{version} {effect}"),
    };
    Some(UnseenHarm { kind, effect })
}

/// Whether a profile lists a version that has not expired. `image` is empty for Kubernetes.
fn is_offered(profile: &CloudProfile<'_>, (image, version): (&str, &str), now: Time) -> bool {
    let is_match = |entry: &ExpirableVersion<'_>| {
        *entry.version == version && entry.classification_at(now) != Classification::Expired
    };
    if image.is_empty() {
        return profile.kubernetes_versions.iter().any(is_match);
    }
    let images = profile.machine_images.iter().filter(|entry| *entry.name == image);
    images.flat_map(|entry| entry.versions.iter()).any(|entry| is_match(&entry.expirable))
}

fn is_usable(profile: &CloudProfile<'_>, name: &str) -> bool {
    let mut types = profile.machine_types.iter();
    types.any(|machine| *machine.name == name && machine.usable.value != Some(false))
}

fn is_usable_volume(profile: &CloudProfile<'_>, name: &str) -> bool {
    let mut types = profile.volume_types.iter();
    types.any(|volume| *volume.name == name && volume.usable.value != Some(false))
}
