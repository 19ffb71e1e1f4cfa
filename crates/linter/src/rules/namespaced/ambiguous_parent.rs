use cpcap_base::finding::Severity;
use cpcap_base::message::Message;

use crate::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule! {
    name: "namespaced/ambiguous-parent",
    summary: "A NamespacedCloudProfile's parent is ambiguous, because several CloudProfiles in the input \
     have the same name.",
    since: "0.1.0",
    origin: Input,
    severity: Note,
    verdict: Remark,
    implication: GapIfWarning,
    check: Admission(check),
    scope: Part,
}

/// Maximum number of other candidates shown.
const SHOWN: usize = 3;

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(lookup) = view.parent.filter(|lookup| lookup.candidates.len() > 1) else {
        return;
    };
    let name = view.own.child.parent.name;
    let used = lookup.parent.item;
    let others =
        || lookup.candidates.iter().filter(|candidate| !candidate.item.is_same_object(used));
    let is_undecided = lookup.tied && others().any(|other| !other.item.has_the_spec_of(used));
    let mut report = FindingBuilder::new(
        name.span,
        "spec.parent.name",
        Message::new(format!(
            "{} CloudProfiles in the input are named {}",
            lookup.candidates.len(),
            messages::quoted(*name)
        ))
        .explain(format!(
            "cpcap {}",
            if is_undecided {
                "skipped the checks that need the parent, because several different profiles are \
                 equally close in the directory tree"
            } else if lookup.tied {
                "used the first of the closest profiles as the parent"
            } else {
                "used the profile in the nearest directory as the parent"
            }
        )),
    )
    .severity(if lookup.tied { Severity::Warning } else { Severity::Note })
    .value(*name)
    .also_in(
        used.name_at(),
        if is_undecided { "a possible parent" } else { "cpcap used this profile" },
    )
    .help(if others().any(|other| other.item.file == used.file) {
        "remove the duplicate profiles from the file"
    } else {
        "check each landscape in its own run, or pass only the right CloudProfile"
    });
    for other in others().take(SHOWN) {
        let description =
            if is_undecided { "another possible parent" } else { "cpcap did not use this profile" };
        report = report.also_in(other.item.name_at(), description);
    }
    reporter.report(report);
}
