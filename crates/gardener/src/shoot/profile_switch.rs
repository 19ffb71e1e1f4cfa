//! Validates a switch to a different profile (`docs/gardener/changes.md#switching-profiles`).

use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::shoot::{ProfileReference, Shoot};

use crate::shoot::error::{ProfileSwitchError, ShootErrorReason, ShootErrors};
use crate::shoot::fields::SPEC;
use crate::shoot::request::ProfileAvailability;

/// The CloudProfile that a reference resolves to, directly or as a parent.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RootProfile<'a> {
    /// The reference is invalid.
    None,
    Named(&'a str),
    /// The NamespacedCloudProfile is not in the input.
    Unknown,
}

/// Reports the first error, at which admission stops. CloudProfiles are compared by name, so their
/// manifests are often not needed.
pub(super) fn validate_profile_switch<'a>(
    (shoot, new): (&Shoot<'a>, ProfileAvailability<'_, 'a>),
    (old, old_profile): (&Shoot<'a>, ProfileAvailability<'_, 'a>),
    errors: &mut ShootErrors<'a>,
) {
    let (Some(reference), Some(old_reference)) = (shoot.profile(), old.profile()) else {
        return;
    };
    if reference.object_kind() == old_reference.object_kind()
        && *reference.name == *old_reference.name
    {
        return;
    }
    let path = SPEC.field("cloudProfile");
    let mut reject =
        |error| errors.reject(&path, reference.name.span, ShootErrorReason::Move(error));
    match (find_root_profile(&old_reference, old_profile), find_root_profile(&reference, new)) {
        // A missing profile is reported by other rules.
        (_, RootProfile::Unknown) => return,
        (RootProfile::Unknown, _) if !matches!(new, ProfileAvailability::Offer(_)) => return,
        (RootProfile::Unknown, _) => {
            return reject(ProfileSwitchError::UnknownFamily { old: *old_reference.name });
        }
        (RootProfile::Named(old), RootProfile::Named(new)) if old == new => {}
        _ => {
            let kind =
                if old_reference.kind.is_empty() { "CloudProfile" } else { *old_reference.kind };
            return reject(ProfileSwitchError::Family { kind, old: *old_reference.name });
        }
    }
    let ProfileAvailability::Offer(catalog) = new else {
        return;
    };
    for worker in shoot.workers.iter() {
        let pool = *worker.name;
        if let (Some(image), ProfileAvailability::Offer(old)) = (worker.image, old_profile) {
            let version = image.version.unwrap_or_default();
            if old.version(*image.name, version).is_some()
                && catalog.version(*image.name, version).is_none()
            {
                return reject(ProfileSwitchError::Image { pool, image: *image.name, version });
            }
        }
        let machine_type = *worker.machine_type;
        if catalog.machine(machine_type).is_none() {
            return reject(ProfileSwitchError::MachineType { pool, machine_type });
        }
        if let Some(volume_type) = worker
            .volume_type()
            .map(|name| *name)
            .filter(|name| catalog.volume_type(name).is_none())
        {
            return reject(ProfileSwitchError::VolumeType { pool, volume_type });
        }
    }
}

fn find_root_profile<'a>(
    reference: &ProfileReference<'a>,
    profile: ProfileAvailability<'_, 'a>,
) -> RootProfile<'a> {
    match (reference.object_kind(), profile) {
        (_, ProfileAvailability::Offer(catalog)) => RootProfile::Named(catalog.identity.family),
        (Some(ObjectKind::CloudProfile), _) if !reference.name.is_empty() => {
            RootProfile::Named(*reference.name)
        }
        (_, ProfileAvailability::Absent { family: Some(family) }) => RootProfile::Named(family),
        (
            Some(ObjectKind::NamespacedCloudProfile),
            ProfileAvailability::Absent { family: None },
        ) => RootProfile::Unknown,
        _ => RootProfile::None,
    }
}
