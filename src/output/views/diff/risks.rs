//! Describes risks: what happens, the edit that causes it, and the affected Shoots.

use std::collections::HashSet;

use super::context::{ReportContext, object_finding};
use super::impacts::ChangeDescription;
use super::messages::{name_list, object_title};
use super::siblings::{CombinedChange, MAX_UNGROUPED, SiblingKey, collect_distinct};
use super::{ReportEntry, ReportFinding};
use crate::analysis::impact::ImpactCause;
use crate::analysis::messages::{format_date, group_by_key, pluralize};
use crate::base::config::risk::RiskKind;
use crate::base::finding::Finding;
use crate::base::sort::StableSort as _;
use crate::base::source::Place;
use crate::ops::assessment::{
    AssessedItem, AssessedRisk, Category, CauseId, ItemContent, RiskDecision, RiskEffect,
    unite_pools,
};

/// Up to this many further effects are all listed.
const MAX_EFFECTS: usize = 2;

/// Equal for the risks that share an entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum GroupKey<'a> {
    Cause(CauseId),
    /// The same edit to many entries of an object.
    Siblings(Place, SiblingKey<'a>),
}

/// What one or more effects look like in an entry.
struct EffectText {
    kind: RiskKind,
    text: String,
    place: Option<Place>,
    /// The labelled lines that follow the text.
    details: Vec<(&'static str, Option<String>)>,
    /// Why it happens.
    reason: Option<String>,
    /// Whether the reason adds something to the description of the edit.
    explains_edit: bool,
    /// Whether the text describes the edit itself.
    is_edit: bool,
}

/// Returns one entry for the risks of each cause, and another for its accepted risks.
pub(super) fn list_entries(context: ReportContext<'_>) -> Vec<ReportEntry> {
    let risks = (context.assessment.items.iter()).filter_map(|item| match &item.content {
        ItemContent::Risk(risk) => Some(((item.category, risk.cause), (risk, item.fails))),
        _ => None,
    });
    let causes = group_by_key(risks)
        .into_iter()
        .map(|((category, cause), risks)| {
            let AssessedRisk { object, edit, .. } = *risks[0].0;
            let key = match edit.and_then(SiblingKey::new) {
                Some(key) if !context.expand && !object.is_shoot() => {
                    GroupKey::Siblings(object.item.name_at(), key)
                }
                _ => GroupKey::Cause(cause),
            };
            ((category, key), risks)
        });
    let mut entries = Vec::new();
    for ((category, _), mut causes) in group_by_key(causes) {
        if causes.len() > MAX_UNGROUPED {
            causes = vec![causes.concat()];
        }
        for risks in causes {
            let (risks, fails): (Vec<_>, Vec<_>) = risks.into_iter().unzip();
            entries.push(describe_risks(context, category, &risks).failing(fails.contains(&true)));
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
    let message = format!("{}; {}", entry.text, entry.details.join("; "));
    // Only the new revision can be annotated.
    let place = match risk.effects[0] {
        RiskEffect::Change(change, _) => change.new,
        RiskEffect::Shoots(risk) => risk.place,
    };
    let place = place.or_else(|| risk.edit?.new);
    let finding = Finding {
        anchor: build_anchor(risk),
        ..object_finding("check/risk", risk.object.item, place, message)
    };
    ReportFinding::for_risk(item, risk.kind, &risk.pools, finding)
}

/// Describes `risks`, whose causes are the same or siblings. There is at least one.
fn describe_risks<'a>(
    context: ReportContext<'a>,
    category: Category,
    risks: &[&AssessedRisk<'a>],
) -> ReportEntry {
    let object = risks[0].object;
    let mut effects = describe_effects(context, risks).into_iter();
    let title = object_title(&object, context.sources);
    let mut entry = ReportEntry::new(category, title, "");
    let Some(first) = effects.next() else {
        return entry;
    };
    let further = effects.filter(|effect| effect.text != first.text);
    let mut further = collect_distinct(further.map(|effect| (effect.kind, effect.text)));
    (entry.text, entry.location) = (first.text, context.location(first.place));
    for (label, text) in first.details {
        entry.add_detail(label, text);
    }
    let edits: Vec<_> = risks.iter().filter_map(|risk| risk.edit).collect();
    if first.is_edit || edits.is_empty() {
        entry.add_detail("cause", first.reason);
    } else {
        entry.add_detail("reason", first.reason.filter(|_| first.explains_edit));
        let edit = CombinedChange::new(&edits);
        let mut cause = ChangeDescription::new(object, &edit, None, context.expand).text();
        further.retain(|(_, text)| *text != cause);
        match context.location(edit.change.new.or(edit.change.old)) {
            location if location.is_empty() || location == entry.location => {}
            location if entry.location.is_empty() => entry.location = location,
            location => cause += &format!(" ({location})"),
        }
        entry.add_detail("cause", Some(cause));
    }
    add_further_effects(&mut entry, first.kind, further, context.expand);
    let pools = unite_pools(risks.iter().map(|risk| risk.pools.as_slice()));
    if pools.is_empty() {
        let unknown = "unknown; the input has no Shoots for this profile (use --stored)";
        entry.add_detail("affects", Some(unknown.to_owned()));
    } else if !object.is_shoot() {
        entry.add_affected(&pools, context.sources, context.expand);
    } else if matches!(risks[0].effects[0], RiskEffect::Shoots(_)) {
        let names: Vec<_> = (pools.iter().map(|pool| pool.pool))
            .filter(|name| !name.is_empty())
            .collect();
        let list = name_list(&names, "pool", context.expand);
        entry.add_detail("worker pools", (!names.is_empty()).then_some(list));
    }
    let kinds = group_by_key(risks.iter().map(|risk| (risk.kind, ()))).into_iter();
    let kinds = kinds.map(|(kind, risks)| match risks.len() {
        1 => kind.code().to_owned(),
        count => format!("{} ({count})", kind.code()),
    });
    entry.add_detail("risk", Some(kinds.collect::<Vec<_>>().join(", ")));
    let reasons = collect_distinct(
        risks
            .iter()
            .filter_map(|risk| describe_acceptance(context, risk.kind, &risk.decision)),
    );
    entry.add_detail(
        "accepted",
        (!reasons.is_empty()).then(|| reasons.join("; ")),
    );
    entry
}

/// Describes the effects of `risks`. The most severe comes first.
fn describe_effects<'a>(
    context: ReportContext<'a>,
    risks: &[&AssessedRisk<'a>],
) -> Vec<EffectText> {
    let (object, expand) = (risks[0].object, context.expand);
    let effects = risks
        .iter()
        .flat_map(|risk| risk.effects.iter().map(move |effect| (*risk, *effect)));
    let keyed = effects.enumerate().map(|(index, (risk, effect))| {
        let key = match effect {
            RiskEffect::Change(change, _) if !expand && !object.is_shoot() => {
                SiblingKey::new(change)
            }
            _ => None,
        };
        ((risk.kind, key.ok_or(index)), (risk, effect))
    });
    let groups = group_by_key(keyed).into_iter();
    let texts = groups.map(|((kind, _), group)| match group[0] {
        (_, RiskEffect::Shoots(risk)) => {
            let same_kind = risks.iter().filter(|other| other.kind == kind);
            let pools = same_kind.flat_map(|other| &other.pools);
            let regions = collect_distinct(
                pools
                    .map(|pool| pool.region)
                    .filter(|_| depends_on_region(kind)),
            );
            let date = risk.date.map(|date| format!("after {}", format_date(date)));
            let regions = (!regions.is_empty()).then(|| name_list(&regions, "region", expand));
            EffectText {
                kind,
                text: risk.effect.clone(),
                place: risk.place,
                details: vec![("when", date), ("regions", regions)],
                reason: risk.reason.clone(),
                explains_edit: true,
                is_edit: false,
            }
        }
        (assessed, RiskEffect::Change(first, risk)) => {
            let changes = group.iter().filter_map(|(_, effect)| match effect {
                RiskEffect::Change(change, _) => Some(*change),
                RiskEffect::Shoots(_) => None,
            });
            let combined = CombinedChange::new(&changes.collect::<Vec<_>>());
            let description = ChangeDescription::new(object, &combined, Some(risk), expand);
            EffectText {
                kind,
                text: description.text(),
                place: first.new.or(first.old),
                details: vec![("effect", description.effect())],
                reason: description.cause(),
                explains_edit: first.missing().is_some()
                    || first.missing_upgrade_path().is_some()
                    || first.causes.first() == Some(&ImpactCause::KubeletConstraint),
                is_edit: (assessed.edit)
                    .is_some_and(|edit| (edit.kind(), &edit.entry) == (first.kind(), &first.entry)),
            }
        }
    });
    let mut texts: Vec<_> = texts.collect();
    texts.stable_sort_by_key(|effect| (effect.kind, !effect.is_edit));
    // An edit that is harmful in itself stands for the other effects of its kind.
    texts.dedup_by(|next, first| {
        !expand && first.is_edit && !next.is_edit && first.kind == next.kind
    });
    texts
}

/// Lists few effects in full, and otherwise one for each kind of risk other than `first`.
fn add_further_effects(
    entry: &mut ReportEntry,
    first: RiskKind,
    mut effects: Vec<(RiskKind, String)>,
    expand: bool,
) {
    let count = effects.len();
    if !expand && count > MAX_EFFECTS {
        let mut kinds = HashSet::from([first]);
        effects.retain(|(kind, _)| kinds.insert(*kind));
    }
    let omitted = count - effects.len();
    for (_, text) in effects {
        entry.add_detail("also", Some(text));
    }
    if omitted > 0 {
        let note = format!("{} (use --expand)", pluralize(omitted, "similar effect"));
        entry.add_detail("also", Some(note));
    }
}

fn depends_on_region(kind: RiskKind) -> bool {
    matches!(
        kind,
        RiskKind::NoArtifact | RiskKind::WrongArchitecture | RiskKind::ArtifactChanged
    )
}

pub(super) fn describe_acceptance(
    context: ReportContext<'_>,
    kind: RiskKind,
    decision: &RiskDecision<'_>,
) -> Option<String> {
    Some(match decision {
        RiskDecision::Denied | RiskDecision::Unaccepted => return None,
        RiskDecision::HasNotice => {
            let days = context.assessment.policy.policy.forced_upgrade_days;
            format!("more than {days} days' notice")
        }
        RiskDecision::NotEnforced => format!("{} is not in `check.fail-on`", kind.code()),
        RiskDecision::Accepted(reasons) => reasons.join("; "),
    })
}

/// Identifies a risk in fingerprints, which must not change when a message is reworded.
fn build_anchor(risk: &AssessedRisk<'_>) -> String {
    let mut parts = vec![risk.kind.code()];
    match risk.effects[0] {
        RiskEffect::Shoots(risk) => {
            parts.extend((risk.entries.iter()).flat_map(|entry| [entry.of, &*entry.name]));
        }
        RiskEffect::Change(change, _) => {
            parts.push(change.kind().code());
            parts.extend((change.entry.iter()).flat_map(|entry| [entry.of, &*entry.name]));
            parts.extend((change.images.iter()).flat_map(|&(image, version)| [image, version]));
            let types = change.machine_types.iter().chain(&change.volume_types);
            parts.extend(types.chain(&change.regions));
        }
    }
    parts.join(" ")
}
