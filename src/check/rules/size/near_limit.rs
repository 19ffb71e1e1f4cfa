use crate::check::rules::{FindingBuilder, ObjectView, Reporter};

use super::measure::{ByteSize, LIMIT, SizeBreakdown, stored_size};

rule!(
    "size/near-limit",
    Size,
    Warning,
    Object(check),
    "An object uses at least 80% of the etcd size limit."
);

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some((size, included)) = stored_size(view) else {
        return;
    };
    if size > LIMIT || size * 5 < LIMIT * 4 {
        return;
    }
    let measured = SizeBreakdown::new(view.item);
    let message = format!(
        "the object is about {} including {included}, which is {}% of the etcd limit of {}{}",
        ByteSize(size),
        size * 100 / LIMIT,
        ByteSize(LIMIT),
        measured.describe_largest_parts()
    );
    reporter.report(
        FindingBuilder::new(measured.at(), measured.field(), message)
            .value(size)
            .help(super::measure::HELP),
    );
}
