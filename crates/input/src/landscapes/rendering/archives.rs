//! Reads and modifies packaged charts, in memory and within the size limit for one file.

use std::io::{self, Read as _};

use flate2::Compression;
use flate2::read::MultiGzDecoder;
use flate2::write::GzEncoder;

use crate::repository::{FileTree, join_path};

pub(crate) const ARCHIVE_EXTENSION: &str = ".tgz";
/// Limits the archives inside archives.
const MAX_DEPTH: usize = 8;

/// A file of a chart.
pub(crate) struct ChartFile {
    /// An archive counts as a directory, without its extension.
    pub path: String,
    pub text: String,
}

pub(crate) fn is_archive(path: &str) -> bool {
    path.ends_with(ARCHIVE_EXTENSION)
}

/// A file in an archive.
pub(crate) struct Member {
    /// The path in the chart.
    pub path: String,
    pub contents: Vec<u8>,
}

/// Returns the files in the archive at `path`, and in the archives inside it, as if it were unpacked
/// at `destination`. Returns `None` if it is unavailable, damaged or too large.
pub(crate) fn unpack(tree: &FileTree, path: &str, destination: &str) -> Option<Vec<ChartFile>> {
    let bytes = if tree.contains(path) { tree.read(path).ok() } else { tree.read_ignored(path) }?;
    let mut remaining = tree.max_file_size;
    let mut pending = vec![(destination.to_owned(), bytes, 0)];
    let mut files = Vec::new();
    while let Some((path, contents, depth)) = pending.pop() {
        let Some(directory) = path.strip_suffix(ARCHIVE_EXTENSION) else {
            files.push(ChartFile { path, text: String::from_utf8_lossy(&contents).into_owned() });
            continue;
        };
        if depth >= MAX_DEPTH {
            return None;
        }
        let members = read_members(&contents, &mut remaining).ok()?;
        for Member { path, contents } in members {
            pending.push((format!("{directory}/{path}"), contents, depth + 1));
        }
    }
    Some(files)
}

/// Returns the files in an archive of the repository, or none if it cannot be read.
pub(crate) fn list_members(tree: &FileTree, path: &str) -> Vec<Member> {
    let mut remaining = tree.max_file_size;
    read_members(&tree.read(path).unwrap_or_default(), &mut remaining).unwrap_or_default()
}

/// `remaining` is how many more bytes may be decompressed.
fn read_members(compressed: &[u8], remaining: &mut u64) -> io::Result<Vec<Member>> {
    let mut bytes = Vec::new();
    MultiGzDecoder::new(compressed).take(*remaining).read_to_end(&mut bytes)?;
    *remaining -= bytes.len() as u64;
    if *remaining == 0 {
        return Err(io::ErrorKind::FileTooLarge.into());
    }
    let mut members = Vec::new();
    for entry in tar::Archive::new(bytes.as_slice()).entries()? {
        let mut entry = entry?;
        let kind = entry.header().entry_type();
        // Helm reads every other kind of entry as a file.
        if !kind.is_dir() && !kind.is_pax_global_extensions() {
            let name = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
            // All files are in one directory, which is named after the chart.
            let path = name.split_once('/').and_then(|(_, name)| join_path("", name));
            let mut contents = Vec::new();
            entry.read_to_end(&mut contents)?;
            members.push(Member { path: path.ok_or(io::ErrorKind::InvalidData)?, contents });
        }
    }
    Ok(members)
}

/// Returns an archive with `members`.
pub(crate) fn pack(members: &[Member]) -> io::Result<Vec<u8>> {
    let mut builder = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::none()));
    for Member { path, contents } in members {
        let mut header = tar::Header::new_gnu();
        header.set_size(contents.len() as u64);
        builder.append_data(&mut header, format!("chart/{path}"), contents.as_slice())?;
    }
    builder.into_inner()?.finish()
}
