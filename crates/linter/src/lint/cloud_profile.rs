//! Runs the rules for a CloudProfile.

use std::borrow::Cow;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_gardener::capability::{Vocabulary, worker};
use cpcap_gardener::effective;
use cpcap_gardener::matching::{Matcher, Projects};
use cpcap_gardener::merge::DroppedVersions;

use super::decisions::Purpose;
use super::{LintContext, drop_follow_up_errors, projects, provider};
use crate::lint::unreadable::UnreadableParts;
use crate::rules::{self, ProfileView, RuleCheck, StoredProfile, ValidatedPart, WebhookMutation};

pub(super) fn lint_cloud_profile<'a>(
    item: &'a DecodedObject<'a>,
    written: &CloudProfile<'a>,
    extension: Option<&ProfileExtension<'a>>,
    old: Option<StoredProfile<'_>>,
    unreadable: UnreadableParts<'_>,
    run: LintContext<'a>,
) -> Vec<Finding> {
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
    stored.machine_types.value.to_mut().extend_from_slice(added);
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
) -> Vec<Finding> {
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
