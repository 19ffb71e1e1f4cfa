//! Provider webhook checks of Shoots against their profile: OpenStack constraints and metal-stack
//! pool settings.

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::{Operation, ProviderRules, Settings};
use cpcap_base::source::{Source, Sources};
use cpcap_linter::lint::lint_with_context;

use crate::settings;

/// A profile of this type with these fields of `providerConfig`.
fn profile(with_type: &str, part: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
         p}}\nspec:\n  type: {with_type}\n  kubernetes: {{versions: [{{version: 1.33.1}}]}}\n  \
         machineImages: [{{name: gl, versions: [{{version: 1.0.0}}, {{version: 2.0.0}}]}}]\n  \
         machineTypes: [{{name: a, cpu: '1', gpu: '0', memory: 1Gi}}]\n  volumeTypes: [{{name: \
         ssd, class: x}}]\n  regions: [{{name: eu, zones: [{{name: a}}, {{name: b}}]}}, {{name: \
         us}}]\n  providerConfig:\n    apiVersion: \
         {with_type}.provider.extensions.gardener.cloud/v1alpha1\n    kind: \
         CloudProfileConfig\n{part}"
    )
}

fn openstack(pools: &str, providers: &str) -> String {
    profile(
        "openstack",
        &format!(
            "    keystoneURL: k\n    constraints: {{floatingPools: [{pools}], \
             loadBalancerProviders: [{providers}]}}\n    serverGroupPolicies: [affinity, \
             soft-affinity]\n    machineImages: [{{name: gl, versions: [{{version: 1.0.0, image: \
             i}}, {{version: 2.0.0, image: j}}]}}]\n"
        ),
    )
}

/// A Shoot of this type in this region: fields of `provider`, and of its only pool.
fn shoot(with_type: &str, region: &str, provider: &str, pool: &str) -> String {
    format!(
        "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {{name: s, namespace: \
         garden-p}}\nspec:\n  cloudProfile: {{name: p}}\n  region: {region}\n  kubernetes: \
         {{version: 1.33.1}}\n  \
         credentialsBindingName: cloud\n  networking:\n    type: calico\n    nodes: 10.250.0.0/16\n  \
         provider:\n    type: {with_type}\n{provider}    workers:\n    - \
         {{name: w, minimum: 2, maximum: 2, machine: {{type: a, image: {{name: gl, version: \
         1.0.0}}}}{pool}}}\n"
    )
}

fn part(kind: &str, fields: &str) -> String {
    format!(
        "{{apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1, kind: {kind}, \
         {fields}}}"
    )
}

fn infrastructure(fields: &str) -> String {
    format!("    infrastructureConfig: {}\n", part("InfrastructureConfig", fields))
}

fn control_plane(fields: &str) -> String {
    format!("    controlPlaneConfig: {}\n", part("ControlPlaneConfig", fields))
}

fn worker(fields: &str, zones: &str) -> String {
    format!(", zones: [{zones}], providerConfig: {}", part("WorkerConfig", fields))
}

/// The findings of the two rules, each as rule, type and field.
fn lint_with_settings(
    settings: &Settings,
    shoot: &str,
    profiles: &[&str],
    old: Option<&str>,
) -> Vec<String> {
    let mut sources = Sources::default();
    let mut input = |name: &str, text: &str| InputFile {
        file: sources.add(Source::new(name, text)),
        fault: None,
    };
    let profiles: Vec<_> = profiles
        .iter()
        .enumerate()
        .map(|(at, text)| input(&format!("profile-{at}"), text))
        .collect();
    let object = input("object", shoot);
    let old = old.map(|text| input("old", text));
    let outcome = lint_with_context(&sources, &[object], &profiles, old.as_slice(), settings);
    let found = outcome.findings.iter().filter(|finding| {
        assert!(!finding.rule.starts_with("schema/"), "{finding:?}");
        finding.rule.starts_with("provider/")
    });
    let line = |finding: &cpcap_base::finding::Finding| {
        let field = finding.field.to_string();
        let field = field.trim_start_matches("spec.provider.");
        format!(
            "{} {} {field}",
            finding.rule.trim_start_matches("provider/"),
            finding.error_type.map_or("-", |of| of.as_str())
        )
    };
    found.map(line).collect()
}

fn lint_shoot(shoot: &str, profile: &str, old: Option<&str>) -> Vec<String> {
    let operation = if old.is_some() { Operation::Update } else { Operation::Create };
    lint_with_settings(&settings(operation), shoot, &[profile], old)
}

