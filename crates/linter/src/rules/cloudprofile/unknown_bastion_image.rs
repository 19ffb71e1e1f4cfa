use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::spelling::near;
use cpcap_base::model::version::Version;

use crate::rules::cloudprofile::bastion;
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, paths};

rule! {
    name: "cloudprofile/unknown-bastion-image",
    summary: "The bastion's machine image or image version is not in `spec.machineImages`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    invalidates: Nothing,
    check: CloudProfile(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some((name, version)) = bastion::requested_image(view.profile) else {
        return;
    };
    let Some(image) = bastion::find_image(view.profile, *name) else {
        let list = &view.profile.machine_images;
        let names = Spanned::new(list.iter().map(|entry| *entry.name).collect(), list.span);
        let report =
            bastion::report_unknown_name(view, "machine image", "machineImage", name, &names);
        return reporter.report(report);
    };
    let Some(wanted) =
        version.value.filter(|wanted| bastion::find_version(image, wanted).is_none())
    else {
        return;
    };
    let message = format!(
        "version `{}` is not listed for the bastion's machine image `{}`, so no bastion can start",
        wanted, *name
    );
    let versions = || image.versions.iter().map(|version| *version.version());
    // An exact lookup misses a different spelling of the same version.
    let equivalent = Version::parse(wanted)
        .and_then(|wanted| versions().find(|version| Version::parse(version) == Some(wanted)));
    let active = || {
        let entries = image.versions.iter().map(|version| &version.expirable);
        let entries =
            entries.filter(|entry| entry.classification_at(view.settings.now).is_active());
        entries.map(|entry| *entry.version)
    };
    let help = match (equivalent, near(wanted, active())) {
        (Some(intended), _) => format!("write it exactly as it is listed: `{intended}`"),
        (None, Some(intended)) => format!("did you mean `{intended}`?"),
        (None, None) => {
            "use a listed version, or omit `version` to let the provider extension choose"
                .to_owned()
        }
    };
    let report = FindingBuilder::new(version.span, "spec.bastion.machineImage.version", message)
        .error(ErrorType::Invalid)
        .value(wanted)
        .also(image.versions.span, "the image's versions are listed here")
        .help(help)
        .needs(paths::MACHINE_IMAGES);
    let intended = equivalent.or_else(|| messages::unique_closest_match(wanted, active()));
    let old = Spanned::new(wanted, version.span);
    reporter.report(edit::propose_reference(report, view.item.text, old, intended));
}
