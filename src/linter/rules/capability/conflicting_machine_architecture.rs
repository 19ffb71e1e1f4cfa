use crate::base::finding::ErrorType;
use crate::base::message::Message;
use crate::edit::replace_name;
use crate::gardener::capability::{ARCHITECTURE, declared_values};
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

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
        let edit = replace_name(view.item.text, field.span, legacy, single.value);
        let title = format!("set `architecture` to `{}` as in the capabilities", single.value);
        let report = FindingBuilder::new(
            field.span,
            path.field("architecture"),
            Message::new(format!(
                "machine type architecture ({legacy}) conflicts with the capability architecture \
                 ({})",
                single.value
            ))
            .explain(format!(
                "Machine type {} can have only one architecture",
                messages::quoted(*machine_type.name)
            )),
        )
        .error(ErrorType::Invalid)
        .value(legacy)
        .also(single.span, "conflicting capability")
        .help(
            "remove the legacy `architecture` field, which the API server derives from the \
             capability, or correct the wrong value",
        );
        reporter.report(report.maybe_unsafe_fix(title, edit));
    });
}
