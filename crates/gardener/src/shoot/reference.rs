//! Validates and normalizes the profile reference (`docs/gardener/shoot.md#which-profile`).

use cpcap_base::finding::ErrorType::{Forbidden, Required};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::normalised;
use cpcap_base::model::shoot::{ProfileReference, Shoot};

use crate::shoot::error::{ProfileReferenceError, ShootErrorReason, ShootErrors};
use crate::shoot::fields::{SPEC, read_if_set};

/// The default for `cloudProfile.kind`.
const CLOUD_PROFILE: &str = "CloudProfile";

/// Reports a reference that the mutator cannot resolve.
pub(super) fn check_resolvable<'a>(shoot: &Shoot<'a>, create: bool, errors: &mut ShootErrors<'a>) {
    let by_name = shoot.cloud_profile_name;
    if create && shoot.cloud_profile.is_some() && by_name.is_some_and(|name| !name.is_empty()) {
        return errors.reject(
            &SPEC.field("cloudProfileName"),
            by_name.span,
            ShootErrorReason::Reference(ProfileReferenceError::Both),
        );
    }
    let Some(reference) = shoot.profile() else {
        return;
    };
    let path = SPEC.field("cloudProfile");
    if reference.object_kind().is_none() {
        errors.reject(
            &path.field("kind"),
            reference.kind.span,
            ShootErrorReason::Reference(ProfileReferenceError::Kind),
        );
    } else if reference.name.is_empty() {
        errors.reject(
            &path.field("name"),
            reference.name.span,
            ShootErrorReason::Reference(ProfileReferenceError::NoName),
        );
    }
}

/// Synchronizes `cloudProfile` and `cloudProfileName`, as the API server does before storing.
pub(super) fn synchronize_fields<'a>(shoot: &mut Shoot<'a>, old: Option<&Shoot<'a>>) {
    let release = major_minor(shoot);
    let below = |minor: u64| release.is_none_or(|release| release < (1, minor));
    let by_name = shoot.cloud_profile_name;
    let name = by_name.filter(|name| !name.is_empty());
    if below(34) {
        if let (None, Some(name)) = (shoot.cloud_profile, name) {
            let at = by_name.span;
            shoot.cloud_profile = Some(ProfileReference {
                at,
                kind: Spanned::new(CLOUD_PROFILE, at),
                name: Spanned::new(name, at),
            });
        }
        let Some(profile) = shoot.cloud_profile else {
            return;
        };
        if !is_cloud_profile(&profile) {
            shoot.cloud_profile_name.value = None;
        } else if below(33) || name.is_some_and(|name| name != *profile.name) {
            shoot.cloud_profile_name = Spanned::new(Some(*profile.name), by_name.span);
        }
    } else if by_name.is_some() && old.is_some_and(|old| *old.cloud_profile_name == *by_name) {
        let same = shoot
            .cloud_profile
            .is_some_and(|profile| is_cloud_profile(&profile) && Some(*profile.name) == *by_name);
        if same {
            shoot.cloud_profile_name.value = None;
        }
    }
}

/// Static validation of the reference. On update, the API server reports each error twice.
pub(super) fn validate<'a>(shoot: &Shoot<'a>, update: bool, errors: &mut ShootErrors<'a>) {
    let by_name = read_if_set(shoot.cloud_profile_name)
        .filter(|name| !name.is_empty() && major_minor(shoot) >= Some((1, 34)));
    for _ in 0..=usize::from(update) {
        if shoot.profile().is_none_or(|profile| profile.name.is_empty()) {
            let span = shoot
                .cloud_profile
                .map_or(by_name.map_or(shoot.at, |name| name.span), |profile| profile.at);
            let reason = ShootErrorReason::NoProfile;
            errors.add_at(Required, &SPEC.field("cloudProfile").field("name"), span, reason);
        }
        if let Some(name) = by_name {
            errors.add(
                Forbidden,
                &SPEC.field("cloudProfileName"),
                name,
                ShootErrorReason::RetiredProfileName,
            );
        }
    }
}

fn is_cloud_profile(reference: &ProfileReference<'_>) -> bool {
    matches!(*reference.kind, "" | CLOUD_PROFILE)
}

fn major_minor(shoot: &Shoot<'_>) -> Option<(u64, u64)> {
    normalised::number(*shoot.kubernetes_version).map(|version| (version.major, version.minor))
}
