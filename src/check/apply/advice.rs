//! Works out how a change can be made to apply, by trying alternatives on copies of the store.

use std::collections::{HashMap, HashSet};

use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::base::deployment::ApplyMode;
use crate::base::finding::{Finding, Label};
use crate::base::model::cursor::Cursor;
use crate::base::model::object::ObjectKind;
use crate::base::model::path::{FieldPath, PathStep};
use crate::check::apply::admission::is_rejection;
use crate::check::apply::object::{
    ApplyRequest, MergedRequest, ObjectName, StoredObject, object_name,
};
use crate::check::apply::passes::AppliedObject;
use crate::check::apply::request::merge_request;
use crate::check::apply::store::{ApplyResponse, ApplyStatus, BATCH_SIZE, Store};
use crate::check::rules::change::{apply_order, circular_dependency};
use crate::gardener::apply::merge_key;

/// Tries the rejected objects of one kind against `store`, without changing it.
fn retry_rejected<'r, 'a>(
    results: &'r mut [AppliedObject<'a>],
    kind: ObjectKind,
    store: &Store<'a>,
) -> Vec<(&'r mut AppliedObject<'a>, (ApplyResponse, StoredObject<'a>))> {
    let rejected: Vec<_> = results
        .iter_mut()
        .filter(|result| result.is_rejected() && result.request.kind() == kind)
        .collect();
    let requests: Vec<_> = rejected.iter().map(|result| result.request).collect();
    let responses = requests
        .chunks(BATCH_SIZE)
        .flat_map(|batch| store.dry_run(batch));
    rejected.into_iter().zip(responses).collect()
}

fn set_help(findings: &mut [Finding], help: &str) {
    for finding in findings.iter_mut().filter(|finding| is_rejection(finding)) {
        finding.help = Some(help.to_owned());
    }
}

/// Finds objects that are rejected only because their profile is, and profiles that in turn are
/// rejected only because of those objects.
pub(super) fn explain_dependencies<'a>(results: &mut [AppliedObject<'a>], store: &Store<'a>) {
    let rejected = results.iter().filter(|result| result.is_rejected());
    let kinds: HashSet<_> = rejected.map(|result| result.request.kind()).collect();
    if kinds.len() < 2 {
        return;
    }
    let (mut with_profiles, mut with_dependents) = (store.clone(), store.clone());
    let mut waiting = Vec::new();
    for kind in ObjectKind::ALL {
        for (result, (response, object)) in retry_rejected(results, kind, &with_profiles) {
            if result.pass == 0 {
                result.findings = response.findings;
            } else if response.status != ApplyStatus::Rejected {
                set_help(
                    &mut result.findings,
                    "this object needs the profile update, which is rejected. Fix the profile's \
                     error first",
                );
            }
            if response.status != ApplyStatus::Rejected {
                waiting.push((kind, result.request.id, object.clone()));
            }
            with_profiles.set(result.request.id, Some(object));
        }
    }
    for kind in [ObjectKind::NamespacedCloudProfile, ObjectKind::CloudProfile] {
        for (_, id, object) in waiting.iter().filter(|(dependent, ..)| *dependent > kind) {
            with_dependents.set(*id, Some(object.clone()));
        }
        for (result, (response, _)) in retry_rejected(results, kind, &with_dependents) {
            if response.status != ApplyStatus::Rejected && result.pass > 0 {
                set_help(
                    &mut result.findings,
                    "first update the objects that use this entry, then change it in a separate \
                     pull request",
                );
                circular_dependency::report(
                    result.request.manifest,
                    store.mode,
                    &mut result.findings,
                );
            }
        }
    }
}

