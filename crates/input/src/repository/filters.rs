//! Finds the files on disk that git decrypts, for input that is read without listing a repository.

use std::collections::{BTreeMap, HashMap};
use std::env;
use std::path::{Path, PathBuf};

use cpcap_host::paths::find_checkout_root;

use crate::repository::git::Repository;

/// Returns the positions of the secret files among `paths`, which must have no symbolic links.
/// git is only run for a repository whose attributes may name a filter.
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

/// Returns the root of the checkout, if its own attributes may give a filter to the files in
/// `directory`, or if git may have other attributes.
fn find_filters(directory: &Path) -> Option<&Path> {
    let root = find_checkout_root(directory)?;
    let parents = directory.ancestors().take_while(|parent| parent.starts_with(root));
    // git does not follow a link to these.
    let mut files =
        parents.map(|parent| parent.join(".gitattributes")).filter(|file| !file.is_symlink());
    (files.any(|file| mentions(&file, &["filter"])) || may_have_other_attributes(root))
        .then_some(root)
}

/// Errs towards `true`, which only costs a call of git.
fn may_have_other_attributes(root: &Path) -> bool {
    let repository = root.join(".git");
    let home = env::var_os("HOME").map(PathBuf::from).unwrap_or_default();
    let user = env::var_os("XDG_CONFIG_HOME").filter(|path| !path.is_empty());
    let user = user.map_or_else(|| home.join(".config"), PathBuf::from).join("git");
    let attributes =
        [repository.join("info/attributes"), user.join("attributes"), "/etc/gitattributes".into()];
    let settings = [
        repository.join("config"),
        user.join("config"),
        home.join(".gitconfig"),
        "/etc/gitconfig".into(),
    ];
    // Only on Linux are the system's files in a known place.
    !cfg!(target_os = "linux")
        || !repository.is_dir()
        || env::vars_os().any(|(name, _)| name.as_encoded_bytes().starts_with(b"GIT_CONFIG"))
        || attributes.iter().any(|file| mentions(file, &["filter"]))
        || settings
            .iter()
            .any(|file| mentions(file, &["attributesfile", "include", "worktreeconfig"]))
}

fn mentions(file: &Path, words: &[&str]) -> bool {
    file.is_file()
        && std::fs::read(file).is_ok_and(|bytes| {
            let text = String::from_utf8_lossy(&bytes).to_ascii_lowercase();
            words.iter().any(|word| text.contains(word))
        })
}
