//! Validates a NamespacedCloudProfile in the API server's order: first alone, then against its
//! parent.

#[cfg(test)]
mod whole_merge_tests;

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::first_unreadable_field;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::parents::{ParentIndex, ParentMatch, as_namespaced};
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::{self, Finding, Origin, Severity};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::source::{FileId, Place, Span};
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::merge::{DroppedVersions, PreviousState};

use super::provider::{self, add_previews};
use crate::lint::decisions::Purpose;
use crate::rules::namespaced::invalid_overrides::InvalidOverrides;
use crate::rules::namespaced::overrides;
use crate::rules::namespaced::view::{MergeResults, StoredNamespaced};
use crate::rules::{
    self, AdmissionView, NamespacedView, ParentContext, ProfileView, Rule, RuleCheck, ValidatedPart,
};

/// The admission step that rejects a NamespacedCloudProfile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChildAdmissionStep {
    /// The parent is not found.
    Parent,
    /// A Kubernetes version override is invalid.
    Kubernetes,
    /// A machine image override or addition is invalid.
    Overrides,
    /// The merged spec is invalid.
    Merged,
}

/// The findings, by stage.
#[derive(Debug, Default)]
pub struct StagedFindings {
    /// From validating the object alone, including update checks.
    pub own: Vec<Finding>,
    /// From validating it against its parent.
    pub admission: Vec<Finding>,
    /// From the stages that the API server reaches only once those errors are fixed.
    pub afterwards: Vec<Finding>,
    /// The failing admission step. It is only reached if the object alone is valid.
    pub stage: Option<ChildAdmissionStep>,
}

