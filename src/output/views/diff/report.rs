//! The format-independent report: the verdict, then rejections, risks and routine changes.

use std::collections::HashSet;
use std::sync::Arc;

use super::matrix::ChangeMatrix;
use super::{DiffView, ReportEntry, ReportSection, ReportStatus, impacts, messages, summary};
use crate::analysis::impact::harm::would_harm_shoots;
use crate::analysis::impact::{Impact, ImpactEntryKind, ImpactKind};
use crate::base::model::object::ObjectKind;
use crate::base::ordering::Order as _;
use crate::base::source::{Place, Sources};
use crate::check::rules::{self, RuleCheck};
use crate::ops::diff::{ChangeState, ChangedObject, NO_SHOOTS};
use crate::ops::risk::{Risk, RiskKind};
use crate::output::findings::group_similar;

/// The report on a change. It owns its text, so callers can extend it or combine several.
#[derive(Clone, Debug)]
pub(crate) struct ChangeReport {
    /// The command that produced the report.
    pub command: &'static str,
    pub status: ReportStatus,
    /// The verdict as one sentence.
    pub headline: String,
    /// Within a section the most severe entry comes first, so that truncation keeps it.
    pub entries: Vec<ReportEntry>,
    /// The closing line with the totals. May be empty.
    pub summary: String,
    /// The title of the HTML page.
    pub title: String,
    /// Tables that only the HTML page shows.
    pub matrices: Vec<ChangeMatrix>,
}

impl ChangeReport {
    /// Builds the report. With `expand`, lists of names are not abbreviated.
    pub fn new(view: DiffView<'_>, expand: bool) -> Self {
        Self::with_policy(view, expand, |_, _, _, _| {})
    }

    /// Builds the report, letting `policy` annotate each risk or move it to another section.
    pub fn with_policy<'v>(
        view: DiffView<'v>,
        expand: bool,
        mut policy: impl FnMut(&ChangedObject<'v>, &Impact<'v>, Risk, &mut ReportEntry),
    ) -> Self {
        let mut entries = finding_entries(view);
        let mut ranked = Vec::new();
        let mut matrices = Vec::new();
        let mut shoots_at_risk: HashSet<Place> = HashSet::new();
        let related = view
            .findings
            .refused
            .iter()
            .filter_map(|finding| finding.related.first());
        let rejected_places: HashSet<Place> = related.map(|label| label.place).collect();
        let rejected_shoots: HashSet<_> = (view.findings.refused.iter())
            .filter(|finding| finding.subject.kind() == ObjectKind::Shoot.as_str())
            .map(|finding| (finding.place.file, finding.subject.qualified()))
            .collect();
        let without_shoots: HashSet<_> = (view.findings.notes.iter())
            .filter(|note| note.rule == NO_SHOOTS)
            .map(|note| Arc::as_ptr(&note.subject))
            .collect();
        for object in view.objects {
            let lacks_shoots = without_shoots.contains(&Arc::as_ptr(object.item.subject()));
            let is_rejected_shoot = object.item.object.kind == ObjectKind::Shoot
                && rejected_shoots.contains(&(object.item.file, object.item.object.qualified()));
            let title = messages::object_title(object, view.sources);
            ranked.extend(
                object_entry(object, &title, view.sources, expand)
                    .map(|(kind, entry)| ((None, kind), entry)),
            );
            let unanalyzed = object.not_judged.iter();
            entries.extend(
                unanalyzed.map(|field| ReportEntry::new(ReportSection::Unanalyzed, &title, field)),
            );
            for (impact, risk) in reported_impacts(object, &rejected_places) {
                let mut entry = impact_entry((object, &title), (impact, risk), view, expand);
                // Maintenance never sees the versions of a rejected manifest.
                if is_rejected_shoot
                    && impact.kind() == ImpactKind::Maintenance
                    && entry.section == ReportSection::Routine
                {
                    continue;
                }
                if lacks_shoots
                    && entry.section == ReportSection::Routine
                    && would_harm_shoots(impact)
                {
                    (entry.section, entry.symbol) = (ReportSection::Risk, "!");
                    entry.details.push(
                        "affects: unknown; the input has no Shoots for this profile (use --with)"
                            .to_owned(),
                    );
                }
                if let Some(risk) = risk {
                    policy(object, impact, risk, &mut entry);
                }
                if entry.section == ReportSection::Risk {
                    shoots_at_risk.extend(impact.pools.iter().map(|pool| pool.at));
                }
                ranked.push(((risk.map(|risk| risk.kind), impact.kind()), entry));
            }
            matrices.extend(ChangeMatrix::new(title, &object.impacts));
        }
        ranked.order_by_key(|(rank, _)| *rank);
        entries.extend(ranked.into_iter().map(|(_, entry)| entry));
        let (status, headline) = summary::verdict(view, shoots_at_risk.len());
        Self {
            command: "cpcap diff",
            status,
            headline,
            summary: summary::totals(view, &entries),
            title: summary::page_title(view),
            entries,
            matrices,
        }
    }

    /// Returns the sections that have entries, in display order.
    pub fn sections(&self) -> Vec<(ReportSection, Vec<&ReportEntry>)> {
        let with_entries = |section: ReportSection| {
            let entries: Vec<_> = self
                .entries
                .iter()
                .filter(|entry| entry.section == section)
                .collect();
            (!entries.is_empty()).then_some((section, entries))
        };
        ReportSection::ALL
            .into_iter()
            .filter_map(with_entries)
            .collect()
    }
}

