//! Typed validation errors of the provider webhooks.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, HashSet};

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::release::GardenerRelease;
use cpcap_base::source::Span;

/// A provider validation error.
#[derive(Clone, Debug)]
pub struct WebhookError<'t> {
    /// The field path reported by the extension, relative to `providerConfig` if `checks.relative`
    /// is set. Some paths do not exist in the manifest
    /// (`docs/gardener/providers/README.md#misleading-error-paths`), but the span is always exact.
    pub field: FieldPath,
    pub span: Span,
    pub what: WebhookErrorKind<'t>,
}

/// An image name and version.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ImageVersionName<'t> {
    pub image: &'t str,
    /// The version, or an empty string to refer to the whole image.
    pub version: &'t str,
}

impl<'t> ImageVersionName<'t> {
    /// Refers to a whole image.
    pub fn for_image(image: &'t str) -> Self {
        Self { image, version: "" }
    }

    /// The name and version as a map key.
    pub fn key(self) -> (&'t str, &'t str) {
        (self.image, self.version)
    }
}

/// A truncated list of names.
#[derive(Clone, Debug)]
pub struct TruncatedNames<'t> {
    pub first: Vec<&'t str>,
    /// The number of omitted names.
    pub more: usize,
}

impl<'t> TruncatedNames<'t> {
    /// Maximum number of names shown.
    const MOST: usize = 5;

    /// Keeps the first few of `count` names without consuming the rest.
    pub(crate) fn new(names: impl Iterator<Item = &'t str>, count: usize) -> Self {
        // "and 1 more" is not shorter than the name.
        let shown = if count <= Self::MOST + 1 { count } else { Self::MOST };
        Self { first: names.take(shown).collect(), more: count - shown }
    }

    #[must_use]
    pub fn count(&self) -> usize {
        self.first.len() + self.more
    }
}

