use cpcap_base::finding::Edit;
use cpcap_edit::{insert_entry_after, is_simple_name};
use cpcap_gardener::shoot::fields::WORKERS;

use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/inferred-architecture",
    summary: "A worker pool omits `architecture`, and its machine type is not amd64.",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    check: Shoot(check),
}

/// The unconditional default of older Gardener versions.
const DEFAULT_ARCHITECTURE: &str = "amd64";

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let Some(catalog) = view.catalog_if_defaulted() else {
        return;
    };
    for (index, (written, worker)) in view.pools().enumerate() {
        let Some(architecture) = worker
            .architecture
            .value
            .filter(|name| written.architecture.is_none() && *name != DEFAULT_ARCHITECTURE)
        else {
            continue;
        };
        let path = WORKERS.index(index);
        let message = format!(
            "pool {} inherits the architecture {} from machine type {}; older Gardener versions \
             default to `{DEFAULT_ARCHITECTURE}` and then reject the Shoot",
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
        let machine = catalog.find_machine(*worker.machine_type);
        let span = machine.map(|machine| machine.machine_type.name.span);
        reporter.report(view.label_in_profile(report, span, "the machine type"));
    }
}

/// Builds the edit that inserts `architecture` after the pool's machine type.
fn insert_architecture(view: &ShootView<'_>, pool: usize, architecture: &str) -> Option<Edit> {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    let mut node = view.item.object.node;
    for field in ["spec", "provider", "workers"] {
        node = tree.get(node, field)?.value;
    }
    let machine = tree.get(*tree.items(node).get(pool)?, "machine")?.value;
    let value = is_simple_name(architecture).then(|| architecture.into())?;
    insert_entry_after(tree, text, machine, "type", "architecture", value)
}