impl StagedFindings {
    /// Combines the stages and drops findings that recur after merging. If the object alone is
    /// invalid, admission errors are marked as deferred. `objects` is `[object, parent]`.
    pub(super) fn deduplicated(self, objects: [Option<&DecodedObject<'_>>; 2]) -> Vec<Finding> {
        let reported: HashSet<_> = self.own.iter().map(finding_identity).collect();
        let new = self
            .admission
            .into_iter()
            .filter(|finding| !reported.contains(&finding_identity(finding)));
        let is_rejected = self
            .own
            .iter()
            .any(|finding| finding.error_type.is_some() && finding.severity == Severity::Error);
        let is_late = |finding: &Finding| {
            is_rejected
                && finding.severity == Severity::Error
                && finding.stage == Some(finding::Stage::Admission)
        };
        let (late, new): (Vec<Finding>, Vec<Finding>) = new.partition(is_late);
        let mut findings = self.own;
        findings.extend(new);
        let rejected = RejectedValues::new(&findings, objects);
        let mut later = HashSet::new();
        for finding in late.into_iter().chain(self.afterwards) {
            if !rejected.covers(&finding)
                && later.insert((finding.rule, finding.place, finding.field.clone()))
            {
                findings.push(finding.deferred());
            }
        }
        findings
    }

    /// Keeps only the errors that would also occur on create.
    fn keep_certain(&mut self, created: Self) {
        drop_uncertain_rejections(&mut self.own, &created.own);
        drop_uncertain_rejections(&mut self.afterwards, &created.afterwards);
        if self.stage == created.stage {
            drop_uncertain_rejections(&mut self.admission, &created.admission);
        } else {
            // Admission stops at different steps, so use the findings of the create.
            self.stage = created.stage;
            self.admission = created.admission;
            self.afterwards = created.afterwards;
        }
    }
}

/// Drops the rejections that are not among the `certain` findings.
fn drop_uncertain_rejections(findings: &mut Vec<Finding>, certain: &[Finding]) {
    let certain: HashSet<_> = certain.iter().map(finding_identity).collect();
    findings.retain(|finding| {
        let is_rejection = finding.severity == Severity::Error
            && matches!(finding.origin, Origin::Static | Origin::Admission);
        !is_rejection || certain.contains(&finding_identity(finding))
    });
}

/// Identifies a finding across stages. List indices differ between stages, and a missing field is
/// reported at a sibling key, so this combines the location with the field name.
fn finding_identity(finding: &Finding) -> (&'static str, Place, String) {
    let name = finding.field.last_name().to_owned();
    (finding.rule, finding.place, name)
}

/// The rejected values. Errors nested inside them may be mere consequences.
struct RejectedValues {
    values: HashSet<(Place, String)>,
    inside: Vec<SpanSet>,
}

impl RejectedValues {
    fn new(findings: &[Finding], objects: [Option<&DecodedObject<'_>>; 2]) -> Self {
        let rejected = || findings.iter().filter(|finding| finding.error_type.is_some());
        // A missing field is reported at the entry's first key, which is not itself invalid.
        let places = rejected().map(|finding| finding.place);
        let places: Vec<Place> = places.filter(|place| !is_entry(*place, objects)).collect();
        let files: BTreeSet<FileId> = places.iter().map(|place| place.file).collect();
        let inside = files.into_iter().map(|file| {
            let in_file = places.iter().filter(|place| place.file == file);
            SpanSet::new(file, in_file.map(|place| place.span))
        });
        Self {
            values: rejected()
                .map(|finding| (finding.place, finding.field.last_name().to_owned()))
                .collect(),
            inside: inside.collect(),
        }
    }

    fn covers(&self, finding: &Finding) -> bool {
        let value = (finding.place, finding.field.last_name().to_owned());
        self.values.contains(&value)
            || self.inside.iter().any(|spans| spans.strictly_contains(finding.place))
    }
}

/// Whether `place` covers just a key, or a key and its scalar value, in one of the `objects`.
fn is_entry(place: Place, objects: [Option<&DecodedObject<'_>>; 2]) -> bool {
    let owner = objects.into_iter().flatten().find(|item| {
        let document = item.document.span;
        item.file == place.file
            && document.start <= place.span.start
            && place.span.end <= document.end
    });
    owner.is_some_and(|item| item.document.tree.is_entry(place.span))
}

/// How much to validate. The default is everything, for an object that is sent.
#[derive(Clone, Copy)]
pub struct ValidationMode {
    /// An object that is not sent is validated although it equals the stored one, because its parent
    /// may have changed.
    pub(super) is_sent: bool,
    pub(super) purpose: Purpose,
}

impl Default for ValidationMode {
    fn default() -> Self {
        Self { is_sent: true, purpose: Purpose::AllFindings }
    }
}

/// Validates a NamespacedCloudProfile, as an update of `old` if given. `extension` is set if the
/// parent's provider is supported.
///
/// The API server drops inactive versions unless the stored object has them. If the stored object
/// is unknown, only errors that occur both with and without them are reported.
pub fn validate_in_stages<'a>(
    item: &'a DecodedObject<'a>,
    child: &'a NamespacedCloudProfile<'a>,
    extension: Option<&'a ProfileExtension<'a>>,
    old: Option<&'a DecodedObject<'a>>,
    parents: (Option<ParentMatch<'a, 'a>>, &'a ParentIndex<'a>),
    settings: &'a Settings,
    mode: ValidationMode,
) -> StagedFindings {
    let mut result = validate_operation(item, child, extension, old, parents, settings, mode);
    let unknown = settings.operation == Operation::Update && old.is_none();
    if unknown
        && DroppedVersions::for_namespaced(&child.spec, PreviousState::Nothing, settings.now)
            .has_versions()
    {
        let create = Settings { operation: Operation::Create, ..settings.clone() };
        result
            .keep_certain(validate_operation(item, child, extension, None, parents, &create, mode));
    }
    result
}

fn validate_operation<'a>(
    item: &'a DecodedObject<'a>,
    child: &'a NamespacedCloudProfile<'a>,
    extension: Option<&'a ProfileExtension<'a>>,
    old: Option<&'a DecodedObject<'a>>,
    (parent, parents): (Option<ParentMatch<'a, 'a>>, &'a ParentIndex<'a>),
    settings: &'a Settings,
    mode: ValidationMode,
) -> StagedFindings {
    let stored = old.and_then(|item| Some(StoredNamespaced { item, child: as_namespaced(item)? }));
    let spec = parent.map_or_else(
        || child.spec.clone(),
        |matched| ProfileExtension::spec_of_child(extension, child, &matched.parent.vocabulary),
    );
    let rewriting = extension.map(|extension| provider::describe_rewrite(extension, item, None));
    let own = NamespacedView {
        rewriting,
        ..NamespacedView::new(item, child, spec.clone(), stored, settings)
    };
    let mut result = StagedFindings { own: validate_alone(&own), ..StagedFindings::default() };
    let broken = undecodable_spans(item);
    result.own.retain(|finding| !broken.contains(finding.place));
    // Admission cannot be predicted if the object, its parent or the stored object is partly
    // unreadable.
    let is_predictable = parent
        .is_none_or(|matched| first_unreadable_field(matched.parent.item).is_none())
        && old.is_none_or(|old| old.unread.is_settled() && item.unread.is_settled());
    if is_predictable && !item.document.incomplete {
        // The provider webhook revalidates on every update, except during deletion.
        let extension = extension.filter(|extension| !extension.in_deletion);
        if mode.is_sent && own.is_unchanged() {
            result.admission = validate_unchanged(&own, &spec, extension, parent, mode.purpose);
        } else {
            validate_with_parent(
                &own,
                &spec,
                extension,
                (parent, parents),
                mode.purpose,
                &mut result,
            );
        }
    }
    result
}

fn validate_alone(view: &NamespacedView<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    let item = view.item;
    let part = ValidatedPart::Namespaced { update: view.old.is_some() };
    run_spec_rules(view, &view.prepared.profile, &Vocabulary::default(), part, None, &mut findings);
    for rule in rules::all().filter(|rule| rule.applies(item.document.incomplete)) {
        if let RuleCheck::Namespaced(check) = rule.check {
            let reporter = rule.object_reporter(item, &mut findings);
            check(view, &mut reporter.rewritten(view.rewriting.as_ref()));
        }
    }
    rules::older_releases::check_namespaced(view, &mut findings);
    for finding in &mut findings {
        if rules::namespaced::is_parent_lookup(finding.rule) {
            finding.stage = Some(finding::Stage::Mutation);
        }
    }
    findings
}

fn validate_with_parent<'a>(
    own: &'a NamespacedView<'a>,
    mutated: &'a CloudProfile<'a>,
    extension: Option<&'a ProfileExtension<'a>>,
    (parent, parents): (Option<ParentMatch<'a, 'a>>, &'a ParentIndex<'a>),
    purpose: Purpose,
    result: &mut StagedFindings,
) {
    let item = own.item;
    let view = AdmissionView { known: Some(parents.profiles()), ..AdmissionView::new(own, parent) };
    let mut findings = run_admission_rules(&view);
    let Some(family) = &view.family else {
        result.admission = findings;
        result.stage = Some(ChildAdmissionStep::Parent);
        return;
    };
    let parent_context = ParentContext::new(family.parent.item, own.child.parent.name.span);
    let whole = add_previews(&family.new.merged.profile, own.settings);
    let matcher = LazyCell::new(|| Matcher::new(&whole));
    if let Some(extension) = extension {
        findings.append(&mut provider::validate_child_config(
            own,
            mutated,
            &family.new.uniform,
            family,
            &matcher,
            extension,
            purpose,
        ));
    }
    let is_rejected = rules::older_releases::check_against_parent(own, family, &mut findings);
    let additions = overrides::additions(family);
    let mut added = Vec::new();
    run_spec_rules(
        own,
        &family.new.uniform,
        &family.parent.vocabulary,
        ValidatedPart::Additions(&additions),
        Some(parent_context.how("")),
        &mut added,
    );
    let mut merged = validate_merged(own, family, parent_context);
    let broken = [item, family.parent.item].map(undecodable_spans);
    let stage = if view.kubernetes.is_some() {
        Some(ChildAdmissionStep::Kubernetes)
    } else if is_rejected || !view.overrides.is_empty() || !added.is_empty() {
        Some(ChildAdmissionStep::Overrides)
    } else if !merged.is_empty() {
        Some(ChildAdmissionStep::Merged)
    } else {
        None
    };
    let mut later = Vec::new();
    match stage {
        Some(ChildAdmissionStep::Kubernetes) => {
            later = run_admission_rules(&AdmissionView::new(own, parent).go_on());
            later.retain(|finding| finding.error_type.is_some() && !findings.contains(finding));
            later.append(&mut added);
            later.append(&mut merged);
        }
        Some(ChildAdmissionStep::Overrides) => later.append(&mut merged),
        None if adds_images_or_types(&family.new.uniform) => {
            findings.append(&mut run_effective_rules(
                own,
                family,
                &matcher,
                parent_context,
                purpose,
            ));
        }
        None | Some(ChildAdmissionStep::Parent | ChildAdmissionStep::Merged) => {}
    }
    if stage.is_some() {
        drop_errors_of_invalid_overrides(item, &findings, &mut later);
    }
    added.append(&mut merged);
    for rejected in [&mut added, &mut later] {
        rejected.retain(|finding| !broken.iter().any(|broken| broken.contains(finding.place)));
    }
    findings.append(&mut added);
    result.admission = findings;
    result.afterwards = later;
    result.stage = stage;
}

