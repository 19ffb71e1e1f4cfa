use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::path::FieldPath;

use crate::rules::cloudprofile::bastion::{self, BastionImageProblem, BastionRequirements};
use crate::rules::{FindingBuilder, ProfileView, Reporter, paths};

rule! {
    name: "cloudprofile/unusable-bastion-image",
    summary: "The bastion's image is not classified as supported, or does not support the machine type's \
     architecture.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    invalidates: Nothing,
    check: CloudProfile(check),
}

/// Maximum number of versions explained.
const MAX_LISTED: usize = 5;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some((name, wanted)) = bastion::requested_image(view.profile) else {
        return;
    };
    let Some(image) = bastion::find_image(view.profile, *name) else {
        return;
    };
    let requirements = BastionRequirements::new(view);
    let path = paths::BASTION.field("machineImage");
    if let Some(text) = wanted.value {
        let Some(version) = bastion::find_version(image, text) else {
            return;
        };
        let Some(problem) = requirements.find_problem(version) else {
            return;
        };
        let message = format!(
            "version `{text}` of machine image `{}` cannot be used for the bastion: {}",
            *name,
            explain_problem(&problem, &requirements, view)
        );
        let report = FindingBuilder::new(wanted.span, path.field("version"), message)
            .error(ErrorType::Invalid)
            .value(text);
        reporter.report(
            add_labels(report, version, &problem, &requirements)
                .help(suggest_remedy(&problem))
                .needs(architecture_source(view)),
        );
        return;
    }
    let mut reasons = Vec::new();
    for version in image.versions.iter() {
        let Some(problem) = requirements.find_problem(version) else {
            return;
        };
        if reasons.len() < MAX_LISTED {
            reasons.push(format!(
                "`{}` is unusable because {}",
                *version.version(),
                explain_problem(&problem, &requirements, view)
            ));
        }
    }
    let message = format!("no version of machine image `{}` can be used for the bastion", *name);
    let report = FindingBuilder::new(name.span, path.field("name"), message)
        .error(ErrorType::Invalid)
        .value(*name);
    let omitted = match image.versions.len() - reasons.len() {
        0 => String::new(),
        omitted => format!(". The image has {omitted} more, also unusable"),
    };
    let help = "use an image that has a compatible version with `classification: supported`, or \
     classify a version of this image as supported";
    let help = if reasons.is_empty() {
        help.to_owned()
    } else {
        format!("{}{omitted}. To fix this, {help}", reasons.join(". "))
    };
    reporter.report(
        report
            .also(image.versions.span, "the image's versions are listed here")
            .help(help)
            .needs(architecture_source(view)),
    );
}

/// The path that decides the architecture that the bastion needs.
fn architecture_source(view: &ProfileView<'_>) -> FieldPath {
    let list = FieldPath::from(paths::MACHINE_TYPES);
    match bastion::find_machine_type(view.profile) {
        Some(index) => list.index(index).field("capabilities"),
        None => list,
    }
}

fn explain_problem(
    problem: &BastionImageProblem<'_>,
    requirements: &BastionRequirements<'_, '_>,
    view: &ProfileView<'_>,
) -> String {
    match (problem, requirements.machine_type()) {
        (BastionImageProblem::Architecture(""), Some(machine_type)) => {
            format!("the architecture of machine type `{}` is unknown", *machine_type.name)
        }
        (BastionImageProblem::Architecture(architecture), Some(machine_type)) => {
            format!(
                "it does not support `{architecture}`, the architecture of machine type `{}`",
                *machine_type.name
            )
        }
        (BastionImageProblem::Architecture(architecture), None) => {
            format!("it does not support `{architecture}`")
        }
        (BastionImageProblem::Unclassified, _) => "it has no explicit `classification`".to_owned(),
        (BastionImageProblem::Classified(current), _) => {
            format!("it is classified as {current} as of {}", view.settings.now.date())
        }
    }
}

fn add_labels(
    report: FindingBuilder,
    version: &MachineImageVersion<'_>,
    problem: &BastionImageProblem<'_>,
    requirements: &BastionRequirements<'_, '_>,
) -> FindingBuilder {
    match problem {
        BastionImageProblem::Architecture(_) => {
            let machine_type = requirements.machine_type().map(|entry| entry.name.span);
            report
                .also(version.version().span, "the version is defined here")
                .maybe_also(machine_type, "the bastion's machine type")
        }
        BastionImageProblem::Unclassified => {
            report.also(version.version().span, "this version has no classification")
        }
        BastionImageProblem::Classified(_) => {
            report.also(version.version().span, "the version is defined here")
        }
    }
}

fn suggest_remedy(problem: &BastionImageProblem<'_>) -> &'static str {
    match problem {
        BastionImageProblem::Architecture(_) => {
            "use a version that supports the machine type's architecture, or a different machine \
             type"
        }
        BastionImageProblem::Unclassified => {
            "set `classification: supported` on this version, or use a different one"
        }
        BastionImageProblem::Classified(_) => {
            "use a currently supported version, or omit `version` to let the provider extension \
             choose"
        }
    }
}
