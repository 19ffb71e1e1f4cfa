use crate::base::finding::ErrorType;
use crate::base::model::name::unprefixed_fault;
use crate::check::rules::cloudprofile::names;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter};

rule!(
    "cloudprofile/malformed-name",
    Static,
    Error,
    Spec(check),
    "A machine image, machine type, volume type or volume class has an invalid name.",
    Part
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    names::visit_names(view, |kind, name, path| {
        if name.is_empty() || !kind.is_restricted() {
            return;
        }
        if let Some(fault) = unprefixed_fault(*name) {
            let message = format!("the {} `{}` {fault}", kind.description(), name.escape_debug());
            reporter.report(
                FindingBuilder::new(name.span, path, message)
                    .error(ErrorType::Invalid)
                    .value(*name)
                    .help(
                        "use 1 to 63 letters, digits, `-`, `_` and `.`, starting and ending with \
                         a letter or digit",
                    ),
            );
        }
    });
}
