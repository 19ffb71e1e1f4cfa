use crate::rules::{ObjectView, Reporter};

use super::measure::{HELP, LIMIT, describe_size, report_size, stored_size};

rule! {
    name: "size/near-limit",
    summary: "An object uses at least 80% of the etcd size limit.",
    since: "0.1.0",
    origin: Size,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Object(check),
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some((size, included)) = stored_size(view) else {
        return;
    };
    if size > LIMIT || size * 5 < LIMIT * 4 {
        return;
    }
    let message = format!("the object is {}", describe_size(size, included));
    reporter.report(report_size(view.item, size, message).help(HELP));
}
