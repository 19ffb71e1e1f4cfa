//! Describes risks: what happens, the edit that causes it, and the affected Shoots.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::messages::{format_date, pluralize};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::Finding;
use cpcap_base::grouping::group_by_key;
use cpcap_base::limit::Limit;
use cpcap_base::model::natural::compare_naturally;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Place;
use cpcap_compare::impact::{
    AffectedPool, FlavorEffect, Impact, ImpactCause, ImpactEntry, ImpactKind, ShootRisk,
};
use cpcap_compare::plan::ChangedObject;
use cpcap_compare::verdict::{
    AssessedItem, AssessedRisk, Category, CauseId, EditKey, ItemContent, RiskDecision, RiskEffect,
    unite_pools,
};

use super::affected::{AffectedShoot, describe_shoots};
use super::availability::changes_availability;
use super::context::{ReportContext, object_finding};
use super::entry::EntrySubject;
use super::impacts::{ChangeDescription, describe_cause};
use super::messages::{name_list, object_title};
use super::projects::{describe_overrides, describe_owners};
use super::siblings::{CombinedChange, MAX_UNGROUPED, SiblingKey, collect_distinct};
use super::{DetailLabel, EntryDetail, EntryMarker, ReportEntry, ReportFinding};
use crate::views::acceptances::{UNKNOWN_REASON, propose_entry_acceptances};

/// Up to this many further effects are all listed.
const MAX_EFFECTS: usize = 2;

/// Equal for the risks that share an entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum GroupKey<'a> {
    Cause(CauseId),
    /// The same edit to many entries of an object.
    Siblings(Place, SiblingKey<'a>),
    /// Types become unavailable in the zones of an object.
    Availability(Place),
}

/// Returns one entry for the risks of each cause, and another for its accepted risks.
pub(super) fn list_entries(context: ReportContext<'_>) -> Vec<ReportEntry> {
    let risks = context.items().filter_map(|item| match &item.content {
        ItemContent::Risk(risk) if context.expand || !risk.is_scheduled() => {
            Some(((item.category, item.is_gap(), risk.cause), (risk, item.fails)))
        }
        _ => None,
    });
    let causes = group_by_key(risks).into_iter().map(|((category, is_gap, cause), risks)| {
        let AssessedRisk { object, edit, .. } = *risks[0].0;
        let key = match edit.and_then(SiblingKey::new) {
            _ if context.expand || object.is_shoot() => GroupKey::Cause(cause),
            Some(key) => GroupKey::Siblings(object.item.name_at(), key),
            None if edit.is_some_and(changes_availability) => {
                GroupKey::Availability(object.item.name_at())
            }
            _ => GroupKey::Cause(cause),
        };
        ((category, is_gap, key), risks)
    });
    let mut entries = Vec::new();
    for ((category, is_gap, key), mut causes) in group_by_key(causes) {
        if causes.len() > MAX_UNGROUPED || matches!(key, GroupKey::Availability(_)) {
            causes = vec![causes.concat()];
        }
        for risks in causes {
            let (risks, fails): (Vec<_>, Vec<_>) = risks.into_iter().unzip();
            let mut entry =
                describe_risks(context, category, &risks).failing(fails.contains(&true));
            if is_gap {
                entry.marker = match category {
                    Category::Unknown => EntryMarker::Missing,
                    _ => EntryMarker::Unknown,
                };
            }
            entries.push(entry);
        }
    }
    entries
}

pub(super) fn build_finding<'a>(
    context: ReportContext<'a>,
    item: &AssessedItem<'a>,
    risk: &AssessedRisk<'a>,
) -> ReportFinding {
    let entry = describe_risks(context, item.category, &[risk]);
    let message = entry.message();
    // Only the new revision can be annotated.
    let effect = &risk.effects[0];
    let place = risk.locate_effect(effect).or_else(|| risk.edit?.new);
    let finding = Finding {
        anchor: build_anchor(effect),
        ..object_finding("check/risk", risk.object.item, place, message)
    };
    let mut reported = ReportFinding::for_risk(item, risk.kind, &risk.pools, finding);
    if let Some(help) = &mut reported.finding.help {
        for acceptance in
            propose_entry_acceptances(context.assessment.policy, [item], UNKNOWN_REASON)
        {
            *help =
                format!("{help} To accept it, add to `check.accept` in .cpcap.yaml: {acceptance}");
        }
    }
    reported
}

