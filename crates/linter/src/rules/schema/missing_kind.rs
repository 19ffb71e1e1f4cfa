use cpcap_analysis::landscape::{OtherDocument, OtherKind};
use cpcap_base::message::Message;
use cpcap_base::model::object::API_VERSION;

use crate::rules::{FindingBuilder, Reporter};

rule! {
    name: "schema/missing-kind",
    summary: "A document has no `apiVersion` or no `kind`.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Other(check),
}

fn check(other: &OtherDocument<'_>, reporter: &mut Reporter<'_>) {
    // The field may be in the unreadable part.
    if other.document.incomplete || !other.document.readable() {
        return;
    }
    let foreign = match &other.what {
        OtherKind::Foreign(foreign) if foreign.looks_like_ours || foreign.is_fragment => foreign,
        OtherKind::List(span) => {
            let message = Message::new(
                "the document is a list without `apiVersion` and `kind`, so kubectl rejects it",
            )
            .explain("cpcap still checks the objects in the list");
            let help = "put each object into its own document, or write `apiVersion: v1`, `kind: \
                List`, and the list below `items`";
            return reporter.report(FindingBuilder::new(*span, "", message).help(help));
        }
        OtherKind::Foreign(_) | OtherKind::Unknown(_) => return,
    };
    // `schema/malformed-list` reports this.
    if foreign.list.is_some() {
        return;
    }
    match foreign.no_text {
        // Already reported as a YAML problem.
        Some((_, None)) => return,
        Some((name, Some(span))) => {
            let message = format!(
                "`{name}` is not a string, so the kind of this object is unknown: cpcap skipped \
                 it, and kubectl rejects it"
            );
            return reporter.report(FindingBuilder::new(span, name, message).help(format!(
                "write the text without brackets, such as `apiVersion: {API_VERSION}`"
            )));
        }
        None => {}
    }
    let missing = match (*foreign.api_version, foreign.kind) {
        (None, None) => "neither `apiVersion` nor `kind`",
        (None, _) => "no `apiVersion`",
        _ => "no `kind`",
    };
    if !foreign.looks_like_ours {
        let message =
            format!("this document has {missing}, so cpcap skipped it and kubectl rejects it");
        return reporter.report(FindingBuilder::new(foreign.at, "", message).help(
            "if these fields belong to the previous object, remove the `---` line above them",
        ));
    }
    let example = if foreign.kind.is_some() {
        String::new()
    } else {
        " and `kind: CloudProfile`, `NamespacedCloudProfile` or `Shoot`".to_owned()
    };
    reporter.report(
        FindingBuilder::new(
            foreign.at,
            "",
            format!(
                "this looks like a profile or a Shoot, but has {missing}, so kubectl rejects it"
            ),
        )
        .help(format!("write `apiVersion: {API_VERSION}`{example}")),
    );
}
