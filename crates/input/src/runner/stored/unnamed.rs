//! Checks the exports among a command's ordinary input files, which are read like manifests.

use cpcap_analysis::landscape::export::{ExportError, ExportReader, KnownRevisions, is_export};
use cpcap_host::CliResult;

use super::source::unusable_export;
use crate::runner::LoadedInputs;

/// Fails if a file has a failure `Status` in place of objects. Files that the command validates are
/// exempt, because it accounts for each of their documents.
pub(super) fn reject_failure_status(
    loaded: &LoadedInputs<'_>,
    validates_files: bool,
) -> CliResult<()> {
    let primary = if validates_files { &[][..] } else { &loaded.primary[..] };
    for input in primary.iter().chain(&loaded.context) {
        let source = loaded.sources.get(input.file);
        let mut text = source.text().as_bytes();
        if memchr::memmem::find(text, b"Failure").is_none() {
            continue;
        }
        let mut observe = |_, _| Ok(());
        let result = ExportReader::new(&|_| false, &mut observe).append(&mut text);
        if let Err(error @ ExportError::Status { .. }) = result {
            return Err(unusable_export(source.name(), &error.to_string()));
        }
    }
    Ok(())
}

/// Fails if an export is incomplete, or has a copy of an object that an outdated one would hide.
/// `preferred` has the objects of the exports that take precedence.
pub(super) fn verify_unnamed_exports(
    loaded: &LoadedInputs<'_>,
    preferred: &KnownRevisions,
) -> CliResult<()> {
    for input in loaded.current_files() {
        let source = loaded.sources.get(input.file);
        let name = source.name();
        let mut text = source.text().as_bytes();
        if !is_export(text) {
            continue;
        }
        let mut observe = |_, _| Ok(());
        let mut reader = ExportReader::new(&|_| false, &mut observe);
        let reason = match reader.append(&mut text) {
            Ok(()) => match reader.finish().find_hidden_copy(preferred) {
                Some(object) => format!(
                    "{object} would be replaced by a copy that is not newer; pass each export, or \
                     their directory, with --stored"
                ),
                None => continue,
            },
            Err(error @ (ExportError::Kubectl(_) | ExportError::Paginated { .. })) => {
                error.to_string()
            }
            // Other problems are reported as for any manifest.
            Err(_) => continue,
        };
        return Err(unusable_export(name, &reason));
    }
    Ok(())
}