/// Points out the errors that the old manifest of a rejected object has too.
pub(super) fn explain_existing_errors<'a>(results: &mut [AppliedObject<'a>], before: &Store<'a>) {
    for kind in ObjectKind::ALL {
        let rejected: Vec<_> = results
            .iter_mut()
            .filter(|result| result.is_rejected() && result.request.kind() == kind)
            .filter(|result| before.export(result.request.id).is_none())
            .collect();
        let ids: Vec<_> = rejected.iter().map(|result| result.request.id).collect();
        for (result, existing) in rejected.into_iter().zip(before.revalidate(&ids)) {
            // Reversed, so that the first of equal findings is kept.
            let old_places: HashMap<_, _> = existing
                .iter()
                .rev()
                .map(|old| ((old.rule, &old.field, &old.message), old.place))
                .collect();
            for finding in &mut result.findings {
                let key = (finding.rule, &finding.field, &finding.message);
                if is_rejection(finding)
                    && let Some(&place) = old_places.get(&key)
                {
                    let text = "the previous revision already has this error. It blocks every \
                                update of the object, even if the rule is ignored";
                    finding.related.push(Label {
                        place,
                        text: text.to_owned(),
                    });
                }
            }
        }
    }
}

/// Points out objects that the old profiles admit and the new ones do not.
pub(super) fn explain_profile_restrictions<'a>(
    results: &mut [AppliedObject<'a>],
    before: &Store<'a>,
) {
    let created = created_profiles(results, before);
    for kind in [ObjectKind::NamespacedCloudProfile, ObjectKind::Shoot] {
        if !results
            .iter()
            .any(|result| result.status == ApplyStatus::Stored && result.request.kind() < kind)
        {
            continue;
        }
        for (result, (response, _)) in retry_rejected(results, kind, before) {
            let had_profile = result
                .request
                .referenced_profile()
                .is_some_and(|name| !created.contains(&name));
            if response.status == ApplyStatus::Stored && had_profile {
                apply_order::report_before_profile(result.request.manifest, &mut result.findings);
            }
        }
    }
}

fn created_profiles<'a>(
    results: &[AppliedObject<'a>],
    before: &Store<'a>,
) -> HashSet<ObjectName<'a>> {
    let requests = results.iter().map(|result| result.request);
    requests
        .filter(|request| request.kind() != ObjectKind::Shoot && before.get(request.id).is_none())
        .map(|request| object_name(request.manifest))
        .collect()
}

/// For rejections that a full replacement would avoid, names the fields that the manifest must set.
pub(super) fn explain_retained_fields<'a>(results: &mut [AppliedObject<'a>], store: &Store<'a>) {
    let mut replacing = store.clone();
    replacing.mode = ApplyMode::Replace;
    for result in results.iter_mut().filter(|result| result.is_rejected()) {
        // Validate even an unchanged manifest.
        let stored = store.get(result.request.id).cloned();
        replacing.set(
            result.request.id,
            stored.map(|stored| StoredObject {
                last_applied: None,
                ..stored
            }),
        );
    }
    for kind in ObjectKind::ALL {
        // Admitting a profile is expensive, and retained fields only ever cause field errors.
        let has_field_errors = |result: &AppliedObject<'a>| {
            result.request.kind() == kind
                && result
                    .findings
                    .iter()
                    .any(|finding| finding.error_type.is_some())
        };
        if !results.iter().any(has_field_errors) {
            continue;
        }
        for (result, (response, replacement)) in retry_rejected(results, kind, &replacing) {
            let remaining: HashSet<_> = response
                .findings
                .iter()
                .map(|finding| (finding.rule, &finding.field))
                .collect();
            let (merged, _) =
                merge_request(result.request, store.get(result.request.id), store.mode);
            let stale = stale_fields(&merged, replacement.content().cursor());
            let prefix = &result.request.manifest.object.prefix;
            for finding in result
                .findings
                .iter_mut()
                .filter(|finding| finding.error_type.is_some())
            {
                let entry = enclosing_entry(finding.field.below(prefix).unwrap_or_default());
                if !remaining.contains(&(finding.rule, &finding.field))
                    && let Some(fields) = stale.get(entry)
                {
                    finding.help = Some(format!(
                        "`kubectl apply` keeps a stored value that the manifest omits. Set {}",
                        messages::join_truncated(fields, 3, 3)
                    ));
                }
            }
        }
    }
}

