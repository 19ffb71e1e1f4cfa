//! Explains the rejections that come from stored values which an apply keeps.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{join_with_and, quoted};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Label};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::secrets::{ManifestValue, ValueContext};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Place;
use cpcap_gardener::apply::merge_key;
use serde_json::Value as Json;

use crate::admission::is_rejection;
use crate::object::{MergedRequest, StoredObject};
use crate::passes::SimulatedObject;
use crate::request::merge_request;
use crate::store::{BATCH_SIZE, Store};

/// The most fields of one list entry that are tried. Each attempt validates the whole object.
const MAX_ATTEMPTS: usize = 4;

/// A retained field that a new object would not get.
#[derive(Clone)]
struct StaleField {
    path: FieldPath,
    stored: Json,
    /// Null if there is no default.
    default: Json,
}

/// A finding that a replacement of the object would not have.
struct Suspect {
    /// The position of the object among the rejected ones.
    object: usize,
    finding: usize,
    /// The sets of fields that may fix it, most likely first.
    attempts: Vec<Vec<StaleField>>,
}

/// Names the retained field or list entry that causes a rejection, where one does.
pub(super) fn explain_retained_fields<'a>(results: &mut [SimulatedObject<'a>], store: &Store<'a>) {
    for kind in ObjectKind::ALL {
        // Admitting a profile is expensive, and retained fields only ever cause field errors.
        let mut rejected: Vec<_> = results
            .iter_mut()
            .filter(|result| result.is_rejected() && result.request.kind() == kind)
            .filter(|result| result.findings.iter().any(is_field_error))
            .filter(|result| store.get(result.request.id).is_some())
            .collect();
        for batch in rejected.chunks_mut(BATCH_SIZE) {
            explain_batch(batch, store);
        }
    }
}

fn is_field_error(finding: &Finding) -> bool {
    finding.error_type.is_some() && is_rejection(finding)
}

fn explain_batch<'a>(results: &mut [&mut SimulatedObject<'a>], store: &Store<'a>) {
    let merge = |result: &&mut SimulatedObject<'a>| {
        let request = result.request;
        let stored = store.get(result.request.id);
        let replacement = merge_request(request, stored, ApplyMode::Replace).0;
        (store.merge(request).0, replacement)
    };
    let (merged, replacements): (Vec<_>, Vec<_>) = results.iter().map(merge).unzip();
    let remaining = store.validate(&Vec::from_iter(&replacements));
    let defaulted = store.with_defaults(&replacements, false);
    let mut suspects = Vec::new();
    for (object, result) in results.iter_mut().enumerate() {
        let manifest = result.request.manifest;
        let export = store.export(result.request.id);
        let stale = find_stale_fields(&merged[object], defaulted[object].content().cursor());
        let remaining = index_findings(&remaining[object]);
        for (position, finding) in result.findings.iter_mut().enumerate() {
            let field = finding.field.below(&manifest.object.prefix);
            let field = FieldPath::of(field.unwrap_or_default());
            if !is_field_error(finding) || remaining.contains(&(finding.rule, &finding.field)) {
                continue;
            }
            if let Some(entry) = find_retained_entry(&merged[object], field.steps()) {
                explain_entry(finding, &merged[object], entry, export, store.mode_of(manifest));
            } else if let Some(fields) = stale.get(enclosing_entry(field.steps())) {
                suspects.push(Suspect {
                    object,
                    finding: position,
                    attempts: list_attempts(fields, &field),
                });
            }
        }
    }
    for attempt in 0..=MAX_ATTEMPTS {
        suspects.retain(|suspect| attempt < suspect.attempts.len());
        // Findings in one entry need separate requests if they try different fields.
        let mut rounds: Vec<Vec<&Suspect>> = Vec::new();
        let mut tried: HashMap<_, Vec<Vec<&FieldPath>>> = HashMap::new();
        for suspect in &suspects {
            let paths: Vec<_> = suspect.attempts[attempt].iter().map(|field| &field.path).collect();
            let entry = (suspect.object, enclosing_entry(paths[0].steps()));
            let known = tried.entry(entry).or_default();
            let round = known.iter().position(|other| *other == paths);
            let round = round.unwrap_or_else(|| {
                known.push(paths);
                known.len() - 1
            });
            rounds.resize(rounds.len().max(round + 1), Vec::new());
            rounds[round].push(suspect);
        }
        let mut solved = HashSet::new();
        for round in rounds.iter().take(MAX_ATTEMPTS) {
            let groups: Vec<_> = round.chunk_by(|a, b| a.object == b.object).collect();
            let requests = groups.iter().map(|group| {
                let fields = group.iter().flat_map(|suspect| &suspect.attempts[attempt]);
                without_fields(&merged[group[0].object], fields, store)
            });
            let requests: Vec<_> = requests.collect();
            for (group, findings) in groups.iter().zip(store.validate(&Vec::from_iter(&requests))) {
                let remaining = index_findings(&findings);
                for suspect in *group {
                    let finding = &mut results[suspect.object].findings[suspect.finding];
                    if !remaining.contains(&(finding.rule, &finding.field)) {
                        let mode = store.mode_of(merged[suspect.object].object.base);
                        finding.help = Some(describe_fix(&suspect.attempts[attempt], mode));
                        solved.insert((suspect.object, suspect.finding));
                    }
                }
            }
        }
        suspects.retain(|suspect| !solved.contains(&(suspect.object, suspect.finding)));
    }
}

