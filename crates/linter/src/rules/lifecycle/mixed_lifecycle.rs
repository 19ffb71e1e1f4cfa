use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::stages::visit_validated;

rule! {
    name: "lifecycle/mixed-lifecycle",
    summary: "A version has a `lifecycle` and also `classification` or `expirationDate`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_validated(view, |path, owner, version| {
        if version.stages().is_empty() {
            return;
        }
        let legacy_fields = [
            version
                .classification
                .is_some()
                .then_some(("classification", version.classification.span)),
            version
                .expiration_date
                .is_set()
                .then_some(("expirationDate", version.expiration_date.span)),
        ];
        let legacy_fields: Vec<_> = legacy_fields.into_iter().flatten().collect();
        let Some((_, span)) = legacy_fields.first() else {
            return;
        };
        reporter.report(
            FindingBuilder::new(
                *span,
                path,
                format!(
                    "{} has a `lifecycle`, which cannot be combined with {}",
                    owner.version(*version.version),
                    messages::quoted_list(legacy_fields.iter().map(|(name, _)| *name))
                ),
            )
            .error(ErrorType::Forbidden)
            .also(version.lifecycle.span, "`lifecycle` is set here")
            .help(if version.lifecycle.span.is_elsewhere() && !span.is_elsewhere() {
                "remove this override: the version's expiration is set by its `lifecycle`, \
                     which only the parent can change in this Gardener release"
            } else {
                "either remove `lifecycle`, or remove `classification` and `expirationDate`"
            }),
        );
    });
}
