//! Finds the removed versions that stay in their profile, because the API server rejects that.

use std::collections::HashMap;

use cpcap_base::finding::Finding;
use cpcap_base::source::{Place, Sources};
use cpcap_linter::rules::change::removed_in_use;

use crate::impact::{Impact, ImpactEntryKind, ImpactKind};
use crate::plan::{ChangedObject, Comparison, OpenReason};

/// Identifies the error about a removed entry. Profiles that are rendered from one values file share
/// locations.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct RemovalId {
    profile: String,
    /// Where the entry is defined before the change: in the base, or in an export.
    definition: Place,
}

impl RemovalId {
    pub(super) fn of_error(error: &Finding) -> Option<Self> {
        Some(Self { profile: error.subject.qualified(), definition: error.related.first()?.place })
    }
}

/// The removals that the API server rejects, or may reject.
pub(super) struct RejectedRemovals {
    /// By profile. An entry that Shoots use has its name too.
    definitions: HashMap<String, Vec<(Place, Option<String>)>>,
}

impl RejectedRemovals {
    pub(super) fn new(diff: &Comparison<'_>, sources: &Sources) -> Self {
        let mut definitions: HashMap<_, Vec<_>> = HashMap::new();
        for error in &diff.refused {
            if let Some(RemovalId { profile, definition }) = RemovalId::of_error(error) {
                let text = sources.get(definition.file).slice(definition.span);
                let name = (error.rule == removed_in_use::RULE.name)
                    .then(|| text.trim_matches(['"', '\'']).to_owned());
                definitions.entry(profile).or_default().push((definition, name));
            }
        }
        // The Shoots either run such a version, so its removal is rejected, or are not affected.
        for open in &diff.open {
            if matches!(open.why, OpenReason::UnnamedVersions { .. }) {
                let places = open.places.iter().map(|place| (*place, None));
                definitions.entry(open.subject.qualified()).or_default().extend(places);
            }
        }
        Self { definitions }
    }

    /// Returns the error about a change, if it removes a version and that is rejected.
    pub(super) fn find(
        &self,
        object: &ChangedObject<'_>,
        impact: &Impact<'_>,
    ) -> Option<RemovalId> {
        let entry = impact.entry.as_ref()?;
        if !matches!(entry.list, ImpactEntryKind::KubernetesVersion | ImpactEntryKind::ImageVersion)
            || impact.kind() != ImpactKind::Removed && !impact.is_removed()
        {
            return None;
        }
        let profile = object.item.object.qualified();
        let definitions = self.definitions.get(&profile)?;
        let in_base = definitions.iter().find(|(place, _)| Some(*place) == impact.old);
        // If the profile is in an export, the error points there.
        let (definition, _) = in_base.or_else(|| {
            if impact.pools.is_empty() {
                return None;
            }
            definitions.iter().find(|(_, name)| name.as_deref() == Some(&*entry.name))
        })?;
        Some(RemovalId { profile, definition: *definition })
    }
}
