//! Runs the `providerConfig` rules on a profile.

use std::borrow::Cow;
use std::collections::BTreeSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::{ProfileExtension, ProfileImageReferences};
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shape::ShapeKind;
use cpcap_base::source::Place;
use cpcap_gardener::capability::{Vocabulary, worker};
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::provider::part::Webhook;
use cpcap_gardener::renamed_fields::find_rename;

use super::decisions::Purpose;
use crate::rules::namespaced::view::{MergeResults, NamespacedView};
use crate::rules::provider::errors;
use crate::rules::{
    self, ParentContext, ProfileView, ProviderConfigView, Rule, RuleCheck, WebhookMutation,
};

/// Describes how the mutating webhook rewrites flavors. `changed` is the CloudProfile before and
/// after.
pub(super) fn describe_rewrite(
    extension: &ProfileExtension<'_>,
    item: &DecodedObject<'_>,
    changed: Option<(&CloudProfile<'_>, &CloudProfile<'_>)>,
) -> WebhookMutation {
    let part = extension.part.as_ref().and_then(|part| part.cursor.node());
    WebhookMutation {
        title: extension.provider.title,
        part: part.map(|node| Place { file: item.file, span: item.document.tree.span(node) }),
        emptied: changed.map_or_else(BTreeSet::new, |(written, mutated)| {
            cleared_flavor_lists(written, mutated)
        }),
    }
}

/// The `capabilityFlavors` lists that the webhook clears.
fn cleared_flavor_lists(
    written: &CloudProfile<'_>,
    mutated: &CloudProfile<'_>,
) -> BTreeSet<FieldPath> {
    let mut emptied = BTreeSet::new();
    let images = written.machine_images.iter().zip(mutated.machine_images.iter());
    for (image_index, (before, after)) in images.enumerate() {
        let versions = before.versions.iter().zip(after.versions.iter());
        for (index, (before, after)) in versions.enumerate() {
            if !before.capability_flavors.is_empty() && after.capability_flavors.is_empty() {
                let images = FieldPath::from("spec.machineImages");
                let version = images.index(image_index).field("versions").index(index);
                emptied.insert(version.field("capabilityFlavors"));
            }
        }
    }
    emptied
}

/// Validates the `providerConfig` of a CloudProfile.
pub(super) fn validate_profile_config<'a>(
    view: &ProfileView<'a>,
    extension: &'a ProfileExtension<'a>,
    mutated: Option<&'a CloudProfile<'a>>,
    purpose: Purpose,
) -> Vec<Finding> {
    let (item, Some(matcher)) = (view.item, view.matcher) else {
        return Vec::new();
    };
    let artifacts = ProfileImageReferences::for_profile(extension, view.profile);
    let mut problems = Vec::new();
    if !extension.is_foreign() {
        let provider = &extension.provider;
        let part = extension.part.as_ref();
        let core = if provider.lookup.is_by_flavor() {
            Cow::Borrowed(view.profile)
        } else {
            with_architectures(view.profile, matcher.profile())
        };
        problems = provider.faults_in(view.item.release(), &core, view.vocabulary, part);
        if view.settings.operation == Operation::Update
            && provider.checks.update.is_some()
            && let Some(old) = view.old
        {
            let stored = ProfileExtension::new(
                old.item,
                *old.profile.provider_type,
                &view.settings.provider_rules,
            );
            let stored = stored.as_ref().filter(|stored| stored.provider.name == provider.name);
            let old = stored.and_then(|stored| stored.part.as_ref());
            problems.append(&mut provider.update_faults(old, part));
        }
    }
    let view = ProviderConfigView {
        item,
        provided: extension,
        undecodable: extension.undecodable(Webhook::Validator),
        faults: &problems,
        core: view.profile,
        written: view.written,
        mutated,
        vocabulary: view.vocabulary,
        artifacts: &artifacts,
        whole: matcher.without_projects().profile(),
        matcher,
        parent: None,
        settings: view.settings,
    };
    run_provider_rules(&view, None, purpose)
}