fn index_findings(findings: &[Finding]) -> HashSet<(&'static str, &FieldPath)> {
    let keys = findings.iter().map(|finding| (finding.rule, &finding.field));
    keys.collect()
}

fn without_fields<'a, 'f>(
    merged: &MergedRequest<'a>,
    fields: impl Iterator<Item = &'f StaleField>,
    store: &Store<'a>,
) -> MergedRequest<'a> {
    let paths: HashSet<&[PathStep]> = fields.map(|field| field.path.steps()).collect();
    let mut overlay = merged.object.overlay_copy();
    overlay.retain(|path| !(1..=path.len()).any(|length| paths.contains(&path[..length])));
    let object = StoredObject { overlay: Some(Arc::new(overlay)), ..merged.object.clone() };
    let previous = store.get(merged.id).map(StoredObject::content);
    MergedRequest::new(merged.id, object, previous)
}

/// Tries the fields nearest to the error first, and finally all that would get another default.
fn list_attempts(fields: &[StaleField], error: &FieldPath) -> Vec<Vec<StaleField>> {
    let mut fields = fields.to_vec();
    fields.stable_sort_by_key(|field| {
        let steps = field.path.steps().iter().zip(error.steps());
        let shared = steps.take_while(|(step, error_step)| step == error_step).count();
        (std::cmp::Reverse(shared), field.default.is_null())
    });
    let single = fields.iter().take(MAX_ATTEMPTS);
    let mut attempts: Vec<_> = single.map(|field| vec![field.clone()]).collect();
    fields.retain(|field| !field.default.is_null());
    attempts.extend((2..=MAX_ATTEMPTS).contains(&fields.len()).then_some(fields));
    attempts
}

fn name_deployer(mode: ApplyMode) -> &'static str {
    match mode {
        ApplyMode::Flux => "Flux",
        ApplyMode::Server | ApplyMode::ServerForce => "server-side apply",
        ApplyMode::Client | ApplyMode::Replace => "`kubectl apply`",
    }
}

fn describe_fix(fields: &[StaleField], mode: ApplyMode) -> String {
    let name = |field: &StaleField| {
        let path = field.path.steps();
        FieldPath::of(&path[enclosing_entry(path).len()..])
    };
    let fix = match fields {
        // Server-side apply does not remove a field that another manager owns.
        [field] if field.default.is_null() && mode.is_server_side() => format!(
            "Remove `{}` from the live object first, for example with `kubectl edit`",
            name(field)
        ),
        [field] if field.default.is_null() => format!("Set `{}: null` to remove it", name(field)),
        _ => {
            let describe = |field: &StaleField| {
                let name = name(field);
                let context = ValueContext::for_path(&field.path);
                let default = ManifestValue::new(context, field.default.clone());
                let stored = ManifestValue::new(context, field.stored.clone());
                format!("`{name}: {default}` to replace {stored}")
            };
            let edits: Vec<_> = fields.iter().map(describe).collect();
            format!("Set {}", join_with_and(&edits))
        }
    };
    let deployer = name_deployer(mode);
    format!("{deployer} keeps a live value that the manifest omits. {fix}")
}

