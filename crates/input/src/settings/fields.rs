//! Collects the evidence for fields that cpcap does not know.

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::Sources;
use cpcap_gardener::unknown_fields::scan_text;

use super::LoadedConfig;

/// Records the declared fields of a landscape and its old revision in `sources`. If there is an
/// `old` revision, the `context` belongs to it too.
pub(crate) fn configure_fields(
    config: Option<&LoadedConfig>,
    landscape: Option<&str>,
    old: &[InputFile],
    context: &[InputFile],
    sources: &mut Sources,
) {
    let mut declared = Vec::new();
    if let Some(config) = config {
        declared.clone_from(&config.file.extra_fields);
        if let Some(entry) =
            config.file.landscapes.iter().find(|entry| landscape == Some(entry.name.as_str()))
        {
            declared.extend_from_slice(&entry.extra_fields);
        }
    }
    let context: &[InputFile] = if old.is_empty() { &[] } else { context };
    let base: Vec<_> = old.iter().chain(context).map(|input| input.file).collect();
    sources.set_field_evidence(declared, &base, scan_text);
}
