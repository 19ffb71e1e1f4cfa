//! Builds the kustomizations whose files show no Gardener object. A patch can still make one, or
//! point a deployer at one.

use std::collections::{BTreeMap, HashSet};

use super::releases::follow_releases;
use super::{Survey, UnrenderedSource};
use crate::landscapes::deployers::{Definition, parse_with_implied_objects};
use crate::landscapes::files::content::contains_gardener_objects;
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::is_manifest_name;

pub(crate) fn survey_kustomizations(surveys: &mut [Survey<'_>]) {
    for survey in &mut *surveys {
        let inventory = survey.inventory;
        let targets = survey.definitions.iter().flat_map(|definition| &definition.targets);
        let entries: HashSet<&String> = targets.chain(&inventory.roots).collect();
        for (directory, kustomization) in &inventory.kustomizations {
            let is_wanted = !survey.definitions.is_empty()
                || kustomization.inputs.iter().any(|path| (survey.needs_survey)(path));
            if is_wanted && entries.contains(directory) && !inventory.is_relevant(directory) {
                survey.build(kustomization);
            }
        }
    }
    follow_releases(surveys, false);
}

impl Survey<'_> {
    fn build(&mut self, kustomization: &Kustomization) {
        let tree = self.context.tree;
        let inputs = &kustomization.inputs;
        let is_changed = inputs.iter().any(|path| self.is_changed(path));
        // The objects of deployers are parsed where they are written.
        let has_group = inputs.iter().any(|path| {
            if is_manifest_name(path) {
                self.inventory.mentioning_files.contains(path)
            } else {
                Mentions::read_groups(&tree.read_lossy(path)).may_have_gardener_group
            }
        });
        if !is_changed && !has_group {
            return;
        }
        let Some(renderer) = self.context.renderer else { return };
        let directory = kustomization.directory();
        let mut job =
            RenderJob::kustomize_offline(tree, directory, BTreeMap::new(), renderer.options);
        let file = kustomization.file.clone();
        match self.render(&mut job) {
            Ok(output) => {
                if contains_gardener_objects(&output) {
                    self.findings.producers.builds.insert(file.clone());
                }
                let mut objects = parse_with_implied_objects(&output);
                objects.retain(|object| {
                    !self.definitions.iter().any(|definition| *definition.object == *object)
                });
                let patched =
                    objects.iter().filter_map(|object| Definition::from_object(&file, object));
                self.add_definitions(patched.collect());
            }
            Err(reason) if is_changed && has_group => {
                let inputs = inputs.iter().cloned().collect();
                self.findings.unrendered.push(UnrenderedSource { file, inputs, reason });
            }
            Err(_) => {}
        }
    }
}
