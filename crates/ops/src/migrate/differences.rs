//! The combinations of machine type, image version and region that a migration gives another image.

/// A combination whose image changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArtifactDifference {
    pub machine_type: String,
    pub image: String,
    pub version: String,
    /// The region. Empty for global images.
    pub region: String,
    /// The previous image reference, if there was a compatible one.
    pub before: Option<String>,
    pub after: Option<String>,
    pub cause: DifferenceCause,
}

impl ArtifactDifference {
    /// Whether the combination is repaired, or only gains an image from a merge or a corrected capability.
    pub fn is_harmless(&self) -> bool {
        let may_gain = self.cause.is_wanted() || self.cause == DifferenceCause::Fit;
        self.cause == DifferenceCause::Catalog || may_gain && self.before.is_none()
    }
}

/// Why a combination's image changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DifferenceCause {
    /// Its compatibility has changed.
    Fit,
    /// `providerConfig` maps it to a different image.
    Offer,
    /// When merging a NamespacedCloudProfile, the extension keeps only one legacy entry per
    /// version, but all flavors.
    LostInMerge,
    /// The version was merged, and a different flavor is selected.
    United,
    /// A repair: by the machine catalog, its name or its capabilities, the machine type cannot boot
    /// the previous image. It selects a different flavor or none.
    Catalog,
    /// The machine type gets other values, although it can boot the previous image.
    Capabilities,
    /// The image is the same, but its nodes become accelerated.
    NetworkingOn,
    /// The image is the same, but its nodes lose their acceleration.
    NetworkingOff,
}

impl DifferenceCause {
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::Fit => "the image version's compatibility has changed",
            Self::Offer => "`providerConfig` maps it to a different image",
            Self::LostInMerge => {
                "the extension dropped the legacy entry when merging the \
                 NamespacedCloudProfile into its parent, but keeps the flavor"
            }
            Self::United => {
                "the version was merged with others, and the machine type selects a \
                 different flavor"
            }
            Self::Catalog => "the machine type cannot boot the previous image",
            Self::Capabilities => "the machine type's capabilities have changed",
            Self::NetworkingOn => "accelerated networking is turned on",
            Self::NetworkingOff => "accelerated networking is turned off",
        }
    }

    /// Whether the image itself stays the same.
    pub fn is_networking(self) -> bool {
        matches!(self, Self::NetworkingOn | Self::NetworkingOff)
    }

    /// Whether the change is an improvement or was requested. It passes verification only if the
    /// combination did not run before.
    pub(crate) fn is_wanted(self) -> bool {
        matches!(self, Self::LostInMerge | Self::United | Self::Catalog)
    }
}
