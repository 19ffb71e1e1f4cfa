use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use super::overrides::ImageOverrideErrorKind;
use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule! {
    name: "namespaced/changed-override",
    summary: "An update changes more than `expirationDate` in an image version that the parent also \
     defines.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    invalidates: InheritedVersion,
    role: Update,
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(stored) = view.own.old else { return };
    for rejected in view.rejected_image_versions() {
        let ImageOverrideErrorKind::Changed { fields, old } = rejected.kind else {
            continue;
        };
        let version = rejected.version.version;
        reporter.report(
            FindingBuilder::new(
                version.span,
                rejected.path,
                Message::new(format!(
                    "the update changes {} for {}",
                    messages::quoted_list(fields.iter().copied()),
                    rejected.owner.version(*version)
                ))
                .explain(
                    "The parent also defines this version, so an update may only change its \
                     expiration date",
                ),
            )
            .error(ErrorType::Forbidden)
            .value(*version)
            .also_in_object(stored.item, *old, "live entry")
            .help(
                "change only `expirationDate` and restore the other fields, or remove the entry. \
                 Replacing an omitted list with `[]`, or the reverse, counts as a change",
            ),
        );
    }
}
