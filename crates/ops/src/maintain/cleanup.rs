//! Lists the settings that maintenance removes or rewrites.

use std::fmt;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::join_with_and;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::normalised;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::shoot::Shoot;
use cpcap_gardener::shoot::validation::{plan_cleanup, plan_routine_cleanup};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value as Json;

use super::{ShootForecast, UPDATE_REJECTED, VersionComponent, VersionForecast, WindowForecast};

const ADDONS: [(&str, &str); 2] =
    [("nginxIngress", "nginx-ingress"), ("kubernetesDashboard", "kubernetes-dashboard")];

/// A setting that maintenance removes or rewrites.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct SettingChange {
    /// The field.
    field: String,
    /// The name of the list item, such as an admission plugin.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    /// The new value. Omitted if the field is removed.
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<Json>,
    /// The addons that are uninstalled as a result.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    uninstalls: Vec<&'static str>,
}

impl SettingChange {
    fn new(shoot: Cursor<'_>, path: &FieldPath, value: Option<Json>) -> Self {
        let old = path.steps().iter().try_fold(shoot, |parent, step| match step {
            PathStep::Name(name) => Some(parent.field(name)),
            PathStep::Index(index) => parent.list(|item| item).get(*index).copied(),
        });
        let name = match old {
            Some(element) if path.is_element() => *element.field("name").optional_string(),
            _ => None,
        };
        let addons = shoot.field("spec").field("addons");
        let addons_path = FieldPath::from("spec.addons");
        let is_uninstalled = |&(key, _): &(&'static str, &str)| {
            let is_affected =
                *path == addons_path || *path == addons_path.clone().field(key).field("enabled");
            is_affected && *addons.field(key).field("enabled").boolean() == Some(true)
        };
        Self {
            field: path.to_string(),
            name: name.map(str::to_owned),
            value,
            uninstalls: ADDONS.into_iter().filter(is_uninstalled).map(|(_, name)| name).collect(),
        }
    }
}

/// For example, `remove spec.addons (uninstalls nginx-ingress)`.
impl fmt::Display for SettingChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(Json::String(value)) => write!(f, "set {} to {value}", self.field)?,
            Some(value) => write!(f, "set {} to {value}", self.field)?,
            None => write!(f, "remove {}", self.field)?,
        }
        if let Some(name) = &self.name {
            write!(f, " ({name})")?;
        }
        if !self.uninstalls.is_empty() {
            write!(f, " (uninstalls {})", join_with_and(&self.uninstalls))?;
        }
        Ok(())
    }
}

/// The settings that one window changes.
pub struct WindowCleanup {
    /// The index of the window.
    pub window: usize,
    /// Whether the API server rejects the window, so that nothing changes until that is resolved.
    pub is_blocked: bool,
    /// Whether the controller also asks for a new version.
    pub has_update: bool,
    pub changes: Vec<SettingChange>,
}

impl fmt::Display for WindowCleanup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let changes: Vec<_> = self.changes.iter().map(ToString::to_string).collect();
        let verb = if self.is_blocked { "would" } else { "will" };
        if !self.has_update {
            return write!(f, "maintenance {verb} {}", join_with_and(&changes));
        }
        write!(f, "the update {verb} also {}", join_with_and(&changes))
    }
}

/// Lists each setting with the first window that changes it. If that window is rejected, the
/// setting is listed again with the first admitted one.
pub fn list_cleanups(forecast: &ShootForecast<'_>, item: &DecodedObject<'_>) -> Vec<WindowCleanup> {
    let mut cleanups: Vec<WindowCleanup> = Vec::new();
    for (index, window) in forecast.windows.iter().enumerate() {
        let mut changes = plan_changes(window, item);
        let is_blocked =
            window.versions.iter().any(|version| version.fault == Some(UPDATE_REJECTED));
        let earlier = cleanups.iter().filter(|earlier| is_blocked || !earlier.is_blocked);
        for listed in earlier.flat_map(|earlier| &earlier.changes) {
            changes.retain(|change| change.field != listed.field);
            for change in &mut changes {
                change.uninstalls.retain(|addon| !listed.uninstalls.contains(addon));
            }
        }
        if !changes.is_empty() {
            cleanups.push(WindowCleanup {
                window: index,
                is_blocked,
                has_update: has_update(window),
                changes,
            });
        }
    }
    cleanups
}

/// The version that the controller asks for, even if the request is rejected.
fn planned_target<'v>(version: &VersionForecast<'v>) -> Option<&'v str> {
    Some(version.becomes.as_ref().ok()?.moves()?.to)
}

fn has_update(window: &WindowForecast<'_>) -> bool {
    window.versions.iter().any(|version| planned_target(version).is_some())
}

fn plan_changes(window: &WindowForecast<'_>, item: &DecodedObject<'_>) -> Vec<SettingChange> {
    let manifest = item.cursor();
    let mut drops_profile_name = false;
    let mut updated = Shoot::read(manifest);
    for version in
        window.versions.iter().filter(|version| version.what == VersionComponent::Kubernetes)
    {
        let target = planned_target(version).unwrap_or(version.before.version);
        let Some(pool) = version.pool else {
            updated.kubernetes_version.value = target;
            drops_profile_name =
                allows_profile_name(version.before.version) && !allows_profile_name(target);
            continue;
        };
        let workers = updated.workers.value.iter_mut().filter(|worker| *worker.name == pool);
        for kubernetes in workers.filter_map(|worker| worker.kubernetes.as_mut()) {
            kubernetes.version.value = Some(target);
        }
    }
    let deployment = item.source.server_settings();
    let mut edits = if has_update(window) {
        plan_cleanup(manifest, &updated, &deployment, item.find_binding_successor())
    } else {
        plan_routine_cleanup(manifest, &updated, &deployment)
    };
    // The API server drops this field, and then rejects a manifest that still has it.
    if drops_profile_name && updated.cloud_profile_name.is_some_and(|name| !name.is_empty()) {
        edits.push(("spec.cloudProfileName".into(), None));
    }
    let describe = |(path, value)| SettingChange::new(manifest, &path, value);
    edits.into_iter().map(describe).collect()
}

fn allows_profile_name(version: &str) -> bool {
    normalised::number(version).is_none_or(|version| (version.major, version.minor) < (1, 34))
}

/// Adds the changed settings to the reason of their window's first update, or else to that of the
/// control plane.
pub(super) fn explain_cleanups(forecast: &mut ShootForecast<'_>, item: &DecodedObject<'_>) {
    for cleanup in list_cleanups(forecast, item) {
        let versions = &mut forecast.windows[cleanup.window].versions;
        let updated = versions.iter().position(|version| planned_target(version).is_some());
        if let Some(version) = versions.get_mut(updated.unwrap_or(0)) {
            version.reason += &format!("; {cleanup}");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{SettingChange, WindowCleanup};

    #[test]
    fn rejected_window_promises_no_change() {
        for (is_blocked, has_update, expected) in [
            (false, false, "maintenance will remove spec.addons"),
            (true, false, "maintenance would remove spec.addons"),
            (false, true, "the update will also remove spec.addons"),
            (true, true, "the update would also remove spec.addons"),
        ] {
            let field = "spec.addons".to_owned();
            let change = SettingChange { field, name: None, value: None, uninstalls: Vec::new() };
            let cleanup =
                WindowCleanup { window: 0, is_blocked, has_update, changes: vec![change] };
            assert_eq!(cleanup.to_string(), expected);
        }
    }
}
