apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: aws
spec:
  type: aws
  kubernetes:
    versions:
    - version: 1.35.2
      classification: supported
    - version: 1.34.6
      classification: deprecated
      expirationDate: "2029-06-30T23:59:59Z"
  machineCapabilities:
  - name: architecture
    values: [amd64, arm64]
  - name: bootMode
    values: [uefi, legacy-bios]
  machineImages:
  - name: gardenlinux
    updateStrategy: minor
    versions:
    - version: 1877.3.0
      classification: supported
      cri:
      - name: containerd
      capabilityFlavors:
      - architecture: [amd64]
        bootMode: [uefi, legacy-bios]
      - architecture: [arm64]
        bootMode: [uefi]
    - version: 1592.9.0
      classification: deprecated
      expirationDate: "2029-03-31T23:59:59Z"
      cri:
      - name: containerd
      capabilityFlavors:
      - architecture: [amd64]
        bootMode: [uefi, legacy-bios]
      - architecture: [arm64]
        bootMode: [uefi]
  machineTypes:
  - name: m5.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    usable: true
    capabilities:
      architecture: [amd64]
      bootMode: [uefi, legacy-bios]
  - name: m6g.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    usable: true
    capabilities:
      architecture: [arm64]
      bootMode: [uefi]
  volumeTypes:
  - name: gp3
    class: standard
    usable: true
  regions:
  - name: eu-west-1
    zones:
    - name: eu-west-1a
    - name: eu-west-1b
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 1877.3.0
        capabilityFlavors:
        - capabilities:
            architecture: [amd64]
            bootMode: [uefi, legacy-bios]
          regions:
          - name: eu-west-1
            ami: ami-0a1b2c3d4e5f6a701
        - capabilities:
            architecture: [arm64]
            bootMode: [uefi]
          regions:
          - name: eu-west-1
            ami: ami-0a1b2c3d4e5f6a702
      - version: 1592.9.0
        capabilityFlavors:
        - capabilities:
            architecture: [amd64]
            bootMode: [uefi, legacy-bios]
          regions:
          - name: eu-west-1
            ami: ami-0a1b2c3d4e5f6a711
        - capabilities:
            architecture: [arm64]
            bootMode: [uefi]
          regions:
          - name: eu-west-1
            ami: ami-0a1b2c3d4e5f6a712
