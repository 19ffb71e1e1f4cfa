//! Gives a project its own expiration date for a version that it inherits.

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::forms::ShootForm;
use cpcap_analysis::landscape::{DecodedObject, parse_files};
use cpcap_analysis::uses::{EntryKey, EntryKind, ProfileUses};
use cpcap_base::config::Settings;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::time::Time;
use cpcap_edit::extend_object;
use cpcap_gardener::merge::Verb;
use cpcap_linter::lint::describe_uncertainty;
use serde_json::json;

use super::usage::EntryUsage;
use crate::editing::{
    EditError, EditInputs, EditTarget, EditedProfile, find_version, list_versions_mut,
    require_editable,
};

/// The override of an inherited version.
pub struct VersionExtension {
    pub profile: EditedProfile,
    /// The project's file with the override.
    pub text: String,
    pub date: Time,
    /// The expiration date in the parent.
    pub inherited_date: Option<Time>,
    /// The RBAC verb that the API server requires for the edit.
    pub verb: Option<Verb>,
    /// The Shoots that run the version, and get the new date.
    pub extended_shoots: Vec<String>,
    /// Those of the same project that use another profile.
    pub other_shoots: Vec<String>,
}

/// Returns `None` unless the parent of `project` lists the version.
pub fn plan_extension(
    inputs: EditInputs<'_>,
    project: &EditTarget,
    entry: EntryKey<'_>,
    date: Time,
    settings: &Settings,
) -> Result<Option<VersionExtension>, EditError> {
    let files = parse_files(inputs.sources, inputs.inputs);
    let manifests = Manifests::new(&files, &[]).with_shoot_form(ShootForm::Stored);
    let snapshot = manifests.snapshot(inputs.sources, &settings.provider_rules);
    let uses = snapshot.uses(settings.now);
    let is_project =
        |item: &DecodedObject<'_>| item.file == project.file && item.is_called(&project.name);
    let found = uses.profiles.iter().find_map(|parent| {
        let item = *parent.children.iter().find(|child| is_project(child))?;
        Some((parent, item, find_version(parent.item.body.profile()?, entry)?))
    });
    let Some((parent, item, inherited)) = found else {
        let item = snapshot.objects().iter().find(|item| is_project(item));
        let uncertainty = item.and_then(|item| snapshot.parent_of(item).err());
        return uncertainty.map_or(Ok(None), |uncertainty| {
            let reason = describe_uncertainty(&uncertainty, snapshot.sources);
            Err(EditError::Unresolved { reason })
        });
    };
    require_editable(item, &snapshot)?;
    let profile = EditedProfile::new(item);
    let text = write_override(item, entry, inherited, date)
        .ok_or_else(|| EditError::Uneditable { profile: profile.to_string() })?;

    let mut extended_shoots = Vec::new();
    let mut other_shoots = Vec::new();
    for shoot in EntryUsage::new(&snapshot, parent, entry).shoots {
        if uses_project(parent, shoot.item, item) {
            extended_shoots.push(shoot.item.object.qualified());
        } else if *shoot.item.object.meta.namespace == *item.object.meta.namespace {
            other_shoots.push(shoot.item.object.qualified());
        }
    }
    let field =
        if entry.what == EntryKind::KubernetesVersion { "kubernetes" } else { "machineImages" };
    Ok(Some(VersionExtension {
        profile,
        text,
        date,
        inherited_date: inherited.expiration(),
        verb: Verb::ALL.into_iter().find(|verb| verb.field == field),
        extended_shoots,
        other_shoots,
    }))
}

fn uses_project(
    parent: &ProfileUses<'_>,
    shoot: &DecodedObject<'_>,
    project: &DecodedObject<'_>,
) -> bool {
    parent.shoots.iter().any(|user| {
        user.item.is_same_object(shoot)
            && user.through.is_some_and(|child| child.is_same_object(project))
    })
}

/// An override has the form of the parent's entry: a date, or the last stage of a lifecycle.
fn write_override(
    item: &DecodedObject<'_>,
    entry: EntryKey<'_>,
    inherited: &ExpirableVersion<'_>,
    date: Time,
) -> Option<String> {
    let date = date.to_string();
    let version = if inherited.stages().is_empty() {
        json!({"version": entry.name, "expirationDate": date})
    } else {
        json!({"version": entry.name, "lifecycle": [{"classification": "expired", "startTime": date}]})
    };
    let mut object = item.document.tree.to_json(item.object.node);
    list_versions_mut(object.get_mut("spec")?, entry)?.push(version);
    extend_object(item, &object)
}
