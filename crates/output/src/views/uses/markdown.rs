//! The Markdown format of `uses`: one table per profile.

use crate::views::uses::{UsesView, messages};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable};

pub(super) fn build_document(view: UsesView<'_>) -> Document {
    let mut document = Document::default();
    for profile in view.ordered_profiles() {
        document.heading(messages::format_title(profile));
        document.paragraph(0, messages::format_subtitle(profile, &view));
        let mut table = DocumentTable::new(
            ["Entry type", "Name", "NamespacedCloudProfiles", "Shoots"],
            ColumnWidths::Natural,
        );
        for entry in view.entries(profile) {
            let uncertainty =
                if entry.users.is_empty() { messages::uncertainty_note(entry) } else { None };
            let note = messages::presence_note(entry.presence)
                .or(uncertainty)
                .map(|note| format!(" ({note})"))
                .unwrap_or_default();
            let children = messages::list_children(&entry.users, view);
            let shoots = messages::list_shoots(&entry.users, view);
            table.row([
                messages::kind_noun(entry.key.what).to_owned(),
                messages::entry_name(entry) + &note,
                children,
                shoots,
            ]);
            for (flavor, users) in view.list_flavors(entry) {
                let name = format!("{}, {flavor}", messages::entry_name(entry));
                table.row([
                    "flavor".to_owned(),
                    name,
                    String::new(),
                    messages::list_shoots(&users, view),
                ]);
            }
        }
        if !table.rows.is_empty() {
            document.push(DocumentBlock::Table(table));
        }
    }
    if let Some(text) = messages::describe_dangling(&view) {
        document.paragraph(0, text);
    }
    document.remark(|document| document.paragraph(0, messages::CAVEAT));
    document
}
