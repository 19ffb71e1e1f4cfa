//! Finds the files on disk that git decrypts, for input that is read without listing a repository.

use std::collections::{BTreeMap, HashMap};
use std::path::{Path, PathBuf};

use cpcap_host::paths::find_checkout_root;

use crate::repository::git::Repository;

/// Returns the positions of the secret files among `paths`, which must have no symbolic links.
/// git is only run for a repository whose attributes name a filter.
pub(crate) fn find_secret_files(paths: &[PathBuf]) -> Vec<usize> {
    let mut roots = HashMap::new();
    let mut candidates: BTreeMap<&Path, Vec<(usize, &str)>> = BTreeMap::new();
    for (index, path) in paths.iter().enumerate() {
        if let Some(directory) = path.parent()
            && let Some(root) = *roots.entry(directory).or_insert_with(|| find_filters(directory))
            && let Some(name) = path.trim_prefix(root).to_str()
        {
            candidates.entry(root).or_default().push((index, name));
        }
    }
    let mut found = Vec::new();
    for (root, files) in candidates {
        let (indexes, names): (Vec<usize>, Vec<&str>) = files.into_iter().unzip();
        let attributes = Repository::at(root).read_attributes(&names).unwrap_or_default();
        let answers = indexes.into_iter().zip(attributes);
        found.extend(answers.filter(|(_, file)| file.is_secret).map(|(index, _)| index));
    }
    found
}

/// Returns the root of the checkout, if a filter may apply to the files in `directory`.
fn find_filters(directory: &Path) -> Option<&Path> {
    let root = find_checkout_root(directory)?;
    let parents = directory.ancestors().take_while(|parent| parent.starts_with(root));
    let files = parents.map(|parent| parent.join(".gitattributes"));
    let mut files = files.chain([root.join(".git/info/attributes")]);
    files.any(|file| names_filter(&file)).then_some(root)
}

fn names_filter(attributes: &Path) -> bool {
    // git does not follow a link to the attributes either.
    attributes.symlink_metadata().is_ok_and(|metadata| metadata.is_file())
        && std::fs::read(attributes)
            .is_ok_and(|bytes| memchr::memmem::find(&bytes, b"filter").is_some())
}