/// The innermost entry of a merged list on a path, or the root.
fn enclosing_entry(path: &[PathStep]) -> &[PathStep] {
    let is_entry = |pair: &[PathStep]| {
        pair[0].name().and_then(merge_key).is_some() && pair[1].position().is_some()
    };
    &path[..path
        .windows(2)
        .rposition(is_entry)
        .map_or(0, |index| index + 2)]
}

/// Describes the retained fields that would now get a different default, grouped by list entry.
fn stale_fields(
    merged: &MergedRequest<'_>,
    replacement: Cursor<'_>,
) -> HashMap<Vec<PathStep>, Vec<String>> {
    let value_at = |object: Cursor<'_>, path: &[PathStep]| {
        let node = path
            .iter()
            .try_fold(object.node()?, |node, step| step.node(object.tree(), node))?;
        Some(object.tree().to_json(node))
    };
    let mut stale: HashMap<_, Vec<String>> = HashMap::new();
    let mut seen = HashSet::new();
    for path in merged
        .object
        .overlay
        .iter()
        .flat_map(|overlay| overlay.paths())
    {
        let entry = enclosing_entry(path.steps());
        // Lists inside an entry are set as a whole.
        let names = path.steps()[entry.len()..]
            .iter()
            .take_while(|step| step.name().is_some());
        let path = &path.steps()[..entry.len() + names.count()];
        if !seen.insert(path) {
            continue;
        }
        let [stored, fresh] = [
            value_at(merged.content.cursor(), path),
            value_at(replacement, path),
        ]
        .map(Option::unwrap_or_default);
        if stored != fresh {
            let field = FieldPath::of(&path[entry.len()..]);
            let text = format!("`{field}: {fresh}` to replace {stored}");
            let fields = stale.entry(entry.to_vec()).or_default();
            // A field that gets a new default is a likelier cause than one that gets none.
            fields.insert(if fresh.is_null() { fields.len() } else { 0 }, text);
        }
    }
    stale
}

/// Reports the order of an accepted change, unless every order works.
pub(super) fn report_order<'a>(
    results: &[AppliedObject<'a>],
    before: &Store<'a>,
    findings: &mut Vec<Finding>,
) {
    let stored: Vec<_> = results
        .iter()
        .filter(|result| result.status == ApplyStatus::Stored)
        .collect();
    let passes = stored.iter().map(|result| result.pass).max().unwrap_or(0);
    let mut steps: Vec<Vec<ApplyRequest<'a>>> = Vec::new();
    for pass in 1..=passes {
        for kind in ObjectKind::ALL {
            let step = stored
                .iter()
                .filter(|result| result.pass == pass && result.request.kind() == kind);
            steps.push(step.map(|result| result.request).collect());
        }
    }
    steps.retain(|step| !step.is_empty());
    let created = created_profiles(results, before);
    let depends_on_earlier_step = |batch: &[ApplyRequest<'a>]| {
        let needs_creation = |request: &&ApplyRequest<'a>| request.refers_to_any(&created);
        batch.iter().find(needs_creation).copied().or_else(|| {
            let mut responses = batch.iter().zip(before.dry_run(batch));
            responses
                .find(|(_, (response, _))| response.status == ApplyStatus::Rejected)
                .map(|(request, _)| *request)
        })
    };
    let retried = stored
        .iter()
        .find(|result| result.pass > 1)
        .map(|result| result.request);
    let mut later_batches = steps
        .iter()
        .skip(1)
        .flat_map(|step| step.chunks(BATCH_SIZE));
    let Some(dependent) = retried.or_else(|| later_batches.find_map(depends_on_earlier_step))
    else {
        return;
    };
    let child_kind = ObjectKind::NamespacedCloudProfile.as_str();
    let waits_for_status = steps.iter().skip(1).flatten().any(|request| {
        request
            .referenced_profile()
            .is_some_and(|name| name.0 == child_kind)
    });
    let steps: Vec<Vec<&DecodedObject<'_>>> = steps
        .iter()
        .map(|step| step.iter().map(|request| request.manifest).collect())
        .collect();
    apply_order::report(
        dependent.manifest,
        &steps,
        retried.is_some(),
        waits_for_status,
        findings,
    );
}
