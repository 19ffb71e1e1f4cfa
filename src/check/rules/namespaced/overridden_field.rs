use super::overrides::ImageOverrideErrorKind;
use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule!(
    "namespaced/overridden-field",
    Admission,
    Error,
    Admission(check),
    "A new override of a parent's image version sets more than the expiration date."
);

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let spec = Path::new("spec");
    let images = spec.field("machineImages");
    for fault in &view.overrides {
        let ImageOverrideErrorKind::Field {
            name,
            span,
            derived,
        } = fault.kind
        else {
            continue;
        };
        let Some(image) = family.new.uniform.machine_images.get(fault.image) else {
            continue;
        };
        let Some(version) = image.versions.get(fault.version) else {
            continue;
        };
        let path = images.index(fault.image);
        let version_name = VersionOwner::Image(*image.name).version(*version.version());
        let message = if derived {
            format!(
                "this override of {version_name} sets `architectures`, from which the API server \
                 derives `capabilityFlavors`. A new override cannot set either field"
            )
        } else {
            format!(
                "{version_name} is inherited, but this entry sets {}. A new override can set only \
                 the expiration date",
                messages::quoted(name)
            )
        };
        let field = if derived { "architectures" } else { name };
        reporter.report(
            FindingBuilder::new(
                span,
                path.field("versions").index(fault.version).field(name),
                message,
            )
            .error(ErrorType::Forbidden)
            .help(format!(
                "remove `{field}`, or choose a version that the parent does not have"
            )),
        );
    }
}