/// Describes `risks`, whose causes are the same or siblings. There is at least one.
fn describe_risks<'a>(
    context: ReportContext<'a>,
    category: Category,
    risks: &[&AssessedRisk<'a>],
) -> ReportEntry {
    let object = risks[0].object;
    let mut effects: Vec<_> = risks.iter().flat_map(|risk| &risk.effects).collect();
    effects.stable_sort_by_key(|effect| (effect.risk.date, effect.risk.kind));
    let title = object_title(object, context.sources);
    let mut entry = ReportEntry::new(category, title, "");
    entry.edits = collect_distinct(risks.iter().map(|risk| EditKey::for_risk(risk)));
    entry.subject = Some(EntrySubject::for_object(object));
    let Some(&first) = effects.first() else {
        return entry;
    };
    entry.text.clone_from(&first.risk.effect);
    entry.location = context.location(risks[0].locate_effect(first));
    let deadlines = Deadlines::new(context, &effects);
    entry.add_detail(DetailLabel::When, deadlines.describe(first));
    entry.add_regions(list_regions(first, &effects), context.expand);
    add_explanation(context, &mut entry, first, risks);
    let lines = effects.iter().map(|effect| {
        let ShootRisk { kind, date, effect: text, .. } = effect.risk;
        let deadline = if *date == first.risk.date { None } else { deadlines.describe(effect) };
        match deadline {
            Some(date) => ((*kind, deadlines.is_postponed(effect)), format!("{text} ({date})")),
            None => ((*kind, false), text.clone()),
        }
    });
    // The first line is the entry's own.
    let further = collect_distinct(lines).split_off(1);
    add_further_effects(&mut entry, first.risk.kind, further, context.expand);
    for text in describe_scope(object, &effects, context.expand) {
        entry.add_detail(DetailLabel::Change, Some(text));
    }
    entry.add_detail(DetailLabel::MachineTypes, list_moved_machine_types(object, &effects));
    let releases = effects.iter().filter_map(|effect| effect.risk.release.as_ref());
    let reached = releases.flat_map(|release| &release.machine_types).copied().collect();
    entry.add_detail(
        DetailLabel::Projects,
        describe_owners(&object.projects, &reached, context.expand),
    );
    let edits: Vec<_> = risks.iter().filter_map(|risk| risk.edit).collect();
    entry.add_detail(
        DetailLabel::Overrides,
        describe_overrides(&object.projects, &edits, context.expand),
    );
    let pools = unite_pools(risks.iter().map(|risk| risk.pools.as_slice()));
    if pools.is_empty() {
        let unknown = "unknown; the input has no Shoots for this profile (use --stored)";
        entry.add_detail(DetailLabel::Affects, Some(unknown.to_owned()));
    } else if !object.is_shoot() {
        entry.add_affected(&pools, context.sources, context.expand);
    } else {
        let names: Vec<_> =
            pools.iter().map(|pool| pool.pool).filter(|name| !name.is_empty()).collect();
        let list = name_list(&names, "pool", context.expand);
        entry.add_detail(DetailLabel::WorkerPools, (!names.is_empty()).then_some(list));
    }
    let kinds =
        group_by_key(risks.iter().map(|risk| (risk.kind, ()))).into_iter().map(|(kind, risks)| {
            match risks.len() {
                count @ 2.. if context.expand => format!("{} ({count})", kind.code()),
                _ => kind.code().to_owned(),
            }
        });
    entry.add_detail(DetailLabel::Risk, Some(kinds.collect::<Vec<_>>().join(", ")));
    let reasons = collect_distinct(
        risks.iter().filter_map(|risk| describe_acceptance(context, risk.kind, &risk.decision)),
    );
    entry.add_detail(DetailLabel::Accepted, (!reasons.is_empty()).then(|| reasons.join("; ")));
    entry
}

/// A kind of harm, and the profile entry that it concerns.
type RiskSubject<'e> = (RiskKind, Option<&'e ImpactEntry<'e>>);

