//! The lint pipeline: decodes the input, runs the rules on each object and collects the findings.

mod by_profile;
mod causes;
mod conflicts;
mod consequences;
mod cross_object;
pub(crate) mod decisions;
mod decoding;
pub(crate) mod hidden_profiles;
mod indentation;
pub mod namespaced;
mod outcome;
mod patched_fields;
mod postprocess;
mod profile_errors;
mod projects;
mod provider;
mod public;
mod request;
mod shoot;
mod shoot_forecast;
mod shoot_hazards;
mod shoot_validation;
mod stages;
pub(crate) mod stored;
mod uncertainty;
mod unreadable;
mod update;
mod upgrade;
mod verdicts;

use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::{BTreeSet, HashSet};
use std::sync::LazyLock;

use self::decisions::Purpose;
use crate::analysis::Snapshot;
use crate::analysis::landscape::pairing::{AmbiguousPairing, StoredObjects};
use crate::analysis::landscape::rejected_fields::RejectedFields;
use crate::analysis::landscape::unreadable_fields::ALL_UNREADABLE;
use crate::analysis::landscape::{DecodedObject, Landscape, ObjectSpec, duplicate_keys};
use crate::analysis::resolution::ambiguity::ProfileAmbiguities;
use crate::analysis::resolution::extension::{self, ProfileExtension};
use crate::analysis::resolution::parents::ParentIndex;
use crate::analysis::resolution::projects::ProjectNames;
use crate::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use crate::analysis::uses::dependents::ShootsByProfile;
use crate::base::config::{Operation, Settings};
use crate::base::deployment::ApplyMode;
use crate::base::finding::{Origin, Severity};
use crate::base::model::cloudprofile::{CloudProfile, MachineType};
use crate::base::model::path::FieldPath;
use crate::base::model::shape::{ActualValue, ShapeKind, ShapeProblem};
use crate::base::reported::Reported;
use crate::base::source::{FileId, Sources, Span};
use crate::base::threads;
use crate::base::yaml::YamlDocument;
use crate::gardener::capability::{Vocabulary, worker};
use crate::gardener::effective;
use crate::gardener::matching::{Matcher, Projects};
use crate::gardener::merge::DroppedVersions;
use crate::linter::lint::conflicts::UpdateConflicts;
use crate::linter::lint::decoding::{
    find_broken_templates, run_document_rules, run_other_kind_rules,
};
use crate::linter::lint::patched_fields::ShootPatches;
use crate::linter::lint::unreadable::UnreadableParts;
use crate::linter::rules::{
    self, ObjectView, ProfileUsageView, ProfileView, Rule, RuleCheck, StoredProfile, ValidatedPart,
    WebhookMutation,
};

pub(crate) use causes::{apply_repairs, may_be_cause};
pub(crate) use consequences::{Consequence, Consequences};
pub(crate) use decisions::{Condition, Conditions, Decision, DecisionLookup, ObjectDecision};
pub use decoding::{DecodingCheck, check_syntax, check_unknown_kinds};
pub(crate) use decoding::{find_syntax_errors, find_unknown_kinds};
pub(crate) use indentation::explain_indentation;
pub(crate) use outcome::LintRun;
pub use outcome::{
    FixCounts, Fixable, LintOutcome, NotShown, ParserCounts, SkippedDocument, Summary,
    UnreadableUser,
};
pub(crate) use postprocess::sort_findings;
pub(crate) use profile_errors::{ValidatedProfiles, validate_profiles};
pub use public::{lint, lint_paired, lint_parsed, lint_with_context, lint_with_progress};
pub(crate) use request::{LintRequest, LintedUpdate};
pub use uncertainty::describe_uncertainty;
pub(crate) use update::{introduced_errors, lint_as_update};
pub(crate) use upgrade::take_upgrade_findings;
pub use verdicts::{FilteredCounts, LintVerdict, LintVerdicts};

/// The rules that apply to every kind, selected once rather than for each object.
static OBJECT_RULES: LazyLock<Vec<&'static Rule>> = LazyLock::new(|| {
    rules::by_check(|check| matches!(check, RuleCheck::Object(_) | RuleCheck::Used(_)))
});

/// The number of objects that a thread validates per batch.
const BATCH_SIZE: usize = 64;

