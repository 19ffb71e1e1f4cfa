//! Compares the images that a worker pool gets, now and through maintenance. What counts is the
//! provider image, not the names of the capabilities that select it.

use std::collections::BTreeSet;

use super::harm::{Harm, VersionMove, describe_step};
use super::images::{FlavorValues, SelectedImage};
use super::steps::{Component, UpdateStep};
use super::{Forecast, Forecaster};
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::gardener::capability::traits;
use crate::gardener::provider::lookup::architectures::find_named_architecture;
use crate::gardener::shoot::{RejectionCause, TypeName};

/// A worker pool in the old and the new forecast of its Shoot.
pub(super) struct PoolComparison<'f, 'a> {
    pub forecasters: [&'f Forecaster<'f, 'a>; 2],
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
        steps: &[Vec<UpdateStep<'_, 'a>>; 2],
    ) -> Vec<(Option<Time>, Harm<'a>)> {
        let (previous, pool) = (self.previous, self.pool);
        let mut harms: Vec<_> = (self.compare_current_image().into_iter())
            .map(|harm| (None, harm))
            .collect();
        // A pool's images after the first are the targets of its updates, in order.
        let [old, new] = [(self.old, previous, &steps[0]), (self.new, pool, &steps[1])].map(
            |(forecast, pool, steps)| {
                let updates = steps.iter().copied().filter(|step| step.target().is_some());
                let targets = forecast.images.get(pool).into_iter().flatten().skip(1);
                updates.zip(targets).collect::<Vec<_>>()
            },
        );
        let describe = |step| describe_step(Component::Image(pool), step);
        let date = |step: UpdateStep<'_, '_>| step.window.simulated.date;
        let earlier = |time: Time| old.iter().filter(move |(step, _)| step.time() <= time);

        if let Some((step, missing)) = new
            .iter()
            .find_map(|(step, image)| Some((*step, image.missing()?)))
            && earlier(step.time()).all(|(_, image)| image.missing().is_none())
        {
            harms.push((
                date(step),
                Harm::NoArtifact(describe(step), missing.clone()),
            ));
        }
        for (step, image) in new.iter().filter(|(step, _)| !step.fails()) {
            let update = describe(*step);
            let harm = self.check_architecture(update, image).or_else(|| {
                let (_, known) = old.iter().find(|(_, old)| old.version == image.version)?;
                self.check_swap(update, known, image)
            });
            harms.extend(harm.map(|harm| (date(*step), harm)));
        }
        let [old_forecaster, forecaster] = self.forecasters;
        if let Some((step, _)) = new
            .iter()
            .find(|(step, _)| changes_variant(forecaster, *step))
            && !earlier(step.time()).any(|(known, _)| changes_variant(old_forecaster, *known))
        {
            harms.push((date(*step), Harm::VariantChanged(describe(*step))));
        }
        harms
    }

    fn compare_current_image(&self) -> Vec<Harm<'a>> {
        let (previous, pool) = (self.previous, self.pool);
        let (Some(old), Some(new)) = (
            self.old.images[previous].first(),
            self.new.images[pool].first(),
        ) else {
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
        let current = VersionMove {
            component: Component::Image(pool),
            from: new.version,
            to: None,
        };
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
        let is_replaced = match (old.fields(), new.fields()) {
            (Some(before), after) if new.artifact.is_some() && Some(before) != after => {
                harms.push(Harm::ArtifactChanged(
                    new.version,
                    before.clone(),
                    after.cloned(),
                ));
                true
            }
            (Some(_), Some(_)) => false,
            _ => is_other_flavor(self.forecasters, old, new),
        };
        if is_replaced
            && old.flavors != new.flavors
            && !old.flavors.is_empty()
            && !new.flavors.is_empty()
        {
            harms.push(Harm::FlavorChanged(
                new.version,
                [old.flavors.clone(), new.flavors.clone()],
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
        let (before, after) = (old.fields()?, new.fields()?);
        let [old_pool, pool] = [
            self.old.cluster.pools.get(self.previous)?,
            self.new.cluster.pools.get(self.pool)?,
        ]
        .map(|pool| (pool.machine_type, pool.architecture, pool.demand));
        if before == after || old_pool != pool || old.flavors != new.flavors {
            return None;
        }
        let [mut removed, mut added] = [before.clone(), after.clone()];
        removed.retain(|field| !after.contains(field));
        added.retain(|field| !before.contains(field));
        let [old_forecaster, forecaster] = self.forecasters;
        let is_swapped = !old_forecaster.list_architectures(&added).is_empty()
            && !forecaster.list_architectures(&removed).is_empty();
        is_swapped.then(|| Harm::ArtifactSwapped(update, [before.clone(), after.clone()]))
    }

    /// Checks a provider image that the pool did not get before.
    fn check_architecture(
        &self,
        update: VersionMove<'a>,
        image: &SelectedImage<'a>,
    ) -> Option<Harm<'a>> {
        let fields = image.fields()?;
        if (self.old.images.get(self.previous)?.iter()).any(|known| known.fields() == Some(fields))
        {
            return None;
        }
        let own = self.new.cluster.pools.get(self.pool)?.architecture;
        let [old_forecaster, forecaster] = self.forecasters;
        let named = fields
            .iter()
            .find_map(|(_, reference)| find_named_architecture(reference));
        let architecture = named.or_else(|| {
            let other =
                (forecaster.list_architectures(fields).into_iter()).find(|name| *name != own)?;
            // An image that was in use for this architecture alone is wrong for the other one.
            let known = old_forecaster.list_architectures(fields);
            (known.is_empty() || known.iter().any(|name| *name != own)).then_some(other)
        })?;
        (architecture != own).then(|| Harm::WrongArchitecture(update, fields.clone(), architecture))
    }
}

/// Tells a different flavor from a renamed one, if the provider images are not known.
fn is_other_flavor<'a>(
    [old_forecaster, forecaster]: [&Forecaster<'_, 'a>; 2],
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
                && (old_values
                    .iter()
                    .any(|value| forecaster.defines_value(name, value))
                    || values
                        .iter()
                        .any(|value| old_forecaster.defines_value(name, value)))
        })
    };
    forecaster.list_flavors(new.version).contains(before)
        || old_forecaster.list_flavors(old.version).contains(after)
        || before.iter().any(|capability| conflicts(capability, after))
}

/// Whether an update changes the hardware features in the version suffix.
fn changes_variant(forecaster: &Forecaster<'_, '_>, step: UpdateStep<'_, '_>) -> bool {
    let suffix = |version| Version::parse(version).map_or("", |version| version.pre);
    let suffixes = [suffix(step.from.1), step.target().map_or("", suffix)];
    if step.fails() || suffixes[0] == suffixes[1] {
        return false;
    }
    let definitions = forecaster.profile.profile.machine_capabilities.iter();
    let defined: BTreeSet<String> = (definitions.flat_map(|definition| definition.values.iter()))
        .map(|value| value.value.to_ascii_lowercase())
        .filter(|value| value.len() > 1 && value.bytes().any(|byte| byte.is_ascii_alphabetic()))
        .collect();
    let [before, after] = suffixes.map(|suffix| traits::list_features(suffix, &defined));
    before != after
}
