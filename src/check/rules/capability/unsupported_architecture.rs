use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};
use crate::gardener::capability::ARCHITECTURE;

use super::architecture;

rule!(
    "capability/unsupported-architecture",
    Static,
    Error,
    CloudProfile(check),
    "The capability `architecture` has a value other than `amd64` and `arm64`.",
    Part
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let spec = Path::new("spec");
    for value in view
        .vocabulary
        .architectures()
        .iter()
        .filter(|value| !architecture::is_known(value.value))
    {
        let has = |near: &str| {
            view.vocabulary
                .architectures()
                .iter()
                .any(|value| value.value == near)
        };
        let near = architecture::near(value.value).filter(|near| !has(near));
        reporter.report(edit::write_instead(
            FindingBuilder::new(
                value.span,
                spec.field("machineCapabilities").field(ARCHITECTURE),
                format!(
                    "Gardener does not support architecture {}",
                    messages::quoted(value.value)
                ),
            )
            .error(ErrorType::Invalid)
            .value(value.value)
            .help(format!(
                "{}the architectures are `amd64` and `arm64`",
                messages::did_you_mean(near)
            )),
            view.item.text,
            *value,
            near,
        ));
    }
}
