# The complete example of the operator guide, with a providerConfig. It has no findings.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: local
  kubernetes:
    versions:
    - version: 1.36.0
  machineCapabilities:
  - name: architecture # mandatory
    values: [amd64, arm64]
  - name: machineHostType
    values: [virtual, metal]
  - name: storageAccess # most preferred first
    values: [NVMe, SCSI]
  machineTypes:
  - name: general-medium # virtualised, both storage controllers
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      architecture: [amd64]
      machineHostType: [virtual]
  - name: metal-medium # bare metal, legacy storage only
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      architecture: [amd64]
      machineHostType: [metal]
      storageAccess: [SCSI]
  - name: arm-medium
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      architecture: [arm64]
      machineHostType: [virtual]
  machineImages:
  - name: local
    updateStrategy: minor
    versions:
    - version: 1.0.0
      classification: supported
      capabilityFlavors:
      - architecture: [amd64]
        machineHostType: [virtual]
        storageAccess: [NVMe, SCSI]
      - architecture: [amd64]
        machineHostType: [metal]
        storageAccess: [SCSI]
      - architecture: [arm64]
        machineHostType: [virtual]
        storageAccess: [NVMe]
  regions:
  - name: local
  providerConfig:
    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: local
      versions:
      - version: 1.0.0
        capabilityFlavors: # each with the capabilities of a flavor above
        - image: registry.example/node:1.0.0-amd64
          capabilities:
            architecture: [amd64]
            machineHostType: [virtual]
        - image: registry.example/node:1.0.0-amd64-metal
          capabilities:
            architecture: [amd64]
            machineHostType: [metal]
            storageAccess: [SCSI]
        - image: registry.example/node:1.0.0-arm64
          capabilities:
            architecture: [arm64]
            machineHostType: [virtual]
            storageAccess: [NVMe]