/// Runs the spec rules on the merged profile.
fn validate_merged<'a>(
    own: &'a NamespacedView<'a>,
    family: &'a MergeResults<'a>,
    parent_context: ParentContext<'a>,
) -> Vec<Finding> {
    let parent = family.parent;
    let validate = |profile: &CloudProfile<'a>| {
        let mut findings = Vec::new();
        let context = Some(parent_context.how("after merging with"));
        run_spec_rules(
            own,
            profile,
            &parent.vocabulary,
            ValidatedPart::Merged,
            context,
            &mut findings,
        );
        findings
    };
    let whole = &family.new.merged.profile;
    // No rule relates two machine types or two images of a merge, so the valid ones of a parent stay
    // valid. Only a finding needs the whole lists, for the indices in its path.
    if own.item.release() == parent.item.release()
        && parent.inherited.is_valid(|alone| validate(alone).is_empty())
    {
        let own_names = family.new.uniform.machine_types.iter().map(|entry| *entry.name);
        let mut reduced = whole.clone();
        reduced.machine_types.value = whole.machine_types.select(own_names);
        for image in &mut reduced.machine_images.value {
            if family.new.uniform.machine_images.iter().all(|own| *own.name != *image.name) {
                image.versions.value = image.versions.select(std::iter::empty());
            }
        }
        if validate(&reduced).is_empty() {
            return Vec::new();
        }
    }
    validate(whole)
}

