//! The Markdown format of `resolve`: one table per Shoot.

use cpcap_ops::resolve::ResolvedShoot;

use crate::views::resolve::messages;
use crate::{ColumnWidths, DefinitionEntry, Document, DocumentBlock, DocumentTable};

/// Renders resolved Shoots for Markdown. `details` is empty, or has a section for each Shoot.
pub fn render_markdown(shoots: &[ResolvedShoot<'_>], details: Vec<Document>) -> Document {
    let mut details = details.into_iter();
    let mut out = Document::default();
    for shoot in shoots {
        out.heading(messages::format_title(shoot));
        out.paragraph(0, messages::format_subtitle(shoot));
        let mut table = DocumentTable::new(messages::HEADING, ColumnWidths::Natural);
        for index in 0..shoot.pools.len() {
            table.row(messages::format_cells(shoot, index));
        }
        if !table.rows.is_empty() {
            out.push(DocumentBlock::Table(table));
        }
        out.paragraph(0, messages::describe_verdict(shoot));
        let warnings = shoot.pools.iter().enumerate().flat_map(|(index, pool)| {
            messages::pool_warnings(shoot, index)
                .into_iter()
                .map(|text| DefinitionEntry::name(pool.name, &text))
        });
        let rejections = shoot.refusals.iter().map(|rejection| {
            DefinitionEntry::name(rejection.field.to_string(), &rejection.message)
        });
        out.list(rejections.chain(warnings));
        out.append(details.next().unwrap_or_default());
    }
    if let Some(legend) = messages::describe_legend(shoots) {
        out.remark(|out| out.paragraph(0, legend));
    } else {
        out.blank();
    }
    out
}