const POOL: &str =
    "disallowed-in-shoot FieldValueNotSupported infrastructureConfig.floatingPoolName";

#[test]
fn the_floating_pool_must_be_available_in_the_region() {
    for (pools, name, fine) in [
        ("{name: fp}", "fp", true),
        ("{name: fp}", "other", false),
        ("{name: fp}", "FP", false),
        ("{name: fp, region: eu}", "fp", true),
        ("{name: fp, region: us}, {name: x}", "fp", false),
        ("{name: fp, region: us}, {name: fp}", "fp", true),
        // The domain of the credentials is unknown, so any domain may match.
        ("{name: fp, domain: d}", "fp", true),
        ("{name: fp, region: us, domain: d}", "fp", false),
        ("{name: fp, region: us, nonConstraining: true}", "fp", false),
        ("{name: fp, region: us, nonConstraining: false}", "fp", false),
        // Only a leading or trailing asterisk is a wildcard.
        ("{name: 'f*'}", "fp", true),
        ("{name: 'f*'}", "other", false),
        ("{name: '*p'}", "fp", true),
        ("{name: '*'}", "other", true),
        ("{name: 'f*p'}", "fxp", false),
        ("{name: '~^f.*$'}", "fp", false),
        // A constraining entry for the region hides the general ones.
        ("{name: fp}, {name: x, region: eu}", "fp", false),
        ("{name: fp}, {name: x, region: eu, nonConstraining: true}", "fp", true),
        ("{name: fp, nonConstraining: true}, {name: x, region: eu}", "fp", true),
        // The credentials may belong to a domain that the profile does not list.
        ("{name: fp}, {name: x, domain: d}", "fp", true),
        // In domain `d`, the region and the domain share no name, so the general entry counts.
        ("{name: fp}, {name: x, region: eu}, {name: z, domain: d}", "fp", true),
        ("{name: fp}, {name: x, region: eu}, {name: x, domain: d}", "fp", false),
        ("{name: x, region: eu}, {name: fp, domain: d}", "fp", false),
        ("{name: 'f*', region: us}", "fp", false),
        ("{name: fp}", "'*'", false),
        // The webhook also looks up an empty name. A list fails decoding instead.
        ("{name: fp}", "''", false),
        ("{name: fp}", "null", false),
        ("{name: fp}", "[other]", true),
        ("", "fp", true),
    ] {
        let shoot =
            shoot("openstack", "eu", &infrastructure(&format!("floatingPoolName: {name}")), "");
        let expected: &[&str] = if fine { &[] } else { &[POOL] };
        assert_eq!(
            lint_shoot(&shoot, &openstack(pools, "{name: lb}"), None),
            expected,
            "{name} of {pools}"
        );
    }
}

#[test]
fn the_load_balancer_provider_must_be_available_in_the_region() {
    for (providers, name, fine) in [
        ("{name: lb}", "lb", true),
        ("{name: lb}", "other", false),
        ("{name: lb, region: eu}", "lb", true),
        ("{name: lb, region: us}", "lb", false),
        ("{name: lb, region: us}, {name: lb}", "lb", true),
        ("{name: lb}", "''", false),
        ("{name: lb}, {name: regional, region: eu}", "lb", false),
        ("", "lb", true),
    ] {
        let shoot =
            shoot("openstack", "eu", &control_plane(&format!("loadBalancerProvider: {name}")), "");
        let expected: &[&str] = if fine {
            &[]
        } else {
            &["disallowed-in-shoot FieldValueNotSupported controlPlaneConfig.loadBalancerProvider"]
        };
        assert_eq!(
            lint_shoot(&shoot, &openstack("{name: fp}", providers), None),
            expected,
            "{name} of {providers}"
        );
    }
}

