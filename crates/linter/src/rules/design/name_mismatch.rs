use cpcap_gardener::hardware::Authority;

use super::hardware::report_contradictions;
use crate::rules::{ProfileView, Reporter};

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
    report_contradictions(view, Authority::Name, reporter);
}
