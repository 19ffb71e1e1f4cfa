# Changes that tests/it/commands/check/layouts.rs applies to a repository with two landscapes.
# Both start from profile.yaml and shoot.yaml, but the Shoot in `canary` runs Kubernetes 1.33.4.
# `profile` and `shoot` list text replacements, in `live` unless `landscape` is set. `fails` names a
# rule or risk that must fail the check. The date is 2026-11-27. The verdicts are model-labelled.
- name: add a Kubernetes patch version
  profile: [["- {version: 1.32.9}", "- {version: 1.32.10}\n    - {version: 1.32.9}"]]
- name: add a preview version
  profile: [["- {version: 1.34.1}", "- {version: 1.34.2, classification: preview}\n    - {version: 1.34.1}"]]
- name: add a version and use it
  profile: [["- {version: 1.32.9}", "- {version: 1.32.10}\n    - {version: 1.32.9}"]]
  shoot: [[1.32.9, 1.32.10]]
- name: add an image version with its AMI
  profile:
  - ["- {version: 2.0.0}", "- {version: 2.1.0}\n    - {version: 2.0.0}"]
  - ["- version: 2.0.0", "- {version: 2.1.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: [{name: eu-west-1, ami: ami-0000003a}]}]}\n      - version: 2.0.0"]
- name: add a machine type
  profile: [["machineTypes:", "machineTypes:\n  - {name: m6.large, cpu: '2', gpu: '0', memory: 8Gi}"]]
- name: add a zone
  profile: [["zones:", "zones:\n    - {name: eu-west-1c}"]]
- name: deprecate a version in use with 90 days' notice
  profile: [["1.32.9}", "1.32.9, classification: deprecated, expirationDate: '2027-02-25T00:00:00Z'}"]]
- name: expire a version in use in 15 days
  profile: [["1.32.9}", "1.32.9, expirationDate: '2026-12-12T23:59:59Z'}"]]
- name: expire an unused version tomorrow
  profile: [["1.31.7}", "1.31.7, expirationDate: '2026-11-28T00:00:00Z'}"]]
- name: remove an unused Kubernetes version
  profile: [["- {version: 1.31.7}", ""]]
- name: remove versions that only the other landscape uses
  landscape: canary
  profile: [["- {version: 1.32.9}", ""], ["- {version: 1.31.7}", ""]]
- name: remove an unused image version
  profile: [["- {version: 1.0.0}", ""], ["- {version: 1.0.0,", "#"]]
- name: remove an unused machine type
  profile: [["- {name: m4.large", "#"]]
- name: remove an unused volume type
  profile: [["- {name: gp2", "#"]]
- name: remove an unused zone
  profile: [["- {name: eu-west-1b}", ""]]
- name: replace an AMI that no pool uses
  profile: [[ami-0000002b, ami-0000002c]]
- name: upgrade a Shoot by one minor version
  shoot: [[1.32.9, 1.33.4]]
- name: scale a pool and change its machine type
  shoot: [["maximum: 2", "maximum: 5"], [m5.large, m4.large]]

- name: remove a Kubernetes version in use
  profile: [["- {version: 1.32.9}", ""]]
  fails: change/removed-in-use
- name: remove a Kubernetes version in use in the second landscape
  landscape: canary
  profile: [["- {version: 1.33.4}", ""]]
  fails: change/removed-in-use
- name: replace an image version in use
  profile: [[2.0.0, 2.1.0]]
  fails: change/removed-in-use
- name: remove a machine type in use
  profile: [["- {name: m5.large", "#"]]
  fails: updatesBlocked
- name: make a machine type in use unusable
  profile: [["m5.large,", "m5.large, usable: false,"]]
  fails: unavailable
- name: make a machine type unavailable in a zone in use
  profile: [["eu-west-1a}", "eu-west-1a, unavailableMachineTypes: [m5.large]}"]]
  fails: unavailable
- name: remove a zone in use
  profile: [["- {name: eu-west-1a}", ""]]
  fails: unavailable
- name: remove a volume type in use
  profile: [["- {name: gp3", "#"]]
  fails: unavailable
- name: reorder capability values
  profile: [["[uefi, bios]", "[bios, uefi]"]]
  fails: flavorChanged
- name: replace the AMI of a version in use
  profile: [[ami-0000002a, ami-0000002c]]
  fails: artifactChanged
- name: add an image version without an AMI in the Shoot's region
  profile:
  - ["- {version: 2.0.0}", "- {version: 2.1.0}\n    - {version: 2.0.0}"]
  - ["- version: 2.0.0", "- {version: 2.1.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: [{name: us-east-1, ami: ami-0000003a}]}]}\n      - version: 2.0.0"]
  fails: noArtifact
- name: expire a version in use in 13 days
  profile: [["1.32.9}", "1.32.9, expirationDate: '2026-12-10T00:00:00Z'}"]]
  fails: forcedUpgrade
- name: expire a version in use in the past
  profile: [["1.32.9}", "1.32.9, expirationDate: '2026-01-01T00:00:00Z'}"]]
  fails: forcedUpgrade
- name: expire a version and remove its successor
  profile: [["1.32.9}", "1.32.9, expirationDate: '2027-06-01T00:00:00Z'}"], ["- {version: 1.33.4}", ""]]
  fails: noUpgradePath
- name: expire the newest image version
  profile: [["{version: 2.0.0}", "{version: 2.0.0, expirationDate: '2026-01-01T00:00:00Z'}"]]
  fails: maintenanceFails
- name: misspell a classification
  profile: [["1.34.1}", "1.34.1, classification: suported}"]]
  fails: lifecycle/unknown-classification
- name: skip a minor version
  shoot: [[1.32.9, 1.34.1]]
  fails: shoot/kubernetes-version-step
- name: use an unknown machine type
  shoot: [[m5.large, m9.large]]
  fails: shoot/unknown-machine-type
