//! The fields other than versions that Gardener has changed in a Shoot since its manifest was written.

use cpcap_base::config::Deployment;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::normalised;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::shoot::Shoot;
use serde_json::Value as Json;

use crate::shoot::validation::{BindingSuccessor, plan_cleanup};

const SECRET_BINDING: &str = "spec.secretBindingName";
const CREDENTIALS_BINDING: &str = "spec.credentialsBindingName";
const PROFILE_NAME: &str = "spec.cloudProfileName";
const PROFILE: &str = "spec.cloudProfile";
const SEED: &str = "spec.seedName";

/// A field of a manifest, and what the stored Shoot has in its place.
#[derive(Debug)]
pub struct ControllerEdit {
    pub path: FieldPath,
    /// The field of the same map that takes its place, with the stored value. `None` if it is removed.
    pub successor: Option<(FieldPath, Json)>,
}

impl ControllerEdit {
    pub fn list_paths(&self) -> impl Iterator<Item = &FieldPath> {
        std::iter::once(&self.path).chain(self.successor.iter().map(|(path, _)| path))
    }

    /// Whether `object` has the result of the edit. The indexes of its paths are those of `manifest`.
    pub fn is_made_in(&self, object: Cursor<'_>, manifest: Cursor<'_>) -> bool {
        let expect = |path| self.successor.as_ref().filter(|(field, _)| field == path);
        self.list_paths().all(|path| {
            read_field(object, manifest, path).as_ref() == expect(path).map(|(_, value)| value)
        })
    }

    pub fn is_seed(&self) -> bool {
        self.path == SEED
    }
}

/// Compares a manifest with its `stored` Shoot.
pub fn list_controller_edits(
    manifest: Cursor<'_>,
    stored: Cursor<'_>,
    deployment: &Deployment,
) -> Vec<ControllerEdit> {
    let read = |object, path: &'static str| read_field(object, manifest, &path.into());
    let mut edits = Vec::new();
    if let [Some(written), Some(seed)] = [manifest, stored].map(|object| read(object, SEED))
        && written != seed
    {
        edits.push(ControllerEdit { path: SEED.into(), successor: Some((SEED.into(), seed)) });
    }
    if read(manifest, SECRET_BINDING).is_some()
        && read(stored, SECRET_BINDING).is_none()
        && let Some(binding) = read(stored, CREDENTIALS_BINDING)
    {
        let successor = Some((CREDENTIALS_BINDING.into(), binding));
        edits.push(ControllerEdit { path: SECRET_BINDING.into(), successor });
    }
    if let Some(name) = read(manifest, PROFILE_NAME)
        && drops_profile_name(stored)
        && read(stored, PROFILE_NAME).is_none()
        && let Some(profile) = read(stored, PROFILE).filter(|profile| profile["name"] == name)
    {
        let successor = read(manifest, PROFILE).is_none().then(|| (PROFILE.into(), profile));
        edits.push(ControllerEdit { path: PROFILE_NAME.into(), successor });
    }
    edits.extend(list_cleanup(manifest, stored, deployment));
    edits
}

/// Whether the API server drops `cloudProfileName` from a Shoot with this Kubernetes version.
fn drops_profile_name(shoot: Cursor<'_>) -> bool {
    let version = shoot.field("spec").field("kubernetes").field("version");
    normalised::number(*version.string()).is_some_and(|number| number.minor >= 34)
}

/// Lists what maintenance has cleaned up on the way from the version of the manifest to the stored one.
/// What it would remove in either version is a mistake of the manifest instead.
fn list_cleanup(
    manifest: Cursor<'_>,
    stored: Cursor<'_>,
    deployment: &Deployment,
) -> Vec<ControllerEdit> {
    let [written, running] = [manifest, stored].map(Shoot::read);
    let mistakes = plan_cleanup(manifest, &written, deployment, &BindingSuccessor::Impossible);
    let planned = plan_cleanup(manifest, &running, deployment, &BindingSuccessor::Impossible);
    let mut edits: Vec<ControllerEdit> = Vec::new();
    for (path, value) in planned {
        match (value, edits.last_mut()) {
            // A new field is followed by the removal of the one that it replaces.
            (None, Some(added)) if read_field(manifest, manifest, &added.path).is_none() => {
                added.path = path;
            }
            (value, _) => {
                let successor = value.map(|value| (path.clone(), value));
                edits.push(ControllerEdit { path, successor });
            }
        }
    }
    let is_mistake = |edit: &ControllerEdit| {
        edit.successor.is_none() && mistakes.contains(&(edit.path.clone(), None))
    };
    edits.retain(|edit| edit.is_made_in(stored, manifest) && !is_mistake(edit));
    edits
}

/// Reads a field of `object`. The indexes of `path` are those of the `manifest`, in which an entry with
/// a name may be at another position.
fn read_field(object: Cursor<'_>, manifest: Cursor<'_>, path: &FieldPath) -> Option<Json> {
    let mut value = object;
    let mut written = manifest;
    for step in path.steps() {
        match step {
            PathStep::Name(name) => {
                value = value.field(name);
                written = written.field(name);
            }
            PathStep::Index(index) => {
                written = *written.list(|entry| entry).value.get(*index)?;
                let entries = value.list(|entry| entry).value;
                let name = written.field("name");
                let mut named = entries.iter().filter(|entry| entry.field("name").same_as(name));
                value = *if name.is_set() { named.next() } else { entries.get(*index) }?;
            }
        }
    }
    value.node().filter(|_| value.is_set()).map(|node| value.tree().to_json(node))
}
