//! Validates and normalizes the profile reference (`docs/gardener/shoot.md#which-profile`).

use crate::base::finding::ErrorType::{Forbidden, Required};

use crate::base::model::cursor::Spanned;
use crate::base::model::normalised;
use crate::base::model::path::Path;
use crate::base::model::shoot::{ProfileReference, Shoot};
use crate::gardener::shoot::error::{ProfileReferenceError, ShootErrorReason, ShootErrors};

/// The default for `cloudProfile.kind`.
const CLOUD_PROFILE: &str = "CloudProfile";

/// Reports a reference that the mutator cannot resolve.
pub(super) fn check_resolvable<'a>(shoot: &Shoot<'a>, create: bool, faults: &mut ShootErrors<'a>) {
    let spec = Path::new("spec");
    let by_name = shoot.cloud_profile_name;
    if create && shoot.cloud_profile.is_some() && by_name.is_some_and(|name| !name.is_empty()) {
        return faults.reject(
            &spec.field("cloudProfileName"),
            by_name.span,
            ShootErrorReason::Reference(ProfileReferenceError::Both),
        );
    }
    let Some(reference) = shoot.profile() else {
        return;
    };
    let path = spec.field("cloudProfile");
    if reference.object_kind().is_none() {
        faults.reject(
            &path.field("kind"),
            reference.kind.span,
            ShootErrorReason::Reference(ProfileReferenceError::Kind),
        );
    } else if reference.name.is_empty() {
        faults.reject(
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
        } else if below(33) || by_name.is_some_and(|name| name != *profile.name) {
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
pub(super) fn validate<'a>(shoot: &Shoot<'a>, update: bool, faults: &mut ShootErrors<'a>) {
    let spec = Path::new("spec");
    let retired = shoot.cloud_profile_name.is_some() && major_minor(shoot) >= Some((1, 34));
    let by_name = shoot
        .cloud_profile_name
        .value
        .filter(|_| retired)
        .map(|name| Spanned::new(name, shoot.cloud_profile_name.span));
    for _ in 0..=usize::from(update) {
        if shoot
            .profile()
            .is_none_or(|profile| profile.name.is_empty())
        {
            let at = shoot
                .cloud_profile
                .map_or(by_name.map_or(shoot.at, |name| name.span), |profile| {
                    profile.at
                });
            let reason = ShootErrorReason::NoProfile { retired: false };
            faults.add_at(
                Required,
                &spec.field("cloudProfile").field("name"),
                at,
                reason,
            );
        }
        if let Some(name) = by_name {
            faults.add(
                Forbidden,
                &spec.field("cloudProfileName"),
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