/// Classifies the impacts of an object. A removal that the API server rejects is already listed as
/// an error and never takes effect, so it is not a risk and does not change maintenance.
fn reported_impacts<'v>(
    object: &'v ChangedObject<'v>,
    rejected_places: &HashSet<Place>,
) -> Vec<(&'v Impact<'v>, Option<Risk>)> {
    let key = |impact: &'v Impact<'v>| impact.entry.as_ref().map(|entry| (entry.of, &*entry.name));
    let mut impacts = object.classify_impacts();
    let mut rejected = HashSet::new();
    for (impact, risk) in &mut impacts {
        let is_version = matches!(
            impact.list(),
            Some(ImpactEntryKind::KubernetesVersion | ImpactEntryKind::ImageVersion)
        );
        let is_removal = impact.kind() == ImpactKind::Removed || impact.is_gone();
        if is_version
            && is_removal
            && impact
                .old
                .is_some_and(|place| rejected_places.contains(&place))
        {
            rejected.insert(key(impact));
            *risk = None;
        }
    }
    impacts.retain(|(impact, _)| {
        impact.kind() != ImpactKind::Maintenance || !rejected.contains(&key(impact))
    });
    impacts
}

fn finding_entries(view: DiffView<'_>) -> Vec<ReportEntry> {
    let mut entries = Vec::new();
    for (section, findings) in [
        (ReportSection::Rejected, view.findings.refused),
        (ReportSection::Unknown, view.findings.unreadable),
        (ReportSection::Unknown, view.findings.unchecked),
        (ReportSection::Note, view.findings.notes),
    ] {
        for group in group_similar(findings, |_| false) {
            // Each risk entry of the profile reports the missing Shoots instead.
            if group.first.rule == NO_SHOOTS {
                continue;
            }
            let id = entries.len();
            let is_apply_advice = section == ReportSection::Note
                && rules::find(group.first.rule)
                    .is_some_and(|rule| matches!(rule.check, RuleCheck::Apply));
            let section = if is_apply_advice {
                ReportSection::Advice
            } else {
                section
            };
            entries.extend(
                std::iter::once(group.first)
                    .chain(group.others)
                    .map(|finding| ReportEntry {
                        group: Some(id),
                        ..ReportEntry::from_finding(section, finding, view.sources)
                    }),
            );
        }
    }
    entries.extend(view.findings.open.iter().map(|open| {
        ReportEntry::new(
            ReportSection::Unknown,
            "",
            messages::uncertainty(open, view.sources),
        )
    }));
    entries
}

/// Describes what happens to the object itself, unless other entries already do.
fn object_entry(
    object: &ChangedObject<'_>,
    title: &str,
    sources: &Sources,
    expand: bool,
) -> Option<(ImpactKind, ReportEntry)> {
    let (kind, section, text) = match (object.state, object.other) {
        (_, Some(previous)) => (
            ImpactKind::Changed,
            ReportSection::Advice,
            messages::renamed(title, previous, &object.lost, expand),
        ),
        _ if !object.impacts.is_empty() => return None,
        (ChangeState::Added, _) => (
            ImpactKind::Added,
            ReportSection::Routine,
            format!("added {title}"),
        ),
        (ChangeState::Removed, _) => (
            ImpactKind::Removed,
            ReportSection::Routine,
            format!("removed {title}"),
        ),
        _ if !object.not_judged.is_empty() => return None,
        _ => (
            ImpactKind::Changed,
            ReportSection::Routine,
            format!(
                "modified {title}: no effect on versions, image selection or maintenance was found"
            ),
        ),
    };
    let entry = ReportEntry {
        symbol: change_symbol(kind),
        location: sources.place_of(object.item.name_at()),
        ..ReportEntry::new(section, "", text)
    };
    Some((kind, entry))
}

fn impact_entry(
    (object, title): (&ChangedObject<'_>, &str),
    (impact, risk): (&Impact<'_>, Option<Risk>),
    view: DiffView<'_>,
    expand: bool,
) -> ReportEntry {
    let (section, symbol) = match risk.map(|risk| risk.kind) {
        _ if object.is_removed_in_use() => (ReportSection::Rejected, "✗"),
        Some(RiskKind::UpdatesBlocked) => (ReportSection::Risk, "✗"),
        Some(_) => (ReportSection::Risk, "!"),
        None if view.denied.contains(&impact.kind()) => (ReportSection::Denied, "✗"),
        None => (ReportSection::Routine, change_symbol(impact.kind())),
    };
    let description = impacts::ImpactDescription {
        object,
        impact,
        risk,
        expand,
    };
    let place = impact.new.or(impact.old);
    ReportEntry {
        symbol,
        location: place
            .map(|place| view.sources.place_of(place))
            .unwrap_or_default(),
        details: description.details(view.sources),
        ..ReportEntry::new(section, title, description.text())
    }
}

fn change_symbol(kind: ImpactKind) -> &'static str {
    match kind {
        ImpactKind::Added | ImpactKind::Compatible => "+",
        ImpactKind::Removed | ImpactKind::Incompatible | ImpactKind::NoArtifact => "-",
        _ => "~",
    }
}
