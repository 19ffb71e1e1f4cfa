//! Compares the images that a worker pool gets, now and through maintenance. What counts is the
//! provider image, not the names of the capabilities that select it.

use std::sync::Arc;

use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::capability::variants::VariantKeywords;
use cpcap_gardener::node_setup::NodeField;
use cpcap_gardener::provider::lookup::architectures::find_named_architecture;
use cpcap_gardener::shoot::{RejectionCause, TypeName};

use super::harm::{Harm, ImageArchitecture, VersionMove, describe_step};
use super::images::list_setup_fields;
use super::images::{ArtifactFields, FlavorValues, SelectedImage};
use super::steps::{Component, UpdateStep};
use super::{Forecast, Forecaster};

/// A worker pool in the old and the new forecast of its Shoot.
pub(super) struct PoolComparison<'f, 'a> {
    pub forecasters: Revisions<&'f Forecaster<'f, 'a>>,
    pub old: &'f Forecast<'a>,
    pub new: &'f Forecast<'a>,
    /// The pool's index in the old revision.
    pub previous: usize,
    pub pool: usize,
}

impl<'a> PoolComparison<'_, 'a> {
    /// `steps` holds the pool's image updates in both revisions. Returns each harm with its date.
    pub(crate) fn compare_images(
        &self,
        steps: &Revisions<Vec<UpdateStep<'_, 'a>>>,
    ) -> Vec<(Option<Time>, Harm<'a>)> {
        let previous = self.previous;
        let pool = self.pool;
        let mut harms: Vec<_> =
            self.compare_current_image().into_iter().map(|harm| (None, harm)).collect();
        // A pool's images after the first are the targets of its last updates, in order.
        let [old, new] = [(self.old, previous, &steps.old), (self.new, pool, &steps.new)].map(
            |(forecast, pool, steps)| {
                let updates = steps.iter().copied().filter(|step| step.target().is_some());
                let targets = forecast.images.get(pool).into_iter().flatten().skip(1);
                let skipped = updates.clone().count().saturating_sub(targets.clone().count());
                updates.skip(skipped).zip(targets).collect::<Vec<_>>()
            },
        );
        let describe = |step| describe_step(Component::Image(pool), step);
        let date = |step: UpdateStep<'_, '_>| step.window.simulated.date;
        let earlier = |time: Time| old.iter().filter(move |(step, _)| step.time() <= time);

        if let Some((step, missing)) =
            new.iter().find_map(|(step, image)| Some((*step, image.missing()?)))
            && earlier(step.time()).all(|(_, image)| image.missing().is_none())
        {
            harms.push((date(step), Harm::NoArtifact(describe(step), missing.clone())));
        }
        for (step, image) in new.iter().filter(|(step, _)| !step.fails()) {
            let update = describe(*step);
            let harm = self.check_architecture(update, image).or_else(|| {
                let (_, known) = old.iter().find(|(_, old)| old.version == image.version)?;
                self.check_swap(update, known, image)
            });
            harms.extend(harm.map(|harm| (date(*step), harm)));
        }
        let old_images = &self.old.images[previous];
        let old_change = find_variant_change(self.forecasters.old, &old, old_images, &[]);
        // A provider image that the pool had, or would have got anyway, is of the right variant.
        let safe = old.iter().take_while(|(step, _)| {
            old_change.is_none_or(|change| !std::ptr::eq(change.window, step.window))
        });
        let known = &old_images[..old_images.len().min(1 + safe.count())];
        if let Some(step) =
            find_variant_change(self.forecasters.new, &new, &self.new.images[pool], known)
            && old_change.is_none_or(|change| change.time() > step.time())
        {
            harms.push((date(step), Harm::VariantChanged(describe(step))));
        }
        harms.extend(self.find_unbootable_update(steps));
        harms.extend(self.find_worse_flavor(steps));
        harms
    }

    /// Returns the first update to a worse flavor that the old forecast does not have by then.
    fn find_worse_flavor(
        &self,
        steps: &Revisions<Vec<UpdateStep<'_, 'a>>>,
    ) -> Option<(Option<Time>, Harm<'a>)> {
        steps.new.iter().filter(|step| !step.fails()).find_map(|step| {
            let target = step.target()?;
            let change =
                self.new.compare_flavors(self.forecasters.new, self.pool, step.from.1, target)?;
            let kind = change.risk()?;
            let selected = self.new.find_image(self.pool, target)?;
            let is_known = |known: &UpdateStep<'_, 'a>| {
                let Some(target) = known.target() else { return false };
                let image = self.old.find_image(self.previous, target);
                image.is_some_and(|image| image.has_same_build(selected))
                    || self
                        .old
                        .compare_flavors(self.forecasters.old, self.previous, known.from.1, target)
                        .is_some_and(|known| change.is_covered_by(&known))
            };
            if steps
                .old
                .iter()
                .filter(|old| !old.fails() && old.time() <= step.time())
                .any(is_known)
            {
                return None;
            }
            let update = describe_step(Component::Image(self.pool), *step);
            Some((step.window.simulated.date, Harm::WorseFlavor(update, kind, change)))
        })
    }

    fn compare_current_image(&self) -> Vec<Harm<'a>> {
        let previous = self.previous;
        let pool = self.pool;
        let (Some(old), Some(new)) =
            (self.old.images[previous].first(), self.new.images[pool].first())
        else {
            return Vec::new();
        };
        // Another risk describes a pool that the profile no longer has an image for at all.
        let is_withdrawn = self.new.unavailable.iter().any(|rejection| {
            rejection.pool == Some(pool)
                && matches!(
                    rejection.cause,
                    RejectionCause::Incompatible(..)
                        | RejectionCause::UnknownImage(_)
                        | RejectionCause::UnknownType(TypeName::Machine(_))
                )
        });
        if is_withdrawn {
            return Vec::new();
        }
        let current =
            VersionMove { component: Component::Image(pool), from: new.version, to: None };
        if let Some(missing) = new.missing() {
            // If a webhook insists on the image, all updates are blocked instead.
            let is_new = old.missing().is_none() && missing.webhook.is_none();
            return Vec::from_iter(is_new.then(|| Harm::NoArtifact(current, missing.clone())));
        }
        let mut harms = Vec::from_iter(self.check_architecture(current, new));
        let [before, after] = [(self.old, previous), (self.new, pool)].map(|(forecast, index)| {
            let pool = forecast.cluster.pools.get(index)?;
            Some((pool.machine_type, pool.architecture, pool.image))
        });
        // The Shoot's owner has chosen another machine or version.
        if before != after {
            return harms;
        }
        let is_replaced = match (old.setup(), new.setup()) {
            (Some(before), Some(after)) => {
                let field = before.find_difference(after);
                harms.extend(match field {
                    Some(NodeField::Image) => Some(Harm::ArtifactChanged(
                        new.version,
                        list_setup_fields(before),
                        Some(list_setup_fields(after)),
                    )),
                    Some(NodeField::AcceleratedNetworking) => {
                        Some(Harm::NetworkingChanged(new.version, after.accelerated_networking))
                    }
                    // `change/boot-disk-changed` warns about it.
                    Some(NodeField::BootDisk) | None => None,
                });
                field == Some(NodeField::Image)
            }
            (Some(before), None) if new.artifact.is_some() => {
                harms.push(Harm::ArtifactChanged(new.version, list_setup_fields(before), None));
                true
            }
            _ => is_other_flavor(self.forecasters, old, new),
        };
        if is_replaced
            && old.flavors != new.flavors
            && !old.flavors.is_empty()
            && !new.flavors.is_empty()
        {
            harms.push(Harm::FlavorChanged(
                new.version,
                Revisions::new(old.flavors.clone(), new.flavors.clone()),
            ));
        }
        harms
    }

    /// Checks the target of an update. Its provider image may be replaced before any pool runs it,
    /// but if two images change places, one revision maps them to the wrong flavor or region.
    fn check_swap(
        &self,
        update: VersionMove<'a>,
        old: &SelectedImage<'a>,
        new: &SelectedImage<'a>,
    ) -> Option<Harm<'a>> {
        let before = old.fields()?;
        let after = new.fields()?;
        let [old_pool, pool] =
            [self.old.cluster.pools.get(self.previous)?, self.new.cluster.pools.get(self.pool)?]
                .map(|pool| (pool.machine_type, pool.architecture, pool.demand));
        if before == after || old_pool != pool || old.flavors != new.flavors {
            return None;
        }
        let [mut removed, mut added] = [before.clone(), after.clone()];
        removed.retain(|field| !after.contains(field));
        added.retain(|field| !before.contains(field));
        let is_swapped = !self.forecasters.old.list_architectures(&added).is_empty()
            && !self.forecasters.new.list_architectures(&removed).is_empty();
        is_swapped
            .then(|| Harm::ArtifactSwapped(update, Revisions::new(before.clone(), after.clone())))
    }

    /// Checks a provider image that the pool did not get before.
    fn check_architecture(
        &self,
        update: VersionMove<'a>,
        image: &SelectedImage<'a>,
    ) -> Option<Harm<'a>> {
        let fields = image.fields()?;
        if self.old.images.get(self.previous)?.iter().any(|known| known.fields() == Some(fields)) {
            return None;
        }
        let pool_architecture = self.new.cluster.pools.get(self.pool)?.architecture;
        let architecture = find_other_architecture(self.forecasters, fields, pool_architecture)?;
        Some(Harm::WrongArchitecture(update, fields.clone(), architecture))
    }
}

