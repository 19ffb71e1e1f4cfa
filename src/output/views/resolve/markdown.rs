//! The Markdown format of `resolve`: one table per Shoot.

use crate::ops::resolve::ResolvedShoot;
use crate::output::views::resolve::explanation::ShootDetails;
use crate::output::views::resolve::messages;
use crate::output::{ColumnWidths, DefinitionEntry, Document, DocumentBlock, DocumentTable};

/// Renders resolved Shoots for Markdown.
pub(crate) fn document(views: &[ResolvedShoot<'_>], details: ShootDetails<'_>) -> Document {
    let mut out = Document::default();
    for view in views {
        out.heading(messages::title(view));
        out.paragraph(0, messages::subtitle(view));
        let mut table = DocumentTable::new(messages::HEADING, ColumnWidths::Natural);
        for at in 0..view.pools.len() {
            table.row(messages::cells(view, at));
        }
        if !table.rows.is_empty() {
            out.push(DocumentBlock::Table(table));
        }
        out.paragraph(0, messages::verdict(view));
        let beside = view.pools.iter().enumerate().flat_map(|(at, pool)| {
            messages::pool_warnings(view, at)
                .into_iter()
                .map(|text| DefinitionEntry::name(pool.name, &text))
        });
        let rejections = view.refusals.iter().map(|rejection| {
            DefinitionEntry::name(rejection.field.to_string(), &rejection.message)
        });
        out.list(rejections.chain(beside));
        details(view, &mut out);
    }
    if let Some(legend) = messages::legend(views) {
        out.remark(|out| out.paragraph(0, legend));
    } else {
        out.blank();
    }
    out
}
