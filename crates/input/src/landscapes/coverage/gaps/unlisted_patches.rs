//! Recognizes the patches for Gardener objects that no kustomization lists.

use cpcap_base::coverage::UNRENDERED_EDIT;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::schema;
use serde_json::Value;

use crate::landscapes::files::content::{
    is_partial_object, object_identities, parse_documents, string_at,
};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{is_manifest_name, split_path};

/// The fields below `spec` that other kinds commonly have too.
const SHARED_FIELDS: &[&str] = &["limits", "resources", "schedulerName", "tolerations", "type"];

/// What the path of a JSON patch operation suggests about its target, weakest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum PatchTarget {
    OtherKind,
    AnyKind,
    Gardener,
}

/// Adds a note for each added or edited JSON patch that nothing reads.
pub(crate) fn note_unlisted_patches(loader: &mut ManifestLoader<'_>) {
    let Some(base) = loader.base else { return };
    let head = loader.head;
    let inventory = loader.inventory(loader.head_revision(), "");
    let builds =
        |kustomization: &Kustomization| inventory.builds_gardener_objects(head, kustomization);
    for path in head.changed_files(base) {
        if !is_manifest_name(path)
            || !head.contains(path)
            || !loader.is_unrendered(path)
            || inventory.fragments.contains(path)
            || loader.cache.unchecked.contains_key(path)
        {
            continue;
        }
        let owner = find_enclosing(&inventory, path);
        let is_relevant = match (find_patch_target(&head.read_lossy(path)), owner) {
            // A component has no objects of its own.
            (Some(PatchTarget::Gardener), Some((owner, _))) => {
                builds(owner) || loader.cache.object_inputs.contains_key(&owner.file)
            }
            (Some(PatchTarget::Gardener), None) => inventory.kustomizations.values().any(builds),
            (Some(PatchTarget::AnyKind), Some((owner, _))) => builds(owner),
            _ => false,
        };
        if !is_relevant || !loader.has_changed_data(path) {
            continue;
        }
        let problem = "is a patch that no kustomization lists, so it changes no rendered object";
        let help = match owner {
            Some((owner, name)) => format!(
                "add `- path: {name}` with a `target` to `patches` in {}",
                loader.display_name(&owner.file)
            ),
            None => "add it to `patches` in a kustomization".to_owned(),
        };
        loader.note_unreached(path, 1, UNRENDERED_EDIT, problem, &help);
    }
}

/// Returns the help for an unlisted manifest that can only be a strategic merge patch.
pub(crate) fn suggest_patching(
    loader: &ManifestLoader<'_>,
    inventory: &SourceInventory,
    path: &str,
) -> Option<String> {
    let (owner, name) = find_enclosing(inventory, path)?;
    if !loader.cache.rendered_paths.contains(&owner.file) || owner.inputs.contains(path) {
        return None;
    }
    let text = loader.head.read_lossy(path);
    let identities = object_identities(&text);
    let mut built =
        owner.resources.iter().flat_map(|file| object_identities(&loader.head.read_lossy(file)));
    let is_patch = parse_documents(&text).iter().any(is_partial_object)
        || built.any(|built| {
            identities.iter().any(|(kind, namespace, name)| {
                (*kind, name) == (built.0, &built.2)
                    && (*namespace == built.1 || namespace.is_empty() || built.1.is_empty())
            })
        });
    let file = loader.display_name(&owner.file);
    is_patch.then(|| format!("add `- path: {name}` to `patches` in {file}"))
}

/// Returns the nearest kustomization above a file, and the file's path from there.
fn find_enclosing<'i, 'p>(
    inventory: &'i SourceInventory,
    path: &'p str,
) -> Option<(&'i Kustomization, &'p str)> {
    let mut directory = path;
    while !directory.is_empty() {
        directory = split_path(directory).0;
        if let Some(kustomization) = inventory.kustomizations.get(directory) {
            let relative = path[directory.len()..].trim_start_matches('/');
            return Some((kustomization, relative));
        }
    }
    None
}

/// Returns `None` if the text is not a JSON patch.
fn find_patch_target(text: &str) -> Option<PatchTarget> {
    let documents = parse_documents(text);
    let operations = documents.iter().filter_map(Value::as_array).flatten();
    let operations = operations.filter(|operation| operation["op"].is_string());
    let targets = operations.map(|operation| {
        let mut steps = string_at(operation, "/path").split('/').skip(1);
        match (steps.next(), steps.next()) {
            (Some("spec"), Some(name)) if SHARED_FIELDS.contains(&name) => PatchTarget::AnyKind,
            (Some("spec"), Some(name)) if is_gardener_field(name) => PatchTarget::Gardener,
            (Some("spec"), None) | (Some("metadata"), _) => PatchTarget::AnyKind,
            _ => PatchTarget::OtherKind,
        }
    });
    targets.max()
}

/// Whether a Shoot or a profile has this field below `spec`. A JSON patch does not name its kind.
fn is_gardener_field(name: &str) -> bool {
    let roots = ObjectKind::ALL.iter().filter_map(|kind| schema::root(kind.as_str()));
    let mut specs = roots.filter_map(|root| root.at(&["spec"]));
    specs.any(|spec| spec.field(name).is_some())
}
