use cpcap_base::finding::ErrorType;

use crate::rules::cloudprofile::names;
use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/missing-name",
    summary: "A machine image, machine type, volume type, region or zone has no name, or a volume type \
     has no class.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    names::visit_names(view, |kind, name, path| {
        if name.is_empty() {
            let message = format!("the {} is missing", kind.description());
            let report = FindingBuilder::new(name.span, path, message).error(ErrorType::Required);
            reporter.report(report.help(format!("set `{}`, or remove the entry", kind.field())));
        }
    });
}
