//! What a change to a profile means in terms of flavors.

use cpcap_analysis::messages::losses::describe_regions;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::node_setup::describe_networking_change;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FlavorEffect {
    /// Machine types get a flavor that is written differently, but is the same build.
    Relabeled(Revisions<String>),
    /// Machine types get another build of an existing version.
    Moved(FlavorMove),
    /// Machine types get no flavor, for this reason.
    Incompatible(Option<String>),
    /// Machine types can run a version because it gains this flavor for them.
    Supported(String),
    /// The flavor that a new machine type gets in its default version.
    Selected(String),
    /// A new version has the flavors of its predecessor, and perhaps further ones.
    Inherited { predecessor: String, added: Vec<String> },
    /// An edit to capabilities changes no selection.
    Unchanged { are_images_known: bool },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FlavorMove {
    /// The machine types lose the version in these regions, or else everywhere. A loss sorts first.
    Lost(Vec<String>),
    /// Gardener begins to admit the version for them, although it does not boot for this reason.
    Unbootable(String),
    /// The names of both flavors. In the legacy format, they are architectures.
    Flavor(Revisions<String>),
    /// The machine types get a flavor that was not meant for them.
    Gained(String),
    /// They get the provider image that other machine types had.
    Swapped,
    /// They keep their provider image, but accelerated networking is now on or off.
    Networking(bool),
}

impl FlavorEffect {
    pub fn networking(&self) -> Option<bool> {
        match self {
            Self::Moved(FlavorMove::Networking(is_enabled)) => Some(*is_enabled),
            _ => None,
        }
    }

    /// Why a pair that Gardener begins to admit does not boot.
    pub fn boot_failure(&self) -> Option<&str> {
        match self {
            Self::Moved(FlavorMove::Unbootable(reason)) => Some(reason),
            _ => None,
        }
    }

    pub fn flavor_names(&self) -> Option<&Revisions<String>> {
        match self {
            Self::Relabeled(names) | Self::Moved(FlavorMove::Flavor(names)) => Some(names),
            _ => None,
        }
    }
}

impl FlavorMove {
    /// Continues a subject that names machine types. `suffix` conjugates the verb.
    pub fn describe(&self, suffix: &str, versions: &str) -> String {
        match self {
            Self::Flavor(Revisions { old, new }) => {
                format!("get{suffix} the flavor {new} instead of {old} in {versions}")
            }
            Self::Lost(regions) => {
                format!("can no longer run {versions}{}", describe_regions(regions))
            }
            Self::Unbootable(_) => {
                format!("now get{suffix} an image that does not boot in {versions}")
            }
            Self::Gained(name) => format!("now get{suffix} the flavor {name} in {versions}"),
            Self::Networking(is_enabled) => {
                format!("{} in {versions}", describe_networking_change(*is_enabled, suffix))
            }
            Self::Swapped => {
                format!("get{suffix} the provider image that other machine types had in {versions}")
            }
        }
    }
}
