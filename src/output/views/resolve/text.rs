//! The text format of `resolve`.

use crate::ops::resolve::{AdmissionResult, ResolvedShoot, ShootRejection};
use crate::output::views::resolve::explanation::ShootDetails;
use crate::output::views::resolve::messages;
use crate::output::{
    Color, Document, DocumentBlock, Grid, GridRow, Paragraph, StyledText, TextStyle,
};

/// The indentation of pools, and of the details below each pool.
const INDENT: usize = 2;

/// Renders the results for a terminal.
pub(crate) fn document(views: &[ResolvedShoot<'_>], details: ShootDetails<'_>) -> Document {
    let mut out = Document::default();
    for (at, view) in views.iter().enumerate() {
        if at > 0 {
            out.blank();
        }
        shoot(view, None, &mut out);
        details(view, &mut out);
    }
    legend(views, &mut out);
    out
}

/// Renders the worker pool at index `at`.
pub(crate) fn pool(view: &ResolvedShoot<'_>, at: usize) -> Document {
    let mut out = Document::default();
    shoot(view, Some(at), &mut out);
    legend(std::slice::from_ref(view), &mut out);
    out
}

fn legend(views: &[ResolvedShoot<'_>], out: &mut Document) {
    if let Some(legend) = messages::legend(views) {
        out.remark(|out| {
            out.blank();
            out.wrapped(0, legend);
        });
    }
}

/// Writes a Shoot with all its pools, or only the one at index `only`.
fn shoot(view: &ResolvedShoot<'_>, only: Option<usize>, out: &mut Document) {
    out.heading(messages::title(view));
    out.wrapped(0, messages::subtitle(view));
    out.blank();
    let mut rows = Vec::new();
    let pools = view.pools.iter().enumerate();
    for (at, pool) in pools.filter(|(at, _)| only.is_none_or(|only| only == *at)) {
        let [rest @ .., admitted] = messages::cells(view, at);
        let style = match pool.admitted {
            AdmissionResult::Yes => TextStyle::new(Color::Green),
            AdmissionResult::No => TextStyle::new(Color::Red).bold(),
            AdmissionResult::Unknown(_) => TextStyle::new(Color::Yellow),
        };
        rows.push(GridRow::Cells(
            rest.into_iter()
                .map(StyledText::from)
                .chain([StyledText::new(admitted, style)])
                .collect(),
        ));
        let beside = messages::pool_warnings(view, at)
            .into_iter()
            .map(|text| format!("! {text}"));
        if let Some(rules) = messages::rules(pool) {
            let rules = vec![paragraph(2 * INDENT, rules)];
            rows.push(GridRow::Between(DocumentBlock::Remark(rules)));
        }
        let below = view.rejections(Some(at)).map(refusal).chain(beside);
        rows.extend(below.map(|text| GridRow::Between(paragraph(2 * INDENT, text))));
    }
    out.push(DocumentBlock::Grid(Grid {
        heading: &messages::HEADING,
        optional: &[6, 7],
        names: 7,
        folds: true,
        indent: INDENT,
        rows,
    }));
    out.wrapped(0, messages::verdict(view));
    for error in view.rejections(None) {
        out.wrapped(INDENT, refusal(error));
    }
    // Errors in hidden pools also explain the verdict.
    let hidden = view.pools.iter().enumerate();
    for (at, pool) in hidden.filter(|(at, _)| only.is_some_and(|only| only != *at)) {
        for error in view.rejections(Some(at)).map(messages::describe_rejection) {
            out.wrapped(INDENT, format!("✗ worker pool `{}`: {error}", pool.name));
        }
    }
}

fn refusal(error: &ShootRejection) -> String {
    format!("✗ {}", messages::describe_rejection(error))
}

fn paragraph(indent: usize, text: String) -> DocumentBlock {
    DocumentBlock::Paragraph(Paragraph {
        text: text.into(),
        first: indent,
        rest: indent,
        breaks: true,
        ..Paragraph::default()
    })
}
