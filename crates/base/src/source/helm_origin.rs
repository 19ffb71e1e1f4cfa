//! Reads the comment in which Helm names the template of a document.

use super::{Source, Sources};

impl Sources {
    /// Returns the path of a manifest's template within its chart, such as `/charts/aws/templates/profile.yaml`.
    /// An embedded manifest has the template of its wrapper.
    #[doc(hidden)]
    pub fn find_helm_origin<'s>(&'s self, mut manifest: &'s Source) -> Option<&'s str> {
        if manifest.embedding.is_some() {
            let (wrapper, _) = manifest.path().rsplit_once('#')?;
            manifest = self
                .iter()
                .map(|(_, source)| source)
                .find(|source| source.path() == wrapper && !source.text().is_empty())?;
        }
        let path = manifest.text().lines().next()?.strip_prefix("# Source: ")?;
        Some(path[path.find('/')?..].trim_end())
    }
}
