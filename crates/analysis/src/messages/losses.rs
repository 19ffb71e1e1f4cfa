//! Words what machine types lose by an edit.

use cpcap_base::model::time::Time;
use cpcap_gardener::flavor_map::losses::{Loss, LossKind};

use super::answers::describe_conflict;
use super::{format_date, image_version, join_truncated};

const MAX_REGIONS: usize = 3;

/// Returns ` in eu-west-1`, or nothing for all regions.
pub fn describe_regions(regions: &[String]) -> String {
    match regions {
        [] => String::new(),
        _ => format!(" in {}", join_truncated(regions, MAX_REGIONS, MAX_REGIONS)),
    }
}

/// Returns a clause. `machine_types` names those that have the loss.
pub fn describe_loss(loss: &Loss, machine_types: &str) -> String {
    let version = image_version(&loss.image, &loss.version);
    let users = format!("{machine_types}{}", describe_regions(&loss.regions));
    let after = |date: &Option<Time>| {
        date.map(|date| format!(" after {}", format_date(date))).unwrap_or_default()
    };
    match &loss.kind {
        LossKind::LastImage(date) => format!("no image is left for {users}{}", after(date)),
        LossKind::LastVersion(date) => {
            format!("no version of {} is left for {users}{}", loss.image, after(date))
        }
        LossKind::NewestVersion(date) => {
            format!("no version from {version} on is left for {users}{}", after(date))
        }
        LossKind::Pair => format!("{version} no longer boots on {users}"),
        LossKind::Admitted => format!("{version} is now admitted, but does not boot on {users}"),
        LossKind::Default { .. } => {
            format!("the default version {version} does not boot on {users}")
        }
        LossKind::Release { variant: Some(suffix), .. } => {
            format!("{version} has no -{suffix} variant for {users}")
        }
        LossKind::Release { variant: None, .. } => format!("{version} does not run on {users}"),
    }
}

pub fn explain_loss(loss: &Loss) -> Option<String> {
    let version = image_version(&loss.image, &loss.version);
    if let Some(constraint) = &loss.unmet_constraint {
        return Some(format!(
            "{version} has the kubelet constraint `{constraint}`, and no Kubernetes version that is still offered meets it"
        ));
    }
    match &loss.kind {
        LossKind::LastImage(None) | LossKind::LastVersion(None) | LossKind::NewestVersion(None) => {
            Some(format!("nothing replaces {version} there"))
        }
        LossKind::LastImage(_) | LossKind::LastVersion(_) | LossKind::NewestVersion(_) => {
            Some(format!("{version} is no longer offered then, and no later version runs there"))
        }
        LossKind::Pair | LossKind::Default { .. } | LossKind::Admitted => {
            loss.failure.as_ref().map(|failure| describe_conflict(&failure.conflict))
        }
        LossKind::Release { predecessor, .. } => {
            Some(format!("the preceding {predecessor} has an image that runs there"))
        }
    }
}

pub fn suggest_remedy(loss: &Loss) -> &'static str {
    if loss.unmet_constraint.is_some() {
        return "offer a Kubernetes version that meets the constraint, or an image version without it";
    }
    match &loss.kind {
        LossKind::LastImage(_) | LossKind::LastVersion(_) | LossKind::NewestVersion(_) => {
            "release a version that runs there, or retire the machine type with `cpcap retire machine-type NAME`"
        }
        LossKind::Pair | LossKind::Default { .. } | LossKind::Admitted => {
            "check the provider image, and the capabilities of the machine type"
        }
        LossKind::Release { variant: Some(_), .. } => {
            "add the variant too, unless support ends on purpose"
        }
        LossKind::Release { variant: None, .. } => {
            "add the missing image, unless support ends on purpose"
        }
    }
}
