use crate::check::rules::{Report, ShootView, messages};
use crate::gardener::shoot::{Fault, Word};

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
    fault: &Fault<'_>,
    what: Word,
    supported: &[&str],
) -> Report {
    let what = match what {
        Word::Architecture => "an architecture",
        Word::UpdateStrategy => "an update strategy",
        Word::TaintEffect => "a taint effect",
        Word::Cri => "a container runtime interface",
    };
    let message = format!(
        "{} is not {what} that worker pools support",
        messages::quoted(fault.value)
    );
    let meant = match fault.value {
        "x86_64" | "x86-64" | "x64" => Some("amd64"),
        "aarch64" | "arm" => Some("arm64"),
        other => messages::near(other, supported.iter().copied()),
    };
    let meant = meant.filter(|meant| supported.contains(meant));
    let near = messages::did_you_mean(meant);
    let help = match supported {
        [only] => format!(
            "{near}the only supported value is {}",
            messages::quoted(only)
        ),
        _ => format!(
            "{near}supported values: {}",
            messages::all(supported.iter().copied())
        ),
    };
    let only = match supported {
        [only] => Some(*only),
        _ => None,
    };
    view.meant(
        ShootView::report(fault, message).help(help),
        fault,
        meant.or(only),
    )
}
