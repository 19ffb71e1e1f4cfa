use cpcap_analysis::landscape::pairing::{AmbiguousGroup, AmbiguousPairing};
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, Reporter, messages};

rule! {
    name: "change/ambiguous-object",
    summary: "Old and new objects cannot be paired, because several of them have the same kind and name.",
    since: "0.1.0",
    origin: Change,
    severity: Error,
    verdict: Gap(AmbiguousObject),
    role: Update,
    check: Pairing(check),
}

/// Maximum number of locations shown.
const SHOWN: usize = 5;

fn check(ambiguous: &AmbiguousGroup<'_>, reporter: &mut Reporter<'_>) {
    let Some((first, others)) = ambiguous.new.split_first() else {
        return;
    };
    let meta = &first.object.meta;
    if let Some(beside) = ambiguous.beside {
        let message = Message::new(format!(
            "{} is defined in two files in this directory",
            messages::describe_object(first)
        ))
        .explain(
            "The other definition matches the live object, so cpcap validates this one as a \
             new object",
        );
        let report = FindingBuilder::new(meta.name.span, "metadata.name", message)
            .also_in(beside.name_at(), "this definition matches the live object")
            .help("keep one of them");
        reporter.report(report);
        return;
    }
    let message = Message::new(format!(
        "{} has several definitions ({} old, {} new)",
        messages::describe_object(first),
        ambiguous.old.len(),
        ambiguous.new.len()
    ))
    .explain("cpcap cannot pair them, so it did not check the update");
    let mut report = FindingBuilder::new(meta.name.span, "metadata.name", message).help(
        if AmbiguousPairing::new(ambiguous).share_a_file() {
            "keep one definition in each file"
        } else {
            "use the same relative paths in the old and new directories, or compare the files one \
             by one"
        },
    );
    let stored = ambiguous.old.iter().map(|item| (item, "a live object"));
    for (item, text) in
        others.iter().map(|item| (item, "also defined here")).chain(stored).take(SHOWN)
    {
        report = report.also_in(item.name_at(), text);
    }
    reporter.report(report);
}
