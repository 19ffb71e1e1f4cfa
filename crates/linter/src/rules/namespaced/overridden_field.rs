use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use super::override_origins::{OverrideOrigins, SourceField};
use super::overrides::ImageOverrideErrorKind;
use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule! {
    name: "namespaced/overridden-field",
    summary: "A new override of a parent's image version sets more than the expiration date.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    invalidates: InheritedVersion,
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    for (error, rejected) in view.overrides.iter().zip(view.rejected_image_versions()) {
        let ImageOverrideErrorKind::Field { name, span, .. } = *rejected.kind else {
            continue;
        };
        let image = &family.new.uniform.machine_images[error.image];
        let origins = OverrideOrigins::find(view.own, image, &image.versions[error.version]);
        let sources = match name {
            "architectures" => origins.architectures,
            "capabilityFlavors" => origins.flavors,
            _ => Vec::new(),
        };
        let version = rejected.owner.version(*rejected.version.version);
        let field = messages::quoted(name);
        let message = match sources.first().map(|source| source.field) {
            Some(SourceField::ProviderConfig) => Message::new(format!(
                "{version} is inherited, but `providerConfig` maps it, from which {field} is derived"
            ))
            .explain("A new override can set only the expiration date"),
            Some(source) if source.name() != name => Message::new(format!(
                "this override of {version} sets `{}`, from which the API server derives {field}",
                source.name()
            ))
            .explain("A new override cannot set either field"),
            _ => Message::new(format!("{version} is inherited, but this entry sets {field}"))
                .explain("A new override can set only the expiration date"),
        };
        let mut removals: Vec<_> =
            sources.iter().map(|source| describe_source(source.field)).collect();
        if removals.is_empty() {
            removals.push(field.clone());
        }
        reporter.report(
            FindingBuilder::new(span, rejected.path.field(name), message)
                .error(ErrorType::Forbidden)
                .help(format!(
                    "remove {}. To set other fields, add a version that the parent does not have, \
                     with its own `cri` and `{}`",
                    removals.join(" and "),
                    if family.parent.vocabulary.is_empty() {
                        "architectures"
                    } else {
                        "capabilityFlavors"
                    }
                )),
        );
    }
}

fn describe_source(field: SourceField) -> String {
    match field {
        SourceField::ProviderConfig => "the version's entry in `providerConfig`".to_owned(),
        SourceField::Architectures | SourceField::CapabilityFlavors => {
            format!("`{}`", field.name())
        }
    }
}
