//! The rules report each recorded webhook error once, with its type and path, and no other typed
//! errors.

use std::collections::BTreeSet;

use cpcap_analysis::resolution::extension::{ProfileExtension, ProfileImageReferences};
use cpcap_analysis::resolution::parents::MergedChild;
use cpcap_base::config::{Operation, ProviderRules, Settings};
use cpcap_base::finding::{Finding, Origin};
use cpcap_base::model::path::PathStep;
use cpcap_base::model::time::Time;
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::effective;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::provider::fault::{WebhookError, WebhookErrorKind};
use cpcap_linter::rules::provider::errors::report_errors;
use cpcap_linter::rules::{ParentContext, ProviderConfigView, RuleCheck};
use serde_json::Value;

use crate::common::provider::{lint, with_child, with_profile};
use crate::common::recorded;

fn create_settings() -> Settings {
    let now = Time::parse("2026-08-21T00:00:00Z").unwrap();
    Settings { operation: Operation::Create, ..Settings::at(now) }
}

/// The recorded cases of some areas, of all providers that have them.
fn cases(areas: &[&str]) -> Vec<Value> {
    let mut cases: Vec<Value> = recorded::names()
        .iter()
        .filter(|name| name.starts_with("provider-"))
        .flat_map(|name| recorded::cases(name))
        .collect();
    cases.retain(|case| areas.contains(&case["area"].as_str().unwrap()));
    assert!(cases.len() > 100, "{areas:?}: {}", cases.len());
    cases
}

/// The findings of rules about `providerConfig` that a server would report too.
fn typed(view: &ProviderConfigView<'_>, among: Option<ParentContext<'_>>) -> Vec<Finding> {
    let mut found = Vec::new();
    for (rule, rejection) in report_errors(view) {
        let mut reporter = rule.reporter_of(view.item, &mut found).among(among);
        reporter.report(rejection);
    }
    for rule in cpcap_linter::rules::all() {
        if let RuleCheck::Provided(check) = rule.check {
            let mut reporter = rule.reporter_of(view.item, &mut found).among(among);
            check(view, &mut reporter);
        }
    }
    found.retain(|finding| finding.error_type.is_some() && !finding.afterwards);
    found
}

/// Compares findings with webhook errors. Errors that a core rule reports at the same span are not
/// repeated.
fn same(id: &str, view: &ProviderConfigView<'_>, found: &[Finding]) {
    let pair =
        |problem: &WebhookError<'_>| format!("{} {}", problem.what.error().as_str(), problem.field);
    let core = view.core.machine_images.iter().flat_map(|image| image.versions.iter());
    let copied: BTreeSet<_> = core
        .flat_map(|version| version.capability_flavors.iter())
        .map(|flavor| flavor.at)
        .collect();
    let left_to_core = |problem: &&WebhookError<'_>| match problem.what {
        WebhookErrorKind::UnknownArchitecture(_) => {
            problem.field.after(["spec", "providerConfig"]).is_none()
        }
        WebhookErrorKind::UnregisteredCapability(_)
        | WebhookErrorKind::UnregisteredValue { .. }
        | WebhookErrorKind::NotOneArchitecture { .. } => {
            let indexes: Vec<usize> =
                problem.field.steps().iter().filter_map(PathStep::position).collect();
            let config = &view.provided.part.as_ref().unwrap().config;
            let flavor = &config.images[indexes[0]].versions[indexes[1]].flavors[indexes[2]];
            view.provided.provider.derive.is_some()
                && !view.vocabulary.is_empty()
                && copied.contains(&flavor.at)
        }
        _ => false,
    };
    let mut wanted: Vec<String> =
        view.faults.iter().filter(|problem| !left_to_core(problem)).map(pair).collect();
    let mut got: Vec<String> = found
        .iter()
        .map(|finding| format!("{} {}", finding.error_type.unwrap().as_str(), finding.field))
        .collect();
    wanted.sort();
    got.sort();
    assert_eq!(got, wanted, "{id}");
    assert!(
        found.iter().all(|finding| finding.origin == Origin::Provider && finding.help.is_some()),
        "{id}"
    );
}

