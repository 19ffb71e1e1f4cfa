//! Tells where the input has every profile of the cluster.

use crate::model::object::ObjectKind;

/// The profiles that `--live` has listed completely. An export may hold any selection of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ListedProfiles {
    /// No cluster was read.
    #[default]
    None,
    /// All CloudProfiles, and the NamespacedCloudProfiles of these namespaces.
    InNamespaces(Vec<String>),
    /// Both kinds, in all namespaces.
    All,
}

impl ListedProfiles {
    /// Whether a profile that the input lacks does not exist. `namespace` is that of its user.
    pub fn covers(&self, kind: ObjectKind, namespace: &str) -> bool {
        match self {
            Self::None => false,
            Self::InNamespaces(names) => {
                !kind.namespaced() || names.iter().any(|name| name == namespace)
            }
            Self::All => true,
        }
    }
}
