use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_base::model::path::Path;
use cpcap_base::source::Span;
use cpcap_edit::replace_name;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "capability/conflicting-machine-architecture",
    summary: "The legacy field `architecture` of a machine type differs from the architecture in its \
     capabilities.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    walk::first_machine_types(view, |path, machine_type| {
        let field = machine_type.architecture;
        let ([single], Some(legacy)) =
            (declared_values(&machine_type.capabilities, ARCHITECTURE), field.value)
        else {
            return;
        };
        if legacy.is_empty() || legacy == single.value {
            return;
        }
        let name = messages::quoted(*machine_type.name);
        // The API server gives a project's machine type the only architecture of the parent.
        if single.span == field.span {
            let definition = view.vocabulary.get(ARCHITECTURE);
            let explanation = format!(
                "The parent's `machineCapabilities` lacks `{legacy}`, which machine type {name} needs"
            );
            let report = report_conflict(path, field.span, legacy, single.value, explanation)
                .maybe_also(
                    definition.map(|definition| definition.name.span),
                    "`architecture` is defined here",
                )
                .help(format!(
                    "add `{legacy}` to the values of `architecture` in the parent's \
                     `spec.machineCapabilities`"
                ));
            return reporter.report(report);
        }
        let edit = replace_name(view.item.text, field.span, legacy, single.value);
        let title = format!("set `architecture` to `{}` as in the capabilities", single.value);
        let explanation = format!("Machine type {name} can have only one architecture");
        let report = report_conflict(path, field.span, legacy, single.value, explanation)
            .also(single.span, "conflicting capability")
            .help(
                "remove the legacy `architecture` field, which the API server derives from the \
                 capability, or correct the wrong value",
            );
        reporter.report(report.maybe_unsafe_fix(title, edit));
    });
}

/// Reports the `legacy` architecture at `span`, which differs from the `declared` capability.
fn report_conflict(
    path: &Path<'_>,
    span: Span,
    legacy: &str,
    declared: &str,
    explanation: String,
) -> FindingBuilder {
    let message = Message::new(format!(
        "machine type architecture ({legacy}) conflicts with the capability architecture \
         ({declared})"
    ))
    .explain(explanation);
    FindingBuilder::new(span, path.field("architecture"), message)
        .error(ErrorType::Invalid)
        .value(legacy)
}