/// Drops the `later` errors in the merged spec that lie inside an invalid override.
fn drop_errors_of_invalid_overrides(
    item: &DecodedObject<'_>,
    findings: &[Finding],
    later: &mut Vec<Finding>,
) {
    let mut invalid = InvalidOverrides::default();
    for finding in findings.iter().chain(later.iter()) {
        invalid.add(item, finding);
    }
    later.retain(|finding| {
        super::relative_path(&finding.field, item).after(["status"]).is_none()
            || invalid.find(finding.place).is_none()
    });
}

/// Runs the rules that compare a child with its parent.
fn run_admission_rules(view: &AdmissionView<'_>) -> Vec<Finding> {
    let own = view.own;
    let item = view.own.item;
    let parent_context = view
        .family
        .as_ref()
        .map(|family| ParentContext::new(family.parent.item, own.child.parent.name.span));
    let mut findings = Vec::new();
    // Size rules are the slowest and no other rule depends on them, so skip them when disabled.
    let wanted = |rule: &&Rule| {
        let settings = own.settings;
        rule.origin != Origin::Size
            || settings.answers
            || settings.choice.shows(rule.name, item.file)
    };
    for rule in rules::all().filter(wanted) {
        if let RuleCheck::Admission(check) = rule.check {
            let reporter = rule.object_reporter(item, &mut findings).among(parent_context);
            check(view, &mut reporter.rewritten(own.rewriting.as_ref()));
        }
    }
    findings
}

/// Validates an update with an unchanged spec. The API server skips admission and format
/// conversion, but the provider webhooks still run
/// (`docs/gardener/providers/README.md#namespacedcloudprofiles`).
fn validate_unchanged<'a>(
    own: &'a NamespacedView<'a>,
    mutated: &'a CloudProfile<'a>,
    extension: Option<&'a ProfileExtension<'a>>,
    parent: Option<ParentMatch<'a, 'a>>,
    purpose: Purpose,
) -> Vec<Finding> {
    let view = AdmissionView::new(own, parent);
    let (Some(family), Some(extension)) = (&view.family, extension) else {
        return Vec::new();
    };
    provider::validate_child_config(
        own,
        mutated,
        &own.prepared.profile,
        family,
        &Matcher::new(&add_previews(&family.new.merged.profile, own.settings)),
        extension,
        purpose,
    )
}

