//! Detects Kustomize patches that are passed without their `kustomization.yaml`.

use std::fs::File;
use std::io::Read;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use cpcap_analysis::landscape::kustomize::{
    KUSTOMIZATION_FILE_NAMES, listed_patches, normalize_path,
};
use cpcap_base::yaml;

/// The maximum size of a kustomization file.
const MAX_FILE_SIZE: u64 = 1 << 20;
/// The number of parent directories to search.
const MAX_ANCESTORS: usize = 8;

/// Finds the nearest kustomization that lists `path` as a patch.
pub fn find_kustomization(path: &Path) -> Option<String> {
    let canonical = path.canonicalize().ok()?;
    let directories = canonical.ancestors().skip(1).take(MAX_ANCESTORS);
    let files =
        directories.flat_map(|directory| KUSTOMIZATION_FILE_NAMES.map(|name| directory.join(name)));
    files
        .filter(|file| file.is_file())
        .find(|file| references_patch(file, &canonical))
        .map(|file| relative_name(&file, &canonical))
}

fn references_patch(file: &Path, path: &Path) -> bool {
    let mut text = String::new();
    let read = File::open(file).and_then(|file| file.take(MAX_FILE_SIZE).read_to_string(&mut text));
    let (Ok(_), Some(name), Some(path)) = (read, file.to_str(), path.to_str()) else {
        return false;
    };
    lists_patch((name, &text), path, MAIN_SEPARATOR)
}

/// Whether a kustomization lists the file at `path`. Both paths have `separator` between their
/// components, whereas a kustomization always has `/`.
fn lists_patch((name, text): (&str, &str), path: &str, separator: char) -> bool {
    let name = name.replace(separator, "/");
    let path = normalize_path(&path.replace(separator, "/"));
    listed_patches(&name, text, &yaml::read(text)).contains(&path)
}

/// Returns the path of the kustomization relative to the patch.
fn relative_name(file: &Path, patch: &Path) -> String {
    let (Some(from), Some(to)) = (patch.parent(), file.parent()) else {
        return String::new();
    };
    let up = from.strip_prefix(to).map_or(0, |below| below.components().count());
    let path: PathBuf = std::iter::repeat_n("..", up).collect();
    path.join(file.file_name().unwrap_or_default()).display().to_string()
}

#[cfg(test)]
mod tests {
    use super::lists_patch;

    const TEXT: &str = "patches:\n- path: patches/shoot.yaml\n";

    #[test]
    fn a_patch_is_found_by_its_canonical_windows_path() {
        let kustomization = (r"\\?\C:\garden\live\kustomization.yaml", TEXT);
        assert!(lists_patch(kustomization, r"\\?\C:\garden\live\patches\shoot.yaml", '\\'));
        assert!(!lists_patch(kustomization, r"\\?\C:\garden\live\shoot.yaml", '\\'));
    }

    #[test]
    fn a_backslash_is_part_of_a_name_on_unix() {
        let kustomization = ("/garden/kustomization.yaml", TEXT);
        assert!(lists_patch(kustomization, "/garden/patches/shoot.yaml", '/'));
        assert!(!lists_patch(kustomization, r"/garden/patches\shoot.yaml", '/'));
    }
}