/// Returns the architecture that a provider image seems to be built for, unless it is the `expected` one.
pub fn find_other_architecture<'a>(
    forecasters: Revisions<&Forecaster<'_, 'a>>,
    fields: &ArtifactFields<'a>,
    expected: &str,
) -> Option<ImageArchitecture<'a>> {
    if let Some(named) = fields.iter().find_map(|(_, reference)| find_named_architecture(reference))
    {
        return (named != expected).then_some(ImageArchitecture::Known(named));
    }
    let mapped = forecasters.new.list_architectures(fields);
    let other = mapped.into_iter().find(|name| *name != expected)?;
    let known = forecasters.old.list_architectures(fields);
    if known.is_empty() {
        return Some(ImageArchitecture::Shared(other));
    }
    // An image that was in use for this architecture alone is right for it.
    known.iter().any(|name| *name != expected).then_some(ImageArchitecture::Known(other))
}

/// Tells a different flavor from a renamed one, if the provider images are not known.
fn is_other_flavor<'a>(
    forecasters: Revisions<&Forecaster<'_, 'a>>,
    old: &SelectedImage<'a>,
    new: &SelectedImage<'a>,
) -> bool {
    let ([before], [after]) = (&old.flavors[..], &new.flavors[..]) else {
        return true;
    };
    let conflicts = |(name, old_values): &(&str, Vec<&str>), flavor: &FlavorValues<'_>| {
        flavor.iter().any(|(other, values)| {
            other == name
                && !values.iter().any(|value| old_values.contains(value))
                && (old_values.iter().any(|value| forecasters.new.defines_value(name, value))
                    || values.iter().any(|value| forecasters.old.defines_value(name, value)))
        })
    };
    forecasters.new.list_flavors(new.version).contains(before)
        || forecasters.old.list_flavors(old.version).contains(after)
        || before.iter().any(|capability| conflicts(capability, after))
}

