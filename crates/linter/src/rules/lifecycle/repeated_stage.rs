use std::collections::HashMap;

use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::stages::visit_validated;

rule! {
    name: "lifecycle/repeated-stage",
    summary: "A lifecycle has two stages with the same classification.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_validated(view, |path, owner, version| {
        let lifecycle = path.field("lifecycle");
        let mut first = HashMap::new();
        for (index, stage) in version.stages().iter().enumerate() {
            let word = stage.classification;
            let (earlier, first_span) = *first.entry(*word).or_insert((index, word.span));
            if earlier == index {
                continue;
            }
            reporter.report(
                FindingBuilder::new(
                    word.span,
                    lifecycle.index(index).field("classification"),
                    format!(
                        "the lifecycle of {} has two {} stages, but a version goes through each \
                         classification once",
                        owner.version(*version.version),
                        messages::quoted(*word)
                    ),
                )
                .error(ErrorType::Duplicate)
                .value(*word)
                .also(first_span, "first listed here")
                .help("remove one of the two stages"),
            );
        }
    });
}
