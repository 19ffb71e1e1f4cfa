//! Finds the edits to a Shoot that the API server accepts, but that lock users out or stop workloads.

mod acl;
mod logins;
mod pools;

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::config::Deployment;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::shoot::SHOOT_PURPOSES;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_gardener::apply::controller_edits::{ControllerEdit, list_controller_edits};
use cpcap_gardener::apply::field_at;

use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::plan::{ChangedObject, FieldEdit, Harm, NodePlan, ShootHazards, ShootPlan};

const PURPOSE: &str = "spec.purpose";

/// A harm, and the path of the field or section whose edit causes it.
type HarmfulEdit = (Harm, &'static str);

/// Sets the hazards of each updated Shoot that the API server accepts.
pub(super) fn add_hazards<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
    nodes: &NodePlan<'a>,
    rejections: &[Finding],
    deployment: &Deployment,
    objects: &mut [ChangedObject<'a>],
) {
    let rejected: HashSet<_> =
        rejections.iter().map(cpcap_base::finding::Finding::subject_id).collect();
    let plans: HashMap<_, _> =
        nodes.shoots.iter().map(|plan| (plan.item.object_id(), plan)).collect();
    let updates: HashMap<_, _> = pairs
        .iter()
        .filter_map(ObjectPair::selected_update)
        .filter(|update| update.new.is_shoot() && !rejected.contains(&update.new.subject_id()))
        .map(|update| (update.new.object_id(), update))
        .collect();
    for object in objects {
        let id = object.item.object_id();
        let Some(&manifests) = updates.get(&id) else { continue };
        // A placeholder can be compared with the old manifest, but not with a stored value.
        let shoots = match revisions.stored_shoots.get(&id) {
            Some(&stored) if manifests.new.unread.is_empty() => stored,
            _ => manifests,
        };
        object.hazards = Some(examine_update(manifests, shoots, plans.get(&id).copied(), object));
        mark_caught_up(object, manifests, shoots.old, deployment);
    }
}

/// An edit that repeats what Gardener has done to the `stored` Shoot has no effect.
fn mark_caught_up(
    object: &mut ChangedObject<'_>,
    manifests: Revisions<&DecodedObject<'_>>,
    stored: &DecodedObject<'_>,
    deployment: &Deployment,
) {
    if object.unanalyzed.is_empty() {
        return;
    }
    let edits = list_controller_edits(manifests.old.cursor(), stored.cursor(), deployment);
    let repeated =
        edits.iter().filter(|edit| edit.is_made_in(manifests.new.cursor(), manifests.old.cursor()));
    let paths =
        Vec::from_iter(repeated.flat_map(ControllerEdit::list_paths).map(ToString::to_string));
    mark_examined(object, &Vec::from_iter(paths.iter().map(String::as_str)));
}

/// Also moves the edits whose effect it finds out of the unanalyzed ones.
fn examine_update<'a>(
    manifests: Revisions<&'a DecodedObject<'a>>,
    shoots: Revisions<&'a DecodedObject<'a>>,
    plan: Option<&ShootPlan<'_>>,
    object: &mut ChangedObject<'_>,
) -> ShootHazards<'a> {
    let manifest = manifests.new;
    let mut hazards = ShootHazards {
        harms: pools::find_outages(shoots, manifest, plan),
        undetermined: Vec::new(),
        purposes: shoots.map(read_purpose),
        purpose_place: Place {
            file: manifest.file,
            span: field_at(manifest.cursor(), PURPOSE).at(),
        },
    };
    let roots = shoots.map(DecodedObject::cursor);
    if pools::taints_last_pool(roots) {
        let place = find_taint_edit(object).map_or(manifest.name_at(), |edit| edit.place);
        hazards.harms.push((Harm::AllPoolsTainted, place));
    }
    let mut examined = list_granting_fields(roots);
    for (harm, field) in list_harmful_edits(roots, hazards.purposes) {
        if let Some(edit) = find_placeholder_edit(object, field, manifests) {
            hazards.undetermined.extend(harm.risk().map(|risk| (risk, edit.place)));
        } else {
            let edit = list_edits_within(object, field).next();
            hazards.harms.push((harm, edit.map_or(manifest.name_at(), |edit| edit.place)));
            examined.push(field);
        }
    }
    if let Some(edit) = find_placeholder_edit(object, "spec.hibernation.enabled", manifests)
        && edit.values.new.as_ref().is_some_and(serde_json::Value::is_string)
    {
        hazards.undetermined.push((RiskKind::ShootHibernated, edit.place));
    }
    mark_examined(object, &examined);
    hazards
}