#[test]
fn load_balancer_classes_must_equal_one_of_the_best_matching_pool() {
    let pool = |name: &str, subnet: &str| {
        format!("{{name: {name}, loadBalancerClasses: [{{name: c, subnetID: {subnet}}}]}}")
    };
    let [own, other] = [pool("fp", "x"), pool("'*'", "z")];
    for (pools, class, is_allowed) in [
        (own.clone(), "name: d, purpose: private, subnetID: x", true),
        (own.clone(), "name: c", false),
        (own.clone(), "name: c, subnetID: z", false),
        (format!("{other}, {own}"), "name: c, subnetID: x", true),
        (format!("{other}, {own}"), "name: c, subnetID: z", false),
        // A pool without classes allows any, whatever the other pools list.
        (format!("{other}, {{name: 'f*'}}"), "name: d", true),
        (format!("{own}, {{name: fp, domain: d}}"), "name: d", true),
        (format!("{own}, {{name: fp, region: us}}"), "name: d", false),
    ] {
        let sections = infrastructure("floatingPoolName: fp")
            + &control_plane(&format!(
                "loadBalancerProvider: lb, loadBalancerClasses: [{{{class}}}]"
            ));
        let shoot = shoot("openstack", "eu", &sections, "");
        let expected: &[&str] = if is_allowed {
            &[]
        } else {
            &[
                "disallowed-in-shoot FieldValueNotSupported controlPlaneConfig.loadBalancerClasses[0]",
            ]
        };
        assert_eq!(
            lint_shoot(&shoot, &openstack(&pools, "{name: lb}"), None),
            expected,
            "{class} of {pools}"
        );
    }
}

#[test]
fn server_groups_need_an_allowed_policy_and_affinity_needs_one_zone() {
    let at = "workers[0].providerConfig.serverGroup.policy";
    for (fields, zones, expected) in [
        ("serverGroup: {policy: affinity}", "a", String::new()),
        ("serverGroup: {policy: soft-affinity}", "a, b", String::new()),
        (
            "serverGroup: {policy: affinity}",
            "a, b",
            format!("unsupported-pool-setting FieldValueForbidden {at}"),
        ),
        (
            "serverGroup: {policy: anti-affinity}",
            "a, b",
            format!("disallowed-in-shoot FieldValueInvalid {at}"),
        ),
        ("serverGroup: {policy: ''}", "a", format!("disallowed-in-shoot FieldValueInvalid {at}")),
        ("serverGroup: {}", "a", format!("disallowed-in-shoot FieldValueInvalid {at}")),
        ("serverGroup: null", "a", String::new()),
        // The extension reports a decoding error instead.
        ("serverGroup: text", "a", String::new()),
        ("serverGroup: {policy: [x]}", "a", String::new()),
        ("machineLabels: []", "a, b", String::new()),
    ] {
        let shoot = shoot("openstack", "eu", "", &worker(fields, zones));
        let found = lint_shoot(&shoot, &openstack("{name: fp}", "{name: lb}"), None);
        assert_eq!(found.join(" "), expected, "{fields} in {zones}");
    }
}

#[test]
fn openstack_updates_compare_only_changes_and_server_groups() {
    let profile = openstack("{name: fp}", "{name: lb}");
    let item = |pool: &str, provider: &str, policy: &str, label: &str| {
        let parts = infrastructure(&format!("floatingPoolName: {pool}"))
            + &control_plane(&format!("loadBalancerProvider: {provider}"));
        shoot(
            "openstack",
            "eu",
            &parts,
            &format!("{}{label}", worker(&format!("serverGroup: {{policy: {policy}}}"), "a")),
        )
    };
    let old = item("gone", "gone", "gone", "");
    let update = |new: String| lint_shoot(&new, &profile, Some(&old));
    assert_eq!(update(item("gone", "gone", "affinity", "")), [""; 0]);
    assert_eq!(
        update(item("gone", "gone", "gone", ", labels: {x: z}")),
        ["disallowed-in-shoot FieldValueInvalid workers[0].providerConfig.serverGroup.policy"]
    );
    assert_eq!(update(item("other", "gone", "affinity", "")), [POOL]);
    assert_eq!(update(item("gone", "other", "other", "")).len(), 2);
    assert_eq!(lint_shoot(&old, &profile, Some(&item("fp", "lb", "affinity", ""))).len(), 3);
}

#[test]
fn metal_supports_neither_volumes_nor_zones() {
    let metal = profile("metal", "    metalControlPlanes: {}\n");
    let item = |fields: &str| lint_shoot(&shoot("metal", "eu", "", fields), &metal, None);
    assert_eq!(item(""), [""; 0]);
    assert_eq!(
        item(", volume: {type: ssd, size: 10Gi}"),
        ["unsupported-pool-setting FieldValueRequired spec.provider[0].volume"]
    );
    assert_eq!(
        item(", zones: [a]"),
        ["unsupported-pool-setting FieldValueRequired spec.provider[0].zones"]
    );
    assert_eq!(item(", zones: [], volume: null"), [""; 0]);
}

