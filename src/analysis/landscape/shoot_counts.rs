//! How many Shoots a command saw, and where they came from.

use std::fmt;

use schemars::JsonSchema;
use serde::Serialize;

use crate::base::deployment::ExportSummary;
use crate::base::source::Sources;

/// The Shoots that were considered.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "Coverage")]
pub(crate) struct ShootCounts {
    /// The number of Shoots. One that has a manifest and is stored counts once.
    pub shoots: usize,
    /// The number of Shoots that have a manifest.
    pub shoots_in_manifests: usize,
    /// The exports and clusters that stored objects were read from.
    pub exports: Vec<ExportSummary>,
}

impl ShootCounts {
    /// Describes a revision of the landscape of `sources` that has the given number of Shoots.
    pub(crate) fn new(sources: &Sources, shoots: usize) -> Self {
        let exports = sources.deployment().exports.clone();
        let stored_only = exports.iter().map(|export| export.shoots_without_manifest);
        Self {
            shoots,
            shoots_in_manifests: shoots.saturating_sub(stored_only.sum()),
            exports,
        }
    }
}

impl fmt::Display for ShootCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let plural = if self.shoots == 1 { "" } else { "s" };
        write!(f, "{} Shoot{plural}", self.shoots)?;
        if self.exports.is_empty() {
            return f.write_str(" in manifests, and no export of the live Shoots");
        }
        write!(f, ": {} in manifests", self.shoots_in_manifests)?;
        for export in &self.exports {
            write!(f, ", {} in {}", export.shoots, export.name)?;
            if export.shoots + export.profiles == 0 {
                f.write_str(" (an empty List)")?;
            }
        }
        let stored: usize = self.exports.iter().map(|export| export.shoots).sum();
        match (self.shoots_in_manifests + stored).saturating_sub(self.shoots) {
            0 => {}
            both => write!(f, ", {both} in both")?,
        }
        for namespaces in self.exports.iter().flat_map(|export| &export.namespaces) {
            let names = match namespaces.len() {
                count @ 5.. => format!("{count} namespaces"),
                _ => namespaces.join(", "),
            };
            write!(
                f,
                "; the fleet is incomplete, because only {names} could be read"
            )?;
        }
        Ok(())
    }
}
