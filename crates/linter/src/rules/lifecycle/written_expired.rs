use cpcap_base::finding::ErrorType;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::release::Behavior;

use crate::rules::{FindingBuilder, ProfileView, Reporter};

use super::stages::visit_validated;

rule! {
    name: "lifecycle/written-expired",
    summary: "A version has `classification: expired`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let expired = Classification::Expired.as_str();
    visit_validated(view, |path, owner, version| {
        if *version.classification != Some(expired) || version.lifecycle.is_some() {
            return;
        }
        let mut report = FindingBuilder::new(
            version.classification.span,
            path.field("classification"),
            format!(
                "{} has the classification `{expired}`, but expiration must be set with a date",
                owner.version(*version.version)
            ),
        )
        .error(if view.item.release().has(Behavior::ExpiredClassification) {
            ErrorType::Forbidden
        } else {
            ErrorType::NotSupported
        })
        .value(expired);
        report = if version.expiration_date.is_set() {
            report.also(version.expiration_date.span, "the expiration date").help(
                "classify the version as `deprecated`. It expires automatically on its \
                     `expirationDate`",
            )
        } else {
            report.help(
                "classify the version as `deprecated` and set `expirationDate`, which may be in \
                 the past",
            )
        };
        reporter.report(report);
    });
}
