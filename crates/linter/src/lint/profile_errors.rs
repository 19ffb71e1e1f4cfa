//! Validates the profiles that a command answers from, and assigns each error to its entry.

use std::cell::LazyCell;
use std::collections::{HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::profile_errors::{
    EntryName, ErrorScope, ImagePart, ProfileError, ProfileErrors, list_displaced_fields,
    list_split_fields,
};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::{ErrorType, Finding, Origin};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::progress::Step;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_base::threads;
use cpcap_base::yaml::{NodeId, Tree};

use super::object::lint_object;
use super::projects::replaces_version;
use super::validation::BATCH_SIZE;
use super::{LintContext, decisions, find_syntax_errors, relative_path};
use crate::rules::provider::missing_config;
use crate::rules::{self, Invalidation, find_invalidation};

/// The errors of some profiles and their parents.
#[derive(Default)]
pub struct ValidatedProfiles<'a> {
    profiles: HashMap<ObjectId<'a>, ProfileErrors>,
    /// The position and rule of each object's topmost error.
    first_errors: HashMap<ObjectId<'a>, (Place, &'static str)>,
    /// The objects that have errors of their own, with parents before their children.
    pub rejected: Vec<&'a DecodedObject<'a>>,
}

impl<'a> ValidatedProfiles<'a> {
    pub fn errors_of(&self, profile: &'a DecodedObject<'a>) -> ProfileErrors {
        self.profiles.get(&profile.object_id()).cloned().unwrap_or_default()
    }

    pub fn first_error_of(&self, profile: &'a DecodedObject<'a>) -> Option<(Place, &'static str)> {
        self.first_errors.get(&profile.object_id()).copied()
    }
}

/// Runs the rules of `lint` on `profiles` and their parents. Suppressions do not apply, because
/// they make no answer right.
pub fn validate_profiles<'a>(
    snapshot: &Snapshot<'a>,
    profiles: impl IntoIterator<Item = &'a DecodedObject<'a>>,
    settings: &Settings,
) -> ValidatedProfiles<'a> {
    let _step = Step::start("validating profiles");
    let find_parent = |item| snapshot.parent_of(item).ok().map(|parent| parent.item);
    let mut seen = HashSet::new();
    let items = profiles.into_iter().flat_map(|item| find_parent(item).into_iter().chain([item]));
    let items: Vec<_> = items.filter(|item| seen.insert(item.object_id())).collect();
    let mut validated = ValidatedProfiles::default();
    for (item, findings) in items.iter().zip(find_rejections(snapshot, &items, settings)) {
        let parent = find_parent(item);
        let reported: HashSet<_> = findings
            .iter()
            .filter(|finding| is_decoding_error(finding))
            .map(|finding| relative_path(&finding.field, item))
            .collect();
        let own = convert_findings(item, &findings, snapshot);
        let errors = ProfileErrors {
            count: own.len(),
            own: drop_repeated_scopes(own).into(),
            inherited: parent.map(|parent| validated.errors_of(parent).own).unwrap_or_default(),
            // A child is not validated against a parent that is partly unreadable.
            is_complete: parent.is_none_or(|parent| parent.unread.is_settled())
                && item.document.readable()
                && !item.unread.is_incomplete()
                && item.unread.values().all(|path| reported.contains(path)),
        };
        if let Some(first) = findings.iter().min_by_key(|finding| finding.place.span.start) {
            let origin = SourceMap::new(snapshot.sources).find_certain_origin(first);
            let place = origin.unwrap_or(first.place);
            validated.first_errors.insert(item.object_id(), (place, first.rule));
        }
        if !findings.is_empty() {
            validated.rejected.push(*item);
        }
        validated.profiles.insert(item.object_id(), errors);
    }
    validated
}

/// An answer names the first error that it reads, so each Shoot need not examine the hundreds of
/// errors that one version can have.
fn drop_repeated_scopes(mut errors: Vec<ProfileError>) -> Vec<ProfileError> {
    let is_runtime =
        |scope: &ErrorScope| matches!(scope, ErrorScope::Image(_, _, ImagePart::Runtimes));
    errors.dedup_by(|error, previous| {
        // For a runtime, the rejected value decides too.
        error.scopes == previous.scopes && !error.scopes.iter().any(is_runtime)
    });
    errors
}