/// The Shoots that each harm reaches on each date. A NamespacedCloudProfile can postpone a date.
struct Deadlines<'e> {
    context: ReportContext<'e>,
    pools: BTreeMap<RiskSubject<'e>, BTreeMap<Option<Time>, Vec<AffectedPool<'e>>>>,
}

impl<'e> Deadlines<'e> {
    fn new(context: ReportContext<'e>, effects: &[&RiskEffect<'e>]) -> Self {
        let mut pools: BTreeMap<_, BTreeMap<_, Vec<_>>> = BTreeMap::new();
        for RiskEffect { risk, .. } in effects {
            let dates = pools.entry((risk.kind, risk.entries.first())).or_default();
            dates.entry(risk.date).or_default().extend(&risk.pools);
        }
        Self { context, pools }
    }

    /// Whether the same harm reaches other Shoots earlier.
    fn is_postponed(&self, effect: &RiskEffect<'e>) -> bool {
        let risk = effect.risk;
        self.pools[&(risk.kind, risk.entries.first())].keys().any(|date| *date < risk.date)
    }

    /// Returns the date of an effect, with its Shoots if the same harm reaches others on another date.
    fn describe(&self, effect: &RiskEffect<'e>) -> Option<String> {
        let risk = effect.risk;
        let date = format!("after {}", format_date(risk.date?));
        let dates = &self.pools[&(risk.kind, risk.entries.first())];
        let shoots = (dates.len() > 1).then(|| {
            let shoots = AffectedShoot::list(&dates[&risk.date], self.context.sources);
            describe_shoots(&shoots, true, self.context.expand)
        });
        Some(match shoots.flatten() {
            Some(shoots) => format!("{date} for {shoots}"),
            None => date,
        })
    }
}

/// Lists the regions of the effects that are like `first`, if they depend on the region.
fn list_regions(first: &RiskEffect<'_>, effects: &[&RiskEffect<'_>]) -> Vec<String> {
    let kind = first.risk.kind;
    let lacks_image = |change: &&Impact<'_>| change.missing().is_some();
    let is_regional = first.changes.iter().any(lacks_image)
        || matches!(
            kind,
            RiskKind::NoArtifact | RiskKind::WrongArchitecture | RiskKind::ArtifactChanged
        );
    let alike = effects.iter().filter(|effect| is_regional && effect.risk.kind == kind);
    let pools = alike.flat_map(|effect| &effect.risk.pools);
    let mut regions = collect_distinct(pools.map(|pool| pool.region));
    regions.stable_sort_by(|first, second| compare_naturally(first, second));
    regions.into_iter().map(str::to_owned).collect()
}

/// Describes the changes that name machine types or provider images, which the risks do not.
/// Without `expand`, that is only the first effect's missing provider image.
fn describe_scope<'a>(
    object: &'a ChangedObject<'a>,
    effects: &[&RiskEffect<'a>],
    expand: bool,
) -> Vec<String> {
    let limit = Limit::unless(expand, 1);
    let effects = &effects[..limit.apply(effects.len())];
    let changes =
        effects.iter().flat_map(|effect| &effect.changes[..limit.apply(effect.changes.len())]);
    let details = changes.filter(|change| match change.kind() {
        ImpactKind::NoArtifact => true,
        ImpactKind::Artifact | ImpactKind::Stuck => expand && !change.machine_types.is_empty(),
        _ => false,
    });
    collect_distinct(details.map(|change| {
        ChangeDescription::new(object, &CombinedChange::new(&[change]), expand).text()
    }))
}

