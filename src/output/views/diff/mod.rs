//! Renders the result of `cpcap diff`.
//!
//! [`DiffView`] borrows the analysis and is serialized directly as JSON. For people it is first turned
//! into a `ChangeReport`, which the text, Markdown and HTML formats share.

mod changes;
mod entry;
mod impacts;
mod json;
mod markdown;
mod matrix;
mod messages;
mod report;
mod summary;
mod text;

use std::collections::{BTreeMap, BTreeSet, HashSet};

use crate::analysis::impact::{Impact, ImpactKind};
use crate::base::finding::Finding;
use crate::base::source::Sources;
use crate::ops::diff::{ChangeVerdict, ChangedObject, Diff, OpenQuestion};
use crate::output::Document;

pub use changes::EditEffects;
pub(crate) use entry::{ReportEntry, ReportSection, ReportStatus};
pub use json::{DiffReport, SCHEMA_VERSION, json};
pub use markdown::{LIMIT, markdown};
pub(crate) use matrix::{CellChange, ChangeMatrix};
pub(crate) use messages::uncertainty;
pub(crate) use report::ChangeReport;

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

/// How much of the report the text format prints.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReportExtent {
    /// Print lists of names in full.
    pub expand: bool,
    /// The maximum number of entries per section.
    pub max_impacts: usize,
    /// Omit the verdict and findings, for commands that print their own.
    pub only_impacts: bool,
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

impl<'v> DiffView<'v> {
    /// Calls `render` with a view of `diff`.
    pub(crate) fn with<T>(
        diff: &Diff<'_>,
        denied: &BTreeSet<ImpactKind>,
        end: DiffOutcome,
        sources: &Sources,
        render: impl FnOnce(DiffView<'_>) -> T,
    ) -> T {
        let [unreadable, refused, unchecked, notes] = &[
            &diff.unreadable,
            &diff.refused,
            &diff.unchecked,
            &diff.notes,
        ]
        .map(|findings| findings.iter().collect::<Vec<_>>());
        render(DiffView {
            objects: &diff.objects,
            findings: DiffFindings {
                unreadable,
                refused,
                unchecked,
                open: &diff.open,
                notes,
            },
            denied,
            verdict: diff.verdict(),
            end,
            sources,
        })
    }

    /// Renders the report for a terminal.
    pub(crate) fn text(self, extent: ReportExtent) -> Document {
        ChangeReport::new(self, extent.expand).document(extent)
    }

    fn impacts(self) -> impl Iterator<Item = &'v Impact<'v>> {
        self.objects.iter().flat_map(|object| &object.impacts)
    }

    fn count_by_kind(self) -> BTreeMap<ImpactKind, usize> {
        let mut counts = BTreeMap::new();
        for impact in self.impacts() {
            *counts.entry(impact.kind()).or_default() += 1;
        }
        counts
    }

    fn count_affected(self) -> AffectedCounts {
        let (mut shoots, mut pools) = (HashSet::new(), HashSet::new());
        for pool in self.impacts().flat_map(|impact| &impact.pools) {
            shoots.insert(pool.at);
            if !pool.pool.is_empty() {
                pools.insert((pool.at, pool.pool));
            }
        }
        let shoots_with_pools: HashSet<_> = pools.iter().map(|(shoot, _)| *shoot).collect();
        AffectedCounts {
            shoots: shoots.len(),
            shoots_with_pools: shoots_with_pools.len(),
            pools: pools.len(),
        }
    }
}

/// The number of distinct Shoots and worker pools that a change affects.
struct AffectedCounts {
    shoots: usize,
    /// The Shoots with at least one affected worker pool.
    shoots_with_pools: usize,
    pools: usize,
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    DiffFindings as Findings, DiffOutcome as End, DiffView as View, EditEffects as Changes,
};