/// Lints the input of a snapshot. `pairs` maps its objects to the `stored` objects they replace.
/// `revise` may change the findings before they are filtered and counted.
pub(crate) fn lint_snapshot<'a>(
    snapshot: &Snapshot<'a>,
    stored: &'a Landscape<'a>,
    pairs: &StoredObjects<'a>,
    settings: &Settings,
    revise: impl FnOnce(&mut Vec<Reported>),
) -> LintOutcome {
    let projects = ProjectNames::new(&[snapshot.input, snapshot.context]);
    let mut checked = check_snapshot(snapshot, stored, pairs, &projects, None, settings, None);
    // A trial cannot repeat `revise`, so the findings that it adds are never folded.
    let unfiltered = causes::Unfiltered::record(&mut checked.findings);
    revise(&mut checked.findings);
    let is_stored = |finding: &Reported| snapshot.sources.get(finding.place.file).is_stored();
    checked.findings.retain(|finding| !is_stored(finding));
    let mut run = summarize_findings(checked, snapshot, stored, pairs, settings);
    if let Some(unfiltered) = unfiltered {
        let request = LintRequest::new(
            snapshot.sources,
            snapshot.input.files(),
            snapshot.context.files(),
            settings,
        );
        let relint = |sources: &Sources, edited: &[FileId]| {
            request.lint_edited(sources, edited, None, &|_, _, _| {})
        };
        causes::link_consequences(&mut run.findings, &unfiltered, snapshot, &relint);
    }
    run.into_outcome()
}

/// Returns all findings about the input of a snapshot, regardless of rule selection and suppressions.
pub(crate) fn validate_objects<'a>(
    snapshot: &Snapshot<'a>,
    stored: &'a Landscape<'a>,
    pairs: &StoredObjects<'a>,
    projects: &ProjectNames<'_>,
    settings: &Settings,
) -> Vec<Reported> {
    check_snapshot(snapshot, stored, pairs, projects, None, settings, None).findings
}

fn check_snapshot<'a>(
    snapshot: &Snapshot<'a>,
    stored: &'a Landscape<'a>,
    pairs: &StoredObjects<'a>,
    projects: &ProjectNames<'_>,
    decisions: Option<DecisionLookup<'_>>,
    settings: &Settings,
    progress: Option<&dyn Fn(usize, usize)>,
) -> BatchResult {
    let landscape = snapshot.input;
    let templates = find_broken_templates(landscape.files().iter().copied());
    let is_rendered =
        |file: FileId, document: &YamlDocument<'_>| !templates.contains(&(file, document.index));
    let mut findings = lint_documents(landscape, is_rendered, settings);
    if snapshot.sources.deployment().target_kubernetes.is_some() {
        rules::schema::kustomize_patch::warn_about_unchecked_upgrade(&mut findings);
    }
    cross_object::report_ambiguous_updates([landscape, stored], pairs, &mut findings);
    cross_object::report_duplicates(landscape, is_rendered, &mut findings);

    let creation_settings =
        decisions.is_some().then(|| Settings { operation: Operation::Create, ..settings.clone() });
    let dependents = &ShootsByProfile::from_snapshot(snapshot);
    let conflicts = &UpdateConflicts::new(snapshot, stored, pairs, settings);
    let patches = &ShootPatches::new(&landscape.patches);
    let mut items = landscape.all();
    items.retain(|item| is_rendered(item.file, item.document));
    let previous = items.iter().filter_map(|item| pairs.of(item));
    let referred =
        &snapshot.resolve_without_merging(&Vec::from_iter(items.iter().copied().chain(previous)));
    let linter = ObjectLinter {
        snapshot,
        pairs,
        profiles: referred,
        projects,
        dependents,
        conflicts,
        patches,
        decisions,
        hides_stored: stored.hides_objects,
        settings,
        creation_settings: creation_settings.as_ref().unwrap_or(settings),
    };
    let batches = by_profile::lint_by_profile(
        &items,
        snapshot,
        referred,
        pairs,
        settings.preview,
        |items, matchers, progress| linter.lint_items(items, matchers, progress),
        progress,
    );
    let mut partial = Vec::from_iter(templates);
    partial.extend(partly_checked_documents(landscape));
    let mut conditions = Conditions::default();
    for mut batch in batches {
        conditions.append(batch.conditions);
        findings.append(&mut batch.findings);
        partial.extend(batch.partial);
    }
    findings.extend(hidden_profiles::report_unreadable_context(&items, snapshot));
    rules::size::add_size_budgets(&mut findings, snapshot, settings.now);

    BatchResult { findings, conditions, partial, possible_users: conflicts.possible_users.clone() }
}

