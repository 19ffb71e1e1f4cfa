//! Edits to the lists in `providerConfig` besides its images, for each provider that has some.

use crate::common::Dir;

const ROUTINE: &str = "✓ Passed";
const UNANALYZED: &str = "? Passed, but in CloudProfile demo, the edit to";

/// A profile with the regions `eu` and `us`, and a Shoot on the machine type `small` in `eu`.
#[derive(Clone, Copy)]
struct Garden {
    provider: &'static str,
    /// The fields of the one version in `providerConfig`.
    image: &'static str,
    settings: &'static str,
    /// The fields of the Shoot's `infrastructureConfig`.
    infrastructure: &'static str,
}

impl Garden {
    fn profile(self) -> String {
        let Self { provider, image, settings, .. } = self;
        let api_version = self.api_version();
        format!(
            "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {{name: demo}}
spec:
  type: {provider}
  kubernetes: {{versions: [{{version: 1.34.1}}]}}
  machineImages: [{{name: linux, versions: [{{version: 1.0.0}}]}}]
  machineTypes:
  - {{name: small, cpu: '2', gpu: '0', memory: 8Gi}}
  - {{name: large, cpu: '8', gpu: '0', memory: 32Gi}}
  regions: [{{name: eu, zones: [{{name: a}}]}}, {{name: us, zones: [{{name: us-a}}]}}]
  providerConfig: {{
    apiVersion: {api_version}, kind: CloudProfileConfig,
    machineImages: [{{name: linux, versions: [{{version: 1.0.0, {image}}}]}}],
    {settings}
    }}
"
        )
    }

    fn api_version(self) -> String {
        format!("{}.provider.extensions.gardener.cloud/v1alpha1", self.provider)
    }

    fn shoot(self, profile: &str) -> String {
        let Self { provider, infrastructure, .. } = self;
        let api_version = self.api_version();
        format!(
            "apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {{name: web, namespace: garden-shop}}
spec:
  cloudProfile: {profile}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {{version: 1.34.1}}
  networking: {{type: calico, nodes: 10.250.0.0/16}}
  provider:
    type: {provider}
    infrastructureConfig:
      {{apiVersion: {api_version}, kind: InfrastructureConfig, {infrastructure}}}
    workers:
    - name: main
      minimum: 1
      maximum: 2
      zones: [a]
      machine: {{type: small, image: {{name: linux, version: 1.0.0}}}}
"
        )
    }

    /// Returns the first paragraph of the report on replacing `old` with `new` in the profile.
    fn check(self, context: &str, old: &str, new: &str) -> String {
        let profile = self.profile();
        assert!(self.settings.contains(old), "{old}");
        let edited = profile.replace(self.settings, &self.settings.replacen(old, new, 1));
        let dir =
            Dir::with(&[("old.yaml", &profile), ("new.yaml", &edited), ("with.yaml", context)]);
        let mut arguments = vec!["check", "--rendered", "old.yaml", "new.yaml"];
        if !context.is_empty() {
            arguments.extend(["--with", "with.yaml"]);
        }
        let ran = dir.run(&arguments);
        assert_eq!(ran.exit.code(), 0, "{old} → {new}\n{}{}", ran.stdout, ran.stderr);
        let words = ran.stdout.split("\n\n").next().unwrap().split_whitespace();
        words.collect::<Vec<_>>().join(" ")
    }

    #[track_caller]
    fn assert_edits(self, edits: &[(&str, &str, &str)]) {
        let shoot = self.shoot("{kind: CloudProfile, name: demo}");
        for (old, new, expected) in edits {
            let line = self.check(&shoot, old, new);
            assert!(line.contains(expected), "{} {old} → {new}: {line}", self.provider);
        }
    }
}

const OPENSTACK: Garden = Garden {
    provider: "openstack",
    image: "image: linux",
    settings: "keystoneURL: 'https://one', serverGroupPolicies: [affinity, soft-affinity], \
               storageClasses: [{name: slow}, {name: fast}], \
               constraints: {loadBalancerProviders: [{name: amphora}, {name: f5}], floatingPools: \
               [{name: ext, loadBalancerClasses: [{name: a}, {name: b}]}, {name: spare}]}",
    infrastructure: "floatingPoolName: ext, networks: {workers: 10.250.0.0/16}",
};
const KEYSTONE: &str = "keystoneURL: 'https://one'";

