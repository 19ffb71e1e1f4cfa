//! Decides whether the commits that only the target branch has can affect the result.

use std::collections::HashSet;

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::messages::pluralize;
use cpcap_base::coverage::{TARGET_CHANGED, TARGET_MOVED};
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use serde_json::Value;

use crate::landscapes::files::content::{is_documentation, string_at};
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::files::outline::DocumentOutline;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::scanning::inventory::ReferencedNames;
use crate::repository::NewerCommits;

/// Why the result of the merge may differ.
pub(crate) enum TargetChange {
    /// The kind and the name of a changed object.
    Object(String),
    /// A changed file may define or feed an object once the branches are merged.
    Unknown,
}

pub(crate) fn note_moved_target(
    loader: &mut ManifestLoader<'_>,
    commits: &NewerCommits,
    change: Option<&TargetChange>,
) {
    let branch = &commits.tip.label;
    let (code, event) = match change {
        None => (TARGET_MOVED, "has moved".to_owned()),
        Some(TargetChange::Object(name)) => {
            (TARGET_CHANGED, format!("has moved, and changes {name}"))
        }
        Some(TargetChange::Unknown) => {
            (TARGET_CHANGED, "has moved, and may change a Gardener object".to_owned())
        }
    };
    let message = format!(
        "{branch} {event}: this branch is {} behind, so the result of the merge was not checked",
        pluralize(commits.count, "commit")
    );
    let help = format!("rebase on {branch} or merge it, and run the check again");
    loader.add_note("", code, message, &help);
}

/// Lists the charts and kustomizations of `change` whose inputs the newer revision of `branch` edits.
pub(crate) fn list_edited_sources<'c>(
    change: &'c ManifestLoader<'_>,
    branch: &ManifestLoader<'_>,
) -> HashSet<Option<&'c String>> {
    let cache = &change.cache;
    let paths = branch.base.map(|base| branch.head.changed_files(base)).unwrap_or_default();
    paths
        .into_iter()
        .filter(|path| cache.object_inputs.contains_key(*path) && !is_documentation(path))
        .filter(|path| branch.has_changed_data(path))
        .map(|path| cache.consumers.get(path))
        .collect()
}

/// Compares parsed objects, so that neither a comment nor a moved file counts.
pub(crate) fn find_changed_object(
    manifests: &LandscapeManifests,
    referenced: &ReferencedNames,
    sources: &Sources,
) -> Option<TargetChange> {
    let read = |inputs: &[InputFile], others: &[InputFile]| -> Vec<Value> {
        let shared: HashSet<_> = others.iter().map(|input| input.file).collect();
        inputs
            .iter()
            .filter(|input| !shared.contains(&input.file))
            .flat_map(|input| DocumentOutline::read_all(sources.get(input.file).text(), &|_| true))
            .filter(|document| may_affect_shoots(&document.object, referenced))
            .map(|document| document.object)
            .collect()
    };
    let LandscapeManifests { old, new, .. } = manifests;
    let objects = Revisions::new(read(old, new), read(new, old));
    let sets = objects.as_ref().map(|objects| objects.iter().collect::<HashSet<_>>());
    let changed = objects.iter().flatten().find(|object| {
        object.is_null() || !sets.old.contains(object) || !sets.new.contains(object)
    })?;
    Some(match changed["kind"].as_str() {
        Some(kind) => {
            TargetChange::Object(format!("{kind} {}", string_at(changed, "/metadata/name")))
        }
        None => TargetChange::Unknown,
    })
}

/// Besides the three kinds, that includes bindings, Seeds, Projects and what a Shoot refers to.
fn may_affect_shoots(object: &Value, referenced: &ReferencedNames) -> bool {
    object.is_null()
        || Mentions::read_groups(&object["apiVersion"].to_string()).may_have_gardener_group
        || referenced
            .iter()
            .any(|(kind, name)| object["kind"] == *kind && object["metadata"]["name"] == *name)
}
