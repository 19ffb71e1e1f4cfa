//! SOPS keeps a checksum of all values of a file, even of those that it does not encrypt.

use crate::base::sanitize::escape_line;
use crate::base::source::Source;
use crate::base::yaml;
use crate::edit::unified_diff;
use crate::host::Io;

/// Whether an edit of a clear value would make the file undecryptable.
pub(super) fn has_checksum(source: &Source) -> bool {
    let is_sealed = |document: &yaml::YamlDocument<'_>| {
        let object = document.to_json().unwrap_or_default();
        object["sops"]["mac"].is_string() && object["sops"]["mac_only_encrypted"] != true
    };
    source.text().contains("sops") && yaml::read(source.text()).iter().any(is_sealed)
}

/// Prints an edit that was not written because of that checksum, and says how to make it.
pub(in crate::cli) fn print_refused_edit(source: &Source, new: &str, io: &mut Io<'_>) {
    if has_checksum(source) {
        io.print_detail(&format!(
            "help: make this edit with `sops edit {}`",
            escape_line(source.name())
        ));
        // Standard output may have a report for a program.
        let diff = unified_diff(source, new);
        diff.hunks.lines().for_each(|line| io.print_detail(&escape_line(line)));
    }
}
