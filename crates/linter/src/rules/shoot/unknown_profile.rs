use cpcap_analysis::embedded::SYNCHRONIZED_HELP;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::finding::{MissingInput, Origin, Severity};
use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;

use crate::rules::shoot::view::ProfileLookup;
use crate::rules::{FindingBuilder, Reporter, ShootView, edit, messages};

rule! {
    name: "shoot/unknown-profile",
    summary: "A Shoot's profile is not in the input, or is partly unreadable.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Gap(MissingProfile),
    evidence: ProfileReference,
    check: Shoot(check),
}

/// The profile fields that Shoots are validated against, with their display names.
const PARTS: &[(&str, &str)] = &[
    ("spec.kubernetes", "Kubernetes versions"),
    ("spec.machineTypes", "machine types"),
    ("spec.machineImages", "machine images"),
    ("spec.machineCapabilities", "capabilities"),
    ("spec.volumeTypes", "volume types"),
    ("spec.regions", "regions"),
    ("spec.limits", "limits"),
    ("spec.controlPlane", "control plane settings"),
    ("spec.type", "provider type"),
];

/// Reports the checks that were skipped because parts of the profile are unreadable.
fn report_partly_unreadable<'a>(
    view: &ShootView<'a>,
    profile: &EffectiveProfile<'a>,
    reporter: &mut Reporter<'_>,
) {
    let unread = |part: &&(&'static str, &'static str)| profile.unread(&[part.0]).is_some();
    let parts: Vec<&str> = PARTS.iter().filter(unread).map(|(_, name)| *name).collect();
    let (Some(reference), false) = (view.written.profile(), parts.is_empty()) else {
        return;
    };
    let name = profile.name();
    let message = format!(
        "the {} {} is partly unreadable, so cpcap skipped the checks that depend on its {}",
        name.kind.as_str(),
        messages::quoted(name.name),
        messages::join_with_and(&parts)
    );
    let report = FindingBuilder::new(reference.name.span, view.reference_path(), message)
        .value(*reference.name);
    let help = if profile.lacks_synchronized_entries() {
        SYNCHRONIZED_HELP
    } else {
        "fix the problems reported for the profile"
    };
    reporter.report(report.help(help));
}

pub(super) const KIND_HELP: &str = "to use the NamespacedCloudProfile of this name, set `kind: \
     NamespacedCloudProfile` in `spec.cloudProfile`. The default is CloudProfile";

/// Returns the NamespacedCloudProfile that has the name of a CloudProfile which is not in the input.
pub(super) fn find_profile_of_other_kind<'a>(
    view: &ShootView<'a>,
) -> Option<&'a DecodedObject<'a>> {
    let ProfileLookup::Absent(reference) = view.profile else {
        return None;
    };
    if reference.object_kind().is_some_and(ObjectKind::namespaced) {
        return None;
    }
    let namespace = *view.item.object.meta.namespace;
    view.referred.named(ObjectKind::NamespacedCloudProfile, *reference.name, namespace)
}

pub(crate) fn suggest_input(kind: ObjectKind) -> String {
    let kind = kind.as_str();
    format!("add the {kind} to the input, or use `--with FILE`, `--stored FILE` or `--live`")
}

/// Returns the error for a reference to a profile that the cluster lacks, and the advice for it.
pub(crate) fn report_nonexistent(
    kind: ObjectKind,
    name: Spanned<&str>,
    path: impl Into<FieldPath>,
) -> (FindingBuilder, String) {
    let kind = kind.as_str();
    let message = format!("the {kind} {} does not exist in the cluster", messages::quoted(*name));
    let report = FindingBuilder::new(name.span, path, message)
        .value(*name)
        .severity(Severity::Error)
        .origin(Origin::Admission);
    (report, format!("correct the name, or add the manifest of the {kind} to the input"))
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let (reference, problem) = match view.profile {
        ProfileLookup::Unread { rest: Some((profile, _)), .. } => {
            return report_partly_unreadable(view, profile, reporter);
        }
        ProfileLookup::Nothing | ProfileLookup::Unread { .. } | ProfileLookup::Known(..) => return,
        ProfileLookup::Absent(reference) => (reference, "is not in the input".to_owned()),
        ProfileLookup::NoParent(reference, no_parent) => (
            reference,
            format!(
                "is in the input, but its parent CloudProfile {} is not",
                messages::quoted(no_parent.parent)
            ),
        ),
    };
    let by_kind = reference.object_kind().unwrap_or(ObjectKind::CloudProfile);
    let kind = by_kind.as_str();
    let namespace = *view.item.object.meta.namespace;
    let is_rejected = matches!(view.profile, ProfileLookup::Absent(_))
        && view.settings.listed_profiles.covers(by_kind, namespace);
    let (report, pass) = if is_rejected {
        report_nonexistent(by_kind, reference.name, view.reference_path())
    } else {
        let message =
            Message::new(format!("the {kind} {} {problem}", messages::quoted(*reference.name)))
                .append(", so cpcap did not check the Shoot against it");
        let report = FindingBuilder::new(reference.name.span, view.reference_path(), message);
        (report.value(*reference.name), suggest_input(by_kind))
    };
    if let ProfileLookup::NoParent(_, no_parent) = view.profile {
        let parent = MissingInput::Profile(ObjectKind::CloudProfile, no_parent.parent.to_owned());
        return reporter.report(report.help(pass).missing_input(parent));
    }
    if let Some(meant) = find_profile_of_other_kind(view) {
        let label = "the NamespacedCloudProfile with this name";
        return reporter.report(report.also_in(meant.name_at(), label).help(KIND_HELP));
    }
    // A NamespacedCloudProfile can be used only within its namespace.
    if by_kind.namespaced()
        && let Some(other) = view.referred.anywhere(by_kind, *reference.name)
    {
        let elsewhere = messages::quoted(*other.object.meta.namespace);
        let label = format!("the {kind} with this name in namespace {elsewhere}");
        let help = format!(
            "the profile in namespace {elsewhere} cannot be used by a Shoot in {}. Move both into \
             the same namespace. If the Shoot's namespace already has a profile with this name, \
             {pass}",
            messages::quoted(namespace)
        );
        return reporter.report(report.also_in(other.name_at(), label).help(help));
    }
    let names = || view.referred.names(by_kind, namespace);
    let near = messages::closest_match(*reference.name, names());
    let report = edit::propose_reference(
        report.help(format!(
            "{}{pass}",
            messages::did_you_mean(messages::closest_matches(*reference.name, names()))
        )),
        view.item.text,
        reference.name,
        messages::unique_closest_match(*reference.name, names()),
    );
    reporter.report(match near.and_then(|near| view.referred.named(by_kind, near, namespace)) {
        Some(near) => report.also_in(near.name_at(), format!("similarly named {kind}")),
        None => report.missing_input(MissingInput::Profile(by_kind, (*reference.name).to_owned())),
    });
}