/// The part of a [`LintContext`] that does not depend on which profiles are merged.
struct ObjectLinter<'r, 'a> {
    snapshot: &'r Snapshot<'a>,
    pairs: &'r StoredObjects<'a>,
    profiles: &'r ShootProfiles<'a>,
    projects: &'r ProjectNames<'r>,
    dependents: &'r ShootsByProfile<'r>,
    conflicts: &'r UpdateConflicts<'r>,
    patches: &'r ShootPatches<'r>,
    decisions: Option<DecisionLookup<'r>>,
    hides_stored: bool,
    settings: &'r Settings,
    creation_settings: &'r Settings,
}

impl<'a> ObjectLinter<'_, 'a> {
    /// Lints `items` in parallel. `matchers` has the profiles of the Shoots among them.
    fn lint_items(
        &self,
        items: &[&'a DecodedObject<'a>],
        matchers: &ProfileMatchers<'_, '_>,
        mut progress: &dyn Fn(usize, usize),
    ) -> Vec<BatchResult> {
        let snapshot = self.snapshot;
        let image_lookups = &shoot::build_image_lookups(matchers);
        let shoots = shoot::ShootLintContext {
            ambiguities: snapshot.ties(),
            profiles: self.profiles,
            matchers,
            catalogs: &shoot::build_catalogs(matchers, image_lookups, self.settings.now),
            maintenance: &shoot::build_planners(matchers, self.settings.now),
            image_lookups,
            projects: self.projects,
            hides_profiles: snapshot.input.hides_profiles() || snapshot.context.hides_profiles(),
        };
        let run = LintContext {
            sources: snapshot.sources,
            parents: snapshot.parents(),
            ambiguities: snapshot.ties(),
            fleet: Some(FleetContext {
                objects: snapshot.objects(),
                dependents: self.dependents,
                conflicts: self.conflicts,
                patches: self.patches,
                shoots,
            }),
            hides_stored: self.hides_stored,
            purpose: Purpose::AllFindings,
            settings: self.settings,
            creation_settings: self.creation_settings,
        };
        let lint_batch = |items: &[&'a DecodedObject<'a>]| -> Vec<_> {
            items.iter().map(|item| lint_item(item, self.pairs, self.decisions, run)).collect()
        };
        let batches =
            threads::parallel_map(items, threads::MOST, BATCH_SIZE, lint_batch, &mut progress);
        batches.into_iter().flatten().collect()
    }
}

fn lint_item<'a>(
    item: &'a DecodedObject<'a>,
    pairs: &StoredObjects<'a>,
    decisions: Option<DecisionLookup<'_>>,
    run: LintContext<'a>,
) -> BatchResult {
    let mut out = BatchResult::default();
    let decision = decisions.map(|decide| decide(item));
    // A version that the parent releases now is no new override in a child that is not sent.
    let is_kept =
        decision.is_some_and(|decision| !decision.is_sent) && projects::replaces_version(item, run);
    let old = pairs.of(item).or(is_kept.then_some(item));
    if !lint_object(item, old, run, &mut out.findings) {
        out.partial.push((item.file, item.document.index));
    }
    if let Some(decision) = decision {
        add_conditions(item, decision, &out.findings, run, &mut out.conditions);
        if decision.is_new_shoot {
            for warning in find_creation_warnings(item, &out.findings, run) {
                out.conditions.insert(&warning, Condition::NewShoot);
                out.findings.push(warning);
            }
        }
    }
    out
}

/// Filters, sorts and counts the findings.
fn summarize_findings<'a>(
    mut checked: BatchResult,
    snapshot: &Snapshot<'a>,
    stored: &'a Landscape<'a>,
    pairs: &StoredObjects<'a>,
    settings: &Settings,
) -> LintRun {
    explain_indentation(&mut checked.findings, snapshot.input.files().iter().copied());
    let partial = BTreeSet::from_iter(checked.partial);
    let mut run =
        postprocess::build_outcome(snapshot, stored, &partial, checked.findings, settings);
    let outcome = &mut run.outcome;
    outcome.unread_users = cross_object::find_unreadable_users(snapshot, pairs);
    outcome.unread_users.extend(checked.possible_users);
    outcome.ambiguous = pairs.ambiguous.iter().map(AmbiguousPairing::new).collect();
    run
}

