//! Converts between paths and `file:` URIs (RFC 8089).

use cpcap_base::source::{FileId, Sources};
use cpcap_edit::Protection;

use crate::features::DocumentUris;

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

use lsp_types::Uri;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// Everything except `/` and the unreserved characters is percent-encoded.
const ESCAPED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// The path of a `file:` URI. `None` for other schemes and, except on Windows, for other hosts.
pub(super) fn to_path(uri: &Uri) -> Option<PathBuf> {
    decode_uri(uri.as_str(), cfg!(windows)).map(PathBuf::from)
}

/// The URI of an absolute path.
pub(super) fn from_path(path: &Path) -> Option<Uri> {
    encode_path(path.to_str()?, cfg!(windows)).parse().ok()
}

fn decode_uri(uri: &str, windows: bool) -> Option<String> {
    let (scheme, rest) = uri.split(['?', '#']).next()?.split_once(':')?;
    if !scheme.eq_ignore_ascii_case("file") {
        return None;
    }
    let rest = percent_decode_str(rest).decode_utf8().ok()?;
    let (host, path) = match rest.strip_prefix("//") {
        Some(rest) => rest.split_at(rest.find('/')?),
        None => ("", &*rest),
    };
    if !host.is_empty() && !host.eq_ignore_ascii_case("localhost") {
        return windows.then(|| format!("//{host}{path}"));
    }
    let from_drive = path.trim_prefix('/');
    if windows && from_drive.as_bytes().get(1) == Some(&b':') {
        return Some(from_drive.to_owned());
    }
    path.starts_with('/').then(|| path.to_owned())
}

fn encode_path(path: &str, windows: bool) -> String {
    let mut path = path.to_owned();
    if windows {
        // Canonical paths have a verbatim prefix, which URIs do not use.
        path = path.replace('\\', "/").replace("//?/UNC/", "//").replace("//?/", "");
    }
    let slashes = match path.as_bytes() {
        [b'/', b'/', ..] if windows => "",
        [b'/', ..] => "//",
        _ => "///",
    };
    format!("file:{slashes}{}", utf8_percent_encode(&path, ESCAPED))
}

/// Maps files to URIs, keeping the client's spelling for open documents.
pub(super) struct ClientDocuments<'s> {
    pub open: BTreeMap<FileId, (&'s Uri, i32)>,
    pub versioned: bool,
    pub sources: &'s Sources,
    /// The absolute paths of the files that a landscape renders.
    pub rendered_inputs: &'s HashSet<String>,
}

impl DocumentUris for ClientDocuments<'_> {
    fn uri(&self, file: FileId) -> Option<Uri> {
        match self.open.get(&file) {
            Some((uri, _)) => Some((*uri).clone()),
            // The text of a stored object is cut from its export, so it has no place in a file.
            None if self.sources.get(file).is_stored() => None,
            None if self.sources.get(file).rendered_from().is_some() => None,
            None => from_path(self.sources.get(file).path().as_ref()),
        }
    }

    fn version(&self, file: FileId) -> Option<i32> {
        self.open.get(&file).map(|(_, version)| *version)
    }

    fn find_protection(&self, file: FileId) -> Option<Protection> {
        let is_rendered = self.rendered_inputs.contains(self.sources.get(file).path());
        Protection::find_in_text(self.sources, file)
            .filter(|protection| *protection == Protection::Sops || !is_rendered)
    }

    fn is_versioned(&self) -> bool {
        self.versioned
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_round_trip() {
        for (path, windows) in [
            ("/a/b.yaml", false),
            ("/a b/ü#?%\\.yaml", false),
            ("/c:/x.yaml", false),
            ("c:/x.yaml", true),
            ("//wsl$/Debian/x.yaml", true),
        ] {
            let uri = encode_path(path, windows);
            assert_eq!(decode_uri(&uri, windows).as_deref(), Some(path), "{uri}");
        }
        assert_eq!(encode_path(r"\\?\UNC\server\a", true), "file://server/a");
        assert_eq!(encode_path(r"\\?\C:\a", true), "file:///C%3A/a");
    }

    #[test]
    fn all_uri_forms_are_decoded() {
        for (uri, unix, windows) in [
            ("file:/a", Some("/a"), Some("/a")),
            ("FILE://localhost/a#L1", Some("/a"), Some("/a")),
            ("file://server/a", None, Some("//server/a")),
            ("file:////server/a", Some("//server/a"), Some("//server/a")),
            ("file:c:/a", None, Some("c:/a")),
            ("untitled:Untitled-1", None, None),
        ] {
            assert_eq!(decode_uri(uri, false).as_deref(), unix, "{uri}");
            assert_eq!(decode_uri(uri, true).as_deref(), windows, "{uri}");
        }
    }
}
