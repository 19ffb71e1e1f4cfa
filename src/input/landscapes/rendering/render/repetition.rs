//! Keeps what a job needs to run again, after the tree that it was read from is gone.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use super::{RenderJob, RenderOptions, Renderer};
use crate::base::source::rendering::Rerender;
use crate::base::source::{FileId, Sources};
use crate::host::process::ProcessLimits;
use crate::input::landscapes::rendering::rendered::{split_documents, with_default_namespace};
use crate::input::landscapes::rendering::sandbox::{Sandbox, SandboxOptions};
use crate::input::repository::FileTree;

#[derive(Debug)]
enum Contents {
    Source(FileId),
    Bytes(Arc<[u8]>),
}

#[derive(Debug)]
struct RepeatableJob {
    renderer: Renderer,
    target: String,
    flags: Vec<String>,
    namespace: Option<String>,
    /// By destination, or `None` if the job must not run. Local dependencies stay unpacked, which needs no build.
    files: Option<Vec<(String, Contents)>>,
    allow_remote: bool,
    limits: ProcessLimits,
    search_path: Option<String>,
}

impl RenderJob {
    /// `sources` has the inputs that are loaded already, and `others` the ones that earlier jobs have read.
    /// A job that was refused before its renderer started stays refused.
    pub(crate) fn to_repeatable(
        &self,
        tree: &FileTree,
        options: &RenderOptions,
        has_started: bool,
        sources: &HashMap<&str, FileId>,
        others: &mut HashMap<String, Arc<[u8]>>,
    ) -> Box<dyn Rerender> {
        let mut files = Vec::new();
        for input in self.inputs.iter().filter(|input| !self.ignored.contains(&input.destination)) {
            let contents = if let Some(file) = sources.get(input.path.as_str()) {
                Contents::Source(*file)
            } else if let Some(bytes) = others.get(&input.path) {
                Contents::Bytes(Arc::clone(bytes))
            } else if let Ok(Some(bytes)) = self.read_input(tree, input) {
                Contents::Bytes(Arc::clone(
                    others.entry(input.path.clone()).or_insert(bytes.into()),
                ))
            } else {
                continue;
            };
            files.push((input.destination.clone(), contents));
        }
        for (path, text) in &self.generated {
            files.push((path.clone(), Contents::Bytes(text.as_bytes().into())));
        }
        Box::new(RepeatableJob {
            renderer: self.renderer,
            target: self.target.clone(),
            flags: self.flags.clone(),
            namespace: self.namespace.clone(),
            files: (has_started && self.post_renderers.is_empty()).then_some(files),
            allow_remote: options.allow_remote,
            limits: options.limits,
            search_path: options.search_path.clone(),
        })
    }
}

impl Rerender for RepeatableJob {
    fn render(
        &self,
        sources: &Sources,
        edited: &BTreeMap<FileId, String>,
        validates: bool,
    ) -> Option<Vec<String>> {
        let files = self.files.as_ref()?;
        let mut job =
            RenderJob { flags: self.flags.clone(), ..RenderJob::new(self.renderer, &self.target) };
        if self.renderer == Renderer::Helm && !validates {
            job.skip_validation();
        }
        let options = SandboxOptions {
            allow_remote: self.allow_remote,
            limits: self.limits,
            search_path: self.search_path.as_deref(),
        };
        let output = Sandbox::enter(options, |sandbox| {
            for (path, contents) in files {
                let bytes = match contents {
                    Contents::Source(file) => edited
                        .get(file)
                        .map_or(sources.get(*file).text(), String::as_str)
                        .as_bytes(),
                    Contents::Bytes(bytes) => bytes,
                };
                sandbox.write(path, bytes)?;
            }
            job.invoke_in(sandbox)
        });
        let add_namespace = |text: String| match &self.namespace {
            Some(namespace) => with_default_namespace(&text, namespace),
            None => text,
        };
        Some(split_documents(&output.ok()?).map(add_namespace).collect())
    }
}
