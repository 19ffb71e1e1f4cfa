//! Converts between [`Change`] and the released [`Impact`], whose old and new values are only text.

use crate::base::model::time::Time;
use crate::base::source::Place;
use crate::compare::impact::VersionStep;
use crate::compare::impact::{
    AffectedPool, ArtifactReplacement, Change, ChangeValue, Impact, ImpactEntryKind, ImpactKind,
    Lifecycle, MissingUpgradePath, RejectionScope,
};
use crate::gardener::provider::lookup::MissingArtifact;

impl<'a> Impact<'a> {
    /// The kind of the affected entry.
    #[must_use]
    pub fn list(&self) -> Option<ImpactEntryKind> {
        self.entry.as_ref().map(|entry| entry.list)
    }

    /// The kind of impact, without its details.
    #[must_use]
    pub fn kind(&self) -> ImpactKind {
        self.what.kind()
    }

    /// Why the provider image of the current version, or of the maintenance target, is missing.
    #[must_use]
    pub fn missing(&self) -> Option<&MissingArtifact> {
        self.what.missing()
    }

    /// Which requests are rejected after the change.
    #[must_use]
    pub fn rejection_scope(&self) -> Option<RejectionScope> {
        self.what.rejection_scope()
    }

    /// The replaced provider images.
    #[must_use]
    pub fn moves(&self) -> &[ArtifactReplacement<'a>] {
        self.what.moves()
    }

    /// The worker pools that have no upgrade path.
    #[must_use]
    pub fn missing_upgrade_path(&self) -> Option<&MissingUpgradePath<'a>> {
        self.what.missing_upgrade_path()
    }

    /// Whether worker pools become invalid because an entry is removed.
    #[must_use]
    pub fn is_removed(&self) -> bool {
        self.what.is_removed()
    }

    /// Whether every update of the affected Shoots ends in an internal error. That happens when a
    /// profile with capabilities lacks their machine type.
    #[must_use]
    pub fn fails_updates(&self) -> bool {
        self.what.fails_updates(self.list())
    }

    /// The removal of a profile that is still referenced.
    #[must_use]
    pub fn removed(old: Place, pools: Vec<AffectedPool<'a>>) -> Self {
        Change::for_removed_profile(old, pools).to_impact()
    }
}

impl<'a> Change<'a> {
    pub(crate) fn to_impact(&self) -> Impact<'a> {
        Impact {
            what: self.what.clone(),
            causes: self.causes.clone(),
            entry: self.entry.clone(),
            machine_types: self.machine_types.clone(),
            volume_types: self.volume_types.clone(),
            images: self.images.clone(),
            regions: self.regions.clone(),
            before: self.before.as_ref().map(ToString::to_string),
            after: self.after.as_ref().map(ToString::to_string),
            old: self.old,
            new: self.new,
            pools: self.pools.clone(),
        }
    }
}

/// Reads the documented notation of the values that a caller of the library passes in.
impl<'a> From<Impact<'a>> for Change<'a> {
    fn from(mut impact: Impact<'a>) -> Self {
        let [before, after] = [impact.before.take(), impact.after.take()].map(|text| {
            text.map(|text| read_value(&impact, &text).unwrap_or(ChangeValue::Text(text)))
        });
        Self {
            property: None,
            what: impact.what,
            causes: impact.causes,
            entry: impact.entry,
            machine_types: impact.machine_types,
            volume_types: impact.volume_types,
            images: impact.images,
            regions: impact.regions,
            before,
            after,
            old: impact.old,
            new: impact.new,
            pools: impact.pools,
            forced_targets: Vec::new(),
            past_expiration: None,
            version_step: VersionStep::default(),
            flavor: None,
            is_out_of_service: false,
            is_repair: false,
        }
    }
}

fn read_value(impact: &Impact<'_>, text: &str) -> Option<ChangeValue> {
    Some(match (impact.kind(), text) {
        (ImpactKind::Maintenance, "fails") => ChangeValue::Fails,
        (ImpactKind::Maintenance, _) => ChangeValue::Target(text.to_owned()),
        (ImpactKind::Stuck, "now") => ChangeValue::Expiration(Time::MIN),
        (ImpactKind::Stuck, _) => ChangeValue::Expiration(Time::parse(text).ok()?),
        (ImpactKind::Classification, _) => {
            let mut stages = text.split("; ");
            let current = stages.next()?.to_owned();
            let later = stages.map(|stage| {
                let (stage, date) = stage.split_once(" after ")?;
                Some((Time::parse(date).ok()?, stage.to_owned()))
            });
            let later = later.collect::<Option<_>>()?;
            ChangeValue::Lifecycle(Lifecycle { current, later })
        }
        _ if impact.list() == Some(ImpactEntryKind::Setting) => {
            ChangeValue::Enabled(text.parse().ok()?)
        }
        _ => return None,
    })
}