fn find_rejections<'a>(
    snapshot: &Snapshot<'a>,
    items: &[&'a DecodedObject<'a>],
    settings: &Settings,
) -> Vec<Vec<Finding>> {
    let settings = &Settings {
        gates: settings.gates,
        operation: Operation::Update,
        preview: snapshot.preview,
        provider_rules: settings.provider_rules.clone(),
        ..Settings::at(settings.now)
    };
    let run = LintContext {
        sources: snapshot.sources,
        parents: snapshot.parents(),
        ambiguities: snapshot.ties(),
        fleet: None,
        hides_stored: false,
        purpose: decisions::Purpose::Rejections,
        settings,
        creation_settings: settings,
    };
    let dropped = find_dropped_values(snapshot, items);
    threads::map_each(items, BATCH_SIZE, |item| {
        find_profile_rejections(item, snapshot, run, &dropped)
    })
}

/// Returns the errors of one profile, with the likely causes first. `dropped` is the result of
/// [`find_dropped_values`].
fn find_profile_rejections<'a: 'r, 'r>(
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
    run: LintContext<'r>,
    dropped: &HashMap<FileId, Vec<Finding>>,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    // The API server has accepted what it stores, and it may be newer than cpcap.
    if !item.source.is_stored() && !item.is_stored_state(snapshot.sources) {
        lint_object(item, None, run, &mut findings);
    }
    findings.retain(|finding| decisions::is_rejection(finding) && !finding.inherited);
    // The value behind a placeholder is unknown, not invalid.
    let placeholders = item.list_placeholders();
    findings.retain(|finding| placeholders.iter().all(|value| value.place != finding.place));
    if !findings.is_empty() && replaces_version(item, run) {
        drop_errors_of_stored_entries(&mut findings, item, snapshot, run);
    }
    let object = item.document.tree.span(item.object.node);
    for error in dropped.get(&item.file).into_iter().flatten() {
        if object.range().contains(&error.place.span.range().start) {
            findings.push(error.clone());
        }
    }
    // These errors are often the cause of the others.
    findings.stable_sort_by_key(|finding| (!is_structural(finding), finding.place.span));
    findings
}

/// Keeps the errors that a child has as an update of its export, unless the export has them too. The
/// API server accepted its entries before the parent had them, and keeps them in effect.
fn drop_errors_of_stored_entries<'a: 'r, 'r>(
    findings: &mut Vec<Finding>,
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
    run: LintContext<'r>,
) {
    let is_export = |form: &&DecodedObject<'_>| form.source.is_stored() && form.key() == item.key();
    let Some(stored) = snapshot.other_forms().find(is_export) else {
        return;
    };
    let [update, existing] = [item, stored].map(|object| {
        let mut errors = Vec::new();
        lint_object(object, Some(stored), run, &mut errors);
        errors.retain(decisions::is_rejection);
        errors
    });
    // The two files have only the position of the parent's entry in common.
    let identify = |error: &Finding| (error.rule, error.related.first().map(|label| label.place));
    findings.retain(|finding| {
        update.iter().any(|error| (error.rule, error.place) == (finding.rule, finding.place))
            && (finding.related.is_empty()
                || existing.iter().all(|error| identify(error) != identify(finding)))
    });
}

/// Returns the errors with which kubectl silently drops a value, for the files of `items`.
fn find_dropped_values<'a>(
    snapshot: &Snapshot<'a>,
    items: &[&'a DecodedObject<'a>],
) -> HashMap<FileId, Vec<Finding>> {
    let damaged: HashSet<FileId> = items
        .iter()
        .filter(|item| !item.document.problems.is_empty() && !item.source.is_stored())
        .map(|item| item.file)
        .collect();
    let mut dropped = HashMap::new();
    for &file in snapshot.input.files().iter().chain(snapshot.context.files()) {
        if damaged.contains(&file.file) {
            let mut errors = find_syntax_errors(snapshot.sources, std::iter::once(file));
            errors.retain(|error| find_invalidation(error.rule) == Invalidation::DroppedValue);
            dropped.insert(file.file, errors);
        }
    }
    dropped
}