#[test]
fn openstack_entries() {
    let regional = |region: &str, url: &str| format!("{{region: {region}, url: 'https://{url}'}}");
    let both = |eu| format!("keystoneURLs: [{}, {}]", regional("eu", eu), regional("us", "one"));
    OPENSTACK.assert_edits(&[
        ("{name: spare}", "{name: spare}, {name: new}", ROUTINE),
        ("{name: spare}", "{name: spare}, {name: spare, region: us}", ROUTINE),
        (", {name: spare}", "", ROUTINE),
        ("{name: f5}", "{name: ovn}", ROUTINE),
        ("soft-affinity", "anti-affinity", ROUTINE),
        ("{name: b}", "{name: b}, {name: c}", ROUTINE),
        ("{name: slow}", "{name: new}, {name: slow}", ROUTINE),
        ("{name: b}", "{name: b}, {name: default}", UNANALYZED),
        ("{name: slow}", "{name: slow}, {name: new, reclaimPolicy: Retain}", ROUTINE),
        ("{name: slow}", "{name: slow}, {name: new, reclaimPolicy: retain}", UNANALYZED),
        ("{name: slow}", "{name: slow}, {name: new_class}", UNANALYZED),
        (KEYSTONE, &both("one"), ROUTINE),
        (KEYSTONE, &both("two"), UNANALYZED),
        ("https://one", "https://two", UNANALYZED),
        ("{name: slow}", "{name: slow}, {name: new, default: true}", UNANALYZED),
        (
            "{name: spare}",
            "{name: ext, region: eu, defaultFloatingSubnet: x}",
            "loses its load balancer class a (1 more finding, 1 thing not checked)",
        ),
        ("{name: spare}", "{name: spare, defaultFloatingSubnet: x}", UNANALYZED),
        (", {name: b}", "", "garden-shop/web loses its load balancer class b"),
        (", {name: fast}", "", "garden-shop/web loses its storage class fast"),
        (
            KEYSTONE,
            &format!("keystoneURLs: [{}]", regional("us", "one")),
            "garden-shop/web loses its Keystone URL for eu",
        ),
    ]);
}

#[test]
fn only_a_regional_floating_pool_supplies_classes() {
    let settings = OPENSTACK.settings.replace("name: ext,", "name: ext, region: eu,").leak();
    Garden { settings, ..OPENSTACK }.assert_edits(&[
        ("name: ext,", "name: ex*,", ROUTINE),
        ("name: ext,", "name: '*',", UNANALYZED),
        (" region: eu,", "", UNANALYZED),
    ]);
}

#[test]
fn stackit_entries() {
    let settings = "constraints: {floatingPools: [{name: ext}, {name: spare}]}";
    Garden { provider: "stackit", settings, ..OPENSTACK }.assert_edits(&[
        ("spare", "new", ROUTINE),
        ("{name: ext}, ", "", "garden-shop/web loses its floating pool ext"),
        ("constraints", "storageClasses: [{name: first}], constraints", UNANALYZED),
    ]);
}

#[test]
fn azure_entries() {
    let azure = Garden {
        provider: "azure",
        image: "urn: 'a:b:c:1.0.0'",
        settings: "countFaultDomains: [{region: eu, count: 2}, {region: us, count: 2}], \
                   countUpdateDomains: [{region: us, count: 5}, {region: eu, count: 5}], \
                   machineTypes: [{name: small, acceleratedNetworking: true}]",
        infrastructure: "zoned: true, networks: {workers: 10.250.0.0/16}",
    };
    let accelerated = "{name: small, acceleratedNetworking: true}";
    azure.assert_edits(&[
        ("{region: eu, count: 2}, ", "", ROUTINE),
        (
            accelerated,
            &format!("{accelerated}, {{name: large, acceleratedNetworking: true}}"),
            ROUTINE,
        ),
        ("small", "large", "garden-shop/web loses its accelerated networking for small"),
        ("true", "false", "garden-shop/web loses its accelerated networking for small"),
    ]);
    Garden { infrastructure: "networks: {workers: 10.250.0.0/16}", ..azure }.assert_edits(&[
        (", {region: us, count: 2}", "", ROUTINE),
        (", {region: eu, count: 5}", "", "garden-shop/web loses its update domain count for eu"),
    ]);
}

