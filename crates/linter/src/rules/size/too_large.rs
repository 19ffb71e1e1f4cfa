use crate::rules::{ObjectView, Reporter};

use super::measure::{ByteSize, HELP, LIMIT, REQUEST_LIMIT, report_size, stored_size};

rule! {
    name: "size/too-large",
    summary: "An object exceeds the size limit of etcd or the API server.",
    since: "0.1.0",
    origin: Size,
    severity: Error,
    invalidates: Nothing,
    implication: Rejection,
    check: Object(check),
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some((size, included)) = stored_size(view).filter(|(size, _)| *size > LIMIT) else {
        return;
    };
    let limit = if view.item.size() > REQUEST_LIMIT {
        format!("the API server's request limit of {}", ByteSize(REQUEST_LIMIT))
    } else {
        format!("the etcd limit of {}", ByteSize(LIMIT))
    };
    let message = format!(
        "the object is about {} including {included}, which exceeds {limit}",
        ByteSize(size)
    );
    reporter.report(report_size(view.item, size, message).help(HELP));
}
