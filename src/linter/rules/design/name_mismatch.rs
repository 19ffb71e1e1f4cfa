use super::hardware::visit_entries;
use crate::gardener::hardware::Authority;
use crate::linter::rules::{ProfileView, Reporter};

rule! {
    name: "design/name-mismatch",
    summary: "A machine type's CPUs, GPUs or capabilities contradict its name.",
    since: "1.2.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_entries(view, Authority::Name, |entry| {
        entry.report_sizes(Authority::Name, reporter);
        entry.report_capabilities(Authority::Name, reporter);
    });
}
