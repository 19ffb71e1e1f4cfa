//! Decided by [`cpcap_gardener::shoot::artifact::check_image_references`].

use cpcap_analysis::messages::{self, artifacts};
use cpcap_base::finding::{Origin, Severity};
use cpcap_base::message::Message;
use cpcap_gardener::provider::lookup::{AbsentEntry, NoArtifact};

use crate::rules::FindingBuilder;
use crate::rules::shoot::images;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/no-artifact",
    summary: "The profile has no provider image, such as an AMI, for a worker pool in the Shoot's region.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    reason: &NoArtifact,
    rejected: bool,
) -> Option<FindingBuilder> {
    let catalog = view.catalog()?;
    let worker = view.pool()?;
    let image = worker.image?;
    let name = *image.name;
    let version = image.version.unwrap_or_default();
    let problem = format!(
        "{} (machine type {}) cannot run version {} of image {} in region {}: {}",
        view.describe_pool(),
        messages::quoted(*worker.machine_type),
        messages::quoted(version),
        messages::quoted(name),
        messages::quoted(*view.judged.shoot.region),
        artifacts::describe_lookup_failure(reason),
    );
    let message = if rejected {
        Message::new(problem)
    } else {
        Message::new(problem).explain("The Shoot is admitted, but gets no machines")
    };
    let remedy = suggest_remedy(view, reason);
    let help = match images::describe_nearest_running(view, worker) {
        Some(nearest) => {
            format!("{remedy}. {}", messages::capitalize(&nearest))
        }
        None => remedy,
    };
    let mut report = view.report(message).help(help);
    if !rejected {
        report = report.severity(Severity::Warning).origin(Origin::Selection);
    }
    let span = catalog
        .version(name, version)
        .map(|index| catalog.version_at(index).version.version().span);
    report = view.label_in_profile(report, span, "the version in the profile");
    let flavors: &[_] = match reason {
        NoArtifact::Ambiguous(flavors) => flavors.get(..2).unwrap_or(flavors),
        NoArtifact::NoArchitecture(flavor) | NoArtifact::Nameless(flavor) => {
            std::slice::from_ref(flavor)
        }
        _ => &[],
    };
    for flavor in flavors {
        report = view.label_in_profile(report, *flavor, "`providerConfig` flavor");
    }
    Some(report)
}

fn suggest_remedy(view: &ErrorView<'_>, reason: &NoArtifact) -> String {
    let remedy = describe_remedy(reason);
    let is_explained_by_match = matches!(
        reason,
        NoArtifact::Absent(AbsentEntry::Region { elsewhere: true })
            | NoArtifact::Incompatible { .. }
            | NoArtifact::Ambiguous(_)
    );
    match images::advise_match(view) {
        Some(command) if is_explained_by_match => format!("{remedy} (see {command})"),
        _ => remedy.to_owned(),
    }
}

fn describe_remedy(reason: &NoArtifact) -> &'static str {
    match reason {
        NoArtifact::UnknownMachineType => "choose a machine type that the profile has",
        NoArtifact::Absent(AbsentEntry::Region { elsewhere: true }) => {
            "choose a version available in the region, or add the provider image to `providerConfig`"
        }
        NoArtifact::Absent(_) | NoArtifact::Elsewhere => {
            "choose a different version, or add the provider image to the profile's \
             `providerConfig`"
        }
        NoArtifact::Incompatible { .. } => {
            "choose a different version or machine type, or add a compatible provider image"
        }
        NoArtifact::Ambiguous(_) => {
            "give the `providerConfig` flavors different capabilities, or remove one"
        }
        NoArtifact::NoArchitecture(_) => "set the architecture in `providerConfig`",
        NoArtifact::Nameless(_) => "set the image reference in `providerConfig`",
    }
}
