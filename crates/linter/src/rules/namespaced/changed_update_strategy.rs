use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use super::overrides::ImageOverrideErrorKind;
use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages, paths};

rule! {
    name: "namespaced/changed-update-strategy",
    summary: "An update changes the `updateStrategy` of an image that the parent also defines.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Update,
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let (Some(family), Some(stored)) = (&view.family, view.own.old) else {
        return;
    };
    for problem in &view.overrides {
        let ImageOverrideErrorKind::UpdateStrategy { old } = problem.kind else {
            continue;
        };
        let Some(image) = family.new.uniform.machine_images.get(problem.image) else {
            continue;
        };
        let format_strategy = |strategy: Option<&str>| {
            strategy.filter(|name| !name.is_empty()).map_or("unset".to_owned(), messages::quoted)
        };
        reporter.report(
            FindingBuilder::new(
                image.update_strategy.span,
                paths::MACHINE_IMAGES.index(problem.image).field("updateStrategy"),
                Message::new(format!(
                    "`updateStrategy` of image {} was {} and is now {}",
                    messages::quoted(*image.name),
                    format_strategy(old.value),
                    format_strategy(image.update_strategy.value)
                ))
                .explain("The strategy is immutable because the parent also defines this image"),
            )
            .error(ErrorType::Forbidden)
            .value(image.update_strategy.unwrap_or_default())
            .also_in_object(stored.item, old.span, "the live image")
            .help("revert the change to `updateStrategy`"),
        );
    }
}
