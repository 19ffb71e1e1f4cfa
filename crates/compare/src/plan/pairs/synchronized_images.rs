//! Withholds the risks that depend on image versions which only a ManagedCloudProfile's controller knows.

use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::uses::required_fields::{field_label, field_location};
use cpcap_base::config::risk::RiskKind;

use crate::impact::{ImpactEntryKind, ShootRisk};
use crate::plan::results::changed::UncertainRisks;
use crate::plan::results::question::{OpenQuestion, OpenReason};

/// Removes the `risks` that a missing target would cause, if `profile` lacks synchronized images.
pub(super) fn take_uncertain_risks<'a>(
    risks: &mut Vec<ShootRisk<'a>>,
    profile: &EffectiveProfile<'_>,
) -> Option<UncertainRisks<'a>> {
    let owner = profile.parent.unwrap_or(profile.item);
    let path = profile.find_synchronized_images()?;
    let depends_on_targets = |risk: &mut ShootRisk<'a>| {
        matches!(risk.kind, RiskKind::NoUpgradePath | RiskKind::MaintenanceFails)
            && risk.entries.first().is_some_and(|entry| entry.list == ImpactEntryKind::ImageVersion)
    };
    let risks: Vec<_> = risks.extract_if(.., depends_on_targets).collect();
    let question = OpenQuestion {
        why: OpenReason::Unreadable(vec![field_label(owner, path)]),
        subject: (**profile.item.subject()).clone(),
        places: vec![profile.item.name_at()],
        users: vec![field_location(owner, path)],
    };
    (!risks.is_empty()).then_some(UncertainRisks { risks, question })
}
