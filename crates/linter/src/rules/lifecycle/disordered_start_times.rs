use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::{Spanned, TimestampField};
use cpcap_base::model::time::Time;
use cpcap_base::source::Span;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::stages::visit_validated;

rule! {
    name: "lifecycle/disordered-start-times",
    summary: "A lifecycle stage starts before a stage listed earlier.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

/// The time of a first stage without a start time: midnight of 1 January of the year 1.
const ZERO: Time = Time::from_unix(-62_135_596_800);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_validated(view, |path, owner, version| {
        let lifecycle = path.field("lifecycle");
        let mut last = Spanned::new(ZERO, Span::default());
        for (index, stage) in version.stages().iter().enumerate() {
            let TimestampField::At(start) = *stage.start_time else {
                continue;
            };
            let before = std::mem::replace(&mut last, Spanned::new(start, stage.start_time.span));
            if index == 0 || start >= *before {
                continue;
            }
            // Timestamps are printed in whole seconds, so the two would look equal.
            let fraction =
                if start.unix() == before.unix() { "a fraction of a second " } else { "" };
            let mut report = FindingBuilder::new(
                stage.start_time.span,
                lifecycle.index(index),
                format!(
                    "stage {} of {} starts at {start}, {fraction}before a stage that is listed \
                     above it",
                    messages::quoted(*stage.classification),
                    owner.version(*version.version)
                ),
            )
            .error(ErrorType::Invalid)
            .value(start)
            .help(if fraction.is_empty() {
                "change the start times so that they follow the order of the stages"
            } else {
                "change the start times so that they follow the order of the stages; a fraction \
                 of a second counts, although it is not stored"
            });
            if !before.span.is_empty() {
                report = report.also(before.span, "this stage is listed earlier but starts later");
            }
            reporter.report(report);
        }
    });
}
