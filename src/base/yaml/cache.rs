//! Lets all readers of a source share one parse.

use std::sync::{Arc, OnceLock};

use super::{Tree, YamlDocument, read};
use crate::base::source::Source;

/// The documents of one text, without a reference to it.
#[derive(Clone, Debug, Default)]
pub(crate) struct DocumentCache(Arc<OnceLock<Box<[YamlDocument<'static>]>>>);

/// Like [`read`], but parses a source only once.
pub(crate) fn read_source(source: &Source) -> Vec<YamlDocument<'_>> {
    let text = source.text();
    let documents = source.documents.0.get_or_init(|| read(text).into_iter().map(detach).collect());
    documents.iter().map(|document| document.with_tree(document.tree.borrow_for(text))).collect()
}

fn detach(mut document: YamlDocument<'_>) -> YamlDocument<'static> {
    let tree = std::mem::take(&mut document.tree);
    document.with_tree(tree.move_to(""))
}

impl YamlDocument<'_> {
    pub(super) fn with_tree<'t>(&self, tree: Tree<'t>) -> YamlDocument<'t> {
        YamlDocument {
            index: self.index,
            span: self.span,
            tree,
            problems: self.problems.clone(),
            json: self.json,
            incomplete: self.incomplete,
            quick: self.quick,
        }
    }
}
