use cpcap_analysis::landscape::{OtherDocument, OtherKind};
use cpcap_base::message::Message;
use cpcap_base::model::object::ListFault;
use cpcap_base::yaml;

use crate::rules::{FindingBuilder, Reporter};

rule! {
    name: "schema/malformed-list",
    summary: "A `List` object has an invalid structure.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Other(check),
}

fn check(other: &OtherDocument<'_>, reporter: &mut Reporter<'_>) {
    let OtherKind::Foreign(foreign) = &other.what else {
        return;
    };
    let Some((problem, span)) = foreign.list else {
        return;
    };
    let text = other.text.get(span.range()).unwrap_or_default();
    let is_marker = yaml::template(text).is_some();
    // `yaml/unrendered-template` reports this.
    let is_open = foreign.kind.is_some_and(|kind| yaml::template(kind).is_some());
    if problem == ListFault::NoList && is_open {
        return;
    }
    let report = match problem {
        ListFault::NoItems => FindingBuilder::new(
            span,
            "items",
            "`items` is not a list, so kubectl rejects the document, and cpcap checked none of \
             its objects",
        )
        .help("begin each object below `items` with `- `"),
        ListFault::OtherItems => FindingBuilder::new(
            span,
            "items",
            Message::new("the objects of a List must be under `items`").append(
                ": kubectl does not find them under this key, and cpcap did not check them",
            ),
        )
        .help("write `items:`"),
        ListFault::NoObject => FindingBuilder::new(
            span,
            "",
            "this item of the list is not an object, so kubectl rejects the list, and cpcap did \
             not check the item",
        )
        .help(if is_marker {
            "render the template first, and check the result"
        } else {
            "write the object here, or remove the item"
        }),
        ListFault::NoList => FindingBuilder::new(
            span,
            "",
            Message::new(
                "this looks like a list of objects, but it lacks the `apiVersion` or `kind` of a \
                 List",
            )
            .append(": kubectl rejects the document, and cpcap checked none of its objects"),
        )
        .help("write `apiVersion: v1` and `kind: List`"),
        ListFault::Nested => FindingBuilder::new(
            span,
            "items",
            "kubectl rejects nested Lists; the objects in this one were not validated",
        )
        .help("put its items into the outer list"),
    };
    reporter.report(report);
}
