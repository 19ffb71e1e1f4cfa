//! A child that inherits its parent's index gets the same one as a child that builds its own.

use super::effective_profile::EffectiveProfile;
use super::parents::{ParentIndex, as_namespaced};
use crate::analysis::landscape::{InputFile, Landscape, parse_files};
use crate::base::config::ProviderRules;
use crate::base::source::{Source, Sources};
use crate::gardener::matching::Matcher;

/// With duplicates, which a merge removes, so that the entries after them move.
const PARENT: &str = "\
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: parent}
spec:
  type: TYPE
  CAPABILITIES
  kubernetes: {versions: [{version: 1.33.1}, {version: 1.33.1}, {version: 1.34.2}]}
  limits: {maxNodesTotal: 10}
  machineImages:
  - {name: linux, versions: [{version: 1.0.0}, {version: 1.0.0}, {version: 2.0.0}]}
  - {name: other, versions: [{version: 1.0.0}]}
  - {name: other, versions: [{version: 2.0.0}]}
  - {name: last, versions: [{version: 1.0.0, architectures: [arm64]}]}
  machineTypes:
  - {name: small, cpu: '2', memory: 8Gi}
  - &large {name: large, cpu: '8', memory: 8Gi}
  - {<<: *large, architecture: arm64}
  - {<<: *large, name: last}
  volumeTypes: [{name: disk, class: standard}]
  providerConfig:
    apiVersion: TYPE.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - {name: linux, versions: [{version: 1.0.0}, {version: 1.0.0}, {version: 2.0.0}]}
    - {name: other, versions: [{version: 1.0.0}]}
    - {name: other, versions: [{version: 2.0.0}]}
";

const OVERRIDES: [&str; 10] = [
    "",
    "limits: {maxNodesTotal: 5}",
    "kubernetes: {versions: [{version: 1.33.1, expirationDate: '2090-01-01T00:00:00Z'}]}",
    "volumeTypes: [{name: disk, class: premium}, {name: own, class: premium}]",
    "machineTypes: [{name: small, architecture: arm64}, {name: own}]",
    "machineImages: [{name: own, versions: [{version: 1.0.0}]}]",
    "machineImages: [{name: linux, updateStrategy: patch, versions: \
     [{version: 2.0.0, expirationDate: '2090-01-01T00:00:00Z'}]}]",
    "machineImages: [{name: linux, versions: \
     [{version: 1.0.0, architectures: [arm64]}, {version: 3.0.0}]}]",
    "providerConfig: {machineImages: [{name: own, versions: [{version: 1.0.0}]}]}",
    "providerConfig: {machineImages: [{name: linux, versions: \
     [{version: 2.0.0}, {version: 3.0.0}]}]}",
];

fn describe(matcher: &Matcher<'_, '_>) -> String {
    format!("{:?} {:?}", matcher.machines(), matcher.versions())
}

fn compare_indexes(parent: &str) {
    let children = OVERRIDES.iter().enumerate().map(|(index, fields)| {
        format!(
            "---\napiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
             metadata: {{name: c{index}, namespace: garden-a}}\n\
             spec:\n  parent: {{kind: CloudProfile, name: parent}}\n  {fields}\n"
        )
    });
    let mut sources = Sources::default();
    let text = format!("{parent}{}", String::from_iter(children));
    let file = sources.add(Source::new("profiles.yaml", text));
    let files = parse_files(&sources, &[InputFile { file, fault: None }]);
    let landscape = Landscape::new(&files);
    let context = Landscape::default();
    let parents = ParentIndex::new(&landscape, &context, &ProviderRules::default());
    for (item, fields) in landscape.items[1..].iter().zip(OVERRIDES) {
        let merged = EffectiveProfile::new(item, &parents, &sources).unwrap().unwrap();
        let parent = parents.find(item, as_namespaced(item).unwrap(), &sources).unwrap().parent;
        let inherited = Matcher::new(&parent.profile).inherit(&merged.profile);
        assert_eq!(describe(&inherited), describe(&Matcher::new(&merged.profile)), "{fields}");
    }
}

#[test]
fn an_inherited_index_equals_a_new_one() {
    let capabilities = "machineCapabilities: [{name: architecture, values: [amd64, arm64]}]";
    for (provider, capabilities) in [("aws", ""), ("gcp", ""), ("gcp", capabilities)] {
        compare_indexes(&PARENT.replace("TYPE", provider).replace("CAPABILITIES", capabilities));
    }
}
