//! The harm that a change does to existing Shoots.

use std::sync::Arc;

use cpcap_analysis::forecast::Regression;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::grouping::group_by_key;
use cpcap_base::impl_detach;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Place;
use cpcap_gardener::maintenance::{Cluster, MaintainedPool};

use super::{AffectedPool, ImpactEntry, ReleaseImpact, Risk, name_machine_types};

const UNMAPPED_FLAVOR: &str =
    "the provider's webhook keeps only the flavors that `providerConfig` maps to an image";

/// A way in which some Shoots are worse off after a change.
#[derive(Clone, Debug)]
pub struct ShootRisk<'a> {
    pub kind: RiskKind,
    /// Whether a `RiskKind::ArtifactChanged` concerns only accelerated networking.
    pub is_networking: bool,
    /// The expiration date after which it occurs. `None` means immediately, or in the next
    /// maintenance window.
    pub date: Option<Time>,
    /// What happens, without the names of Shoots, pools or regions.
    pub effect: String,
    /// Why it happens, such as the rejection of an update.
    pub reason: Option<String>,
    /// The values or the rejection behind it in one clause, for the first line of a report.
    pub short_reason: Option<String>,
    /// The profile entries involved, most specific first. The edit to one of them is the cause.
    pub entries: Vec<ImpactEntry<'a>>,
    /// The location to look at in the new revision.
    pub place: Option<Place>,
    /// Empty if the profile's Shoots are not in the input.
    pub pools: Vec<AffectedPool<'a>>,
    /// Matters only if `pools` is empty.
    pub unseen: UnseenHarm,
    /// What is wrong with the version that maintenance updates to, if that leads to the risk.
    pub release: Option<ReleaseImpact<'a>>,
}

/// What a change means for the Shoots that are not in the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnseenHarm {
    /// No Shoot is expected to be worse off, for example because the entry had expired.
    Unlikely,
    /// The change withdraws or replaces something, which is fine if no Shoot uses it.
    Possible,
    /// The profile still offers the entry, but fails the Shoots that use it.
    Known,
}

impl_detach!(ShootRisk {
    entries, pools, release;
    kind, is_networking, date, effect, reason, short_reason, place, unseen
});

impl<'a> ShootRisk<'a> {
    /// The immediate risk to any Shoot that uses an entry.
    pub(crate) fn for_entry(
        kind: RiskKind,
        unseen: UnseenHarm,
        entry: ImpactEntry<'a>,
        effect: String,
    ) -> Self {
        Self {
            kind,
            is_networking: false,
            date: None,
            effect,
            reason: None,
            short_reason: None,
            entries: vec![entry],
            place: None,
            pools: Vec::new(),
            unseen,
            release: None,
        }
    }

    /// The risk to any pool of the machine types that a release concerns.
    pub(crate) fn for_release(release: &ReleaseImpact<'a>) -> Option<Self> {
        Some(Self {
            kind: release.effect.risk()?,
            is_networking: false,
            date: None,
            effect: release.effect.describe(&name_machine_types(&release.list_machine_types())),
            reason: release.effect.explain(),
            short_reason: None,
            entries: Vec::new(),
            place: release.place,
            pools: Vec::new(),
            unseen: UnseenHarm::Known,
            release: Some(release.clone()),
        })
    }

    /// Records the release that leads to the risk, and adds what it explains.
    pub(crate) fn attribute_to(&mut self, release: ReleaseImpact<'a>) {
        if release.is_unmapped() {
            self.effect = format!("{}, because {}", self.effect, release.effect.describe(""));
            self.reason = Some(UNMAPPED_FLAVOR.to_owned());
            self.place = release.place;
        } else if let Some(reason) = release.effect.explain() {
            self.reason = Some(reason);
        }
        self.release = Some(release);
    }

    /// The version whose flavors cause the risk, whichever other edit sets it off.
    pub(crate) fn causing_release(&self) -> Option<&ReleaseImpact<'_>> {
        self.release
            .as_ref()
            .filter(|release| release.is_unmapped() || release.effect.risk().is_some())
    }

    pub(crate) fn risk(&self) -> Risk {
        Risk { kind: self.kind, date: self.date }
    }
}

/// Unites the pools of the risks that have the same description, and puts the most severe first.
pub(crate) fn merge_risks<'a>(
    risks: impl IntoIterator<Item = ShootRisk<'a>>,
) -> Vec<ShootRisk<'a>> {
    let keyed = risks.into_iter().map(|risk| {
        let entry = risk.entries.first().cloned();
        ((risk.kind, risk.date, risk.effect.clone(), entry), risk)
    });
    let merge = |(_, risks): (_, Vec<ShootRisk<'a>>)| {
        risks.into_iter().reduce(|mut merged, risk| {
            merged.pools.extend(risk.pools);
            // A release explains the risk only if it does so for every pool.
            match (&mut merged.release, risk.release) {
                (Some(release), Some(other)) if release.effect == other.effect => {
                    release.merge(other);
                }
                (release, _) => *release = None,
            }
            merged
        })
    };
    let mut risks: Vec<_> = group_by_key(keyed).into_iter().filter_map(merge).collect();
    risks.stable_sort_by_key(|risk| (risk.kind, risk.date));
    risks
}

/// A regression of one worker pool, or of a whole Shoot.
pub(super) struct PoolRegression<'a> {
    pub regression: Regression<'a>,
    pub affected: AffectedPool<'a>,
    /// The Shoot's current versions.
    pub cluster: Arc<Cluster<'a>>,
    /// Whether the change also edits the Shoot.
    pub is_edited: bool,
}

impl<'a> PoolRegression<'a> {
    pub(crate) fn pool(&self) -> Option<&MaintainedPool<'a>> {
        self.cluster.pools.get(self.regression.pool?)
    }
}
