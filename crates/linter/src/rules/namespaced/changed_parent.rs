use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, NamespacedView, Reporter, messages};

rule! {
    name: "namespaced/changed-parent",
    summary: "An update changes a NamespacedCloudProfile's `spec.parent`.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Update,
    check: Namespaced(check),
    scope: Part,
}

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let Some(stored) = view.old else { return };
    let new = &view.child.parent;
    let old = &stored.child.parent;
    if (*new.kind, *new.name) == (*old.kind, *old.name) {
        return;
    }
    let (span, old_span) = if *new.name == *old.name {
        (new.kind.span, old.kind.span)
    } else {
        (new.name.span, old.name.span)
    };
    let describe_parent = |kind: &str, name: &str| {
        format!("{kind} {}", messages::quoted(name)).trim_start().to_owned()
    };
    reporter.report(
        FindingBuilder::new(
            span,
            "spec.parent",
            format!(
                "the parent changes from {} to {}, but `spec.parent` is immutable",
                describe_parent(*old.kind, *old.name),
                describe_parent(*new.kind, *new.name)
            ),
        )
        .error(ErrorType::Invalid)
        .value(*new.name)
        .also_in_object(stored.item, old_span, "the live parent")
        .help(
            "keep the parent, or create a NamespacedCloudProfile under another name and move the \
             Shoots to it",
        ),
    );
}
