//! Separates a NamespacedCloudProfile's image additions from its overrides, and validates the
//! overrides.

use std::collections::BTreeMap;

use cpcap_base::model::cloudprofile::{MachineImage, MachineImageVersion};
use cpcap_base::model::cursor::{Spanned, TimestampField};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::release::GardenerRelease;
use cpcap_base::source::Span;
use cpcap_gardener::merge::{find_replaced_expiration, is_complete_override};

use crate::rules::ImageAddition;

use super::override_diff;
use super::override_origins::{OverrideOrigins, SourceField};
use super::view::{MergeResults, NamespacedView};

/// An invalid override of a parent image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageOverrideError<'a> {
    /// The position of the image.
    pub image: usize,
    /// The version index, or 0 for an error about the image itself.
    pub version: usize,
    pub kind: ImageOverrideErrorKind<'a>,
}

/// A change to an image of the parent that the API server rejects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImageOverrideErrorKind<'a> {
    UpdateStrategy {
        old: Spanned<Option<&'a str>>,
    },
    /// An existing override changed in more than its expiration date.
    Changed {
        fields: Vec<&'static str>,
        old: Span,
    },
    Field {
        name: &'static str,
        span: Span,
        /// Whether the field was derived from `architectures`.
        derived: bool,
    },
    /// The override has no expiration date.
    NoExpirationDate,
    /// The override is expired, and its date differs from the one in effect.
    Expired {
        /// The date of the merged status.
        status: Spanned<TimestampField>,
    },
}

type Versions<'v, 't> = BTreeMap<&'v str, &'v MachineImageVersion<'t>>;

/// Indexes images by name. The last duplicate wins.
fn index_images<'v, 't>(
    images: &'v [MachineImage<'t>],
) -> BTreeMap<&'v str, (&'v MachineImage<'t>, Versions<'v, 't>)> {
    let versions = |image: &'v MachineImage<'t>| {
        image.versions.iter().map(|version| (*version.version(), version)).collect()
    };
    images.iter().map(|image| (*image.name, (image, versions(image)))).collect()
}

/// Returns what each image entry adds to the parent.
pub(crate) fn additions(family: &MergeResults<'_>) -> Vec<ImageAddition> {
    let parent = index_images(&family.parent.profile.machine_images);
    let addition = |image: &MachineImage<'_>| match parent.get(*image.name) {
        None => ImageAddition::Image,
        Some((_, versions)) => {
            let new = image
                .versions
                .iter()
                .enumerate()
                .filter(|(_, version)| !versions.contains_key(*version.version()));
            ImageAddition::Versions(new.map(|(index, _)| index).collect())
        }
    };
    family.new.uniform.machine_images.iter().map(addition).collect()
}

/// Returns all errors in image order.
pub(super) fn validate_overrides<'a>(
    own: &NamespacedView<'a>,
    family: &MergeResults<'a>,
) -> Vec<ImageOverrideError<'a>> {
    let parent = index_images(&family.parent.profile.machine_images);
    let release = own.item.release();
    let none = Vec::new();
    let old = family.old.as_ref();
    let stored = index_images(old.map_or(&none, |old| &old.uniform.machine_images.value));
    let status = index_images(old.map_or(&none, |old| &old.merged.profile.machine_images.value));
    let mut problems = Vec::new();
    for (index, image) in family.new.uniform.machine_images.iter().enumerate() {
        let Some((_, known)) = parent.get(*image.name) else {
            continue;
        };
        let before = stored.get(*image.name);
        let mut problem = |version, kind| {
            problems.push(ImageOverrideError { image: index, version, kind });
        };
        if let Some((before, _)) = before
            && before.update_strategy.unwrap_or_default()
                != image.update_strategy.unwrap_or_default()
        {
            // Without a stored strategy, point at the image name.
            let old = match *before.update_strategy {
                Some(_) => before.update_strategy,
                None => Spanned::new(None, before.name.span),
            };
            problem(0, ImageOverrideErrorKind::UpdateStrategy { old });
        }
        for (version_index, version) in image.versions.iter().enumerate() {
            let name = *version.version();
            if !known.contains_key(name) {
                continue;
            }
            let before = before.and_then(|(_, versions)| versions.get(name));
            match (before, own.old) {
                (Some(before), Some(stored)) => {
                    let fields = override_diff::find_changed_fields(
                        (stored.item, before),
                        (own.item, version),
                        !family.parent.vocabulary.is_empty(),
                    );
                    if !fields.is_empty() {
                        let old = before.version().span;
                        problem(version_index, ImageOverrideErrorKind::Changed { fields, old });
                    }
                }
                _ => validate_new_override(
                    version,
                    &OverrideOrigins::find(own, image, version),
                    release,
                )
                .into_iter()
                .for_each(|kind| problem(version_index, kind)),
            }
            let status = status.get(*image.name).and_then(|(_, versions)| versions.get(name));
            if let Some(status) = status
                && version.expirable.classification_at(own.settings.now) == Classification::Expired
                && let Some(status) =
                    find_replaced_expiration(&status.expirable, &version.expirable, release)
            {
                problem(version_index, ImageOverrideErrorKind::Expired { status });
            }
        }
    }
    problems
}

/// Validates a new override, which must set the expiration date or lifecycle and nothing else.
fn validate_new_override<'a>(
    version: &MachineImageVersion<'_>,
    origins: &OverrideOrigins,
    release: GardenerRelease,
) -> Vec<ImageOverrideErrorKind<'a>> {
    let text = |text: Spanned<Option<&str>>| {
        text.is_some_and(|text| !text.is_empty()).then_some(text.span)
    };
    let field = |name, span: Option<Span>, derived| {
        Some(ImageOverrideErrorKind::Field { name, span: span?, derived })
    };
    let cri = (!version.cri.is_empty()).then_some(version.cri.span);
    let architectures = (!version.architectures.is_empty()).then(|| origins.architectures[0].span);
    let flavors = (!version.capability_flavors.is_empty()).then(|| origins.flavors[0].span);
    let derived = origins.flavors[0].field == SourceField::Architectures;
    let constraint = text(version.kubelet_version_constraint);
    let in_place = version.in_place_updates.as_ref().map(|updates| updates.at);
    let fields = [
        field("classification", text(version.expirable.classification), false),
        field("cri", cri, false),
        field("architectures", architectures, false),
        field("capabilityFlavors", flavors, derived),
        field("kubeletVersionConstraint", constraint, false),
        field("inPlaceUpdates", in_place, false),
    ];
    let date = (!is_complete_override(&version.expirable, release))
        .then_some(ImageOverrideErrorKind::NoExpirationDate);
    fields.into_iter().flatten().chain(date).collect()
}
