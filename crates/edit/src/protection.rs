//! Recognizes the files that cpcap does not edit, because it cannot tell what an edit would do.

use cpcap_analysis::landscape::{InputFile, parse_files};
use cpcap_base::source::{FileId, Sources};
use cpcap_base::yaml;

use crate::transfer::input_files;

/// Why a file is not written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protection {
    /// SOPS has a checksum of the values, and ties each ciphertext to the keys above it.
    Sops,
    /// No render verifies the edit. This line has the first placeholder.
    Template { line: u32 },
}

impl Protection {
    pub fn find(sources: &Sources, file: FileId) -> Option<Self> {
        let protection = Self::find_in_text(sources, file)?;
        (protection == Self::Sops || !is_rendered(sources, file)).then_some(protection)
    }

    /// Like [`Self::find`], for a file that no landscape renders.
    pub fn find_in_text(sources: &Sources, file: FileId) -> Option<Self> {
        if yaml::has_sops_metadata(sources.get(file).text()) {
            Some(Self::Sops)
        } else {
            find_placeholder_line(sources, file).map(|line| Self::Template { line })
        }
    }

    pub fn describe(self) -> &'static str {
        match self {
            Self::Sops => "it has SOPS metadata, and might no longer be decrypted after an edit",
            Self::Template { .. } => "it is an unrendered template, so the edit cannot be verified",
        }
    }
}

fn find_placeholder_line(sources: &Sources, file: FileId) -> Option<u32> {
    let source = sources.get(file);
    if !yaml::may_be_template(source.text()) && !yaml::may_have_markers(source.text()) {
        return None;
    }
    let template = parse_files(sources, &[InputFile { file, fault: None }])[0].template?;
    Some(source.position(template.marker.span.start).line)
}

/// Whether a landscape renders the file, or substitutes its variables.
fn is_rendered(sources: &Sources, file: FileId) -> bool {
    let mut outputs = sources.iter().filter(|(_, source)| source.rendered_from().is_some());
    outputs.any(|(_, output)| input_files(output, sources).contains(&file))
}