/// Checks YAML syntax, documents of other kinds and Kustomize patches.
fn lint_documents(
    landscape: &Landscape<'_>,
    is_rendered: impl Fn(FileId, &YamlDocument<'_>) -> bool,
    settings: &Settings,
) -> Vec<Reported> {
    let mut findings = Vec::new();
    for file in landscape.files() {
        run_document_rules(file, &mut findings);
    }
    for other in landscape.others.iter().chain(&landscape.lists) {
        if is_rendered(other.file, other.document) {
            run_other_kind_rules(other, &mut findings);
        }
    }
    for item in &landscape.patches {
        if is_rendered(item.file, item.document) {
            lint_patch(item, settings, &mut findings);
        }
    }
    findings
}

/// The documents that not all rules can run on: broken ones, patches and misspelled kinds.
fn partly_checked_documents(landscape: &Landscape<'_>) -> Vec<(FileId, usize)> {
    let broken = landscape.files().iter().flat_map(|file| {
        file.documents
            .iter()
            .filter(|document| document.incomplete || !document.readable())
            .map(|document| (file.file, document.index))
    });
    let patches = landscape.patches.iter().map(|patch| (patch.file, patch.document.index));
    let unknown = landscape
        .others
        .iter()
        .filter(|other| other.what.may_be_ours())
        .map(|other| (other.file, other.document.index));
    broken.chain(patches).chain(unknown).collect()
}

/// The result for some objects.
#[derive(Default)]
struct BatchResult {
    findings: Vec<Reported>,
    conditions: Conditions,
    /// The documents that were only partly validated.
    partial: Vec<(FileId, usize)>,
    possible_users: Vec<UnreadableUser>,
}

/// The data shared by all objects in a lint run.
#[derive(Clone, Copy)]
struct LintContext<'a> {
    sources: &'a Sources,
    parents: &'a ParentIndex<'a>,
    ambiguities: &'a ProfileAmbiguities<'a>,
    /// `None` if only profiles are validated, each on its own.
    fleet: Option<FleetContext<'a>>,
    /// Whether an unreadable document may contain a stored object.
    hides_stored: bool,
    purpose: Purpose,
    settings: &'a Settings,
    /// The settings for a Shoot that a change creates.
    creation_settings: &'a Settings,
}

/// What the Shoots and the stored objects add to a lint run.
#[derive(Clone, Copy)]
struct FleetContext<'a> {
    /// The input and its context.
    objects: &'a [&'a DecodedObject<'a>],
    dependents: &'a ShootsByProfile<'a>,
    conflicts: &'a UpdateConflicts<'a>,
    shoots: shoot::ShootLintContext<'a>,
    patches: &'a ShootPatches<'a>,
}

/// Checks the field names and types of a Kustomize patch. Omitted fields are not errors.
fn lint_patch(item: &DecodedObject<'_>, settings: &Settings, out: &mut Vec<Reported>) {
    let view =
        ObjectView { item, old: None, part: None, apply_mode: ApplyMode::default(), settings };
    let mut findings = Vec::new();
    for rule in rules::all().filter(|rule| rule.applies(true)) {
        if let RuleCheck::Object(check) = rule.check {
            check(&view, &mut rule.object_reporter(item, &mut findings));
        }
    }
    drop_follow_up_errors(&mut findings, item, &item.refused);
    out.append(&mut findings);
}

