//! Decides whether an edit takes something from a profile that Shoots may use.

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_analysis::uses::in_use;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;

/// What a profile loses.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Removal {
    Nothing,
    /// Only expired versions and unusable machine types.
    RetiredEntries,
    OfferedEntries,
}

impl Removal {
    pub(super) fn between<'a>(
        items: Revisions<&'a DecodedObject<'a>>,
        snapshots: &Revisions<Snapshot<'a>>,
        now: Time,
    ) -> Self {
        let Some(written) = items.map(|item| item.body.profile()).transpose() else {
            return Self::Nothing;
        };
        let is_child = as_namespaced(items.new).is_some();
        // A NamespacedCloudProfile may inherit capability definitions.
        let has_capabilities = is_child || !written.new.machine_capabilities.is_empty();
        let removal = Self::compare(written, has_capabilities, now);
        if is_child && removal != Self::Nothing && inherits_removed(items, snapshots, now) {
            return Self::Nothing;
        }
        removal
    }

    fn compare(
        Revisions { old, new }: Revisions<&CloudProfile<'_>>,
        has_capabilities: bool,
        now: Time,
    ) -> Self {
        // Admission checks the provider type on every Shoot update.
        if *old.provider_type != *new.provider_type {
            Self::OfferedEntries
        } else if !in_use::depends_on_shoots(old, new, has_capabilities) {
            Self::Nothing
        } else if in_use::withdraws_offer(old, new, has_capabilities, now) {
            Self::OfferedEntries
        } else {
            Self::RetiredEntries
        }
    }
}

/// Whether the parent offers everything that a NamespacedCloudProfile no longer lists.
fn inherits_removed<'a>(
    items: Revisions<&'a DecodedObject<'a>>,
    snapshots: &Revisions<Snapshot<'a>>,
    now: Time,
) -> bool {
    let merged = Revisions::from_fn(|side| snapshots[side].merge(items[side]));
    let specs = merged.as_ref().map(|merged| Some(&merged.as_deref()?.as_ref().ok()?.profile));
    let written = items.map(|item| item.body.profile());
    specs.transpose().zip(written.transpose()).is_some_and(|(specs, written)| {
        Removal::compare(specs, true, now) == Removal::Nothing
            && !in_use::uncovers_expired(written, specs.new, now)
    })
}
