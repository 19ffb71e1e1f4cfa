use crate::analysis::uses::in_use::{ConflictingChange, UsageConflict};
use crate::base::model::path::{FieldPath, Path};
use crate::base::release::Behavior;
use crate::base::source::{Place, Span};
use crate::check::rules::change::users;
use crate::check::rules::{FindingBuilder, ReferencesView, Reporter, messages};
use crate::gardener::capability::ARCHITECTURE;

rule!(
    "change/removed-in-use",
    Admission,
    Error,
    References(check),
    "An update removes a version, machine image or capability value that a Shoot or \
     NamespacedCloudProfile still uses.",
    reads: Section(&["spec.machineCapabilities"])
);

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::group_by_entry(view.in_use) {
        let Some(first) = users.first() else { continue };
        let Some((what, field, at)) = removed(view, &users) else {
            continue;
        };
        let all = users::format_users(&users);
        let several = users
            .iter()
            .any(|user| !user.user.is_same_object(first.user));
        let verb = if several { "use" } else { "uses" };
        let report = FindingBuilder::new(
            at,
            field,
            format!("{what} cannot be removed, because {all} still {verb} it"),
        )
        .also_in(
            Place {
                file: view.stored.file,
                span: first.at,
            },
            "defined here before the change",
        );
        let (mut help, behavior) = (
            help(&first.what).to_owned(),
            Behavior::RemovableArchitectureCapability,
        );
        if matches!(
            first.what,
            ConflictingChange::Capability {
                name: ARCHITECTURE,
                ..
            }
        ) && !view.stored.release().has(behavior)
        {
            help = format!(
                "{help}; removing an architecture in use {}",
                behavior.requirement()
            );
        }
        reporter.report(users::label_references(report, &users, "still used here").help(help));
    }
}

/// Describes the removed entry, and locates the list it was removed from.
fn removed(
    view: &ReferencesView<'_>,
    users: &[&UsageConflict<'_>],
) -> Option<(String, FieldPath, Span)> {
    let (profile, spec) = (view.profile, Path::new("spec"));
    let image_list = || {
        (
            spec.field("machineImages").into(),
            profile.machine_images.span,
        )
    };
    let (what, (field, at)) = match &users.first()?.what {
        ConflictingChange::KubernetesVersion(version) => {
            let field = spec.field("kubernetes").field("versions").into();
            (
                format!("Kubernetes version {}", messages::quoted(version)),
                (field, profile.kubernetes_versions.span),
            )
        }
        ConflictingChange::Image(image) => (
            format!("the image {}", messages::quoted(image)),
            image_list(),
        ),
        ConflictingChange::ImageVersion { image, version } => {
            let place = profile
                .machine_images
                .iter()
                .position(|entry| *entry.name == *image)
                .map(|index| {
                    let field = spec
                        .field("machineImages")
                        .index(index)
                        .field("versions")
                        .into();
                    (field, profile.machine_images[index].versions.span)
                });
            (
                format!(
                    "version {} of the image {}",
                    messages::quoted(version),
                    messages::quoted(image)
                ),
                place.unwrap_or_else(image_list),
            )
        }
        ConflictingChange::Capability { name, .. } => {
            let values: std::collections::BTreeSet<&str> = users
                .iter()
                .filter_map(|user| {
                    if let ConflictingChange::Capability { values, .. } = &user.what {
                        Some(values)
                    } else {
                        None
                    }
                })
                .flatten()
                .copied()
                .collect();
            let value = if values.len() == 1 {
                "the value"
            } else {
                "the set of values"
            };
            let field = spec.field("machineCapabilities").into();
            let at = profile
                .machine_capabilities
                .iter()
                .find(|entry| *entry.name == *name)
                .map_or(profile.machine_capabilities.span, |entry| entry.name.span);
            (
                format!(
                    "{value} {} of the capability {}",
                    messages::quoted_list(values),
                    messages::quoted(name)
                ),
                (field, at),
            )
        }
        ConflictingChange::ImageAdded(_)
        | ConflictingChange::MachineType(_)
        | ConflictingChange::Limit { .. } => return None,
    };
    Some((what, field, at))
}

fn help(what: &ConflictingChange<'_>) -> &'static str {
    match what {
        ConflictingChange::Capability { .. } => {
            "first remove the values from the flavors and machine types that use them"
        }
        ConflictingChange::Image(_) => "first remove the image from the objects that use it",
        ConflictingChange::ImageAdded(_)
        | ConflictingChange::MachineType(_)
        | ConflictingChange::Limit { .. }
        | ConflictingChange::KubernetesVersion(_)
        | ConflictingChange::ImageVersion { .. } => {
            "set an `expirationDate` now, and remove the version once it is unused (see `cpcap \
             uses`)"
        }
    }
}