/// Names the machine types that get another image in the same version, whether or not a pool has them.
fn list_moved_machine_types(
    object: &ChangedObject<'_>,
    effects: &[&RiskEffect<'_>],
) -> Option<String> {
    let profile = object.profile.as_ref()?;
    let changes = effects.iter().flat_map(|effect| &effect.changes);
    let moves = changes.filter(|change| {
        matches!(change.flavor, Some(FlavorEffect::Moved(_) | FlavorEffect::Incompatible(_)))
    });
    let names: BTreeSet<&str> =
        moves.flat_map(|change| change.machine_types.iter().copied()).collect();
    (!names.is_empty()).then(|| profile.list_machine_types(names).format())
}

/// Says why the `first` effect of `risks` happens, and which edit causes it.
fn add_explanation<'a>(
    context: ReportContext<'a>,
    entry: &mut ReportEntry,
    first: &RiskEffect<'a>,
    risks: &[&AssessedRisk<'a>],
) {
    let object = risks[0].object;
    let change = first.changes.first().copied();
    if let Some(change) = change
        && first.risk.reason.is_none()
    {
        let change = CombinedChange::new(&[change]);
        let description = ChangeDescription::new(object, &change, context.expand);
        entry.add_detail(DetailLabel::Effect, description.effect());
    }
    if matches!(first.risk.kind, RiskKind::ArtifactChanged | RiskKind::FlavorChanged)
        && first.risk.date.is_none()
        && !first.risk.is_networking
    {
        let effect = "running nodes keep the old image, and new nodes get the new one";
        entry.add_detail(DetailLabel::Effect, Some(effect.to_owned()));
    }
    entry.add_detail(DetailLabel::Reason, first.risk.reason.clone());
    let edits: Vec<_> = risks.iter().filter_map(|risk| risk.edit).collect();
    if edits.is_empty() {
        // A changed list is the fallback if no cause was found.
        let cause = change.and_then(|change| change.causes.first().copied());
        let cause = cause.filter(|cause| *cause != ImpactCause::ChangedLists);
        let cause = cause.filter(|cause| {
            !first.risk.is_networking || *cause != ImpactCause::ChangedProviderPart
        });
        let cause = cause.and_then(describe_cause);
        entry.add_detail(DetailLabel::Cause, cause.map(str::to_owned));
        if entry.location.is_none() {
            entry.location = context.location(change.and_then(|change| change.old));
        }
        return;
    }
    let edit = CombinedChange::new(&edits);
    let mut cause = EntryDetail::new(
        DetailLabel::Cause,
        ChangeDescription::new(object, &edit, context.expand).text(),
    );
    match context.location(edit.change.new.or(edit.change.old)) {
        location if location == entry.location => {}
        location if entry.location.is_none() => entry.location = location,
        location => cause.location = location,
    }
    entry.details.push(cause);
    entry.add_detail(DetailLabel::Reason, context.explain_indirect_removal(object, edits[0]));
}

/// Lists few effects in full. Otherwise, lists one for each kind of risk other than `first`, and one of
/// each kind that is postponed for some Shoots.
fn add_further_effects(
    entry: &mut ReportEntry,
    first: RiskKind,
    mut effects: Vec<((RiskKind, bool), String)>,
    expand: bool,
) {
    let count = effects.len();
    if !expand && count > MAX_EFFECTS {
        let mut kinds = HashSet::from([(first, false)]);
        effects.retain(|(kind, _)| kinds.insert(*kind));
    }
    let omitted = count - effects.len();
    for (_, text) in effects {
        entry.add_detail(DetailLabel::Also, Some(text));
    }
    if omitted > 0 {
        let note = format!("{} (use --expand)", pluralize(omitted, "similar effect"));
        entry.add_detail(DetailLabel::Also, Some(note));
    }
}

pub(super) fn describe_acceptance(
    context: ReportContext<'_>,
    kind: RiskKind,
    decision: &RiskDecision<'_>,
) -> Option<String> {
    Some(match decision {
        RiskDecision::Denied | RiskDecision::Unaccepted | RiskDecision::Unchecked => return None,
        RiskDecision::HasNotice => {
            let days = context.assessment.policy.policy.forced_upgrade_days;
            format!("more than {days} days' notice")
        }
        RiskDecision::NotEnforced => format!("{} is not in `check.fail-on`", kind.code()),
        RiskDecision::Accepted(reasons) => reasons.join("; "),
    })
}

/// Identifies a risk in fingerprints, which must not change when a message is reworded.
fn build_anchor(effect: &RiskEffect<'_>) -> String {
    let entries = effect.risk.entries.iter();
    let mut parts = vec![effect.risk.kind.code()];
    parts.extend(entries.flat_map(|entry| [entry.of, &*entry.name]));
    parts.join(" ")
}
