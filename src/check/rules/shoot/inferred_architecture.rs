use crate::base::finding::Edit;
use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, Reporter, ShootView, messages};
use crate::edit::{insert_entry_after, is_simple_name};

rule!(
    "shoot/inferred-architecture",
    Design,
    Note,
    Shoot(check),
    "A worker pool omits `architecture`, and its machine type is not amd64."
);

/// The unconditional default of older Gardener versions.
const USUAL: &str = "amd64";

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(catalog) = view.catalog() else {
        return;
    };
    if !view.judged.mutation.is_empty() {
        return;
    }
    for (index, (worker, written)) in view
        .judged
        .shoot
        .workers
        .iter()
        .zip(view.written.workers.iter())
        .enumerate()
    {
        let Some(architecture) = worker
            .architecture
            .value
            .filter(|name| written.architecture.is_none() && *name != USUAL)
        else {
            continue;
        };
        let spec = Path::new("spec");
        let provider = spec.field("provider");
        let list = provider.field("workers");
        let path = list.index(index);
        let message = format!(
            "pool {} inherits the architecture {} from machine type {}; older Gardener versions \
             default to `{USUAL}` and then reject the Shoot",
            messages::quoted(*worker.name),
            messages::quoted(architecture),
            messages::quoted(*worker.machine_type)
        );
        let report = FindingBuilder::new(
            worker.machine_type.span,
            path.field("machine").field("architecture"),
            message,
        )
        .help(format!(
            "write `architecture: {architecture}`, which works on every version of Gardener"
        ));
        let report = match insert_architecture(view, index, architecture) {
            Some(edit) => {
                report.safe_fix(format!("write `architecture: {architecture}`"), vec![edit])
            }
            None => report,
        };
        let at = catalog
            .machine(*worker.machine_type)
            .map(|at| catalog.machine_at(at).machine_type.name.span);
        reporter.report(match at {
            Some(at) => view.label_in_profile(report, at, "the machine type"),
            None => report,
        });
    }
}

/// Builds the edit that inserts `architecture` after the pool's machine type.
fn insert_architecture(view: &ShootView<'_>, pool: usize, architecture: &str) -> Option<Edit> {
    let (tree, text) = (&view.item.document.tree, view.item.text);
    let mut node = view.item.object.node;
    for field in ["spec", "provider", "workers"] {
        node = tree.get(node, field)?.value;
    }
    let machine = tree.get(*tree.items(node).get(pool)?, "machine")?.value;
    let value = is_simple_name(architecture).then(|| architecture.into())?;
    insert_entry_after(tree, text, machine, "type", "architecture", value)
}
