//! Runs the rules on one object.

use std::sync::LazyLock;

use cpcap_analysis::landscape::rejected_fields::RejectedFields;
use cpcap_analysis::landscape::unreadable_fields::ALL_UNREADABLE;
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec, duplicate_keys};
use cpcap_analysis::resolution::extension::{self};
use cpcap_base::config::Settings;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Origin};

use super::cloud_profile::lint_cloud_profile;
use super::decisions::Purpose;
use super::{
    FleetContext, LintContext, decoding, drop_follow_up_errors, namespaced, relative_path, shoot,
    stages,
};
use crate::lint::unreadable::UnreadableParts;
use crate::rules::{self, ObjectView, ProfileUsageView, Rule, RuleCheck, StoredProfile};

/// The rules that apply to every kind, selected once rather than for each object.
static OBJECT_RULES: LazyLock<Vec<&'static Rule>> = LazyLock::new(|| {
    rules::by_check(|check| matches!(check, RuleCheck::Object(_) | RuleCheck::Used(_)))
});

/// Checks the field names and types of a Kustomize patch. Omitted fields are not errors.
pub(super) fn lint_patch(item: &DecodedObject<'_>, settings: &Settings, out: &mut Vec<Finding>) {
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
pub(super) fn lint_object<'a>(
    item: &'a DecodedObject<'a>,
    old: Option<&'a DecodedObject<'a>>,
    run: LintContext<'a>,
    out: &mut Vec<Finding>,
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

/// Runs the rules that apply to every kind, and returns the fields that could not be decoded.
fn run_object_rules<'a>(
    item: &'a DecodedObject<'a>,
    view: &ObjectView<'_>,
    run: LintContext<'a>,
    findings: &mut Vec<Finding>,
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
