use super::hardware::{MachineEntry, visit_entries};
use crate::analysis::machine_catalog::coverage::VERIFIED_FIELDS;
use crate::base::finding::Edit;
use crate::base::message::Message;
use crate::base::model::path::FieldPath;
use crate::gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use crate::gardener::hardware::Authority;
use crate::gardener::provider::azure::{ACCELERATED, NETWORKING};
use crate::linter::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

rule! {
    name: "design/catalog-mismatch",
    summary: "A machine type claims hardware that it does not have in the cloud's catalog.",
    since: "1.2.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongImage),
    check: Effective(check),
    reads: Section(VERIFIED_FIELDS),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    visit_entries(view, Authority::Catalog, |entry| {
        if let Some(report) = check_architecture(entry) {
            reporter.report(report);
        }
        entry.report_sizes(Authority::Catalog, reporter);
        entry.report_capabilities(Authority::Catalog, reporter);
    });
    if view.vocabulary.is_empty() {
        check_legacy_networking(view, reporter);
    }
}

fn check_architecture(entry: &MachineEntry<'_, '_>) -> Option<FindingBuilder> {
    let machine_type = entry.machine_type;
    let actual = entry.hardware.listed_values(ARCHITECTURE)?;
    let own = entry.view.matcher?.machines().get(entry.position)?.architecture?;
    if actual.iter().any(|value| value == own) || !ARCHITECTURES.contains(&own) {
        return None;
    }
    let actual = actual.first()?.as_str();
    let message = Message::new(format!(
        "machine type {} has the architecture `{own}`, but the catalog says `{actual}`",
        messages::quoted(*machine_type.name)
    ))
    .explain("Its pools get an image that does not boot");
    let is_legacy = entry.view.vocabulary.is_empty();
    let mut edits = Vec::new();
    if is_legacy || entry.view.item.document.tree.get(machine_type.node?, ARCHITECTURE).is_some() {
        edits.extend(entry.set_field(ARCHITECTURE, actual.into()));
    }
    let path: &[&str] = if is_legacy {
        &[ARCHITECTURE]
    } else {
        edits.extend(entry.set_capability(ARCHITECTURE, &[actual]));
        &["capabilities", ARCHITECTURE]
    };
    let field = path.iter().fold(entry.path(), |field, name| field.field(name));
    let title = format!("set its architecture to `{actual}`");
    let report = FindingBuilder::new(entry.locate(path), field, message)
        .value(*machine_type.name)
        .help(&title);
    let definition = entry.view.vocabulary.get(ARCHITECTURE);
    if definition.is_some_and(|defined| defined.values.iter().all(|own| own.value != actual)) {
        return Some(report.help(format!("add `{actual}` to `machineCapabilities`, and {title}")));
    }
    Some(if edits.is_empty() { report } else { report.unsafe_fix(title, edit::sort_edits(edits)) })
}

/// Without capabilities, Azure's `providerConfig` says which machine types are accelerated.
fn check_legacy_networking(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let index = view.item.hardware(view.profile);
    if index.catalogs.is_empty() {
        return;
    }
    let list = view.item.cursor().field("spec").field("providerConfig").field("machineTypes");
    let entries = list.list(|entry| {
        (*entry.field("name").string(), entry.field("acceleratedNetworking").boolean())
    });
    for (position, (name, flag)) in
        entries.iter().enumerate().filter(|(_, (_, flag))| flag.value == Some(true))
    {
        if index
            .look_up(name)
            .listed_values(NETWORKING)
            .is_some_and(|values| values.iter().all(|value| value != ACCELERATED))
        {
            let message = Message::new(format!(
                "machine type {} has accelerated networking, but the catalog says that it does not",
                messages::quoted(name)
            ))
            .explain("Azure refuses to create such machines");
            let path = FieldPath::from("spec.providerConfig.machineTypes")
                .index(position)
                .field("acceleratedNetworking");
            reporter.report(
                FindingBuilder::new(flag.span, path, message)
                    .value(name)
                    .help("set it to `false`")
                    .unsafe_fix("write `false`", vec![Edit::new(flag.span, "false")]),
            );
        }
    }
}