#[test]
#[ignore = "slow sweep"]
fn every_cloud_profile_error_is_reported_once() {
    let settings = create_settings();
    for case in cases(&["provider-cloudprofile", "provider-validator"]) {
        with_profile(&case, |item, written| {
            let provided =
                ProfileExtension::new(item, *written.provider_type, &ProviderRules::ByType)
                    .unwrap();
            let mut profile = written.clone();
            if case["area"] == "provider-cloudprofile" {
                provided.mutate(&mut profile);
            }
            effective::default(&mut profile);
            let vocabulary = Vocabulary::new(&profile.machine_capabilities);
            let artifacts = ProfileImageReferences::for_profile(&provided, &profile);
            let matcher = Matcher::new(&profile);
            let Ok(problems) =
                provided.provider.validate(&profile, &vocabulary, provided.part.as_ref())
            else {
                return;
            };
            let view = ProviderConfigView {
                item,
                provided: &provided,
                undecodable: None,
                faults: &problems,
                core: &profile,
                written,
                mutated: None,
                vocabulary: &vocabulary,
                artifacts: &artifacts,
                whole: &profile,
                matcher: &matcher,
                parent: None,
                settings: &settings,
            };
            same(case["id"].as_str().unwrap(), &view, &typed(&view, None));
        });
    }
}

#[test]
#[ignore = "slow sweep"]
fn every_namespaced_cloud_profile_error_is_reported_once() {
    let settings = create_settings();
    for case in cases(&["provider-namespaced", "provider-namespaced-validator"]) {
        with_child(&case, &ProviderRules::ByType, |item, child, parent| {
            let provided =
                ProfileExtension::new(item, *parent.profile.provider_type, &ProviderRules::ByType)
                    .unwrap();
            let mut core = child.spec.clone();
            if case["area"] == "provider-namespaced" {
                provided.mutate_child(&mut core, &parent.vocabulary);
            }
            cpcap_gardener::merge::apply_defaults(&mut core);
            let together = MergedChild::new(&core, parent);
            let core = &together.uniform;
            let whole = &together.merged.profile;
            let artifacts = ProfileImageReferences::merged(
                parent.provided.as_ref().unwrap(),
                Some(&provided),
                whole,
                &parent.vocabulary,
            );
            let matcher = Matcher::new(whole);
            let validated = provided.provider.validate_child(
                core,
                &parent.profile,
                &parent.vocabulary,
                provided.part.as_ref(),
            );
            let Ok(problems) = validated else { return };
            let view = ProviderConfigView {
                item,
                provided: &provided,
                undecodable: None,
                faults: &problems,
                core,
                written: &child.spec,
                mutated: None,
                vocabulary: &parent.vocabulary,
                artifacts: &artifacts,
                whole,
                matcher: &matcher,
                parent: Some(parent),
                settings: &settings,
            };
            let among = ParentContext::new(parent.item, child.parent.name.span);
            same(case["id"].as_str().unwrap(), &view, &typed(&view, Some(among)));
        });
    }
}

/// A full `lint` run reports no additional webhook errors, and accepts no object that the webhooks
/// reject.
#[test]
#[ignore = "slow sweep"]
fn lint_agrees_with_the_webhooks() {
    let settings = create_settings();
    for case in cases(&["provider-cloudprofile", "provider-namespaced"]) {
        let id = case["id"].as_str().unwrap();
        let outcome = lint(&case, None, &settings);
        let provider_part =
            || outcome.findings.iter().filter(|finding| finding.origin == Origin::Provider);
        let pair = |finding: &Finding| {
            format!("{} {}", finding.error_type.unwrap().as_str(), finding.field)
        };
        let got: BTreeSet<String> = provider_part()
            .filter(|finding| finding.error_type.is_some() && !finding.afterwards)
            .map(pair)
            .collect();
        if let Some(errors) = case["expect"].get("errors").and_then(Value::as_array) {
            let text = |error: &Value| {
                format!("{} {}", error["type"].as_str().unwrap(), error["field"].as_str().unwrap())
            };
            let wanted: BTreeSet<String> = errors.iter().map(text).collect();
            assert_eq!(got.difference(&wanted).collect::<Vec<_>>(), Vec::<&String>::new(), "{id}");
            assert!(
                errors.is_empty() || outcome.summary.errors > 0,
                "{id}: accepted, wanted {wanted:?}"
            );
            let in_core = outcome.findings.iter().any(|finding| {
                finding.origin != Origin::Provider
                    && finding.error_type.is_some()
                    && !finding.afterwards
            });
            assert!(in_core || got == wanted, "{id}: {got:?} instead of {wanted:?}");
        } else if case["expect"]["refused"]["why"] != "parent" {
            assert!(
                provider_part().any(|finding| finding.error_type.is_none()),
                "{id}: accepted though it does not decode"
            );
        }
    }
}
