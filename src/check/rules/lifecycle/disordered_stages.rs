use crate::base::finding::ErrorType;
use crate::base::model::lifecycle::rank;
use crate::check::rules::{ProfileView, Report, Reporter, messages};

use super::stages::{WRITABLE, judged};

rule!(
    "lifecycle/disordered-stages",
    Static,
    Error,
    Spec(check),
    "A lifecycle that goes back to an earlier classification.",
    Part
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    judged(view, |path, owner, version| {
        let lifecycle = path.field("lifecycle");
        for (k, pair) in version.stages().windows(2).enumerate() {
            let [before, stage] = pair else { continue };
            let word = stage.classification;
            if rank(*word) >= rank(*before.classification) {
                continue;
            }
            reporter.report(
                Report::new(
                    word.span,
                    lifecycle.index(k + 1).field("classification"),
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
                    "list the stages in the order {}; you can leave out any of them",
                    messages::all(WRITABLE)
                )),
            );
        }
    });
}
