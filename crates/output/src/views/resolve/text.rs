//! The text format of `resolve`.

use cpcap_ops::resolve::{AdmissionResult, ResolvedShoot, ShootRejection};

use crate::views::resolve::messages;
use crate::{Color, Document, DocumentBlock, Grid, GridRow, Paragraph, StyledText, TextStyle};

/// The indentation of pools, and of the details below each pool.
const INDENT: usize = 2;

/// Renders the results for a terminal. `details` is empty, or has a section for each Shoot.
pub fn render_text(shoots: &[ResolvedShoot<'_>], details: Vec<Document>) -> Document {
    let mut details = details.into_iter();
    let mut out = Document::default();
    for (index, resolved) in shoots.iter().enumerate() {
        if index > 0 {
            out.blank();
        }
        write_shoot(resolved, None, &mut out);
        out.append(details.next().unwrap_or_default());
    }
    write_legend(shoots, &mut out);
    out
}

/// Renders the worker pool at index `index`.
pub fn render_pool(resolved: &ResolvedShoot<'_>, index: usize) -> Document {
    let mut out = Document::default();
    write_shoot(resolved, Some(index), &mut out);
    write_legend(std::slice::from_ref(resolved), &mut out);
    out
}

fn write_legend(shoots: &[ResolvedShoot<'_>], out: &mut Document) {
    if let Some(legend) = messages::describe_legend(shoots) {
        out.remark(|out| {
            out.blank();
            out.wrapped(0, legend);
        });
    }
}

/// Writes a Shoot with all its pools, or only the one at index `only`.
fn write_shoot(shoot: &ResolvedShoot<'_>, only: Option<usize>, out: &mut Document) {
    out.heading(messages::format_title(shoot));
    out.wrapped(0, messages::format_subtitle(shoot));
    out.blank();
    let mut rows = Vec::new();
    let pools = shoot.pools.iter().enumerate();
    for (index, pool) in pools.filter(|(index, _)| only.is_none_or(|only| only == *index)) {
        let [cells @ .., admitted] = messages::format_cells(shoot, index);
        let style = match pool.admitted {
            AdmissionResult::Yes => TextStyle::new(Color::Green),
            AdmissionResult::No => TextStyle::new(Color::Red).bold(),
            AdmissionResult::Unknown(_) => TextStyle::new(Color::Yellow),
        };
        rows.push(GridRow::Cells(
            cells
                .into_iter()
                .map(StyledText::from)
                .chain([StyledText::new(admitted, style)])
                .collect(),
        ));
        let warnings =
            messages::pool_warnings(shoot, index).into_iter().map(|text| format!("! {text}"));
        if let Some(rules) = messages::describe_pool_defaults(pool) {
            let rules = vec![wrapped_paragraph(2 * INDENT, rules)];
            rows.push(GridRow::Between(DocumentBlock::Remark(rules)));
        }
        let below = shoot.rejections(Some(index)).map(format_rejection).chain(warnings);
        rows.extend(below.map(|text| GridRow::Between(wrapped_paragraph(2 * INDENT, text))));
    }
    out.push(DocumentBlock::Grid(Grid {
        heading: &messages::HEADING,
        optional: &[6, 7],
        names: 7,
        folds: true,
        indent: INDENT,
        rows,
    }));
    out.wrapped(0, messages::describe_verdict(shoot));
    for error in shoot.rejections(None) {
        out.wrapped(INDENT, format_rejection(error));
    }
    // Errors in hidden pools also explain the verdict.
    let hidden = shoot.pools.iter().enumerate();
    for (index, pool) in hidden.filter(|(index, _)| only.is_some_and(|only| only != *index)) {
        for error in shoot.rejections(Some(index)).map(messages::describe_rejection) {
            out.wrapped(INDENT, format!("✗ worker pool `{}`: {error}", pool.name));
        }
    }
}

fn format_rejection(error: &ShootRejection) -> String {
    format!("✗ {}", messages::describe_rejection(error))
}

fn wrapped_paragraph(indent: usize, text: String) -> DocumentBlock {
    DocumentBlock::Paragraph(Paragraph {
        text: text.into(),
        first: indent,
        rest: indent,
        breaks: true,
        ..Paragraph::default()
    })
}
