//! The released functions that render a [`DiffView`]. Commands render an assessment instead.

use std::collections::BTreeSet;

use super::{ChangeReport, DiffReport};
use crate::base::finding::Finding;
use crate::base::source::Sources;
use crate::compare::impact::ImpactKind;
use crate::compare::plan::{ChangeVerdict, ChangedObject, Comparison, Diff, OpenQuestion};
use crate::compare::verdict::{Assessment, DeniedKind, ExitPolicy, LandscapePolicy};

/// The findings of a comparison, grouped by their effect on the verdict.
#[derive(Clone, Copy, Debug)]
pub struct DiffFindings<'v> {
    /// Documents that could not be parsed and were not compared.
    pub unreadable: &'v [&'v Finding],
    /// API server rejections. Those that require action from Shoot owners come first.
    pub refused: &'v [&'v Finding],
    /// Checks that could not be run.
    pub unchecked: &'v [&'v Finding],
    /// Other reasons why the verdict is unknown.
    pub open: &'v [OpenQuestion],
    /// Findings that do not affect the verdict.
    pub notes: &'v [&'v Finding],
}

/// The outcome that determines the exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiffOutcome {
    Fine,
    /// The change is rejected, blocks Shoot updates, deletes a profile in use, or matches a
    /// `--deny-*` flag.
    Denied,
    /// Objects with the same name could not be matched between the revisions.
    Unpaired,
    /// An input could not be read.
    Failed,
}

/// The result of a comparison, with the outcome of the run.
#[derive(Clone, Copy, Debug)]
pub struct DiffView<'v> {
    pub objects: &'v [ChangedObject<'v>],
    pub findings: DiffFindings<'v>,
    /// The impact kinds that occurred and match `--deny-impact`.
    pub denied: &'v BTreeSet<ImpactKind>,
    pub verdict: ChangeVerdict,
    pub end: DiffOutcome,
    pub sources: &'v Sources,
}

/// Builds the JSON output.
#[must_use]
pub fn json(view: DiffView<'_>) -> DiffReport<'_> {
    let DiffFindings { unreadable, refused, unchecked, open, notes } = view.findings;
    let findings = [unreadable, refused, unchecked, notes].map(<[_]>::to_vec);
    with_assessment(view, |assessment| {
        DiffReport::build(view.objects, findings, open, assessment, view.sources)
    })
}

/// Renders the result of a comparison as Markdown.
#[must_use]
pub fn markdown(view: DiffView<'_>) -> String {
    with_assessment(view, |assessment| {
        ChangeReport::from_assessment(assessment, view.sources, false).markdown()
    })
}

fn with_assessment<T>(view: DiffView<'_>, render: impl FnOnce(&Assessment<'_>) -> T) -> T {
    let copy = |findings: &[&Finding]| findings.iter().copied().cloned().collect();
    let comparison = Comparison::from_released(Diff {
        objects: copy_objects(view.objects),
        has_objects: true,
        unreadable: copy(view.findings.unreadable),
        refused: copy(view.findings.refused),
        unchecked: copy(view.findings.unchecked),
        open: view.findings.open.to_vec(),
        notes: copy(view.findings.notes),
    });
    let denied = view.denied.iter().copied();
    let denied: Vec<_> = denied.map(DeniedKind::Impact).collect();
    let exit = match view.end {
        DiffOutcome::Fine => ExitPolicy::Edit,
        end => ExitPolicy::Report {
            denied: &denied,
            deny_unknown: denied.is_empty(),
            is_complete: end != DiffOutcome::Failed,
        },
    };
    let policy = LandscapePolicy::strict();
    render(&Assessment::new(&comparison, view.sources, policy, exit))
}

pub(super) fn copy_objects<'a>(objects: &[ChangedObject<'a>]) -> Vec<ChangedObject<'a>> {
    let copies = objects.iter().map(|object| ChangedObject {
        lost: object.lost.clone(),
        not_judged: object.not_judged.clone(),
        impacts: object.impacts.clone(),
        ..*object
    });
    copies.collect()
}