/// Lints one object. Returns `false` if a rejection or missing information cut validation short.
fn lint_object<'a>(
    item: &'a DecodedObject<'a>,
    old: Option<&'a DecodedObject<'a>>,
    run: LintContext<'a>,
    out: &mut Vec<Reported>,
) -> bool {
    let settings = run.settings;
    let mut is_complete = true;
    let mut findings = Vec::new();
    let parent = match &item.body {
        ObjectSpec::NamespacedCloudProfile(child) => run.parents.find(item, child, run.sources),
        ObjectSpec::CloudProfile(_) | ObjectSpec::Shoot(_) => None,
    };
    let extension = run.parents.provided(item, run.sources);
    let part = extension.as_ref().and_then(|extension| extension.decoded(item));
    let view = ObjectView { item, old, part, apply_mode: item.apply_mode(run.sources), settings };
    let rejected = run_object_rules(item, &view, run, &mut findings);
    let unread = if run.purpose == Purpose::Rejections && item.document.readable() {
        Default::default()
    } else {
        extension::unreadable_profile_fields(item, extension.as_ref())
    };
    let unread_parent = parent.map(|matched| matched.parent.unread());
    let stored = old.map(|old| &old.unread);
    let mut unreadable = UnreadableParts {
        own: &unread,
        parent: unread_parent.as_ref(),
        stored,
        rejected: &rejected,
        item,
    };
    if old.is_none() && run.hides_stored {
        unreadable.stored = Some(&ALL_UNREADABLE);
    }
    // The parent is unknown if it is ambiguous or may be in an unreadable document.
    let hides_profiles = run.fleet.is_some_and(|fleet| fleet.shoots.hides_profiles);
    let is_parent_unknown =
        parent.is_none() && hides_profiles || run.ambiguities.for_user(item).is_some();
    if is_parent_unknown && matches!(item.body, ObjectSpec::NamespacedCloudProfile(_)) {
        unreadable.parent = Some(&ALL_UNREADABLE);
    }
    let mut profile_findings = Vec::new();
    match &item.body {
        ObjectSpec::CloudProfile(written) => {
            let old = old.and_then(|item| match &item.body {
                ObjectSpec::CloudProfile(profile) => Some(StoredProfile { item, profile }),
                ObjectSpec::NamespacedCloudProfile(_) | ObjectSpec::Shoot(_) => None,
            });
            profile_findings =
                lint_cloud_profile(item, written, extension.as_ref(), old, unreadable, run);
        }
        ObjectSpec::NamespacedCloudProfile(child) => {
            let validated = namespaced::validate_in_stages(
                item,
                child,
                extension.as_ref(),
                old,
                (parent, run.parents),
                settings,
                namespaced::ValidationMode {
                    // A second apply has an equal stored object, which is not the manifest itself.
                    is_sent: old.is_none_or(|old| !std::ptr::eq(old, item)),
                    purpose: run.purpose,
                },
            );
            is_complete = parent.is_some() && validated.stage.is_none();
            if let Some(fleet) = run.fleet {
                fleet.conflicts.report_unavailable(item, validated.stage, &mut findings);
            }
            let texts = [Some(item), parent.map(|matched| matched.parent.item)];
            findings.append(&mut validated.deduplicated(texts));
        }
        ObjectSpec::Shoot(_) => {
            if let Some((written, FleetContext { shoots, .. })) = item.shoot().zip(run.fleet) {
                is_complete = shoots.has_readable_profile(item, &written);
                let input = (run.sources.deployment(), &rejected);
                shoot::lint_shoot(item, &written, old, shoots, settings, input, &mut findings);
            }
        }
    }
    drop_follow_up_errors(&mut findings, item, &rejected);
    unreadable.retain_certain(&mut findings);
    for findings in [&mut findings, &mut profile_findings] {
        rules::provider::uncertain_rejection::downgrade_profile_errors(item, old, findings);
    }
    // Computed once, because it scans all decoding problems.
    let decoding_stage =
        extension.as_ref().and_then(|extension| extension.stage_of_decoding(item, false));
    for finding in
        findings.iter_mut().filter(|finding| decoding::is_in_provider_config(finding, item))
    {
        finding.origin = Origin::Provider;
        finding.stage = decoding_stage;
    }
    findings.append(&mut profile_findings);

    rules::change::repeated_merge_key::report(item, view.apply_mode, &mut findings);
    stages::defer_later_stages(findings, out);
    is_complete && unreadable.is_empty()
}

/// Records which of an object's `findings` do not apply to the change.
fn add_conditions<'a>(
    item: &'a DecodedObject<'a>,
    decision: ObjectDecision,
    findings: &[Reported],
    run: LintContext<'a>,
    conditions: &mut Conditions,
) {
    let on_update = LazyCell::new(|| {
        let mut findings = Vec::new();
        lint_object(item, Some(item), run, &mut findings);
        findings.retain(|finding| decisions::is_rejection(finding));
        findings
    });
    for rejection in findings.iter().filter(|finding| decisions::is_rejection(finding)) {
        let is_same =
            |other: &Reported| other.rule == rejection.rule && other.place == rejection.place;
        if let Some(condition) =
            decision.find_condition(item, rejection, || on_update.iter().any(is_same))
        {
            conditions.insert(rejection, condition);
        }
    }
}