/// The API server lets an existing pool keep an image that was removed from the profile.
#[test]
fn metal_requires_even_unchanged_images_to_be_in_the_profile() {
    let metal = profile("metal", "    metalControlPlanes: {}\n");
    let old = shoot("metal", "eu", "", "");
    let without_version =
        metal.replace("[{version: 1.0.0}, {version: 2.0.0}]", "[{version: 2.0.0}]");
    let rejected = ["disallowed-in-shoot FieldValueRequired workers[0].machine.image"];
    assert_eq!(
        lint_shoot(&old.replace("maximum: 2", "maximum: 3"), &without_version, Some(&old)),
        rejected
    );
    assert_eq!(lint_shoot(&old, &metal, Some(&old)), [""; 0]);
    // On create, the API server rejects it before the webhook runs.
    assert_eq!(lint_shoot(&old, &without_version, None), [""; 0]);
}

#[test]
fn webhook_checks_are_skipped_when_not_applicable() {
    let wrong = infrastructure("floatingPoolName: other");
    let bad = shoot("openstack", "eu", &wrong, ", volume: {type: ssd, size: 10Gi}");
    let known = openstack("{name: fp}", "{name: lb}");
    assert_eq!(lint_shoot(&bad, &known, None), [POOL]);
    let off = Settings { provider_rules: ProviderRules::Off, ..settings(Operation::Create) };
    assert_eq!(lint_with_settings(&off, &bad, &[&known], None), [""; 0]);
    for (label, shoot, profile) in [
        (
            "in deletion",
            bad.replace(
                "namespace: garden-p",
                "namespace: garden-p, deletionTimestamp: '2026-01-01T00:00:00Z'",
            ),
            known.clone(),
        ),
        ("another type", bad.replace("type: openstack", "type: aws"), known.clone()),
        (
            "another type of both",
            bad.replace("type: openstack", "type: stackit"),
            known.replace("openstack", "stackit"),
        ),
        ("an unknown region", bad.replace("region: eu", "region: xx"), known.clone()),
        ("no workers", bad.split("    workers:").next().unwrap().to_owned(), known.clone()),
        ("another kind", bad.replace("InfrastructureConfig", "ControlPlaneConfig"), known.clone()),
        ("another version", bad.replace("v1alpha1, kind", "v1, kind"), known.clone()),
        (
            "a part that is not there",
            bad.clone(),
            known.split("  providerConfig:").next().unwrap().to_owned(),
        ),
        (
            "a part that cannot be decoded",
            bad.clone(),
            known.replace("keystoneURL: k", "keystoneURL: [k]"),
        ),
        (
            "a part with an unknown field",
            bad.clone(),
            known.replace("keystoneURL: k", "keystonURL: k"),
        ),
        ("a template", bad.clone(), known.replace("name: fp", "name: '{{ .Values.pool }}'")),
        (
            "a region that is a template",
            bad.replace("region: eu", "region: '{{ .Values.region }}'"),
            known,
        ),
    ] {
        let mut settings = settings(Operation::Update);
        settings.provider_rules = ProviderRules::default();
        assert_eq!(lint_with_settings(&settings, &shoot, &[&profile], None), [""; 0], "{label}");
    }
}

/// A NamespacedCloudProfile can only add images to `providerConfig`.
#[test]
fn constraints_come_from_the_parent() {
    let known = openstack("{name: fp}", "{name: lb}");
    let child = "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: \
        {name: child, namespace: garden-p}\nspec:\n  parent: {kind: CloudProfile, name: p}\n  \
        machineImages: [{name: own, versions: [{version: 1.0.0, architectures: [amd64]}]}]\n  \
        providerConfig:\n    apiVersion: \
        openstack.provider.extensions.gardener.cloud/v1alpha1\n    kind: CloudProfileConfig\n    \
        machineImages: [{name: own, versions: [{version: 1.0.0, regions: [{name: eu, id: i}]}]}]\n";
    let item = |pool: &str| {
        let shoot =
            shoot("openstack", "eu", &infrastructure(&format!("floatingPoolName: {pool}")), "");
        let shoot = shoot.replace(
            "cloudProfile: {name: p}",
            "cloudProfile: {kind: NamespacedCloudProfile, name: child}",
        );
        lint_with_settings(&settings(Operation::Create), &shoot, &[&known, child], None)
    };
    assert_eq!(item("fp"), [""; 0]);
    assert_eq!(item("other"), [POOL]);
}
