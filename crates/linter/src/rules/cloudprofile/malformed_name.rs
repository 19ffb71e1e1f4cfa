use cpcap_base::finding::ErrorType;
use cpcap_base::model::name::unprefixed_fault;
use cpcap_base::release::Behavior;

use crate::rules::cloudprofile::names::{self, RequiredName};
use crate::rules::{FindingBuilder, ProfileView, Reporter};

rule! {
    name: "cloudprofile/malformed-name",
    summary: "A machine image, machine type, volume type or volume class has an invalid name.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    names::visit_names(view, |kind, name, path| {
        if name.is_empty() || !kind.is_restricted() {
            return;
        }
        let Some(problem) = unprefixed_fault(*name) else { return };
        let mut predicate = problem.to_string();
        let mut help = "use 1 to 63 letters, digits, `-`, `_` and `.`".to_owned();
        let is_volume_type = kind == RequiredName::VolumeType;
        if is_volume_type && view.item.release().has(Behavior::RelaxedVolumeTypeNames) {
            if is_volume_type_name(*name) {
                return;
            }
        } else {
            help += ", starting and ending with a letter or digit";
            if is_volume_type && is_volume_type_name(*name) {
                predicate = Behavior::RelaxedVolumeTypeNames.requirement();
            }
        }
        let message = format!("the {} `{}` {predicate}", kind.description(), name.escape_debug());
        reporter.report(
            FindingBuilder::new(name.span, path, message)
                .error(ErrorType::Invalid)
                .value(*name)
                .help(help),
        );
    });
}

fn is_volume_type_name(name: &str) -> bool {
    name.len() <= 63
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
}
