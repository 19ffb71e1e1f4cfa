apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: ml, namespace: garden-ml}
spec:
  parent: {kind: CloudProfile, name: aws}
  machineTypes:
  - {name: old, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {bootMode: [bios]}}
  machineImages:
  - name: custom
    updateStrategy: major
    versions:
    - {version: 1.0.0, cri: [{name: containerd}], capabilityFlavors: [{architecture: [amd64]}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: custom
      versions:
      - version: 1.0.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64]}
          regions: [{name: north, ami: ami-0c1}]
