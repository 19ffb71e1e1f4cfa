# A CloudProfile with a few mistakes that the API server would reject, and some that it would not notice.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.35.1
      classification: preview
    - version: 1.34.3
      classification: supported
    - version: 1.34.1
      classification: deprecated
      expirationDate: "2026-06-30T00:00:00Z"
    - version: 1.33
      classification: deprecated
  machineCapabilities:
  - name: architecture
    values: [amd64, arm64]
  - name: storageAccess
    values: [NVMe, SCSI]
  machineImages:
  - name: gardenlinux
    updateStrategy: minor
    versions:
    - version: 1877.2.0
      classification: supported
      capabilityFlavors:
      - architecture: [amd64]
        storageAccess: [NVMe, SCSI]
      - architecture: [arm64]
        storageAcces: [NVMe]
    - version: 1592.9.0
      classification: deprecated
  machineTypes:
  - name: general-medium
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      architecture: [amd64]
      storageAccess: [nvme]
  - name: arm-medium
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      architecture: [arm64]
  regions:
  - name: local
    zones:
    - name: a
    - name: a
