use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::{EnumeratedField, ShootError};

rule!(
    "shoot/unsupported-value",
    Static,
    Error,
    Fault,
    "A Shoot field has a value outside its allowed set.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    what: EnumeratedField,
    supported: &[&str],
) -> FindingBuilder {
    let what = match what {
        EnumeratedField::Architecture => "an architecture",
        EnumeratedField::UpdateStrategy => "an update strategy",
        EnumeratedField::TaintEffect => "a taint effect",
        EnumeratedField::Cri => "a container runtime interface",
    };
    let message = format!(
        "{} is not {what} that worker pools support",
        messages::quoted(fault.value)
    );
    let intended = match fault.value {
        "x86_64" | "x86-64" | "x64" => Some("amd64"),
        "aarch64" | "arm" => Some("arm64"),
        other => messages::closest_match(other, supported.iter().copied()),
    };
    let intended = intended.filter(|intended| supported.contains(intended));
    let near = messages::did_you_mean(intended);
    let help = match supported {
        [only] => format!(
            "{near}the only supported value is {}",
            messages::quoted(only)
        ),
        _ => format!(
            "{near}supported values: {}",
            messages::quoted_list(supported.iter().copied())
        ),
    };
    let only = match supported {
        [only] => Some(*only),
        _ => None,
    };
    view.suggest_value(
        ShootView::report(fault, message).help(help),
        fault,
        intended.or(only),
    )
}
