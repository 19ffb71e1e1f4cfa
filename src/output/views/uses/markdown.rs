//! The Markdown format of `uses`: one table per profile.

use crate::output::views::uses::{UsesView, messages};
use crate::output::{ColumnWidths, Document, DocumentBlock, DocumentTable};

pub(super) fn document(view: UsesView<'_>) -> Document {
    let mut document = Document::default();
    for profile in view.profiles() {
        document.heading(messages::title(profile));
        document.paragraph(0, messages::subtitle(profile, &view));
        let mut table = DocumentTable::new(
            ["Entry type", "Name", "NamespacedCloudProfiles", "Shoots"],
            ColumnWidths::Natural,
        );
        for entry in view.entries(profile) {
            let uncertainty = messages::uncertainty_note(entry).filter(|_| entry.users.is_empty());
            let note = messages::presence(entry.presence)
                .or(uncertainty)
                .map(|note| format!(" ({note})"))
                .unwrap_or_default();
            let (children, shoots) = (
                messages::children(&entry.users, view),
                messages::shoots(&entry.users, view),
            );
            table.row([
                messages::singular(entry.key.what).to_owned(),
                messages::entry(entry) + &note,
                children,
                shoots,
            ]);
        }
        if !table.rows.is_empty() {
            document.push(DocumentBlock::Table(table));
        }
    }
    if let Some(text) = messages::dangling(&view) {
        document.paragraph(0, text);
    }
    document.remark(|document| document.paragraph(0, messages::CAVEAT));
    document
}
