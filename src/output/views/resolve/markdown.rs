//! The Markdown format of `resolve`: one table per Shoot.

use crate::ops::resolve::ShootView;
use crate::output::views::resolve::words;
use crate::output::{Block, Document, Entry, Table, Widths};

/// Renders resolved Shoots for Markdown.
pub(crate) fn document(views: &[ShootView<'_>]) -> Document {
    let mut out = Document::default();
    for view in views {
        out.heading(words::title(view));
        out.paragraph(0, words::subtitle(view));
        let mut table = Table::new(words::HEADING, Widths::Natural);
        view.pools
            .iter()
            .enumerate()
            .for_each(|(at, pool)| table.row(words::cells(view, at, pool)));
        if !table.rows.is_empty() {
            out.push(Block::Table(table));
        }
        out.paragraph(0, words::verdict(view));
        let beside = view.pools.iter().enumerate().flat_map(|(at, pool)| {
            words::beside(view, at)
                .into_iter()
                .map(|text| Entry::name(pool.name, &text))
        });
        let refusals = view
            .refusals
            .iter()
            .map(|refusal| Entry::name(refusal.field.to_string(), &refusal.message));
        out.list(refusals.chain(beside));
    }
    if let Some(legend) = words::legend(views) {
        out.remark(|out| out.paragraph(0, legend));
    } else {
        out.blank();
    }
    out
}
