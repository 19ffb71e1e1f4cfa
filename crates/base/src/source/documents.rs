//! Lets all readers of a source share one parse.

use std::sync::OnceLock;

use super::Source;
use crate::yaml::{self, YamlDocument};

#[derive(Debug, Default)]
pub(super) struct ParsedText {
    /// They have no reference to the text.
    documents: OnceLock<Box<[YamlDocument<'static>]>>,
    blocks: OnceLock<Box<Source>>,
}

impl Source {
    /// Like [`yaml::read`], but parses the text only once.
    #[doc(hidden)]
    pub fn read_documents(&self) -> Vec<YamlDocument<'_>> {
        let text = self.text();
        let parse = || yaml::read(text).into_iter().map(YamlDocument::detach).collect();
        let documents = self.parsed.documents.get_or_init(parse);
        documents.iter().map(|document| document.attach(text)).collect()
    }

    /// Returns the result of [`yaml::isolate_blocks`] as a source of its own.
    #[doc(hidden)]
    pub fn blocks(&self) -> &Self {
        let isolate = || yaml::isolate_blocks(self.text(), &self.read_documents());
        self.parsed.blocks.get_or_init(|| Box::new(Self::new("", isolate())))
    }
}
