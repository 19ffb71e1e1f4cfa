use crate::check::rules::{ObjectView, Report, Reporter};

use super::measure::{Bytes, LIMIT, Measured, REQUEST_LIMIT, stored_size};

rule!(
    "size/too-large",
    Size,
    Error,
    Object(check),
    "An object exceeds the size limit of etcd or the API server."
);

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some((size, included)) = stored_size(view).filter(|(size, _)| *size > LIMIT) else {
        return;
    };
    let measured = Measured::new(view.item);
    let limit = if view.item.size() > REQUEST_LIMIT {
        format!("the API server's request limit of {}", Bytes(REQUEST_LIMIT))
    } else {
        format!("the etcd limit of {}", Bytes(LIMIT))
    };
    let message = format!(
        "the object is about {} including {included}, which exceeds {limit}{}",
        Bytes(size),
        measured.most()
    );
    reporter.report(
        Report::new(measured.at(), measured.field(), message)
            .value(size)
            .help(super::measure::HELP),
    );
}
