//! Finds the ConfigMaps, Secrets and source objects that deployer objects refer to, and delays each
//! deployer object until those are known.

use std::collections::HashSet;

use serde_json::Value;

use super::{DeployerWalk, PendingObject};
use crate::landscapes::deployers::{Definition, ObjectReference, is_source_object};
use crate::landscapes::files::content::parse_documents;
use crate::repository::{is_within, split_path};

impl DeployerWalk<'_, '_> {
    /// Keeps an object that others can refer to, with the files among `inputs` that supply it.
    pub(super) fn store(&mut self, object: &Value, inputs: &HashSet<&str>) {
        let reference = ObjectReference::to(object);
        let mut files = Vec::new();
        if reference.is_value_object() {
            // Generators append a hash to the name.
            let stem = reference.name.rsplit_once('-').map_or("", |(stem, _)| stem);
            let found = [&reference.name, stem].map(|name| self.inventory.files_defining(name));
            files.extend_from_slice(
                found.into_iter().find(|files| !files.is_empty()).unwrap_or_default(),
            );
        } else if is_source_object(object) {
            files.extend(
                self.inventory
                    .sources
                    .list(&reference)
                    .into_iter()
                    .flat_map(|source| source.files.clone()),
            );
        } else {
            return;
        }
        files.retain(|file| inputs.contains(file.as_str()));
        // What a chart renders is attributed to its release.
        if files.is_empty() && inputs.len() == 1 {
            files.extend(inputs.iter().next().map(|file| (*file).to_owned()));
        }
        self.objects.insert(object.clone(), files);
    }

    fn find_missing(&self, pending: &PendingObject) -> Vec<ObjectReference> {
        let deployer = pending.definition.kind.deployer();
        let mut references = deployer.list_references(&pending.object, &self.objects);
        references.retain(|reference| {
            // A source that is written nowhere is created by other means.
            self.objects.find(reference).is_none()
                && (reference.is_value_object() || self.inventory.sources.find(reference).is_some())
        });
        references
    }

    /// Takes the objects to deploy next. One unit may create the ConfigMap that another reads.
    pub(super) fn take_ready(&mut self) -> Vec<PendingObject> {
        let pending = std::mem::take(&mut self.pending).into_iter();
        let (mut ready, mut waiting): (Vec<_>, Vec<_>) =
            pending.partition(|pending| self.find_missing(pending).is_empty());
        if ready.is_empty() {
            let next = self.find_supplier(&waiting);
            ready.extend(next.map(|index| waiting.remove(index)));
        }
        if ready.is_empty() {
            let has_values = |pending: &mut PendingObject| {
                !self.find_missing(pending).iter().any(ObjectReference::is_value_object)
            };
            ready.extend(waiting.extract_if(.., has_values));
        }
        if ready.is_empty() {
            ready = std::mem::take(&mut waiting);
            ready.iter().for_each(|pending| self.read_undeployed_values(pending));
        }
        ready.iter().for_each(|pending| self.read_undeployed_sources(pending));
        self.pending = waiting;
        ready
    }

    /// Finds the object whose target has the file of something that is still missing.
    fn find_supplier(&self, waiting: &[PendingObject]) -> Option<usize> {
        let files = waiting.iter().flat_map(|pending| {
            let values = self.inventory.value_object_files(&pending.definition);
            values.chain(&pending.definition.source_files)
        });
        let is_read =
            |file: &String| self.result.0.values().any(|part| part.deployer_paths.contains(file));
        let unread: HashSet<&str> =
            files.filter(|file| !is_read(file)).map(String::as_str).collect();
        waiting.iter().position(|pending| {
            pending.definition.targets.first().is_some_and(|target| {
                let inputs = self.inventory.list_inputs(self.revision.tree, target);
                inputs.iter().any(|file| unread.contains(file))
            })
        })
    }

    /// Takes the source objects that no unit creates from the closest file that defines them.
    fn read_undeployed_sources(&mut self, pending: &PendingObject) {
        let sources = &self.inventory.sources;
        let file = &pending.definition.file;
        // Each one can refer to others.
        while let Some(source) = self
            .find_missing(pending)
            .iter()
            .find_map(|reference| sources.find_near(reference, file))
        {
            self.objects.insert(source.object.clone(), source.files.clone());
        }
    }

    /// Looks for the ConfigMaps and Secrets that no unit creates: beside the deployer's object, or
    /// else in the only file that defines them, unless that belongs to another cluster.
    fn read_undeployed_values(&mut self, pending: &PendingObject) {
        let inventory = self.inventory;
        let directory = split_path(&pending.definition.file).0;
        let list_missing = |walk: &Self| {
            walk.find_missing(pending)
                .into_iter()
                .filter(ObjectReference::is_value_object)
                .map(|reference| reference.name)
        };
        self.landscape.clone_from(&pending.landscape);
        for name in list_missing(self) {
            let mut files: Vec<&String> = inventory.files_defining(&name).iter().collect();
            let is_unique = files.len() == 1;
            files.retain(|file| {
                let is_beside =
                    |other: &Definition| split_path(&other.file).0 == split_path(file).0;
                !inventory.fragments.contains(*file)
                    && (is_within(file, directory)
                        || is_unique && !inventory.deployers.iter().any(is_beside))
            });
            if let [file] = files[..] {
                self.loaded().deployer_paths.insert(file.clone());
                for object in parse_documents(&self.revision.tree.read_lossy(file)) {
                    self.objects.insert(object, vec![file.clone()]);
                }
            }
        }
        let missing = list_missing(self);
        self.loader.cache.missing_value_objects.extend(missing);
    }
}
