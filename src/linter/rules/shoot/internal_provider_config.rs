use crate::linter::rules::FindingBuilder;
use crate::linter::rules::shoot::view::ErrorView;

rule!(
    "shoot/internal-provider-config",
    Admission,
    Error,
    Fault,
    "A provider-specific section of a Shoot uses an internal API version."
);

pub(crate) fn report(view: &ErrorView<'_>) -> FindingBuilder {
    let message = format!("{} is an internal API version", view.quoted_value());

    view.report(message)
        .help("write a version that the provider extension publishes, such as `v1alpha1`")
}
