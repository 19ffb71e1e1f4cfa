//! Describes the effects of a release: other flavors, pools that are left behind, and early updates.

use std::collections::BTreeSet;

use cpcap_analysis::messages::losses::suggest_remedy;
use cpcap_analysis::messages::pluralize;
use cpcap_base::finding::Finding;
use cpcap_compare::impact::{ReleaseEffect, ReleaseEffectKind, ReleaseImpact, name_machine_types};
use cpcap_compare::plan::ChangedObject;
use cpcap_compare::verdict::{Category, EditKey, ReleaseScope, unite_pools};

use super::context::{ReportContext, object_finding};
use super::entry::EntrySubject;
use super::messages::object_title;
use super::projects::{describe_owners, join};
use super::{DetailLabel, ReportEntry};

const CODE: &str = "check/release";

/// Returns a clause for the first line.
pub(crate) fn describe_release(effect: &ReleaseEffect, scope: &ReleaseScope) -> String {
    let machines = name_machine_types(&scope.machine_types);
    let shoots = match scope.shoots.first_key_value() {
        None => return effect.describe(&machines),
        Some(((_, name), _)) if scope.shoots.len() == 1 => name.clone(),
        Some(_) => pluralize(scope.shoots.len(), "Shoot"),
    };
    let pools = pluralize(scope.shoots.values().map(BTreeSet::len).sum(), "pool");
    if effect.kind == ReleaseEffectKind::Unavailable {
        effect.describe(&shoots)
    } else if effect.lacks_flavor() {
        format!("{}, so {pools} of {shoots} cannot update to it", effect.describe(&machines))
    } else {
        let mut clause = effect.describe(&format!("{pools} of {shoots}"));
        if let Some(capability) = scope.omitted_by_machines.first() {
            clause += &format!(", also on machine types that omit {capability}");
        }
        clause
    }
}

pub(super) fn describe_impact(
    context: ReportContext<'_>,
    category: Category,
    object: &ChangedObject<'_>,
    impact: &ReleaseImpact<'_>,
) -> ReportEntry {
    let finding = build_finding(object, impact);
    let mut entry = ReportEntry {
        location: context.location(impact.place),
        edits: vec![EditKey::for_finding(context.assessment, &finding)],
        subject: Some(EntrySubject::for_object(object)),
        ..ReportEntry::new(category, object_title(object, context.sources), finding.message)
    };
    entry
        .add_detail(DetailLabel::Reason, impact.effect.explain().or_else(|| impact.reason.clone()));
    let changes_flavor = matches!(
        impact.effect.kind,
        ReleaseEffectKind::OtherFlavor(_) | ReleaseEffectKind::WorseFlavor(..)
    );
    let is_reuse = matches!(impact.effect.kind, ReleaseEffectKind::ReusedImage(_));
    if let Some(baseline) =
        impact.baseline.filter(|version| *version != impact.effect.version && !is_reuse)
    {
        entry.add_detail(DetailLabel::ComparedWith, Some(format!("{baseline}, which it follows")));
    } else if changes_flavor && impact.pools.is_empty() {
        let origin = "the highest earlier version that these machine types can run";
        entry.add_detail(DetailLabel::ComparedWith, Some(origin.to_owned()));
    }
    if context.expand && !impact.machine_types.is_empty() {
        let names = Vec::from_iter(impact.machine_types.iter().copied());
        entry.add_detail(DetailLabel::MachineTypes, Some(names.join(", ")));
    }
    let owners = match &impact.effect.kind {
        ReleaseEffectKind::Loss(_, projects) if projects.len() > 1 => {
            join(projects.clone(), ", ", context.expand)
        }
        ReleaseEffectKind::Loss(..) => None,
        _ => describe_owners(&object.projects, &impact.machine_types, context.expand),
    };
    entry.add_detail(DetailLabel::Projects, owners);
    let pools = unite_pools(std::iter::once(impact.pools.as_slice()));
    entry.add_affected(&pools, context.sources, context.expand);
    entry.add_detail(DetailLabel::Help, finding.help);
    entry
}

pub(super) fn build_finding(object: &ChangedObject<'_>, impact: &ReleaseImpact<'_>) -> Finding {
    let effect = &impact.effect;
    let machines = name_machine_types(&impact.list_machine_types());
    let mut message = effect.describe(&machines);
    let help = match effect.kind {
        ReleaseEffectKind::Loss(ref loss, _) => Some(suggest_remedy(loss)),
        ReleaseEffectKind::NoFlavor if effect.is_preview => {
            Some("add the flavor before you release the version, unless support ends on purpose")
        }
        ReleaseEffectKind::NoFlavor => {
            message += ", so those pools are not updated to it";
            Some("add the flavor, or move the pools to another machine type")
        }
        ReleaseEffectKind::UnmappedFlavor(_) => {
            message += &format!(", so pools with {machines} stay on an older version");
            Some("add the flavor to `providerConfig.machineImages`")
        }
        ReleaseEffectKind::Unavailable => {
            Some("start its `lifecycle` with a `preview` stage, which maintenance skips")
        }
        ReleaseEffectKind::LostProperty(ref property) => {
            message += &format!(", so {}", property.describe_consequence());
            Some("copy the field from the preceding version, unless you omit it on purpose")
        }
        ReleaseEffectKind::EarlierOverrides(_) => {
            message += ", so Shoots there are forced off it before all others";
            Some("remove the override, or give it the parent's date")
        }
        ReleaseEffectKind::SharedImage(_) => Some("use the image built for each flavor"),
        ReleaseEffectKind::ReusedImage(_) => Some("use the image built for each version"),
        ReleaseEffectKind::WorseFlavor(..)
        | ReleaseEffectKind::OtherFlavor(_)
        | ReleaseEffectKind::MovedFlavor { .. } => None,
    };
    Finding {
        help: help.map(str::to_owned),
        ..object_finding(CODE, object.item, impact.place, message)
    }
}
