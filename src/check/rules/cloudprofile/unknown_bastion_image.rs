use crate::base::finding::ErrorType;
use crate::base::model::cloudprofile::MachineImage;
use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::base::model::spelling::near;
use crate::base::model::version::Version;
use crate::check::rules::cloudprofile::bastion;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

rule!(
    "cloudprofile/unknown-bastion-image",
    Static,
    Error,
    CloudProfile(check),
    "The bastion's machine image or image version is not in `spec.machineImages`."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some((name, version)) = view
        .profile
        .bastion
        .as_ref()
        .and_then(|bastion| bastion.machine_image)
    else {
        return;
    };
    let spec = Path::new("spec");
    let bastion = spec.field("bastion");
    let path = bastion.field("machineImage");
    let images = &view.profile.machine_images;
    let Some(image) = bastion::find_image(view.profile, *name) else {
        let message = if name.is_empty() {
            "the bastion's machine image has no name, so no bastion can start".to_owned()
        } else {
            format!(
                "machine image `{}` of the bastion is not in `spec.machineImages`, so no bastion \
                 can start",
                *name
            )
        };
        let help = match near(*name, images.iter().map(|image| *image.name)) {
            Some(intended) => format!("did you mean `{intended}`?"),
            None => "use a machine image listed in this CloudProfile, or add this one".to_owned(),
        };
        let report = FindingBuilder::new(name.span, path.field("name"), message)
            .error(ErrorType::Invalid)
            .value(*name);
        let report = report
            .also(images.span, "the machine images are listed here")
            .help(help)
            .needs(spec.field("machineImages"));
        let intended =
            messages::unique_closest_match(*name, images.iter().map(|image| *image.name));
        reporter.report(edit::write_instead(report, view.item.text, name, intended));
        return;
    };
    let Some(wanted) = version
        .value
        .filter(|wanted| bastion::find_version(image, wanted).is_none())
    else {
        return;
    };
    let message = format!(
        "version `{}` is not listed for the bastion's machine image `{}`, so no bastion can start",
        wanted, *name
    );
    let report = FindingBuilder::new(version.span, path.field("version"), message)
        .error(ErrorType::Invalid)
        .value(wanted);
    let report = report
        .also(image.versions.span, "the image's versions are listed here")
        .help(advice(image, wanted))
        .needs(spec.field("machineImages"));
    let versions = image.versions.iter().map(|version| *version.version());
    let intended =
        equal(image, wanted).or_else(|| messages::unique_closest_match(wanted, versions));
    let wanted = Spanned::new(wanted, version.span);
    reporter.report(edit::write_instead(
        report,
        view.item.text,
        wanted,
        intended,
    ));
}

/// Finds a different spelling of the same version, which an exact lookup misses.
fn equal<'t>(image: &MachineImage<'t>, wanted: &str) -> Option<&'t str> {
    let wanted = Version::parse(wanted)?;
    let mut versions = image.versions.iter().map(|version| *version.version());
    versions.find(|version| Version::parse(version) == Some(wanted))
}

fn advice(image: &MachineImage<'_>, wanted: &str) -> String {
    let versions = || image.versions.iter().map(|version| *version.version());
    let equal = equal(image, wanted);
    match equal.or_else(|| near(wanted, versions())) {
        Some(intended) if equal.is_some() => {
            format!("write it exactly as it is listed: `{intended}`")
        }
        Some(intended) => format!("did you mean `{intended}`?"),
        None => "use a listed version, or omit `version` to let the provider extension choose"
            .to_owned(),
    }
}