const IRONCORE_METAL: Garden = Garden {
    provider: "ironcore-metal",
    image: "image: 'registry/linux:1.0.0'",
    settings: "regionConfigs: [{name: eu, server: one}, {name: us, server: two}], \
               machineTypes: [{name: small, serverLabels: {size: s}}, \
               {name: large, serverLabels: {size: l}}]",
    infrastructure: "",
};
const LARGE: &str = ", {name: large, serverLabels: {size: l}}";
const SMALL: &str = "{name: small, serverLabels: {size: s}}, ";

#[test]
fn ironcore_entries() {
    IRONCORE_METAL.assert_edits(&[
        (LARGE, "", ROUTINE),
        (LARGE, &format!("{LARGE}, {{name: huge, serverLabels: {{size: h}}}}"), ROUTINE),
        ("size: s", "size: m", UNANALYZED),
        (SMALL, "", "garden-shop/web loses its server labels for small"),
        ("{name: eu, server: one}, ", "", "garden-shop/web loses its settings for region eu"),
    ]);
    let settings = "storageClasses: {additional: [{name: fast, type: a}]}";
    Garden { provider: "ironcore", settings, ..IRONCORE_METAL }.assert_edits(&[
        ("a}", "a}, {name: slow, type: b}", ROUTINE),
        ("fast", "quick", "garden-shop/web loses its storage class fast"),
    ]);
}

#[test]
fn metal_entries() {
    let metal = Garden {
        provider: "metal",
        image: "",
        settings: "metalControlPlanes: {prod: {endpoint: 'https://one', firewallImages: [fw-1], \
                   firewallControllerVersions: \
                   [{version: 2.0.0, url: a, classification: supported}], \
                   partitions: {a: {firewallTypes: [c1]}, us-a: {firewallTypes: [c1]}}}}",
        infrastructure: "partitionID: a, projectID: p, \
                         firewall: {image: fw-1, size: c1, networks: [internet]}",
    };
    let version = |state| format!("{{version: 3.0.0, url: b, classification: {state}}}, {{version");
    metal.assert_edits(&[
        ("[fw-1]", "[fw-1, fw-2]", ROUTINE),
        ("[c1]", "[c1, c2]", ROUTINE),
        (", us-a: {firewallTypes: [c1]}", "", ROUTINE),
        ("{version", &version("preview"), ROUTINE),
        ("{version", &version("supported"), UNANALYZED),
        ("https://one", "https://two", UNANALYZED),
    ]);
}

#[test]
fn vsphere_entries() {
    let vsphere = Garden {
        provider: "vsphere",
        image: "path: linux",
        settings: "namePrefix: x, defaultClassStoragePolicyName: x, dnsServers: [10.0.0.1], \
                   constraints: {loadBalancerConfig: {size: SMALL}}, \
                   machineTypeOptions: [{name: small}], \
                   regions: [{name: eu, vsphereHost: x, nsxtHost: x, snatIPPool: x, \
                   transportZone: x, logicalTier0Router: x, edgeCluster: x, zones: \
                   [{name: a, datacenter: x, datastore: x, computeCluster: x}, \
                   {name: b, datacenter: x, datastore: x, computeCluster: x}]}]",
        infrastructure: "",
    };
    vsphere.assert_edits(&[
        ("name: b", "name: c", ROUTINE),
        ("{name: small}", "{name: small}, {name: large}", ROUTINE),
        ("name: a", "name: c", "garden-shop/web loses its settings for zone a"),
        ("{name: small}", "{name: large}", "garden-shop/web loses its options for small"),
        ("10.0.0.1", "10.0.0.2", UNANALYZED),
    ]);
}

#[test]
fn the_shoots_of_a_child_need_the_entries_of_its_parent() {
    let child = "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
                 metadata: {name: own, namespace: garden-shop}\n\
                 spec: {parent: {kind: CloudProfile, name: demo}}\n";
    let shoot = IRONCORE_METAL.shoot("{kind: NamespacedCloudProfile, name: own}");
    let line = IRONCORE_METAL.check(&format!("{child}---\n{shoot}"), SMALL, "");
    assert!(line.contains("garden-shop/web loses its server labels for small"), "{line}");
}

#[test]
fn only_a_removal_needs_the_shoots() {
    let removal = IRONCORE_METAL.check("", LARGE, "");
    assert_eq!(
        removal,
        "? Passed, but no Shoots were given; in CloudProfile demo, spec.providerConfig.machineTypes[large] is removed"
    );
    let addition = OPENSTACK.check("", "{name: spare}", "{name: spare}, {name: new}");
    assert!(addition.starts_with(ROUTINE), "{addition}");
}
