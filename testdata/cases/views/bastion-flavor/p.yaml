# The first machine type and a smaller one are for arm64, the image for amd64 alone.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: aws
  kubernetes:
    versions:
    - version: 1.33.1
      classification: supported
  machineCapabilities:
  - name: architecture
    values: [amd64, arm64]
  - name: machineHostType
    values: [virtual, metal]
  machineImages:
  - name: gardenlinux
    versions:
    - version: 1877.2.0
      classification: supported
      capabilityFlavors:
      - architecture: [amd64]
        machineHostType: [virtual]
      - architecture: [arm64]
        machineHostType: [virtual]
  machineTypes:
  - name: m6g.xlarge
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      architecture: [arm64]
      machineHostType: [virtual]
  - name: m6g.large
    cpu: "1"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [arm64]
      machineHostType: [virtual]
  - name: m5.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [amd64]
      machineHostType: [virtual]
  regions:
  - name: eu-1
    zones:
    - name: eu-1a
  - name: us-1
    zones:
    - name: us-1a
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 1877.2.0
        capabilityFlavors:
        - capabilities:
            architecture: [amd64]
            machineHostType: [virtual]
          regions:
          - {name: eu-1, ami: ami-01}
        - capabilities:
            architecture: [arm64]
            machineHostType: [virtual]
          regions:
          - {name: us-1, ami: ami-02}
