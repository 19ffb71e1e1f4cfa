//! Warns about the changes to a profile whose Shoots are not in the input, and so have no forecast.

use super::{Change, ImpactDetail, ImpactEntryKind, Risk, ShootRisk};
use crate::analysis::messages::QuoteStyle;
use crate::analysis::messages::maintenance::describe_missing_upgrade_path;
use crate::analysis::messages::rejections::format_version;
use crate::base::config::risk::RiskKind;
use crate::base::model::time::Time;

/// Returns the harm that a change would do to any Shoot that uses its entry.
pub(crate) fn find_potential_risk<'a>(change: &Change<'a>) -> Option<ShootRisk<'a>> {
    let entry = change.entry.as_ref()?;
    let version = || format_version((entry.of, &entry.name));
    let (risk, effect) = match &change.what {
        ImpactDetail::Removed if entry.list == ImpactEntryKind::MachineType => (
            Risk::after(RiskKind::Unavailable, Time::MIN),
            format!("machine type {entry} can no longer be used"),
        ),
        ImpactDetail::Classification => {
            let risk = Risk::after(RiskKind::ForcedUpgrade, change.earlier_expiration()?);
            let time = match risk.date {
                None => " in the next maintenance window",
                Some(_) => "",
            };
            (risk, format!("forced upgrade of {}{time}", version()))
        }
        ImpactDetail::Stuck(_) => (
            Risk::after(RiskKind::NoUpgradePath, change.upgrade_path_lost_at()?),
            format!("no upgrade path for {}", version()),
        ),
        _ => return None,
    };
    Some(ShootRisk {
        kind: risk.kind,
        date: risk.date,
        effect,
        reason: change
            .missing_upgrade_path()
            .map(|missing| describe_missing_upgrade_path(missing.fault, QuoteStyle::Plain)),
        entries: vec![entry.clone()],
        place: change.new,
        pools: Vec::new(),
    })
}
