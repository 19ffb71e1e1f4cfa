//! Renders the listed sources on another thread, at the start and after a file is saved.

mod diagnostics;
mod result;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};

use cpcap_host::cutoff::with_cutoff;

use super::environment::ServerEnvironment;
pub(super) use result::{RenderTask, RenderedFolder};

/// As for the main thread, which parses the same documents.
const STACK_SIZE: usize = 8 << 20;

/// Folders are identified by their roots, because a reload replaces them.
#[derive(Default)]
pub(super) struct BackgroundRenderer {
    pub is_trusted: bool,
    pub results: BTreeMap<PathBuf, Rc<RenderedFolder>>,
    /// Each folder with the files that were saved in it.
    waiting: BTreeMap<PathBuf, BTreeSet<String>>,
    running: Option<(PathBuf, JoinHandle<RenderedFolder>)>,
    is_stopping: Arc<AtomicBool>,
}

impl BackgroundRenderer {
    pub(super) fn is_busy(&self) -> bool {
        self.running.is_some() || !self.waiting.is_empty()
    }

    /// Returns the root and the result of a render that has ended. It has none if it panicked.
    pub(super) fn take_finished(&mut self) -> Option<(PathBuf, Option<RenderedFolder>)> {
        let (root, thread) = self.running.take_if(|(_, thread)| thread.is_finished())?;
        Some((root, thread.join().ok()))
    }

    /// Starts the next scheduled render, unless one is running.
    pub(super) fn start_next(&mut self, environment: ServerEnvironment<'_>) -> io::Result<()> {
        if self.running.is_none()
            && let Some((root, saved)) = self.waiting.pop_first()
        {
            let mut task = RenderTask::new(environment);
            if let Some(previous) = self.results.get(&root) {
                task = task.after(previous, saved);
            }
            let is_stopping = Arc::clone(&self.is_stopping);
            let is_over = Box::new(move || is_stopping.load(Ordering::SeqCst));
            let directory = root.clone();
            let render = move || with_cutoff(is_over, || task.run(&directory));
            self.running =
                Some((root, thread::Builder::new().stack_size(STACK_SIZE).spawn(render)?));
        }
        Ok(())
    }

    pub(super) fn schedule(&mut self, root: &Path, saved: Option<&str>) {
        if self.is_trusted {
            self.waiting.entry(root.to_owned()).or_default().extend(saved.map(str::to_owned));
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
