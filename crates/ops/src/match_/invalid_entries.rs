//! Leaves out the answers of `match` that depend on an invalid entry.

use cpcap_analysis::profile_errors::{
    AnswerKind, ErrorScope, ProfileError, ProfileErrors, UnknownAnswer,
};
use cpcap_base::model::time::Time;
use cpcap_gardener::matching::{DefaultFault, DefaultImageVersion, MatchResults, Matcher};

use super::MatchOptions;

/// Finds an error on which every answer to the query depends.
pub fn find_fatal_error<'e>(
    errors: &'e ProfileErrors,
    options: &MatchOptions<'_>,
) -> Option<&'e ProfileError> {
    let error = errors
        .for_whole_matrix()
        .or_else(|| options.regions.iter().find_map(|region| errors.for_region(region)));
    if error.is_some() || !options.bastion {
        return error;
    }
    errors.find(|scope| *scope == ErrorScope::Bastion).or_else(|| errors.for_any_pair())
}

/// Removes the machine types, versions and defaults that depend on an error, and returns them.
/// `requested` is the version or prefix of the query.
pub(super) fn withhold_answers(
    results: &mut MatchResults<'_, '_, '_>,
    matcher: &Matcher<'_, '_>,
    requested: Option<&str>,
    errors: &ProfileErrors,
) -> Vec<UnknownAnswer> {
    let mut unknown = Vec::new();
    if errors.is_empty() {
        return unknown;
    }
    withhold_machine_types(results, matcher, errors, &mut unknown);
    withhold_versions(results, matcher, errors, &mut unknown);
    let defaults = DefaultCheck { matcher, requested, errors, now: results.now };
    for group in &mut results.machines {
        for image in &mut group.images {
            defaults.withhold(&mut image.default, Some(image.image), &mut unknown);
        }
        defaults.withhold(&mut group.default, None, &mut unknown);
    }
    unknown
}

fn withhold_machine_types(
    results: &mut MatchResults<'_, '_, '_>,
    matcher: &Matcher<'_, '_>,
    errors: &ProfileErrors,
    unknown: &mut Vec<UnknownAnswer>,
) {
    results.machines.retain_mut(|group| {
        group.machines.retain(|index| {
            let name = *matcher.machines()[*index].machine_type.name;
            let error = errors.for_machine_type(name);
            unknown.extend(
                error.map(|error| UnknownAnswer::new(AnswerKind::MachineType, Some(name), error)),
            );
            error.is_none()
        });
        !group.machines.is_empty()
    });
}

fn withhold_versions(
    results: &mut MatchResults<'_, '_, '_>,
    matcher: &Matcher<'_, '_>,
    errors: &ProfileErrors,
    unknown: &mut Vec<UnknownAnswer>,
) {
    let mut is_invalid = vec![false; matcher.versions().len()];
    // Every group of machine types has the same versions.
    for image in results.machines.iter().take(1).flat_map(|group| &group.images) {
        let name = *matcher.profile().machine_images[image.image].name;
        if image.groups.is_empty()
            && let Some(error) = errors.for_version(name, "")
        {
            unknown.push(UnknownAnswer::new(AnswerKind::Image, Some(name), error));
        }
        for index in image.groups.iter().flat_map(|group| &group.versions) {
            let version = *matcher.versions()[*index].version.version();
            if let Some(error) = errors.for_version(name, version) {
                is_invalid[*index] = true;
                unknown.push(
                    UnknownAnswer::new(AnswerKind::ImageVersion, Some(name), error)
                        .with_version(version),
                );
            }
        }
    }
    for image in results.machines.iter_mut().flat_map(|group| &mut group.images) {
        image.fitting.retain(|index| !is_invalid[*index]);
        image.groups.retain_mut(|group| {
            group.versions.retain(|index| !is_invalid[*index]);
            !group.versions.is_empty()
        });
    }
}

/// Finds the defaults that could differ once an error is corrected.
struct DefaultCheck<'c, 'a, 't> {
    matcher: &'c Matcher<'a, 't>,
    /// The version or prefix of the query.
    requested: Option<&'c str>,
    errors: &'c ProfileErrors,
    now: Time,
}

impl DefaultCheck<'_, '_, '_> {
    /// `image` is the index of the image that the worker pool specifies.
    fn withhold(
        &self,
        default: &mut Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
        image: Option<usize>,
        unknown: &mut Vec<UnknownAnswer>,
    ) {
        let Some(answer) = self.find_unknown(default, image) else {
            return;
        };
        // The views say nothing about a version that is kept.
        *default = Ok(DefaultImageVersion::Kept);
        if !unknown.iter().any(|other| other.is_about(answer.kind, answer.name.as_deref())) {
            unknown.push(answer);
        }
    }

    fn find_unknown(
        &self,
        default: &Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
        image: Option<usize>,
    ) -> Option<UnknownAnswer> {
        let chosen = match default {
            Ok(DefaultImageVersion::Kept) => return None,
            Ok(DefaultImageVersion::Chosen { version, .. }) => Some(*version),
            Err(_) => None,
        };
        let images = &self.matcher.profile().machine_images;
        let entry = image.or(chosen.map(|chosen| chosen.image_index)).map(|index| &images[index]);
        let name = entry.map(|entry| *entry.name);
        let version = chosen.map(|chosen| *chosen.version.version());
        let error = entry.and_then(|entry| {
            self.errors.for_default_version(entry, self.requested, version, self.now)
        });
        if image.is_some() {
            return Some(UnknownAnswer::new(AnswerKind::DefaultVersion, name, error?));
        }
        let error = error.or_else(|| self.errors.for_skipped_images(images, name))?;
        Some(UnknownAnswer::new(AnswerKind::DefaultImage, None, error))
    }
}
