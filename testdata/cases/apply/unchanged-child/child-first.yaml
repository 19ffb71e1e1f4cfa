apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: cloud}
spec:
  type: aws
  kubernetes:
    versions: [{version: 1.33.7}]
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 2.0.0, architectures: [amd64]}
  machineTypes:
  - {name: m6i.large, cpu: "2", gpu: "0", memory: 8Gi, architecture: amd64}
  volumeTypes: [{name: gp3, class: standard}]
  regions:
  - {name: eu-west-1, zones: [{name: eu-west-1a}, {name: eu-west-1b}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 2.0.0
        regions:
        - {name: eu-west-1, ami: ami-200a, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: team, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: cloud}
  machineImages:
  - name: gardenlinux
    versions: [{version: 2.1.0, capabilityFlavors: [{architecture: [amd64]}], cri: [{name: containerd}]}]
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - {version: 2.1.0, regions: [{name: eu-west-1, ami: ami-210a}]}