/// Points to a list entry that only the stored object has.
fn explain_entry(
    finding: &mut Finding,
    merged: &MergedRequest<'_>,
    entry: &[PathStep],
    export: Option<&DecodedObject<'_>>,
    mode: ApplyMode,
) {
    let Some(export) = export else { return };
    let mut content = merged.content.cursor();
    let mut stored = export.cursor();
    let mut key = "";
    let mut name = "";
    for step in entry {
        if let Some(field) = step.name() {
            content = content.field(field);
            stored = stored.field(field);
            key = merge_key(field).unwrap_or_default();
            continue;
        }
        let entries = content.list(|entry| entry).value;
        let Some(&found) = step.position().and_then(|index| entries.get(index)) else {
            return;
        };
        content = found;
        name = *found.field(key).string();
        let Some(found) = stored
            .list(|entry| entry)
            .value
            .into_iter()
            .find(|entry| *entry.field(key).string() == name)
        else {
            return;
        };
        stored = found;
    }
    let name = quoted(name);
    finding.related.push(Label {
        place: Place { file: export.file, span: stored.field(key).string().span },
        text: format!("{name} is only in the live object"),
    });
    let mut help = format!(
        "{} keeps an entry that it did not create. Add {name} to the manifest, or remove it from \
         the live object",
        name_deployer(mode)
    );
    let metadata = export.cursor().field("metadata");
    if !metadata.field("managedFields").is_set() {
        help += ". If an earlier change removed it, export again with `--show-managed-fields`";
    }
    finding.help = Some(help);
}

fn is_merged_entry(pair: &[PathStep]) -> bool {
    pair[0].name().and_then(merge_key).is_some() && pair[1].position().is_some()
}

/// The innermost entry of a merged list on a path, or the root.
fn enclosing_entry(path: &[PathStep]) -> &[PathStep] {
    let position = path.windows(2).rposition(is_merged_entry);
    &path[..position.map_or(0, |index| index + 2)]
}

/// The number of leading steps of `path` that exist in `object`.
fn count_present_steps(object: Cursor<'_>, path: &[PathStep]) -> usize {
    let nodes = path.iter().scan(object.node(), |node, step| {
        *node = step.node(object.tree(), (*node)?);
        *node
    });
    nodes.count()
}

/// The outermost list entry on `path` that the merged object has, but not its manifest.
fn find_retained_entry<'p>(
    merged: &MergedRequest<'_>,
    path: &'p [PathStep],
) -> Option<&'p [PathStep]> {
    let written = count_present_steps(merged.object.base.cursor(), path);
    let entry = path.get(..=written)?;
    let is_entry = entry.last_chunk::<2>().is_some_and(|pair| is_merged_entry(pair));
    (is_entry && count_present_steps(merged.content.cursor(), entry) == entry.len())
        .then_some(entry)
}

/// The retained fields that would now get a different default, grouped by list entry.
fn find_stale_fields(
    merged: &MergedRequest<'_>,
    replacement: Cursor<'_>,
) -> HashMap<Vec<PathStep>, Vec<StaleField>> {
    let value_at = |object: Cursor<'_>, path: &[PathStep]| {
        let node =
            path.iter().try_fold(object.node()?, |node, step| step.node(object.tree(), node))?;
        Some(object.tree().to_json(node))
    };
    let mut stale: HashMap<_, Vec<StaleField>> = HashMap::new();
    let mut seen = HashSet::new();
    for path in merged.object.overlay.iter().flat_map(|overlay| overlay.paths()) {
        let is_annotation = path.after(["metadata", "annotations"]).is_some();
        let path = path.steps();
        let path = if is_annotation {
            Some(path)
        } else {
            path.get(..=count_present_steps(merged.object.base.cursor(), path))
        };
        let is_field = |path: &&[PathStep]| path.last().and_then(PathStep::name).is_some();
        let Some(path) = path.filter(|path| is_field(path) && seen.insert(*path)) else {
            continue;
        };
        let field = StaleField {
            path: FieldPath::of(path),
            stored: value_at(merged.content.cursor(), path).unwrap_or_default(),
            default: value_at(replacement, path).unwrap_or_default(),
        };
        if field.stored != field.default {
            let entry = enclosing_entry(path).to_vec();
            stale.entry(entry).or_default().push(field);
        }
    }
    stale
}
