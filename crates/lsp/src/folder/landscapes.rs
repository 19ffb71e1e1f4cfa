//! Decides what the files of a folder are linted with: their kustomizations and rendered profiles.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::rc::Rc;

use cpcap_analysis::landscape::kustomize::{is_kustomization, listed_patches};
use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_base::model::time::Time;
use cpcap_base::source::FileId;
use cpcap_base::yaml;
use cpcap_linter::lint::{LintOutcome, lint_with_context};
use cpcap_linter::rules::yaml::unrendered_template;

use super::LoadedFolder;
use crate::rendering::RenderedFolder;

impl LoadedFolder {
    pub(super) fn is_kustomization(&self, file: FileId) -> bool {
        is_kustomization(self.sources.get(file).path())
    }

    /// Marks the patches, because a patch and its kustomization are seldom both open.
    pub(super) fn mark_patches(&mut self) {
        let mut patches = HashMap::new();
        for source in self
            .files()
            .filter(|file| self.is_kustomization(*file))
            .map(|file| self.sources.get(file))
        {
            let listed = listed_patches(source.path(), source.text(), &yaml::read(source.text()));
            patches.extend(listed.into_iter().map(|patch| (patch, source.name().to_owned())));
        }
        for input in &self.inputs {
            let source = self.sources.get(input.file);
            let kustomization = patches.remove(source.path());
            if source.is_patch_of() != kustomization.as_deref() {
                self.sources.reuse(input.file, source.clone().patch_of(kustomization));
            }
        }
    }

    pub(crate) fn set_rendered(&mut self, rendered: Rc<RenderedFolder>) {
        for input in std::mem::take(&mut self.rendered_profiles).concat() {
            self.remove_source(input.file);
        }
        for landscape in &rendered.landscapes {
            let profiles = landscape
                .profiles
                .iter()
                .map(|source| InputFile { file: self.add_source(source.clone()), fault: None });
            let profiles = profiles.collect();
            self.rendered_profiles.push(profiles);
        }
        self.rendered = rendered;
    }

    /// Returns the positions of the landscapes whose rendered profiles apply to a file.
    pub(super) fn list_landscapes(&self, file: FileId) -> Vec<usize> {
        let path = self.sources.get(file).path();
        let landscapes = &self.rendered.landscapes;
        let is_new = landscapes.len() == 1 && !self.is_saved(file);
        let mut positions: Vec<usize> = (0..landscapes.len()).collect();
        positions.retain(|index| {
            !landscapes[*index].profiles.is_empty()
                && (is_new || landscapes[*index].paths.contains(path))
        });
        // A base would take the place of the profile that is rendered from it.
        if !positions.is_empty() && self.rendered.inputs.contains(path) {
            let parsed = parse_files(&self.sources, &[InputFile { file, fault: None }]);
            if Landscape::new(&parsed).items.iter().any(|item| item.body.profile().is_some()) {
                positions.clear();
            }
        }
        positions
    }

    /// Whether only a render can tell what is wrong with a file.
    fn is_rendered_template(&self, file: FileId) -> bool {
        let source = self.sources.get(file);
        self.rendered.templates.contains(source.path()) && yaml::may_be_template(source.text())
    }

    /// Returns the primary and the context files of one lint run for each landscape of the `files`.
    pub(crate) fn group_by_landscape(
        &self,
        files: &[FileId],
    ) -> Vec<(Vec<InputFile>, Vec<InputFile>)> {
        let mut groups: BTreeMap<Option<usize>, HashSet<FileId>> = BTreeMap::new();
        for &file in files.iter().filter(|file| !self.is_rendered_template(**file)) {
            let landscapes = self.list_landscapes(file);
            if landscapes.is_empty() {
                groups.entry(None).or_default().insert(file);
            }
            for landscape in landscapes {
                groups.entry(Some(landscape)).or_default().insert(file);
            }
        }
        groups.iter().map(|(landscape, files)| self.split_inputs(files, *landscape)).collect()
    }

    /// Lints some files, with the rest of their landscapes or of the folder as context.
    pub(crate) fn lint_files(&self, files: &[FileId], now: Time) -> LintOutcome {
        let settings = self.settings_at(now);
        let groups = self.group_by_landscape(files);
        let mut outcomes = groups.iter().map(|(primary, context)| {
            lint_with_context(&self.sources, primary, context, &[], &settings)
        });
        let mut outcome = outcomes.next().unwrap_or_default();
        outcomes.for_each(|other| outcome.merge(other));
        // A landscape fills in the placeholders of its inputs, and its own run reports what is left.
        outcome.findings.retain(|finding| {
            finding.rule != unrendered_template::RULE.name
                || !self.rendered.inputs.contains(self.sources.get(finding.place.file).path())
        });
        outcome
    }

    /// Returns one file, and its context in the first of its landscapes.
    pub(super) fn split_around(&self, file: FileId) -> (Vec<InputFile>, Vec<InputFile>) {
        self.split_inputs(&HashSet::from([file]), self.list_landscapes(file).first().copied())
    }

    fn split_inputs(
        &self,
        files: &HashSet<FileId>,
        landscape: Option<usize>,
    ) -> (Vec<InputFile>, Vec<InputFile>) {
        let (primary, mut context): (Vec<InputFile>, Vec<InputFile>) =
            self.inputs.iter().partition(|input| files.contains(&input.file));
        if let Some(index) = landscape {
            context.retain(|input| {
                let path = self.sources.get(input.file).path();
                self.rendered.landscapes[index].paths.contains(path)
                    && !self.rendered.inputs.contains(path)
            });
            context.extend(&self.rendered_profiles[index]);
        }
        context.extend(&self.context_inputs);
        (primary, context)
    }
}
