use crate::base::finding::ErrorType;
use crate::linter::rules::cloudprofile::names;
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter};

rule!(
    "cloudprofile/missing-name",
    Static,
    Error,
    Spec(check),
    "A machine image, machine type, volume type, region or zone has no name, or a volume type \
     has no class."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    names::visit_names(view, |kind, name, path| {
        if name.is_empty() {
            let message =
                format!("the {} is missing, so {}", kind.description(), kind.consequence());
            let report = FindingBuilder::new(name.span, path, message).error(ErrorType::Required);
            reporter.report(report.help(format!("set `{}`, or remove the entry", kind.field())));
        }
    });
}
