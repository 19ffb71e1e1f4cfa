use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::MachineImageVersion;
use crate::base::model::path::{FieldPath, Path};
use crate::check::rules::cloudprofile::bastion::{self, BastionImageProblem, BastionRequirements};
use crate::check::rules::{FindingBuilder, ProfileView, Reporter};

rule!(
    "cloudprofile/unusable-bastion-image",
    Static,
    Error,
    CloudProfile(check),
    "The bastion's image is not classified as supported, or does not support the machine type's \
     architecture."
);

/// Maximum number of versions explained.
const MOST_LISTED: usize = 5;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some((name, wanted)) = view
        .profile
        .bastion
        .as_ref()
        .and_then(|bastion| bastion.machine_image)
    else {
        return;
    };
    let Some(image) = bastion::find_image(view.profile, *name) else {
        return;
    };
    let need = BastionRequirements::new(view);
    let spec = Path::new("spec");
    let bastion = spec.field("bastion");
    let path = bastion.field("machineImage");
    if let Some(text) = wanted.value {
        let Some(version) = bastion::find_version(image, text) else {
            return;
        };
        let Some(fault) = need.fault(version) else {
            return;
        };
        let message = format!(
            "version `{text}` of machine image `{}` cannot be used for the bastion: {}",
            *name,
            explain(&fault, &need, view)
        );
        let report = FindingBuilder::new(wanted.span, path.field("version"), message)
            .error(ErrorType::Invalid)
            .value(text);
        reporter.report(
            add_labels(report, version, &fault, &need)
                .help(advice(&fault))
                .needs(architecture_source(view)),
        );
        return;
    }
    let mut reasons = Vec::new();
    for version in image.versions.iter() {
        let Some(fault) = need.fault(version) else {
            return;
        };
        if reasons.len() < MOST_LISTED {
            reasons.push(format!(
                "`{}` is unusable because {}",
                *version.version(),
                explain(&fault, &need, view)
            ));
        }
    }
    let message = format!(
        "no version of machine image `{}` can be used for the bastion",
        *name
    );
    let report = FindingBuilder::new(name.span, path.field("name"), message)
        .error(ErrorType::Invalid)
        .value(*name);
    let more = match image.versions.len() - reasons.len() {
        0 => String::new(),
        more => format!(". The image has {more} more, also unusable"),
    };
    let help = "use an image that has a compatible version with `classification: supported`, or \
     classify a version of this image as supported";
    let help = if reasons.is_empty() {
        help.to_owned()
    } else {
        format!("{}{more}. To fix this, {help}", reasons.join(". "))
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
    let name = view
        .profile
        .bastion
        .as_ref()
        .and_then(|bastion| bastion.machine_type);
    let index = name.and_then(|name| {
        view.profile
            .machine_types
            .iter()
            .position(|machine_type| *machine_type.name == *name)
    });
    let spec = Path::new("spec");
    let list = spec.field("machineTypes");
    index.map_or_else(
        || list.into(),
        |index| list.index(index).field("capabilities").into(),
    )
}

fn explain(
    fault: &BastionImageProblem<'_>,
    need: &BastionRequirements<'_, '_>,
    view: &ProfileView<'_>,
) -> String {
    match (fault, need.machine_type()) {
        (BastionImageProblem::Architecture(""), Some(machine_type)) => {
            format!(
                "the architecture of machine type `{}` is unknown",
                *machine_type.name
            )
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
        (BastionImageProblem::Classified(current), _) => format!(
            "it is classified as {current} as of {}",
            view.settings.now.date()
        ),
    }
}

fn add_labels(
    report: FindingBuilder,
    version: &MachineImageVersion<'_>,
    fault: &BastionImageProblem<'_>,
    need: &BastionRequirements<'_, '_>,
) -> FindingBuilder {
    match fault {
        BastionImageProblem::Architecture(_) => {
            let report = report.also(version.version().span, "the version is defined here");
            match need.machine_type() {
                Some(machine_type) => {
                    report.also(machine_type.name.span, "the bastion's machine type")
                }
                None => report,
            }
        }
        BastionImageProblem::Unclassified => {
            report.also(version.version().span, "this version has no classification")
        }
        BastionImageProblem::Classified(_) => {
            report.also(version.version().span, "the version is defined here")
        }
    }
}

fn advice(fault: &BastionImageProblem<'_>) -> &'static str {
    match fault {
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
