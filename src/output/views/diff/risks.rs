//! Describes risks: what happens, the edit that causes it, and the affected Shoots.

use super::impacts::ChangeDescription;
use super::messages::{name_list, object_title};
use super::report::{ReportContext, object_finding};
use super::{ReportEntry, ReportFinding};
use crate::analysis::impact::Change;
use crate::analysis::messages::{format_date, group_by_key, pluralize};
use crate::base::config::risk::RiskKind;
use crate::base::finding::Finding;
use crate::base::model::object::qualified_name;
use crate::base::source::Place;
use crate::ops::assessment::{
    AssessedItem, AssessedRisk, Category, ItemContent, RiskDecision, RiskEffect, unite_pools,
};

/// The number of further effects that an entry lists.
const MAX_EFFECTS: usize = 2;

/// Returns one entry for the risks of each cause, and another for its accepted risks.
pub(super) fn entries(context: ReportContext<'_>) -> Vec<ReportEntry> {
    let risks = (context.assessment.items.iter()).filter_map(|item| match &item.content {
        ItemContent::Risk(risk) => Some(((item.category, risk.cause), risk)),
        _ => None,
    });
    let groups = group_by_key(risks).into_iter();
    groups
        .map(|((category, _), risks)| describe(context, category, &risks))
        .collect()
}

pub(super) fn finding<'a>(
    context: ReportContext<'a>,
    item: &AssessedItem<'a>,
    risk: &AssessedRisk<'a>,
) -> ReportFinding {
    let entry = describe(context, item.category, &[risk]);
    let message = format!("{}; {}", entry.text, entry.details.join("; "));
    // Only the new revision can be annotated.
    let place = match risk.effects[0] {
        RiskEffect::Change(change, _) => change.new,
        RiskEffect::Shoots(risk) => risk.place,
    };
    let place = place.or_else(|| risk.edit?.new);
    let finding = Finding {
        anchor: anchor(risk),
        help: (item.category == Category::Risk).then(|| risk.kind.advice().to_owned()),
        ..object_finding("check/risk", risk.object, place, message)
    };
    let shoots = risk.pools.chunk_by(|a, b| a.at == b.at);
    ReportFinding {
        risk: Some(risk.kind),
        shoots: shoots
            .map(|pools| qualified_name(pools[0].namespace, pools[0].shoot))
            .collect(),
        ..ReportFinding::new(item.category, item.fails, finding)
    }
}

