use cpcap_base::message::Message;
use cpcap_gardener::merge;

use crate::rules::{AdmissionView, FindingBuilder, Reporter};

rule! {
    name: "namespaced/torn-ca-bundle",
    summary: "The merged CA bundle is corrupt because the parent's bundle has no trailing newline.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Admission(check),
}

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let parent = family.parent.profile.ca_bundle;
    let own = view.own.child.spec.ca_bundle;
    let (Some(before), Some(added)) = (*parent, *own) else {
        return;
    };
    if !merge::run_together(before, added) {
        return;
    }
    let message = Message::new(
        "this bundle is appended to the parent's bundle, which has no trailing newline",
    )
    .explain("The END and BEGIN lines are joined, so neither certificate can be parsed");
    reporter.report(
        FindingBuilder::new(own.span, "spec.caBundle", message)
            .also(parent.span, "the parent's bundle has no trailing newline")
            .help(
                "begin this bundle with an empty line, or write the parent's bundle with \
                 `caBundle: |` instead of `|-`",
            ),
    );
}
