//! Keeps what a loader has borrowed, so that it can be opened again on edited files.

use std::path::PathBuf;
use std::sync::Arc;

use cpcap_base::source::Sources;
use ignore::gitignore::Gitignore;

use super::LoaderCache;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::rendering::render::RenderOptions;
use crate::repository::FileTree;

pub(crate) struct LoaderSnapshot {
    pub head: FileTree,
    pub options: RenderOptions,
    base: Option<FileTree>,
    display_root: PathBuf,
    exclude: Gitignore,
    ignored: Vec<String>,
}

impl ManifestLoader<'_> {
    pub(crate) fn snapshot(&self) -> &Arc<LoaderSnapshot> {
        self.cache.snapshot.get_or_init(|| {
            Arc::new(LoaderSnapshot {
                head: self.head.clone(),
                options: self.options.clone(),
                base: self.base.cloned(),
                display_root: self.display_root.to_owned(),
                exclude: self.exclude.clone(),
                ignored: self.ignored.clone(),
            })
        })
    }
}

impl LoaderSnapshot {
    /// Returns a loader that has `head` as its newer revision. What it reads does not count as checked.
    pub(crate) fn open<'a>(
        &'a self,
        head: &'a FileTree,
        sources: &'a mut Sources,
        cache: LoaderCache,
    ) -> ManifestLoader<'a> {
        ManifestLoader {
            head,
            base: self.base.as_ref(),
            sources,
            display_root: &self.display_root,
            exclude: &self.exclude,
            ignored: self.ignored.clone(),
            options: self.options.clone(),
            cache,
        }
    }
}
