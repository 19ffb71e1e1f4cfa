//! Checks the exports among a command's ordinary input files, which are read like manifests.

use crate::analysis::landscape::export::{ExportError, ExportReader, KnownRevisions, is_export};
use crate::cli::runner::LoadedInputs;
use crate::cli::{CliError, CliResult};

/// Fails if such a file is incomplete, or has a copy of an object that an outdated one would hide.
/// `preferred` has the objects of the exports that take precedence.
pub(super) fn verify_unnamed_exports(
    loaded: &LoadedInputs<'_>,
    preferred: &KnownRevisions,
) -> CliResult<()> {
    for input in loaded.current_files() {
        let source = loaded.sources.get(input.file);
        let (name, mut text) = (source.name(), source.text().as_bytes());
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
            Err(
                error @ (ExportError::Kubectl(_)
                | ExportError::Status { .. }
                | ExportError::Paginated { .. }),
            ) => error.to_string(),
            // Other problems are reported as for any manifest.
            Err(_) => continue,
        };
        let message = format!("cannot use the export {name}: {reason}");
        return Err(CliError::input(message));
    }
    Ok(())
}
