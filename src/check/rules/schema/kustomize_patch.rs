use crate::analysis::landscape::kustomize::Patch;
use crate::check::rules::{ObjectView, Report, Reporter, messages};

rule!(
    "schema/kustomize-patch",
    Input,
    Note,
    Object(check),
    "The file is a Kustomize patch, so only field names and types are checked.",
    Part
);

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let why = match &view.item.patch {
        Some(Patch::Listed(by)) => format!("{} lists this file as a patch", messages::quoted(by)),
        Some(Patch::Directive(key)) => {
            format!("{} marks this as a Kustomize patch", messages::quoted(key))
        }
        None => return,
    };
    let tree = &view.item.document.tree;
    let key = tree
        .get(view.item.object.node, "kind")
        .map_or(view.item.object.node, |entry| entry.value);
    let message = format!(
        "{why}: a patch is not a complete object, so cpcap checked only field names and types"
    );
    reporter.report(
        Report::new(tree.span(key), "", message)
            .help("lint the result: `kustomize build DIR | cpcap lint -`"),
    );
}
