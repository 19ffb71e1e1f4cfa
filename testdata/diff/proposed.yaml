apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: aws
spec:
  type: aws
  kubernetes:
    versions:
    - version: 1.33.1
  machineCapabilities:
  - name: architecture
    values: [amd64]
  - name: boot
    values: [uefi, bios]
  machineImages:
  - name: gardenlinux
    updateStrategy: major
    versions:
    - version: 1877.2.0
      cri: [{name: containerd}]
      capabilityFlavors:
      - architecture: [amd64]
        boot: [uefi]
      - architecture: [amd64]
        boot: [bios]
    - version: 1592.9.0
      cri: [{name: containerd}]
      capabilityFlavors:
      - architecture: [amd64]
        boot: [bios]
  machineTypes:
  - {name: m5.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {architecture: [amd64]}}
  - {name: m4.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {architecture: [amd64], boot: [bios]}}
  volumeTypes:
  - {name: gp3, class: standard}
  regions:
  - name: eu
    zones: [{name: eu-a}]
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 1877.2.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], boot: [uefi]}
          regions: [{name: eu, ami: ami-9}]
        - capabilities: {architecture: [amd64], boot: [bios]}
          regions: [{name: eu, ami: ami-2}]
      - version: 1592.9.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], boot: [bios]}
          regions: [{name: eu, ami: ami-3}]
