//! Decided by [`cpcap_gardener::shoot::profile_switch::validate_profile_switch`].

use cpcap_base::source::Span;
use cpcap_gardener::shoot::ProfileSwitchError;

use crate::rules::shoot::unknown_profile::{KIND_HELP, find_profile_of_other_kind};
use crate::rules::shoot::view::ErrorView;
use crate::rules::walk::VersionOwner;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/forbidden-profile-move",
    summary: "An update switches a Shoot to an unrelated or incompatible profile.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Update,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, reason: &ProfileSwitchError<'_>) -> FindingBuilder {
    let new = view.profile_name();
    let (message, help) = match reason {
        ProfileSwitchError::Family { .. } if find_profile_of_other_kind(view).is_some() => (
            format!(
                "the Shoot cannot switch to {new}, but there is a NamespacedCloudProfile of that name"
            ),
            KIND_HELP,
        ),
        ProfileSwitchError::Family { kind, old } => (
            format!(
                "the Shoot cannot switch to {new}, which is unrelated to its previous {kind} {}",
                messages::quoted(old)
            ),
            "use a profile that is based on the same CloudProfile, or create a new Shoot",
        ),
        ProfileSwitchError::UnknownFamily { old } => (
            format!(
                "the Shoot's previous NamespacedCloudProfile {} is not in the input: unless its \
                 parent is the CloudProfile {}, the API server rejects the switch to {new}",
                messages::quoted(old),
                messages::quoted(view.catalog().map_or("", |catalog| catalog.identity.family)),
            ),
            "pass the file of the old profile with `--with`, or create a new Shoot",
        ),
        ProfileSwitchError::Image { pool, image, version } => (
            format!(
                "the Shoot cannot switch to {new}: that profile has no {}, which pool {} uses",
                VersionOwner::Image(image).version(version),
                messages::quoted(pool)
            ),
            "add the version to the new profile first, or update the pool to a version that both \
             profiles list",
        ),
        ProfileSwitchError::MachineType { pool, machine_type } => (
            format!(
                "the Shoot cannot switch to {new}: that profile has no machine type {}, which \
                 pool {} uses",
                messages::quoted(machine_type),
                messages::quoted(pool)
            ),
            "add the machine type to the new profile first",
        ),
        ProfileSwitchError::VolumeType { pool, volume_type } => (
            format!(
                "the Shoot cannot switch to {new}: that profile has no volume type {}, which pool \
                 {} uses",
                messages::quoted(volume_type),
                messages::quoted(pool)
            ),
            "add the volume type to the new profile first",
        ),
    };
    let old = view
        .judged
        .old
        .as_ref()
        .and_then(|old| old.shoot.profile())
        .map_or_else(Span::default, |old| old.name.span);
    view.label_in_stored(view.report(message).help(help), old, "previous profile")
}
