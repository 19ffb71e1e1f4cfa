//! Schedules a render when a file is saved, and publishes its result.

use std::path::Path;
use std::rc::Rc;

use cpcap_base::sanitize::escape_prose;
use cpcap_input::inputs::absolute_name;
use lsp_types::notification::ShowMessage;
use lsp_types::{MessageType, ShowMessageParams, Uri};

use super::rendering::RenderedFolder;
use super::server::{INTERNAL_ERROR, LanguageServer};
use super::uris;

impl LanguageServer<'_> {
    /// Schedules the folders that may depend on a file which has changed on disk.
    pub(super) fn render_after_save(&mut self, uri: &Uri) {
        let Some(path) = uris::to_path(uri) else { return };
        let name = absolute_name(&path);
        for folder in self.folders.iter().filter(|folder| folder.renders) {
            let is_inside =
                path.starts_with(&folder.root) || folder.rendered.inputs.contains(&name);
            if is_inside && folder.rendered.depends_on(&name) {
                self.renderer.schedule(&folder.root, Some(&name));
            }
        }
    }

    /// Takes the result of a finished render, and starts the next one. It never waits.
    pub(super) fn advance_rendering(&mut self) {
        match self.renderer.take_finished() {
            Some((root, Some(rendered))) => self.use_rendered(&root, rendered),
            Some((_, None)) => self.log(MessageType::ERROR, INTERNAL_ERROR),
            None => {}
        }
        if let Err(error) = self.renderer.start_next(self.environment) {
            self.log(MessageType::ERROR, &format!("cannot start a thread to render: {error}"));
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
