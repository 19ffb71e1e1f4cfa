//! Selects the render jobs for a run that needs only a part of a landscape.

use std::collections::BTreeSet;

use cpcap_base::model::object::ObjectKind;

use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::archives::is_archive;
use crate::landscapes::rendering::render::RenderJob;
use crate::repository::FileTree;

/// The kind and the name of an object. An empty name stands for any.
pub(crate) type WantedObject = (ObjectKind, String);

/// The default admits no listed chart or kustomization.
#[derive(Clone, Default)]
pub struct JobFilter {
    /// Admits the jobs that read one of these real paths.
    pub paths: BTreeSet<String>,
    /// Admits the jobs that may make one of these objects.
    pub objects: BTreeSet<WantedObject>,
    pub admits_all: bool,
}

impl JobFilter {
    /// `inputs` has the paths that the job reads.
    pub(crate) fn admits(&self, job: &RenderJob, inputs: &[String], tree: &FileTree) -> bool {
        let inputs = inputs.iter();
        let is_named = |path: &String| self.paths.contains(tree.real_path(path));
        if self.admits_all || inputs.clone().chain(&job.definitions).any(is_named) {
            return true;
        }
        if self.objects.is_empty() {
            return false;
        }
        // The text only decides what is worth rendering. An object that it misses is reported as missing.
        let texts: Vec<String> = inputs.clone().map(|path| tree.read_lossy(path)).collect();
        let is_opaque = job.problem.is_some() || inputs.clone().any(|path| is_archive(path));
        let kinds: BTreeSet<ObjectKind> =
            texts.iter().flat_map(|text| list_written_kinds(text)).collect();
        let has_group =
            texts.iter().any(|text| Mentions::read_groups(text).may_have_gardener_group);
        self.objects.iter().any(|(kind, name)| {
            let may_have_kind = kinds.contains(kind) || kinds.is_empty() && has_group;
            is_opaque && name.is_empty()
                || may_have_kind && texts.iter().any(|text| text.contains(name))
        })
    }
}

/// Lists the kinds of the objects in a manifest or template, but not those that they refer to.
fn list_written_kinds(text: &str) -> impl Iterator<Item = ObjectKind> {
    let lines = || text.lines().map(|line| line.trim_start_matches([' ', '-']));
    lines().zip(lines().skip(1)).filter_map(|(first, second)| {
        let kind = if first.starts_with("apiVersion:") {
            second.strip_prefix("kind:")?
        } else if second.starts_with("apiVersion:") {
            first.strip_prefix("kind:")?
        } else {
            return None;
        };
        ObjectKind::from_name(kind.trim_matches([' ', '"', '\'']))
    })
}
