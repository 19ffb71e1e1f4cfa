//! Image lookup results and errors.

use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;

use crate::provider::Provider;

#[derive(Clone, Debug)]
pub struct Artifact<'t> {
    /// The reference fields and their values.
    pub fields: Vec<(&'static str, Spanned<&'t str>)>,
    /// Azure's `skipMarketplaceAgreement`.
    pub skip_marketplace_agreement: Option<bool>,
    /// The capabilities of the flavor, as written.
    pub capabilities: Capabilities<'t>,
    /// The index in `capabilityFlavors`, or `None` in the legacy format.
    pub flavor: Option<usize>,
    pub at: Span,
}

/// Why an image lookup fails.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NoArtifact {
    /// The profile has no such machine type.
    UnknownMachineType,
    /// `providerConfig` has no entry for the image, version or region.
    Absent(AbsentEntry),
    /// No flavor is compatible with the machine type. The list is empty if the effective version
    /// entry has no mapping for the region; `Catalog::absent` gives the details.
    Incompatible {
        /// Each flavor's span and conflicting capabilities.
        flavors: Vec<(Span, Vec<String>)>,
    },
    /// These flavors are tied.
    Ambiguous(Vec<Span>),
    /// The selected flavor specifies no architecture.
    NoArchitecture(Span),
    /// The selected image reference is empty.
    Nameless(Span),
    /// The image is not in `providerConfig`, but may exist in the extension's configuration or in
    /// the cloud.
    Elsewhere,
}

impl NoArtifact {
    /// All values that [`NoArtifact::code`] can return.
    pub const CODES: [&str; 9] = [
        "unknownMachineType",
        "noImage",
        "noVersion",
        "notInRegion",
        "incompatible",
        "ambiguous",
        "noArchitecture",
        "nameless",
        "elsewhere",
    ];

    /// Returns a stable identifier for the error.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::UnknownMachineType => "unknownMachineType",
            Self::Absent(AbsentEntry::Image) => "noImage",
            Self::Absent(AbsentEntry::Version) => "noVersion",
            Self::Absent(AbsentEntry::Region { .. }) => "notInRegion",
            Self::Incompatible { .. } => "incompatible",
            Self::Ambiguous(_) => "ambiguous",
            Self::NoArchitecture(_) => "noArchitecture",
            Self::Nameless(_) => "nameless",
            Self::Elsewhere => "elsewhere",
        }
    }

    /// Returns the span of the offending `providerConfig` entry, if there is one.
    #[must_use]
    pub fn place(&self) -> Option<Span> {
        match self {
            Self::Incompatible { flavors } => flavors.first().map(|(span, _)| *span),
            Self::Ambiguous(flavors) => flavors.first().copied(),
            Self::NoArchitecture(span) | Self::Nameless(span) => Some(*span),
            Self::UnknownMachineType | Self::Absent(_) | Self::Elsewhere => None,
        }
    }

    /// Removes the spans of flavors, which differ between versions and regions that fail alike.
    pub fn without_positions(&self) -> Self {
        let nowhere = Span::default();
        match self {
            Self::Incompatible { flavors } => Self::Incompatible {
                flavors: flavors.iter().map(|(_, clashes)| (nowhere, clashes.clone())).collect(),
            },
            Self::Ambiguous(flavors) => Self::Ambiguous(vec![nowhere; flavors.len()]),
            Self::NoArchitecture(_) => Self::NoArchitecture(nowhere),
            Self::Nameless(_) => Self::Nameless(nowhere),
            Self::UnknownMachineType | Self::Absent(_) | Self::Elsewhere => self.clone(),
        }
    }
}

/// A failed image lookup for a worker pool, and its effect on admission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissingArtifact {
    pub why: NoArtifact,
    /// The provider whose webhook rejects the Shoot, if any.
    pub webhook: Option<&'static str>,
}

impl MissingArtifact {
    #[must_use]
    pub fn new(why: NoArtifact, provider: &'static Provider) -> Self {
        let webhook = provider.lookup.rejects(&why).then_some(provider.name);
        Self { why, webhook }
    }

    /// Whether the image is definitely unavailable.
    #[must_use]
    pub fn is_certain(&self) -> bool {
        self.why != NoArtifact::Elsewhere
    }
}

/// The entry that `providerConfig` lacks.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AbsentEntry {
    Image,
    Version,
    /// The version has no mapping for the region.
    Region {
        /// Whether the version is mapped in other regions.
        elsewhere: bool,
    },
}

impl<'t> Artifact<'t> {
    /// No cloud has an image with an empty reference, even if the extension passes that on.
    pub(super) fn require_reference(self) -> Result<Self, NoArtifact> {
        let is_empty = !self.fields.is_empty() && self.names().all(|(_, name)| name.is_empty());
        if is_empty { Err(NoArtifact::Nameless(self.at)) } else { Ok(self) }
    }

    /// Iterates over the reference fields and their values.
    pub fn names(&self) -> impl Iterator<Item = (&'static str, &'t str)> + '_ {
        self.fields.iter().map(|(field, value)| (*field, value.value))
    }
}

/// Whether two lookup results are equivalent.
pub(super) fn is_same_result(
    a: &Result<Artifact<'_>, NoArtifact>,
    b: &Result<Artifact<'_>, NoArtifact>,
) -> bool {
    match (a, b) {
        (Ok(a), Ok(b)) => a.names().eq(b.names()) && a.flavor == b.flavor,
        (Err(a), Err(b)) => a.without_positions() == b.without_positions(),
        _ => false,
    }
}