/// Copies the legacy `architectures` from the defaulted profile `stored`. The API server sets them
/// before calling the webhook, on both create and update
/// (`docs/gardener/providers/README.md#order`), and extensions without flavor support rely on them.
fn with_architectures<'p, 'a>(
    profile: &'p CloudProfile<'a>,
    stored: &CloudProfile<'a>,
) -> Cow<'p, CloudProfile<'a>> {
    if profile.machine_capabilities.is_empty() {
        return Cow::Borrowed(profile);
    }
    let mut shown = profile.clone();
    for (image, stored) in shown.machine_images.value.iter_mut().zip(stored.machine_images.iter()) {
        for (version, stored) in
            image.versions.value.to_mut().iter_mut().zip(stored.versions.iter())
        {
            version.architectures.clone_from(&stored.architectures);
        }
    }
    Cow::Owned(shown)
}

/// Adds the capability definitions of the enabled previews, which extensions receive too.
pub(super) fn add_previews<'p, 'a>(
    profile: &'p CloudProfile<'a>,
    settings: &Settings,
) -> Cow<'p, CloudProfile<'a>> {
    let mut profile = Cow::Borrowed(profile);
    if settings.preview.worker_capabilities {
        worker::add_to(profile.to_mut());
    }
    profile
}

/// Validates the `providerConfig` of a NamespacedCloudProfile. `spec` is the mutating webhook's
/// output, and `core` the validating webhook's input. `matcher` indexes the merged spec, with previews.
pub(super) fn validate_child_config(
    own: &NamespacedView<'_>,
    spec: &CloudProfile<'_>,
    core: &CloudProfile<'_>,
    family: &MergeResults<'_>,
    matcher: &Matcher<'_, '_>,
    extension: &ProfileExtension<'_>,
    purpose: Purpose,
) -> Vec<Finding> {
    let parent = family.parent;
    let parent_context = ParentContext::new(parent.item, own.child.parent.name.span);
    let whole = matcher.profile();
    let parent_core = add_previews(&parent.profile, own.settings);
    let vocabulary = &Vocabulary::new(&parent_core.machine_capabilities);
    let parent_provider = parent.provided.as_ref().unwrap_or(extension);
    let artifacts =
        ProfileImageReferences::merged(parent_provider, Some(extension), whole, vocabulary);
    let problems = if extension.is_foreign() {
        Vec::new()
    } else {
        extension.provider.child_faults(core, &parent_core, vocabulary, extension.part.as_ref())
    };
    let derives_flavors = extension.provider.derive.is_some() && !parent.vocabulary.is_empty();
    let view = ProviderConfigView {
        item: own.item,
        provided: extension,
        undecodable: extension.undecodable(Webhook::Validator),
        faults: &problems,
        core,
        written: &own.child.spec,
        mutated: derives_flavors.then_some(spec),
        vocabulary,
        artifacts: &artifacts,
        whole,
        matcher,
        parent: Some(parent),
        settings: own.settings,
    };
    run_provider_rules(&view, Some(parent_context), purpose)
}

fn run_provider_rules(
    view: &ProviderConfigView<'_>,
    parent_context: Option<ParentContext<'_>>,
    purpose: Purpose,
) -> Vec<Finding> {
    let item = view.item;
    let mut findings = Vec::new();
    let applies = |rule: &Rule| rule.applies(item.document.incomplete);
    for (rule, rejection) in errors::report_errors(view) {
        if applies(rule) {
            let mut reporter = rule.object_reporter(item, &mut findings).among(parent_context);
            reporter.report(rejection);
        }
    }
    for rule in rules::all().filter(|rule| applies(rule) && purpose.needs(rule)) {
        if let RuleCheck::Provided(check) = rule.check {
            check(view, &mut rule.object_reporter(item, &mut findings).among(parent_context));
        }
    }
    if has_draft_flavors(view) {
        findings.retain(|finding| {
            finding.field.steps().iter().all(|step| step.name() != Some("machineImages"))
        });
    }
    // Errors without a type are decoding errors, whose stage depends on the extension's webhooks.
    let decoding_stage = view.provided.stage_of_decoding(item, true);
    for finding in &mut findings {
        if finding.stage.is_some() && finding.error_type.is_none() {
            finding.stage = decoding_stage;
        }
    }
    findings
}

/// Whether an image has its capabilities in a form of GEP-33. Without them, it would seem to be a
/// duplicate, or to be for other hardware.
fn has_draft_flavors(view: &ProviderConfigView<'_>) -> bool {
    view.provided.part.iter().flat_map(|part| &part.problems).any(|problem| {
        let ShapeKind::UnknownField { name, owner, .. } = &problem.kind else {
            return false;
        };
        problem.field.after(["spec", "providerConfig", "machineImages"]).is_some()
            && find_rename(owner, name).is_some()
    })
}
