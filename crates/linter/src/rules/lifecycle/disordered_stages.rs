use cpcap_base::finding::ErrorType;
use cpcap_base::model::lifecycle::classification_rank;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::stages::{WRITABLE, visit_validated};

rule! {
    name: "lifecycle/disordered-stages",
    summary: "The stages of a lifecycle are out of order.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_validated(view, |path, owner, version| {
        let lifecycle = path.field("lifecycle");
        for (index, [before, stage]) in version.stages().array_windows().enumerate() {
            let word = stage.classification;
            if classification_rank(*word) >= classification_rank(*before.classification) {
                continue;
            }
            reporter.report(
                FindingBuilder::new(
                    word.span,
                    lifecycle.index(index + 1).field("classification"),
                    format!(
                        "the lifecycle of {} goes back from {} to {}, but a version can only move \
                         forward",
                        owner.version(*version.version),
                        messages::quoted(*before.classification),
                        messages::quoted(*word)
                    ),
                )
                .error(ErrorType::Invalid)
                .value(*word)
                .also(before.classification.span, "previous stage")
                .help(format!(
                    "list the stages in the order {}. Each stage is optional",
                    messages::quoted_list(WRITABLE)
                )),
            );
        }
    });
}
