use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::stages::visit_validated;

rule! {
    name: "lifecycle/missing-start-time",
    summary: "A lifecycle stage other than the first has no `startTime`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_validated(view, |path, owner, version| {
        let lifecycle = path.field("lifecycle");
        for (index, stage) in version
            .stages()
            .iter()
            .enumerate()
            .skip(1)
            .filter(|(_, stage)| !stage.start_time.is_set())
        {
            reporter.report(
                FindingBuilder::new(
                    stage.at,
                    lifecycle.index(index),
                    Message::new(format!(
                        "stage {} of {} has no `startTime`",
                        messages::quoted(*stage.classification),
                        owner.version(*version.version)
                    ))
                    .append(
                        ", so the stage would count as already started and override all earlier \
                         stages",
                    ),
                )
                .error(ErrorType::Required)
                .help("set `startTime`; only the first stage may leave it out"),
            );
        }
    });
}