/// Lists the edits that affect access to a Shoot, or its monitoring.
fn list_harmful_edits(roots: Revisions<Cursor<'_>>, purposes: Revisions<&str>) -> Vec<HarmfulEdit> {
    let mut harmful = Vec::from_iter(acl::find_lockout(roots));
    harmful.extend(acl::find_exposure(roots));
    harmful.extend(logins::find_removed_login(roots));
    harmful.extend(logins::find_changed_audience(roots));
    harmful.extend(logins::find_dropped_issuers(roots));
    if purposes.is_changed() && purposes.new == "testing" {
        harmful.push((Harm::MonitoringRemoved, PURPOSE));
    }
    harmful
}

/// Lists the fields whose edits take no access away.
fn list_granting_fields(roots: Revisions<Cursor<'_>>) -> Vec<&'static str> {
    let mut fields = Vec::from_iter(acl::find_grant(roots));
    fields.extend(logins::find_grant(roots));
    fields
}

fn find_taint_edit<'d>(object: &'d ChangedObject<'_>) -> Option<&'d FieldEdit> {
    object.other_edits.iter().find(|edit| {
        let pool = edit.path.split_entry("spec.provider.workers");
        pool.is_some_and(|(_, field)| field.is_within("taints"))
    })
}

fn list_edits_within<'d>(
    object: &'d ChangedObject<'_>,
    field: &'static str,
) -> impl Iterator<Item = &'d FieldEdit> {
    let edits = object.unanalyzed.iter().chain(&object.other_edits);
    edits.filter(move |edit| edit.path.is_within(field))
}

/// Finds an edit within `field` whose effect depends on the value of a placeholder.
fn find_placeholder_edit<'d>(
    object: &'d ChangedObject<'_>,
    field: &'static str,
    manifests: Revisions<&DecodedObject<'_>>,
) -> Option<&'d FieldEdit> {
    list_edits_within(object, field).find(|edit| changes_placeholder(edit, manifests))
}

/// Moves the edits within the `examined` fields out of the unanalyzed ones.
fn mark_examined(object: &mut ChangedObject<'_>, examined: &[&str]) {
    let is_examined = |edit: &mut FieldEdit| {
        !edit.is_unknown_field && examined.iter().any(|field| edit.path.is_within(field))
    };
    object.other_edits.extend(object.unanalyzed.extract_if(.., is_examined));
}

/// Returns `spec.purpose`, or its default.
pub(crate) fn read_purpose<'a>(shoot: &DecodedObject<'a>) -> &'a str {
    field_at(shoot.cursor(), PURPOSE).optional_string().unwrap_or(SHOOT_PURPOSES[0])
}

/// Whether an edit adds a placeholder to a value, or takes one out of a value that stays.
fn changes_placeholder(edit: &FieldEdit, manifests: Revisions<&DecodedObject<'_>>) -> bool {
    let texts = edit.values.as_ref().map(|value| value.as_ref().map(ToString::to_string));
    let Some(new) = texts.new else { return false };
    let old = texts.old.unwrap_or_default();
    manifests.into_iter().flat_map(DecodedObject::list_placeholders).any(|placeholder| {
        let quoted = serde_json::Value::from(placeholder.text).to_string();
        old.contains(&quoted) != new.contains(&quoted)
    })
}

/// Returns the entry of an extension, unless it is disabled.
fn find_extension<'t>(shoot: Cursor<'t>, name: &str) -> Option<Cursor<'t>> {
    field_at(shoot, "spec.extensions").list(|entry| entry).value.into_iter().find(|entry| {
        *entry.field("type").string() == name && *entry.field("disabled").boolean() != Some(true)
    })
}
