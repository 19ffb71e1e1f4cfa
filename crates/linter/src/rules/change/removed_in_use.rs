use std::collections::BTreeSet;

use cpcap_analysis::uses::in_use::{ConflictingChange, UsageConflict};
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::release::Behavior;
use cpcap_base::source::Span;
use cpcap_gardener::capability::ARCHITECTURE;

use crate::rules::change::users;
use crate::rules::{FindingBuilder, ReferencesView, Reporter, messages, paths};

rule! {
    name: "change/removed-in-use",
    summary: "An update removes a version, machine image or capability value that a Shoot or \
     NamespacedCloudProfile still uses.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: References(check),
    reads: Section(&["spec.machineCapabilities"]),
}

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::group_by_entry(view.in_use) {
        let Some(first) = users.first() else { continue };
        let Some((entry, field, span)) = describe_removal(view.profile, &users) else {
            continue;
        };
        let user_list = users::format_users(&users);
        let verb = if users::has_several_objects(&users) { "use" } else { "uses" };
        let report = FindingBuilder::new(
            span,
            field,
            Message::new(format!("{entry} cannot be removed, because {user_list} still {verb} it"))
                .summarize(format!("{entry} is removed, but still in use")),
        )
        .also_in_object(view.stored, first.at, "defined here before the change");
        let mut help = help_for(&first.what, &users).to_owned();
        let behavior = Behavior::RemovableArchitectureCapability;
        if let ConflictingChange::Capability { name, .. } = first.what
            && name == ARCHITECTURE
            && !view.stored.release().has(behavior)
        {
            help += &format!("; removing an architecture in use {}", behavior.requirement());
        }
        reporter.report(users::label_references(report, &users, "still used here").help(help));
    }
}

/// Describes the removed entry, and locates the list it was removed from.
fn describe_removal(
    profile: &CloudProfile<'_>,
    users: &[&UsageConflict<'_>],
) -> Option<(String, FieldPath, Span)> {
    let images = &profile.machine_images;
    match &users.first()?.what {
        ConflictingChange::KubernetesVersion(version) => Some((
            format!("Kubernetes version {}", messages::quoted(version)),
            paths::KUBERNETES_VERSIONS.into(),
            profile.kubernetes_versions.span,
        )),
        ConflictingChange::Image(image) => Some((
            format!("the image {}", messages::quoted(image)),
            paths::MACHINE_IMAGES.into(),
            images.span,
        )),
        ConflictingChange::ImageVersion { image, version } => {
            let entry = format!(
                "version {} of the image {}",
                messages::quoted(version),
                messages::quoted(image)
            );
            let Some(index) = images.iter().position(|entry| *entry.name == *image) else {
                return Some((entry, paths::MACHINE_IMAGES.into(), images.span));
            };
            let field = paths::MACHINE_IMAGES.index(index).field("versions").into();
            Some((entry, field, images[index].versions.span))
        }
        ConflictingChange::Capability { name, .. } => {
            let mut removed: BTreeSet<&str> = BTreeSet::new();
            for user in users {
                if let ConflictingChange::Capability { values, .. } = &user.what {
                    removed.extend(values.iter().copied());
                }
            }
            let noun = if removed.len() == 1 { "the value" } else { "the set of values" };
            let entry = format!(
                "{noun} {} of the capability {}",
                messages::quoted_list(removed),
                messages::quoted(name)
            );
            let definitions = &profile.machine_capabilities;
            let definition = definitions.iter().find(|entry| *entry.name == *name);
            let span = definition.map_or(definitions.span, |entry| entry.name.span);
            Some((entry, paths::MACHINE_CAPABILITIES.into(), span))
        }
        ConflictingChange::ImageAdded(_)
        | ConflictingChange::MachineType(_)
        | ConflictingChange::Limit { .. } => None,
    }
}

fn help_for(change: &ConflictingChange<'_>, users: &[&UsageConflict<'_>]) -> &'static str {
    let has_shoots = users.iter().any(|conflict| conflict.user.object.kind == ObjectKind::Shoot);
    match change {
        ConflictingChange::KubernetesVersion(_) | ConflictingChange::ImageVersion { .. }
            if !has_shoots =>
        {
            "first remove the version from each NamespacedCloudProfile that extends it"
        }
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