/// Returns the warnings that a Shoot gets in addition to the `known` ones if it is created.
fn find_creation_warnings<'a>(
    item: &'a DecodedObject<'a>,
    known: &[Reported],
    run: LintContext<'a>,
) -> Vec<Reported> {
    let mut warnings = Vec::new();
    lint_object(item, None, LintContext { settings: run.creation_settings, ..run }, &mut warnings);
    warnings.retain(|warning| {
        warning.severity == Severity::Warning
            && !known.iter().any(|other| other.rule == warning.rule && other.place == warning.place)
    });
    warnings
}

/// Runs the rules that apply to every kind, and returns the fields that could not be decoded.
fn run_object_rules<'a>(
    item: &'a DecodedObject<'a>,
    view: &ObjectView<'_>,
    run: LintContext<'a>,
    findings: &mut Vec<Reported>,
) -> RejectedFields {
    let incomplete = item.document.incomplete;
    let part = view.part;
    let used = ProfileUsageView {
        item,
        shoots: run.fleet.map(|fleet| fleet.dependents.shoots_of(item)).unwrap_or_default(),
        now: run.settings.now,
        previous_release: run.sources.deployment().previous_release,
    };
    for rule in OBJECT_RULES.iter().filter(|rule| rule.applies(incomplete)) {
        let mut reporter = rule.object_reporter(item, findings);
        match rule.check {
            RuleCheck::Object(check) => check(view, &mut reporter),
            RuleCheck::Used(check) => check(&used, &mut reporter),
            _ => {}
        }
    }
    if let Some(fleet) = run.fleet {
        fleet.conflicts.report(item, findings);
    }
    // Do not also report a misspelled field as missing.
    let misspelled = findings
        .iter()
        .filter_map(|finding| finding.meant.as_ref())
        .map(|path| relative_path(path, item));
    let provider_fields =
        part.map_or(&[][..], |part| &part.problems).iter().map(|problem| problem.field.clone());
    // The same goes for a field that a duplicate key overwrites, or that a patch adds.
    let replaced = duplicate_keys::overwritten_fields(item.document, item.object.node);
    let patched = run.fleet.into_iter().flat_map(|fleet| fleet.patches.added_fields(item));
    item.refused.and(misspelled.chain(provider_fields).chain(replaced).chain(patched))
}

fn lint_cloud_profile<'a>(
    item: &'a DecodedObject<'a>,
    written: &CloudProfile<'a>,
    extension: Option<&ProfileExtension<'a>>,
    old: Option<StoredProfile<'_>>,
    unreadable: UnreadableParts<'_>,
    run: LintContext<'a>,
) -> Vec<Reported> {
    let LintContext { settings, purpose, .. } = run;
    let mut profile = written.clone();
    if let Some(extension) = extension {
        extension.mutate(&mut profile);
    }
    let overwrites = extension
        .is_some_and(|extension| extension.provider.derive.is_some() && !extension.in_deletion)
        && !profile.machine_capabilities.is_empty();
    let mutated = overwrites.then(|| profile.clone());
    let lacking_flavors =
        Vocabulary::new(&profile.machine_capabilities).lacking(&profile.machine_images);
    let mut rejected = Cow::Borrowed(unreadable.rejected);
    let mut unread = Cow::Borrowed(unreadable.own);
    effective::default(&mut profile);
    if settings.operation == Operation::Create {
        let dropped = DroppedVersions::on_create(&profile, settings.now);
        dropped.take_from(&mut profile);
        rejected = Cow::Owned(rejected.without(&dropped));
        unread = Cow::Owned(unread.without(&dropped));
    } else if let Some(old) = old {
        effective::canonicalise(&mut profile, !old.profile.machine_capabilities.is_empty());
    }
    let vocabulary = Vocabulary::new(&profile.machine_capabilities);
    let stored = build_stored_profile(&profile, &[], settings);
    let entries = projects::collect_project_entries(item, run);
    let family = entries
        .as_ref()
        .map(|entries| build_stored_profile(&profile, &entries.machine_types, settings));
    let parent = &Matcher::new(&stored);
    let projects = entries.as_ref().map(|entries| Projects { entries, parent });
    let family = family.as_ref().map(|family| Matcher::new(family).with_projects(projects));
    let part = ValidatedPart::CloudProfile;
    let matcher = Some(family.as_ref().unwrap_or(parent));
    let vocabulary = &vocabulary;
    let rejected = &*rejected;
    let view = ProfileView {
        item,
        profile: &profile,
        written,
        lacking_flavors,
        refused: rejected,
        vocabulary,
        matcher,
        old,
        part,
        settings,
    };
    let rewriting = extension.map(|extension| {
        let changed = mutated.as_ref().map(|mutated| (written, mutated));
        provider::describe_rewrite(extension, item, changed)
    });
    let mut findings = run_profile_rules(&view, rewriting.as_ref(), purpose);
    if let Some(extension) = extension {
        let core = provider::add_previews(&profile, settings);
        let vocabulary = &Vocabulary::new(&core.machine_capabilities);
        let view = ProfileView { profile: &core, vocabulary, ..view };
        findings.extend(provider::validate_profile_config(
            &view,
            extension,
            mutated.as_ref(),
            purpose,
        ));
    }
    drop_follow_up_errors(&mut findings, item, rejected);
    UnreadableParts { own: &unread, ..unreadable }.retain_certain(&mut findings);
    findings
}

