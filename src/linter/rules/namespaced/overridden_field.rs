use super::overrides::ImageOverrideErrorKind;
use crate::base::finding::ErrorType;
use crate::base::message::Message;
use crate::linter::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule! {
    name: "namespaced/overridden-field",
    summary: "A new override of a parent's image version sets more than the expiration date.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    for rejected in view.rejected_image_versions() {
        let ImageOverrideErrorKind::Field { name, span, derived } = *rejected.kind else {
            continue;
        };
        let version_name = rejected.owner.version(*rejected.version.version);
        let message = if derived {
            Message::new(format!(
                "this override of {version_name} sets `architectures`, from which the API server \
                 derives `capabilityFlavors`"
            ))
            .explain("A new override cannot set either field")
        } else {
            Message::new(format!(
                "{version_name} is inherited, but this entry sets {}",
                messages::quoted(name)
            ))
            .explain("A new override can set only the expiration date")
        };
        let field = if derived { "architectures" } else { name };
        reporter.report(
            FindingBuilder::new(span, rejected.path.field(name), message)
                .error(ErrorType::Forbidden)
                .help(format!(
                    "remove `{field}`, or choose a version that the parent does not have"
                )),
        );
    }
}
