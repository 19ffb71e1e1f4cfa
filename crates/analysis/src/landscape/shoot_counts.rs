//! How many Shoots a command saw, and where they came from.

use std::collections::HashSet;
use std::fmt;

use cpcap_base::deployment::ExportSummary;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use schemars::JsonSchema;
use serde::Serialize;

use crate::landscape::fleet::describe_namespaces;
use crate::landscape::{DecodedObject, Landscape};

/// The Shoots that were considered.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "Coverage")]
pub struct ShootCounts {
    /// The number of Shoots. One that has a manifest and is stored counts once.
    pub shoots: usize,
    /// The number of Shoots that have a manifest.
    pub shoots_in_manifests: usize,
    /// The exports and clusters that stored objects were read from.
    pub exports: Vec<ExportSummary>,
    /// The Gardener version. Present only if it comes from the `gardener-info` ConfigMap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub published_version: Option<String>,
}

impl ShootCounts {
    /// Describes a revision of the landscape of `sources` that has the given number of Shoots.
    pub fn new(sources: &Sources, shoots: usize) -> Self {
        let exports = sources.deployment().exports.clone();
        let stored_only = exports.iter().map(|export| export.shoots_without_manifest);
        Self {
            shoots,
            shoots_in_manifests: shoots.saturating_sub(stored_only.sum()),
            exports,
            published_version: find_published_version(sources),
        }
    }

    /// Describes the `new` revision of a change. `exports` are the stored objects that have a
    /// manifest in either revision: a Shoot that the change removes is still stored.
    pub fn for_change(
        sources: &Sources,
        new: &Landscape<'_>,
        context: &Landscape<'_>,
        exports: &[DecodedObject<'_>],
    ) -> Self {
        let is_shoot = |item: &&DecodedObject<'_>| item.object.kind == ObjectKind::Shoot;
        let shoots = || new.items.iter().chain(&context.items).filter(is_shoot);
        let manifests = || shoots().filter(|shoot| !shoot.is_stored_state(sources));
        let keys: HashSet<_> = manifests().map(DecodedObject::key).collect();
        let stored = shoots().filter(|shoot| shoot.is_stored_state(sources));
        let stored = stored.chain(exports.iter().filter(is_shoot));
        let only_stored = stored.filter(|shoot| !keys.contains(&shoot.key())).count();
        let exports = sources.deployment().exports.clone();
        // The stored instance of a removed create-only Shoot is in none of the lists.
        let stored = exports.iter().map(|export| export.shoots);
        Self {
            shoots: stored.fold(manifests().count() + only_stored, usize::max),
            shoots_in_manifests: manifests().count(),
            exports,
            published_version: find_published_version(sources),
        }
    }

    /// Says which Gardener version was used, if the garden supplied it.
    pub fn describe_version(&self) -> Option<String> {
        let version = self.published_version.as_ref()?;
        Some(format!("Gardener {version}, according to gardener-info"))
    }
}

fn find_published_version(sources: &Sources) -> Option<String> {
    let deployment = sources.deployment();
    deployment.is_release_published.then(|| deployment.release.to_string())
}

impl fmt::Display for ShootCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let plural = if self.shoots == 1 { "" } else { "s" };
        write!(f, "{} Shoot{plural}", self.shoots)?;
        if self.exports.is_empty() {
            return f.write_str(" in manifests, and no export of the live Shoots");
        }
        let mut sources = Vec::new();
        if self.shoots_in_manifests > 0 {
            sources.push(format!("{} in manifests", self.shoots_in_manifests));
        }
        for export in &self.exports {
            if export.shoots > 0 {
                sources.push(format!("{} in {}", export.shoots, export.name));
            } else if export.profiles == 0 {
                sources.push(format!("0 in {} (no Shoot or profile)", export.name));
            }
        }
        if !sources.is_empty() {
            write!(f, ": {}", sources.join(", "))?;
        }
        let stored: usize =
            self.exports.iter().map(|export| export.shoots - export.repeated_shoots).sum();
        match (self.shoots_in_manifests + stored).saturating_sub(self.shoots) {
            0 => {}
            both if self.exports.len() > 1 => {
                write!(f, ", {both} in both a manifest and an export")?;
            }
            both => write!(f, ", {both} in both")?,
        }
        for namespaces in self.exports.iter().flat_map(|export| &export.namespaces) {
            let names = describe_namespaces(namespaces);
            write!(f, "; the fleet is incomplete, because only {names} could be read")?;
        }
        self.describe_version().map_or(Ok(()), |version| write!(f, "; {version}"))
    }
}