fn adds_images_or_types(child: &CloudProfile<'_>) -> bool {
    !(child.machine_types.is_empty()
        && child.volume_types.is_empty()
        && child.machine_images.is_empty())
}

/// Runs [`RuleCheck::Effective`] rules on the merged profile and keeps the findings located in the
/// child; the rest are reported for the parent. A child without images or types cannot have any.
fn run_effective_rules(
    own: &NamespacedView<'_>,
    family: &MergeResults<'_>,
    matcher: &Matcher<'_, '_>,
    parent_context: ParentContext<'_>,
    purpose: Purpose,
) -> Vec<Finding> {
    let item = own.item;
    let profile = &family.new.merged.profile;
    let view = ProfileView {
        item,
        profile,
        written: profile,
        lacking_flavors: 0,
        refused: &item.refused,
        vocabulary: &family.parent.vocabulary,
        matcher: Some(matcher),
        old: None,
        part: ValidatedPart::Merged,
        settings: own.settings,
    };
    let mut findings = Vec::new();
    for rule in rules::all().filter(|rule| purpose.needs(rule)) {
        if let RuleCheck::Effective(check) = rule.check {
            let reporter = rule.object_reporter(item, &mut findings);
            let reporter = reporter.among(Some(parent_context.merged()));
            check(&view, &mut reporter.rewritten(own.rewriting.as_ref()));
        }
    }
    findings.retain(|finding| finding.place.file == item.file);
    findings
}

/// Runs the spec rules on one part of a profile.
fn run_spec_rules<'a>(
    own: &'a NamespacedView<'a>,
    profile: &'a CloudProfile<'a>,
    vocabulary: &'a Vocabulary<'a>,
    part: ValidatedPart<'a>,
    parent_context: Option<ParentContext<'a>>,
    findings: &mut Vec<Finding>,
) {
    let item = own.item;
    let view = ProfileView {
        item,
        profile,
        written: profile,
        lacking_flavors: 0,
        refused: &item.refused,
        vocabulary,
        matcher: None,
        old: None,
        part,
        settings: own.settings,
    };
    for rule in rules::all().filter(|rule| rule.applies(item.document.incomplete)) {
        if let RuleCheck::Spec(check) = rule.check {
            let reporter = rule.object_reporter(item, findings).among(parent_context);
            check(&view, &mut reporter.rewritten(own.rewriting.as_ref()));
        }
    }
}

/// The spans with decoding errors. Follow-up errors inside them are dropped.
fn undecodable_spans(item: &DecodedObject<'_>) -> SpanSet {
    SpanSet::new(item.file, item.shape.iter().map(|problem| problem.span))
}

/// A set of spans in one file that supports containment queries.
struct SpanSet {
    file: FileId,
    /// Maps each start offset to the largest end of any span that starts there or earlier.
    ends: BTreeMap<u32, u32>,
}

impl SpanSet {
    fn new(file: FileId, spans: impl Iterator<Item = Span>) -> Self {
        let mut spans: Vec<_> = spans.collect();
        spans.sort_unstable();
        let mut end = 0;
        let ends = spans.iter().map(|span| {
            end = span.end.max(end);
            (span.start, end)
        });
        Self { file, ends: ends.collect() }
    }

    fn contains(&self, Place { file, span }: Place) -> bool {
        let before = self.ends.range(..=span.start).next_back();
        file == self.file && before.is_some_and(|(_, end)| span.end <= *end)
    }

    /// Whether a strictly larger span contains this one.
    fn strictly_contains(&self, Place { file, span }: Place) -> bool {
        let before = self.ends.range(..span.start).next_back();
        let here = self.ends.get(&span.start);
        file == self.file
            && (before.is_some_and(|(_, end)| span.end <= *end)
                || here.is_some_and(|end| span.end < *end))
    }
}
