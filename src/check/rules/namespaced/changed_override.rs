use super::overrides::ImageOverrideErrorKind;
use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::base::source::Place;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule!(
    "namespaced/changed-override",
    Admission,
    Error,
    Admission(check),
    "An update changes more than `expirationDate` in an image version that the parent also \
     defines."
);

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let (Some(family), Some(stored)) = (&view.family, view.own.old) else {
        return;
    };
    let spec = Path::new("spec");
    let images = spec.field("machineImages");
    for fault in &view.overrides {
        let ImageOverrideErrorKind::Changed { fields, old } = &fault.kind else {
            continue;
        };
        let Some(image) = family.new.uniform.machine_images.get(fault.image) else {
            continue;
        };
        let Some(version) = image.versions.get(fault.version) else {
            continue;
        };
        let path = images.index(fault.image);
        reporter.report(
            FindingBuilder::new(
                version.version().span,
                path.field("versions").index(fault.version),
                format!(
                    "the update changes {} for {}. The parent also defines this \
                     version, so an update may only change its expiration date",
                    messages::quoted_list(fields.iter().copied()),
                    VersionOwner::Image(*image.name).version(*version.version()),
                ),
            )
            .error(ErrorType::Forbidden)
            .value(*version.version())
            .also_in(
                Place {
                    file: stored.item.file,
                    span: *old,
                },
                "stored entry",
            )
            .help(
                "change only `expirationDate` and restore the other fields, or remove the entry. Replacing an \
                 omitted list with `[]`, or the reverse, counts as a change",
            ),
        );
    }
}
