use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::base::source::Place;
use crate::check::rules::{FindingBuilder, NamespacedView, Reporter, messages};

rule!(
    "namespaced/changed-parent",
    Admission,
    Error,
    Namespaced(check),
    "An update changes a NamespacedCloudProfile's `spec.parent`.",
    Part
);

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let Some(stored) = view.old else { return };
    let (new, old) = (&view.child.parent, &stored.child.parent);
    if (*new.kind, *new.name) == (*old.kind, *old.name) {
        return;
    }
    let (at, old_at) = if *new.name == *old.name {
        (new.kind.span, old.kind.span)
    } else {
        (new.name.span, old.name.span)
    };
    let named = |kind: &str, name: &str| {
        format!("{kind} {}", messages::quoted(name))
            .trim_start()
            .to_owned()
    };
    let spec = Path::new("spec");
    reporter.report(
        FindingBuilder::new(
            at,
            spec.field("parent"),
            format!(
                "the parent changes from {} to {}, but `spec.parent` is immutable",
                named(*old.kind, *old.name),
                named(*new.kind, *new.name)
            ),
        )
        .error(ErrorType::Invalid)
        .value(*new.name)
        .also_in(
            Place {
                file: stored.item.file,
                span: old_at,
            },
            "the stored parent",
        )
        .help(
            "keep the parent, or create a NamespacedCloudProfile under another name and move \
            the Shoots to it",
        ),
    );
}
