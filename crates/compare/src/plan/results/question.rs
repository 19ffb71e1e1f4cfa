//! Missing information on which the verdict on a change depends.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::pairing::{AmbiguousGroup, AmbiguousPairing};
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_base::codes;
use cpcap_base::finding::Subject;
use cpcap_base::model::object::qualified_name;
use cpcap_base::source::Place;

/// Missing information on which the verdict depends.
#[derive(Clone, Debug)]
pub struct OpenQuestion {
    /// What is missing.
    pub why: OpenReason,
    /// The affected profile, or the ambiguous name.
    pub subject: Subject,
    /// The locations of the affected objects or removed versions.
    pub places: Vec<Place>,
    /// The locations of the referencing objects, worker pools or unreadable values.
    pub users: Vec<Place>,
}

/// The reason why a verdict is uncertain.
#[derive(Clone, Debug)]
pub enum OpenReason {
    /// Several objects have the same name, and cannot be paired between the revisions.
    Pairing(AmbiguousPairing),
    /// A reference matches several equally near profiles.
    Reference,
    /// Shoots whose NamespacedCloudProfile is missing may use a removed entry, or be at risk. Holds
    /// the qualified names of the missing profiles.
    MissingProfiles(Vec<String>),
    /// An entry is removed, and the input has no Shoots from the profile's landscape.
    NoShoots {
        /// Whether the change removes the last Shoots.
        removed: bool,
        /// Whether there are Shoots, but nearer to another profile of the same name.
        elsewhere: bool,
    },
    /// An entry is removed together with the objects that use it, which must be deleted first.
    RemovedUsers,
    /// Shoots whose manifests do not show their exact version may be running one that is removed.
    UnnamedVersions {
        /// Descriptions of the removed versions.
        versions: Vec<String>,
        /// Whether these are image versions of worker pools, rather than Kubernetes versions.
        by_pools: bool,
        /// Whether maintenance has probably updated them to it. Otherwise they omit or abbreviate
        /// their version.
        by_maintenance: bool,
    },
    /// Relevant values could not be read. Holds their paths and objects.
    Unreadable(Vec<String>),
}

codes!(OpenReason {
    Self::Pairing(_) => "ambiguousPairing",
    Self::Reference => "ambiguousReference",
    Self::MissingProfiles(_) => "missingProfiles",
    Self::NoShoots { .. } => "noShoots",
    Self::RemovedUsers => "removedUsers",
    Self::UnnamedVersions { .. } => "unnamedVersions",
    Self::Unreadable(_) => "unreadable",
});

impl OpenQuestion {
    pub(crate) fn pairing(group: &AmbiguousGroup<'_>) -> Self {
        let ambiguous = AmbiguousPairing::new(group);
        Self {
            subject: ambiguous.subject.clone(),
            places: [&ambiguous.old[..], &ambiguous.new, ambiguous.beside.as_slice()].concat(),
            users: Vec::new(),
            why: OpenReason::Pairing(ambiguous),
        }
    }

    /// Asks whether the missing NamespacedCloudProfiles of `orphans` inherit from `profile`.
    pub(crate) fn missing_profiles(
        profile: &DecodedObject<'_>,
        orphans: &[&DecodedObject<'_>],
    ) -> Self {
        let names = orphans.iter().filter_map(|shoot| qualified_profile_name(shoot));
        let names: BTreeSet<String> = names.collect();
        Self {
            why: OpenReason::MissingProfiles(names.into_iter().collect()),
            subject: (**profile.subject()).clone(),
            places: vec![profile.name_at()],
            users: orphans.iter().map(|shoot| shoot.name_at()).collect(),
        }
    }

    /// Whether all affected objects are in the same file.
    #[must_use]
    pub fn is_in_one_file(&self) -> bool {
        self.places.array_windows().all(|[first, second]| first.file == second.file)
    }
}

/// The qualified name of a Shoot's NamespacedCloudProfile, such as `garden-a/own`.
fn qualified_profile_name(shoot: &DecodedObject<'_>) -> Option<String> {
    let ObjectSpec::Shoot(reference) = &shoot.body else {
        return None;
    };
    let name = *(*reference)?.name;
    Some(qualified_name(shoot.object.namespace(), name))
}
