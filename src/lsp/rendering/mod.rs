//! Renders the listed sources on another thread, at the start and after a file is saved.

mod diagnostics;
mod result;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};

use lsp_types::notification::ShowMessage;
use lsp_types::{MessageType, ShowMessageParams, Uri};

use super::server::{INTERNAL_ERROR, LanguageServer};
use super::uris;
use crate::base::sanitize::escape_prose;
use crate::host::cutoff::with_cutoff;
use crate::input::inputs::absolute_name;
pub(super) use result::{RenderTask, RenderedFolder};

/// As for the main thread, which parses the same documents.
const STACK_SIZE: usize = 8 << 20;

/// Folders are identified by their roots, because a reload replaces them.
#[derive(Default)]
pub(super) struct BackgroundRenderer {
    pub is_trusted: bool,
    pub results: BTreeMap<PathBuf, Rc<RenderedFolder>>,
    waiting: BTreeSet<PathBuf>,
    running: Option<(PathBuf, JoinHandle<RenderedFolder>)>,
    is_stopping: Arc<AtomicBool>,
}

impl BackgroundRenderer {
    pub(super) fn is_busy(&self) -> bool {
        self.running.is_some() || !self.waiting.is_empty()
    }

    pub(super) fn schedule(&mut self, root: &Path) {
        if self.is_trusted {
            self.waiting.insert(root.to_owned());
        }
    }
}

impl Drop for BackgroundRenderer {
    /// Kills the renderer, and waits until its copies of the inputs are removed.
    fn drop(&mut self) {
        self.is_stopping.store(true, Ordering::SeqCst);
        if let Some((_, thread)) = self.running.take() {
            drop(thread.join());
        }
    }
}

impl LanguageServer<'_> {
    /// Schedules the folders that may depend on a file which has changed on disk.
    pub(super) fn render_after_save(&mut self, uri: &Uri) {
        let Some(path) = uris::to_path(uri) else { return };
        let name = absolute_name(&path);
        for folder in self.folders.iter().filter(|folder| folder.renders) {
            let is_inside =
                path.starts_with(&folder.root) || folder.rendered.inputs.contains(&name);
            if is_inside && folder.rendered.depends_on(&name) {
                self.renderer.schedule(&folder.root);
            }
        }
    }

    /// Takes the result of a finished render, and starts the next one. It never waits.
    pub(super) fn advance_rendering(&mut self) {
        if let Some((root, thread)) =
            self.renderer.running.take_if(|(_, thread)| thread.is_finished())
        {
            match thread.join() {
                Ok(rendered) => self.use_rendered(&root, rendered),
                Err(_) => self.log(MessageType::ERROR, INTERNAL_ERROR),
            }
        }
        if self.renderer.running.is_none()
            && let Some(root) = self.renderer.waiting.pop_first()
        {
            let task = RenderTask::new(self.environment);
            let is_stopping = Arc::clone(&self.renderer.is_stopping);
            let directory = root.clone();
            let render = move || {
                with_cutoff(Box::new(move || is_stopping.load(Ordering::SeqCst)), || {
                    task.run(&directory)
                })
            };
            match thread::Builder::new().stack_size(STACK_SIZE).spawn(render) {
                Ok(thread) => self.renderer.running = Some((root, thread)),
                Err(error) => self
                    .log(MessageType::ERROR, &format!("cannot start a thread to render: {error}")),
            }
        }
    }

    pub(super) fn use_rendered(&mut self, root: &Path, rendered: RenderedFolder) {
        let Some(index) =
            self.folders.iter().position(|folder| folder.renders && folder.root == root)
        else {
            return;
        };
        // A failure that lasts is not announced again on every save.
        if let Some(error) = rendered.errors.difference(&self.folders[index].rendered.errors).next()
        {
            // VS Code would turn the Markdown links in a message into commands.
            let message = format!("cpcap: {}", escape_prose(error)).replace("](", "] (");
            self.notify::<ShowMessage>(ShowMessageParams { typ: MessageType::WARNING, message });
        }
        let rendered = Rc::new(rendered);
        self.renderer.results.insert(root.to_owned(), Rc::clone(&rendered));
        self.folders[index].set_rendered(rendered);
        self.invalidate(index);
        self.needs_refresh = true;
    }
}
