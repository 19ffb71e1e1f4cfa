//! The list of Kubernetes versions that `table --availability` prints.

use cpcap_analysis::messages::format_date;
use cpcap_base::grouping::group_by_key;
use cpcap_base::sanitize::escape_name;
use cpcap_ops::table::KubernetesVersionDetails;

use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

/// Writes one row for the versions that share a classification and an expiration date.
pub(super) fn write_kubernetes_versions(
    versions: &[KubernetesVersionDetails<'_>],
    out: &mut Document,
) {
    if versions.is_empty() {
        return;
    }
    let mut table =
        DocumentTable::new(["Kubernetes", "Classification", "Expires"], ColumnWidths::Within);
    let groups =
        group_by_key(versions.iter().map(|details| {
            ((details.classification, details.expires), escape_name(details.version))
        }));
    for ((classification, expires), names) in groups {
        table.row([
            names.join(", "),
            escape_name(classification).into_owned(),
            expires.map_or_else(|| "no date".to_owned(), format_date),
        ]);
    }
    out.blank();
    out.push(DocumentBlock::Table(table));
}