fn convert_findings<'a>(
    item: &'a DecodedObject<'a>,
    findings: &[Finding],
    snapshot: &Snapshot<'a>,
) -> Vec<ProfileError> {
    if findings.is_empty() {
        return Vec::new();
    }
    let mut fields: HashMap<u32, Vec<FieldPath>> =
        findings.iter().map(|finding| (locate_symptom(finding), Vec::new())).collect();
    collect_fields(&item.document.tree, item.object.node, &Path::ROOT, &mut fields);
    let underived = LazyCell::new(|| list_underived_versions(item, snapshot));
    let has_unused_image = findings.iter().any(|finding| {
        find_invalidation(finding.rule) == Invalidation::UnusedName
            && finding.field.steps().iter().any(|step| step.name() == Some("machineImages"))
    });
    let map = SourceMap::new(snapshot.sources);
    let mut errors = Vec::with_capacity(findings.len());
    for finding in findings {
        let written = &fields[&locate_symptom(finding)];
        let paths = if is_harmless(finding, has_unused_image) {
            Vec::new()
        } else {
            list_invalid_fields(item, finding, written)
        };
        let mut scopes = locate_scopes(item, finding, paths);
        if finding.origin == Origin::Provider && finding.rule != missing_config::RULE.name {
            scopes.extend(underived.iter().cloned());
        }
        let shown = map.find_certain_origin(finding).unwrap_or(finding.place);
        errors.push(build_error(finding, shown, scopes, snapshot.sources));
    }
    errors
}

/// Returns the offset of the value that a finding is about. A duplicate key that wrong indentation
/// causes is shown at the shifted line, which may be part of the overwritten value.
fn locate_symptom(finding: &Finding) -> u32 {
    let place = finding.former.map_or(finding.place, |(_, place)| place);
    place.span.start
}

/// Whether an error leaves its entry valid. `has_unused_image` is set if another error reports an
/// unused image name.
fn is_harmless(finding: &Finding, has_unused_image: bool) -> bool {
    match find_invalidation(finding.rule) {
        Invalidation::Nothing => true,
        Invalidation::UnmappedName => !has_unused_image,
        Invalidation::Entry
        | Invalidation::DroppedValue
        | Invalidation::UnusedName
        | Invalidation::InheritedVersion => false,
    }
}

/// Returns the scopes of a finding's invalid `paths`, and of the fields that it splits or displaces.
fn locate_scopes(
    item: &DecodedObject<'_>,
    finding: &Finding,
    mut paths: Vec<FieldPath>,
) -> Vec<ErrorScope> {
    let split = paths.iter().flat_map(|path| list_split_fields(item.cursor(), path));
    paths.extend(split.collect::<Vec<_>>());
    if is_decoding_error(finding) {
        let field = relative_path(&finding.field, item);
        paths.extend(list_displaced_fields(item.cursor(), item.object.kind, &field));
    }
    let is_child = item.object.kind == ObjectKind::NamespacedCloudProfile;
    paths
        .iter()
        .filter_map(|path| ErrorScope::locate(item.cursor(), path.steps(), is_child))
        .collect()
}

fn build_error(
    finding: &Finding,
    shown: Place,
    scopes: Vec<ErrorScope>,
    sources: &Sources,
) -> ProfileError {
    let source = sources.get(shown.file);
    let position = source.position(shown.span.start);
    ProfileError {
        rule: finding.rule,
        file: source.name().to_owned(),
        line: position.line,
        column: position.column,
        field: finding.field.to_string(),
        pattern: finding.field.pattern(),
        message: finding.message.clone(),
        place: finding.place,
        is_structural: is_structural(finding),
        value: finding.value.clone(),
        scopes,
    }
}

/// Returns the versions for which the extension finds no flavors in `providerConfig`. They would seem
/// to support everything.
fn list_underived_versions<'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
) -> Vec<ErrorScope> {
    let parents = snapshot.parents();
    let extension = parents.provided(item, snapshot.sources);
    if extension.is_none_or(|extension| extension.provider.derive.is_none()) {
        return Vec::new();
    }
    let Some(Ok(effective)) = EffectiveProfile::new(item, parents, snapshot.sources) else {
        return Vec::new();
    };
    let profile = effective.written(parents, snapshot.sources);
    if profile.machine_capabilities.len() <= 1 {
        return Vec::new();
    }
    let mut scopes = Vec::new();
    for image in profile.machine_images.iter() {
        for version in image.versions.iter() {
            if version.capability_flavors.is_empty() {
                scopes.push(ErrorScope::Image(
                    EntryName::Exact(image.name.value.to_owned()),
                    EntryName::Exact(version.version().value.to_owned()),
                    ImagePart::Selection,
                ));
            }
        }
    }
    scopes
}

fn is_structural(finding: &Finding) -> bool {
    finding.origin == Origin::Input || is_decoding_error(finding)
}

