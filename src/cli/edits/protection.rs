//! Recognizes the files whose edits are only printed, because cpcap cannot tell what they would do.

use crate::analysis::landscape::{InputFile, parse_files};
use crate::base::sanitize::escape_line;
use crate::base::source::{FileId, Sources};
use crate::base::yaml;
use crate::edit::{input_files, unified_diff};
use crate::host::Io;

/// Why a file is not written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protection {
    /// SOPS has a checksum of the values, and ties each ciphertext to the keys above it.
    Sops,
    /// No render verifies the edit.
    Template,
}

impl Protection {
    pub(super) fn find(sources: &Sources, file: FileId) -> Option<Self> {
        if yaml::has_sops_metadata(sources.get(file).text()) {
            Some(Self::Sops)
        } else if is_template(sources, file) && !is_rendered(sources, file) {
            Some(Self::Template)
        } else {
            None
        }
    }

    pub(super) fn describe(self) -> &'static str {
        match self {
            Self::Sops => "it has SOPS metadata, and might no longer be decrypted after an edit",
            Self::Template => "it is an unrendered template, so the edit cannot be verified",
        }
    }
}

fn is_template(sources: &Sources, file: FileId) -> bool {
    let text = sources.get(file).text();
    (yaml::may_be_template(text) || yaml::may_have_markers(text))
        && parse_files(sources, &[InputFile { file, fault: None }])[0].template.is_some()
}

/// Whether a landscape renders the file, or substitutes its variables.
fn is_rendered(sources: &Sources, file: FileId) -> bool {
    let mut outputs = sources.iter().filter(|(_, source)| source.rendered_from().is_some());
    outputs.any(|(_, output)| input_files(output, sources).contains(&file))
}

/// Prints the edit of a protected file, and says how to make it.
pub(in crate::cli) fn print_refused_edit(
    sources: &Sources,
    file: FileId,
    new: &str,
    io: &mut Io<'_>,
) {
    let source = sources.get(file);
    let name = escape_line(source.name());
    let help = match Protection::find(sources, file) {
        Some(Protection::Sops) => format!("help: make this edit with `sops edit {name}`"),
        Some(Protection::Template) => format!("help: make this edit in {name} by hand"),
        None => return,
    };
    io.print_detail(&help);
    // Standard output may have a report for a program.
    let diff = unified_diff(source, new);
    diff.hunks.lines().for_each(|line| io.print_detail(&escape_line(line)));
}