/// Describes `risks`, which have the same cause. There is at least one.
fn describe<'a>(
    context: ReportContext<'a>,
    category: Category,
    risks: &[&AssessedRisk<'a>],
) -> ReportEntry {
    let AssessedRisk { object, edit, .. } = *risks[0];
    let describe_change = |change, risk| ChangeDescription {
        object,
        change,
        risk,
        expand: context.expand,
    };
    let mut effects: Vec<_> = risks.iter().flat_map(|risk| risk.effects.clone()).collect();
    let is_edit = |effect: &RiskEffect<'_>| matches!(effect, RiskEffect::Change(change, _) if edit.is_some_and(|edit| is_same_edit(change, edit)));
    effects.sort_by_key(|effect| !is_edit(effect));
    let texts = effects.iter().map(|effect| match *effect {
        RiskEffect::Change(change, risk) => describe_change(change, Some(risk)).text(),
        RiskEffect::Shoots(risk) => risk.effect.clone(),
    });
    let mut texts = group_by_key(texts.map(|text| (text, ())))
        .into_iter()
        .map(|(text, _)| text);
    let title = object_title(&object, context.sources);
    let mut entry = ReportEntry::new(category, title, texts.next().unwrap_or_default());
    if category == Category::Risk
        && risks
            .iter()
            .any(|risk| risk.kind == RiskKind::UpdatesBlocked)
    {
        entry.symbol = "✗";
    }
    let pools = unite_pools(risks.iter().map(|risk| risk.pools.as_slice()));
    let (place, reason): (Option<Place>, _) = match effects[0] {
        RiskEffect::Change(change, risk) => {
            let description = describe_change(change, Some(risk));
            entry.add_detail("effect", description.effect());
            (change.new.or(change.old), description.cause())
        }
        RiskEffect::Shoots(risk) => {
            entry.add_detail(
                "when",
                risk.date.map(|date| format!("after {}", format_date(date))),
            );
            entry.add_detail("regions", regions(risks[0], context.expand));
            (risk.place, risk.reason.clone())
        }
    };
    entry.location = context.location(place);
    add_further_effects(&mut entry, texts.collect(), context.expand);
    match edit.filter(|_| !is_edit(&effects[0])) {
        None => entry.add_detail("cause", reason),
        Some(edit) => {
            let explains = |effect| match effect {
                RiskEffect::Change(change, _) => {
                    change.missing().is_some() || change.stuck().is_some()
                }
                RiskEffect::Shoots(_) => true,
            };
            entry.add_detail("reason", reason.filter(|_| explains(effects[0])));
            let mut cause = describe_change(edit, None).text();
            match context.location(edit.new.or(edit.old)) {
                location if location.is_empty() || location == entry.location => {}
                location => cause += &format!(" ({location})"),
            }
            entry.add_detail("cause", Some(cause));
        }
    }
    if pools.is_empty() {
        let unknown = "unknown; the input has no Shoots for this profile (use --stored)";
        entry.add_detail("affects", Some(unknown.to_owned()));
    } else if !object.is_shoot() || matches!(effects[0], RiskEffect::Shoots(_)) {
        entry.add_affected(&pools, context.sources, context.expand);
    }
    entry.add_detail(
        "risk",
        Some(join_distinct(risks, ", ", |risk| {
            Some(risk.kind.code().to_owned())
        })),
    );
    if category == Category::Accepted {
        let reasons = join_distinct(risks, "; ", |risk| {
            describe_acceptance(context, risk.kind, &risk.decision)
        });
        entry.add_detail("accepted", Some(reasons));
    }
    entry
}

fn is_same_edit(change: &Change<'_>, edit: &Change<'_>) -> bool {
    (change.kind(), &change.entry) == (edit.kind(), &edit.entry)
}

fn add_further_effects(entry: &mut ReportEntry, texts: Vec<String>, expand: bool) {
    let shown = match texts.len() {
        count if expand || count <= MAX_EFFECTS + 1 => count,
        _ => MAX_EFFECTS,
    };
    let omitted = texts.len() - shown;
    for text in texts.into_iter().take(shown) {
        entry.add_detail("also", Some(text));
    }
    if omitted > 0 {
        let more = format!("{} (use --expand)", pluralize(omitted, "more effect"));
        entry.add_detail("also", Some(more));
    }
}

/// Lists the regions of the affected pools, if the risk depends on the region.
fn regions(risk: &AssessedRisk<'_>, expand: bool) -> Option<String> {
    let mut regions: Vec<_> = risk.pools.iter().map(|pool| pool.region).collect();
    regions.sort_unstable();
    regions.dedup();
    matches!(
        risk.kind,
        RiskKind::NoArtifact | RiskKind::WrongArchitecture | RiskKind::ArtifactChanged
    )
    .then(|| name_list(&regions, "region", expand))
}

fn join_distinct(
    risks: &[&AssessedRisk<'_>],
    separator: &str,
    describe: impl Fn(&AssessedRisk<'_>) -> Option<String>,
) -> String {
    let mut parts: Vec<String> = risks.iter().filter_map(|risk| describe(risk)).collect();
    parts.dedup();
    parts.join(separator)
}

pub(super) fn describe_acceptance(
    context: ReportContext<'_>,
    kind: RiskKind,
    decision: &RiskDecision<'_>,
) -> Option<String> {
    Some(match decision {
        RiskDecision::Denied | RiskDecision::Stands => return None,
        RiskDecision::HasNotice => {
            let days = context.assessment.policy.policy.forced_upgrade_days;
            format!("more than {days} days' notice")
        }
        RiskDecision::NotEnforced => format!("{} is not in `check.fail-on`", kind.code()),
        RiskDecision::Accepted(reasons) => reasons.join("; "),
    })
}

/// Identifies a risk in fingerprints, which must not change when a message is reworded.
fn anchor(risk: &AssessedRisk<'_>) -> String {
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