/// Decoding errors in `providerConfig` have the origin `Provider`, so this goes by the rule.
fn is_decoding_error(finding: &Finding) -> bool {
    rules::find(finding.rule).is_some_and(|rule| rule.origin == Origin::Decode)
}

/// Returns the fields of the manifest that a finding is about. `written` are those at its position,
/// which is more reliable than the path that Gardener reports after merging or converting.
fn list_invalid_fields(
    item: &DecodedObject<'_>,
    finding: &Finding,
    written: &[FieldPath],
) -> Vec<FieldPath> {
    if find_invalidation(finding.rule) == Invalidation::DroppedValue {
        return written.to_vec();
    }
    let field = relative_path(&finding.field, item);
    if is_decoding_error(finding) {
        let meant = finding.meant.as_ref().map(|meant| relative_path(meant, item));
        let is_misspelled = meant.as_ref().is_some_and(|meant| meant.parent() == field.parent());
        return meant.into_iter().chain((!is_misspelled).then_some(field)).collect();
    }
    let field = match field.after(["status", "cloudProfileSpec"]) {
        Some(below) => FieldPath::from("spec").join(&FieldPath::of(below)),
        None => field,
    };
    let is_missing = finding.error_type == Some(ErrorType::Required);
    let mut entries: Vec<_> = if finding.place.file == item.file {
        written.iter().filter_map(|path| Some((path, find_enclosing_entry(path)?))).collect()
    } else {
        Vec::new()
    };
    if entries.is_empty() {
        // Some errors in the spec are reported for a label that is derived from it.
        let field = match written.first() {
            Some(first) if !is_missing && field.after(["spec"]).is_none() => first,
            _ => &field,
        };
        let section = field.steps().iter().take_while(|step| step.name().is_some()).count();
        let section = FieldPath::of(&field.steps()[..section]);
        let is_definition = section.after(["spec", "machineCapabilities"]).is_some();
        // A section that is simply absent misleads no answer.
        return Vec::from_iter((!is_missing || is_definition).then_some(section));
    }
    // Of the entries that share an anchor, only some may be invalid.
    let closest = entries.iter().map(|(path, _)| count_shared_items(path, &field)).max();
    entries.retain(|(path, _)| Some(count_shared_items(path, &field)) == closest);
    let is_duplicate = finding.error_type == Some(ErrorType::Duplicate);
    let paths = entries.into_iter().map(|(path, entry)| {
        // A finding about a whole entry, or a field that it lacks, points at its name or first key.
        let is_field = path.parent().as_ref() == Some(&entry);
        let is_name = matches!(path.last_name(), "name" | "version");
        if is_field && !is_duplicate && (is_missing || is_name) {
            entry.field(field.last_name())
        } else {
            path.clone()
        }
    });
    paths.collect()
}

/// Returns the path of the innermost list entry that contains `path`.
fn find_enclosing_entry(path: &FieldPath) -> Option<FieldPath> {
    let end = path.steps().iter().rposition(|step| step.position().is_some())?;
    Some(FieldPath::of(&path.steps()[..=end]))
}

/// Counts the list indices in the common prefix of two paths.
fn count_shared_items(path: &FieldPath, other: &FieldPath) -> usize {
    let pairs = path.steps().iter().zip(other.steps());
    let shared = pairs.take_while(|(step, other_step)| step == other_step);
    shared.filter(|(step, _)| step.position().is_some()).count()
}

/// Adds the path of each innermost key or value that starts at one of the offsets in `fields`.
fn collect_fields(
    tree: &Tree<'_>,
    node: NodeId,
    path: &Path<'_>,
    fields: &mut HashMap<u32, Vec<FieldPath>>,
) {
    fn record(offset: u32, path: &Path<'_>, fields: &mut HashMap<u32, Vec<FieldPath>>) {
        if let Some(paths) = fields.get_mut(&offset) {
            let path = FieldPath::from(path);
            paths.pop_if(|outer| path.below(outer).is_some());
            paths.push(path);
        }
    }
    record(tree.span(node).start, path, fields);
    record(tree.span(tree.target(node)).start, path, fields);
    for entry in tree.entries(node) {
        let path = path.field(tree.key(entry.key));
        record(tree.span(entry.key).start, &path, fields);
        collect_fields(tree, entry.value, &path, fields);
    }
    for (index, item) in tree.items(node).iter().enumerate() {
        collect_fields(tree, *item, &path.index(index), fields);
    }
}