/// Returns the first update that moves a pool to other hardware. `images` holds the pool's image
/// before each of the `updates`, and `known` further images of the right variant.
fn find_variant_change<'f, 'a>(
    forecaster: &Forecaster<'_, 'a>,
    updates: &[(UpdateStep<'f, 'a>, &Arc<SelectedImage<'a>>)],
    images: &[Arc<SelectedImage<'a>>],
    known: &[Arc<SelectedImage<'a>>],
) -> Option<UpdateStep<'f, 'a>> {
    let changes_variant = |(step, target): &&(UpdateStep<'f, 'a>, &Arc<SelectedImage<'a>>)| {
        let Some(current) = images.iter().find(|image| image.version == step.from) else {
            return false;
        };
        let is_kept = |image: &Arc<SelectedImage<'a>>| {
            target.fields().is_some() && image.fields() == target.fields()
        };
        !step.fails()
            && has_other_features(forecaster, current, target)
            && !is_kept(current)
            && !known.iter().any(is_kept)
    };
    updates.iter().find(changes_variant).map(|(step, _)| *step)
}

/// Whether one version's suffix names a hardware feature that the other image has neither in its
/// suffix nor in its flavor.
pub(super) fn has_other_features(
    forecaster: &Forecaster<'_, '_>,
    first: &SelectedImage<'_>,
    second: &SelectedImage<'_>,
) -> bool {
    if !first.version.1.contains('-') && !second.version.1.contains('-') {
        return false;
    }
    let keywords = VariantKeywords::new(&forecaster.profile.profile);
    let lacks_feature = |image: &SelectedImage<'_>, other: &SelectedImage<'_>| {
        let mut specific = Vec::new();
        if let [flavor] = &image.flavors[..] {
            for (_, values) in flavor {
                if let [only] = values[..] {
                    specific.push(only);
                }
            }
        }
        !keywords.list_missing_features(image.version.1, &specific, other.version.1).is_empty()
    };
    lacks_feature(first, second) || lacks_feature(second, first)
}
