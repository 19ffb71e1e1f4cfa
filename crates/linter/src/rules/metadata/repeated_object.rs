use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, Reporter, messages};

rule! {
    name: "metadata/repeated-object",
    summary: "A file contains several objects with the same kind, namespace and name.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: Repeated(check),
}

fn check(item: &DecodedObject<'_>, last: &DecodedObject<'_>, reporter: &mut Reporter<'_>) {
    let message = Message::new(format!(
        "{} is defined again later in this file",
        messages::describe_object(item)
    ))
    .append(": `kubectl apply` applies both in order, so the last definition wins");
    reporter.report(
        FindingBuilder::new(item.object.meta.name.span, "metadata.name", message)
            .value(*item.object.meta.name)
            .also(last.object.meta.name.span, "last definition")
            .help("remove or rename one of the definitions"),
    );
}