/// Returns a defaulted profile as the API server stores it, with the `added` machine types.
fn build_stored_profile<'a>(
    profile: &CloudProfile<'a>,
    added: &[MachineType<'a>],
    settings: &Settings,
) -> CloudProfile<'a> {
    let mut stored = profile.clone();
    stored.machine_types.value.extend_from_slice(added);
    effective::canonicalise(&mut stored, false);
    if settings.preview.worker_capabilities {
        worker::add_to(&mut stored);
    }
    stored
}

/// Runs the rules for a CloudProfile, except those for its `providerConfig`.
fn run_profile_rules(
    view: &ProfileView<'_>,
    rewriting: Option<&WebhookMutation>,
    purpose: Purpose,
) -> Vec<Reported> {
    let item = view.item;
    let mut findings = Vec::new();
    for rule in rules::all() {
        if !rule.applies(item.document.incomplete) || !purpose.needs(rule) {
            continue;
        }
        let mut reporter = rule.object_reporter(item, &mut findings).rewritten(rewriting);
        match (&rule.check, &view.old) {
            (
                RuleCheck::CloudProfile(check)
                | RuleCheck::Effective(check)
                | RuleCheck::Spec(check),
                _,
            ) => check(view, &mut reporter),
            (RuleCheck::ProfileUpdate(check), Some(old)) => check(view, old, &mut reporter),
            _ => {}
        }
    }
    findings
}

/// Drops follow-up errors of values that strict decoding rejects, such as "missing" for a list that
/// was read as an empty string. A mistyped scalar is read as intended, so only findings on its own
/// path are dropped.
fn drop_follow_up_errors(
    findings: &mut Vec<Reported>,
    item: &DecodedObject<'_>,
    rejected: &RejectedFields,
) {
    let unreadable_values = item.shape.iter().filter(|problem| is_unexpected_collection(problem));
    let spans: HashSet<Span> = unreadable_values.map(|problem| problem.span).collect();
    findings.retain(|finding| {
        if finding.origin == Origin::Decode {
            return true;
        }
        let is_follow_up =
            spans.contains(&finding.place.span) || reads_rejected_field(finding, item, rejected);
        !is_follow_up || unreadable::is_about_presence(finding, item)
    });
}

/// Whether a list or map stands where the schema expects another type.
fn is_unexpected_collection(problem: &ShapeProblem) -> bool {
    matches!(problem.kind, ShapeKind::WrongType { found: ActualValue::List | ActualValue::Map, .. })
}

/// Whether a finding is about a `rejected` field, or depends on one.
fn reads_rejected_field(
    finding: &Reported,
    item: &DecodedObject<'_>,
    rejected: &RejectedFields,
) -> bool {
    let is_rejected = |path: &FieldPath| rejected.covers(relative_path(path, item).steps());
    is_rejected(&finding.field) || finding.needs.iter().any(is_rejected)
}

/// Makes a path relative to its object by removing any `items[n]` prefix.
fn relative_path(path: &FieldPath, item: &DecodedObject<'_>) -> FieldPath {
    FieldPath::of(path.below(&item.object.prefix).unwrap_or(path.steps()))
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    DecodingCheck as Reading, FilteredCounts as Hidden, LintOutcome as Outcome,
    LintVerdict as Answer, LintVerdicts as Answers, ParserCounts as Readers,
    SkippedDocument as Skipped, UnreadableUser as UnreadUser, check_syntax as texts,
    check_unknown_kinds as unknown, lint_paired as lint_known, lint_parsed as lint_read,
    lint_with_context as lint_among, lint_with_progress as lint_watched,
};