#[derive(Clone, Debug)]
pub enum WebhookErrorKind<'t> {
    /// A required value is missing or empty.
    Missing(MissingProviderField<'t>),
    /// A version mixes both formats. The path points to the field to remove, or to the version.
    BothFormats(ImageVersionName<'t>),
    /// A version uses neither format.
    NoFormat(ImageVersionName<'t>),
    FlavorsWithoutVocabulary(ImageVersionName<'t>),
    /// A legacy image reference is used where flavors are required.
    ArtifactOutsideFlavors(ImageVersionName<'t>),
    /// The legacy architecture field is set in addition to capabilities.
    ArchitectureOutsideCapabilities(ImageVersionName<'t>),
    /// An architecture that Gardener does not support.
    UnknownArchitecture(&'t str),
    /// A capability that is not defined in `machineCapabilities`.
    UnregisteredCapability(&'t str),
    /// A capability value that is not defined in `machineCapabilities`.
    UnregisteredValue {
        capability: &'t str,
        value: &'t str,
    },
    /// A flavor does not specify exactly one architecture.
    NotOneArchitecture {
        count: usize,
    },
    /// A profile image is missing from `providerConfig`.
    UnmappedImage(ImageVersionName<'t>),
    /// A profile version is missing from `providerConfig`.
    UnmappedVersion(ImageVersionName<'t>),
    /// A profile flavor has no equal flavor in `providerConfig`.
    UnmappedFlavor {
        of: ImageVersionName<'t>,
        /// The flavor, as written.
        flavor: Capabilities<'t>,
    },
    /// One of a version's architectures has no image reference.
    UnmappedArchitecture {
        of: ImageVersionName<'t>,
        architecture: &'t str,
    },
    /// A flavor or architecture is unmapped in regions that the version's other mappings cover. The
    /// webhook reports one error per region.
    UnmappedRegion {
        of: ImageVersionName<'t>,
        regions: TruncatedNames<'t>,
        /// The flavor or the architecture.
        flavor: Capabilities<'t>,
    },
    /// A flavor in `providerConfig` that the child's version does not have.
    ExcessFlavor {
        of: ImageVersionName<'t>,
        /// The flavor, as written.
        flavor: Capabilities<'t>,
    },
    /// An architecture in `providerConfig` that the child's version does not have.
    ExcessArchitecture {
        of: ImageVersionName<'t>,
        architecture: &'t str,
        /// The region of the offending entry, if images are regional.
        region: Option<&'t str>,
    },
    /// A version in a child's `providerConfig` already exists in the parent.
    InParent(ImageVersionName<'t>),
    /// An image in a child's `providerConfig` is missing from its `spec.machineImages`.
    ImageNotInChild(ImageVersionName<'t>),
    /// A version in a child's `providerConfig` is missing from its `spec.machineImages`.
    VersionNotInChild(ImageVersionName<'t>),
    /// A field that only a CloudProfile may set.
    OnlyInParent {
        /// The field name, or an empty string for any field other than images.
        field: &'static str,
    },
    /// A child's `providerConfig` sets fields other than images. The span is the first such key.
    OnlyImages {
        /// The forbidden fields.
        fields: Vec<&'static str>,
        /// The fields allowed in addition to `machineImages`.
        allowed: &'static [&'static str],
    },
    /// A machine type in a child's `providerConfig` already exists in the parent.
    MachineTypeInParent(&'t str),
    /// A machine type in a child's `providerConfig` is missing from its `spec.machineTypes`.
    MachineTypeNotInChild(&'t str),
    /// The number of image reference fields is not exactly one.
    NotOneReference {
        fields: &'static [&'static str],
        count: usize,
    },
    /// A value has an invalid format.
    Malformed {
        what: ValueFormat,
        value: &'t str,
    },
    Negative(i64),
    /// A duplicate floating pool (per region and domain), load balancer provider (per region), load
    /// balancer class or Keystone URL (per region).
    Repeated {
        /// The duplicated name, or the region for Keystone URLs.
        value: &'t str,
        /// The span of the first occurrence.
        first: Span,
    },
    /// A value is not in the allowed set.
    NotAllowed {
        /// A noun that describes the value.
        what: &'static str,
        value: &'t str,
        allowed: &'static [&'static str],
    },
    TooLong {
        /// The maximum length.
        limit: usize,
    },
    /// Mutually exclusive fields are set.
    Exclusive {
        fields: &'static [&'static str],
    },
    /// Several load balancer classes are marked as the default, by purpose or by name.
    SeveralDefaults {
        /// `default` or `private`.
        of: &'static str,
        /// The span of the value that marks the first class as the default.
        first: Span,
    },
    /// An unrecognized value.
    NotKnown {
        /// A description of the value, such as "firewall controller version classification".
        what: &'static str,
        value: &'t str,
        /// The supported values, sorted.
        known: &'static [&'static str],
    },
    /// The named field is set, but must not be empty or zero.
    Empty(&'static str),
    /// A list has too many entries.
    TooMany {
        /// The list's field name.
        list: &'static str,
        /// The maximum number of entries.
        limit: usize,
        count: usize,
    },
    /// A number that is not greater than 0.
    NotPositive(i64),
    /// A duplicate version, which is reported on the list rather than the entry.
    RepeatedVersion(&'t str),
    /// A metal control plane partition does not match any zone in the profile.
    NotAZone {
        partition: &'t str,
        /// All zones, sorted.
        zones: Vec<&'t str>,
    },
    /// An update removes a partition's network isolation.
    IsolationRemoved {
        partition: &'t str,
    },
    /// An update changes the length of a fixed-length list.
    CountChanged {
        /// The list's field name.
        list: &'static str,
        old: usize,
        new: usize,
    },
    /// An update changes an immutable value.
    Changed {
        old: &'t str,
        new: &'t str,
    },
    /// A `providerConfig` image is missing from the profile, which this extension forbids.
    ImageNotInProfile(ImageVersionName<'t>),
    /// A `providerConfig` version is missing from the profile, which this extension forbids.
    VersionNotInProfile(ImageVersionName<'t>),
    /// Profile versions are missing from a `providerConfig` image. Reported as a single error.
    VersionsNotMapped {
        image: &'t str,
        /// The versions, sorted.
        versions: TruncatedNames<'t>,
    },
    /// A machine type in `providerConfig` that the profile does not have.
    MachineTypeNotInProfile(&'t str),
    /// A region has several zones, but the provider supports only one.
    SeveralZones {
        region: &'t str,
        /// The number of zones.
        count: usize,
    },
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MissingProviderField<'t> {
    /// The profile has no `providerConfig`.
    Config,
    Images,
    /// The name of an image, region or pool.
    Name(&'static str),
    /// The versions of an image.
    Versions(&'t str),
    /// The version of an entry.
    Version,
    /// The regions of a version or flavor.
    Regions(ImageVersionName<'t>),
    /// An image reference field.
    Reference(&'static str),
    /// A required value or non-empty list.
    Value(&'static str),
    /// An optional field that must not be empty if set.
    Filled(&'static str),
    /// A set of fields, one of which is required.
    OneOf(&'static [&'static str]),
}

/// The required format of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueFormat {
    /// `publisher:offer:sku:version`
    Urn,
    /// `/CommunityGalleries/…/Images/…/Versions/…`
    CommunityGallery,
    /// `/SharedGalleries/…/Images/…/Versions/…`
    SharedGallery,
    Certificate,
    Ip,
    Uuid,
    /// A load balancer class name, subnet name or subnet tags, without braces, brackets or
    /// newlines.
    ClassText,
    DnsLabel,
    /// A network in CIDR notation.
    Cidr,
    Url,
    /// An HTTP or HTTPS URL. Reported for a valid URL with a different scheme.
    HttpUrl,
    /// A container registry host with an optional port, and no scheme or path.
    RegistryHost,
    /// A name prefix matching `[a-z0-9]([-a-z0-9]*[a-z0-9])?`.
    NamePrefix,
}

impl WebhookErrorKind<'_> {
    /// Returns the extension's error type. See `Provider::error_type` for the type that the API
    /// server reports.
    #[must_use]
    pub fn error(&self) -> ErrorType {
        match self {
            Self::Missing(_)
            | Self::NoFormat(_)
            | Self::UnmappedImage(_)
            | Self::UnmappedVersion(_)
            | Self::UnmappedFlavor { .. }
            | Self::UnmappedArchitecture { .. }
            | Self::UnmappedRegion { .. }
            | Self::ImageNotInChild(_)
            | Self::MachineTypeNotInChild(_)
            | Self::NotOneReference { .. }
            | Self::IsolationRemoved { .. } => ErrorType::Required,
            Self::BothFormats(_)
            | Self::FlavorsWithoutVocabulary(_)
            | Self::ArtifactOutsideFlavors(_)
            | Self::ArchitectureOutsideCapabilities(_)
            | Self::ExcessFlavor { .. }
            | Self::ExcessArchitecture { .. }
            | Self::InParent(_)
            | Self::OnlyInParent { .. }
            | Self::OnlyImages { .. }
            | Self::MachineTypeInParent(_)
            | Self::Exclusive { .. }
            | Self::ImageNotInProfile(_) => ErrorType::Forbidden,
            Self::UnknownArchitecture(_)
            | Self::UnregisteredCapability(_)
            | Self::UnregisteredValue { .. }
            | Self::NotKnown { .. }
            | Self::CountChanged { .. }
            | Self::Changed { .. } => ErrorType::NotSupported,
            Self::Repeated { .. } => ErrorType::Duplicate,
            Self::NotOneArchitecture { .. }
            | Self::VersionNotInChild(_)
            | Self::Malformed { .. }
            | Self::Negative(_)
            | Self::NotAllowed { .. }
            | Self::TooLong { .. }
            | Self::SeveralDefaults { .. }
            | Self::Empty(_)
            | Self::TooMany { .. }
            | Self::NotPositive(_)
            | Self::RepeatedVersion(_)
            | Self::NotAZone { .. }
            | Self::VersionNotInProfile(_)
            | Self::VersionsNotMapped { .. }
            | Self::MachineTypeNotInProfile(_)
            | Self::SeveralZones { .. } => ErrorType::Invalid,
        }
    }
}

/// Collects errors, deduplicating those that the API server would print identically.
#[derive(Debug, Default)]
pub struct WebhookErrors<'t> {
    found: Vec<WebhookError<'t>>,
    printed: HashSet<(FieldPath, String)>,
    /// The Gardener release that the extension is built on.
    pub(super) release: GardenerRelease,
}

impl<'t> WebhookErrors<'t> {
    pub(super) fn for_release(release: GardenerRelease) -> Self {
        Self { release, ..Self::default() }
    }

    pub(crate) fn add(&mut self, path: &Path<'_>, span: Span, what: WebhookErrorKind<'t>) {
        let field = FieldPath::from(path);
        if self.printed.insert((field.clone(), format!("{what:?}"))) {
            self.found.push(WebhookError { field, span, what });
        }
    }

    pub(super) fn add_missing(
        &mut self,
        path: &Path<'_>,
        span: Span,
        field: MissingProviderField<'t>,
    ) {
        self.add(path, span, WebhookErrorKind::Missing(field));
    }

    pub(super) fn add_malformed(
        &mut self,
        path: &Path<'_>,
        text: Spanned<&'t str>,
        what: ValueFormat,
    ) {
        let Spanned { value, span } = text;
        self.add(path, span, WebhookErrorKind::Malformed { what, value });
    }

    /// Checks that the entry at `path` has a name. `noun` describes the entry.
    pub(super) fn require_name(
        &mut self,
        path: &Path<'_>,
        name: Spanned<&str>,
        noun: &'static str,
    ) {
        if name.is_empty() {
            let missing = MissingProviderField::Name(noun);
            self.add_missing(&path.field("name"), name.span, missing);
        }
    }

    /// Checks that a string field of the object at `path` is set and not empty.
    pub(super) fn require_string(
        &mut self,
        path: &Path<'_>,
        object: Cursor<'_>,
        field: &'static str,
    ) {
        let text = object.field(field).string();
        if text.is_empty() {
            let missing = MissingProviderField::Value(field);
            self.add_missing(&path.field(field), text.span, missing);
        }
    }

    /// Checks that the list at `path` is not empty.
    pub(super) fn require_list<T>(
        &mut self,
        path: &Path<'_>,
        list: &Spanned<Vec<T>>,
        name: &'static str,
    ) {
        if list.is_empty() {
            self.add_missing(path, list.span, MissingProviderField::Value(name));
        }
    }

    /// Reports `name` if its `key` is in `seen`, and records it otherwise. Returns whether it is
    /// new.
    pub(super) fn require_unique<K: Ord>(
        &mut self,
        path: &Path<'_>,
        name: Spanned<&'t str>,
        key: K,
        seen: &mut BTreeMap<K, Span>,
    ) -> bool {
        match seen.entry(key) {
            Entry::Vacant(entry) => {
                entry.insert(name.span);
                true
            }
            Entry::Occupied(entry) => {
                let value = *name;
                let first = *entry.get();
                self.add(path, name.span, WebhookErrorKind::Repeated { value, first });
                false
            }
        }
    }

    /// Whether no errors have been recorded.
    pub(crate) fn is_empty(&self) -> bool {
        self.found.is_empty()
    }

    /// Returns the errors in the order they were recorded.
    pub(crate) fn into_found(self) -> Vec<WebhookError<'t>> {
        self.found
    }
}
