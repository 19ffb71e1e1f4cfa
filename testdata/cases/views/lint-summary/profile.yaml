# A profile in the middle of its life: versions that end, versions that are new, and an image for machines of another kind.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.34.2
    - version: 1.34.1
      classification: deprecated
      expirationDate: "2027-06-30T23:59:59Z"
    - version: 1.33.6
    - version: 1.33.5
      classification: deprecated
      expirationDate: "2027-03-31T23:59:59Z"
    - version: 1.32.9
      classification: deprecated
      expirationDate: "2026-12-31T23:59:59Z"
    - version: 1.31.13
      classification: deprecated
      expirationDate: "2026-09-30T23:59:59Z"
  machineCapabilities:
  - name: architecture
    values: [amd64, arm64]
  - name: storageAccess
    values: [NVMe, SCSI]
  machineImages:
  - name: gardenlinux
    updateStrategy: minor
    versions:
    - version: 1592.9.0
      classification: preview
      cri: &cri
      - name: containerd
        containerRuntimes:
        - type: gvisor
      capabilityFlavors: &flavors
      - architecture: [amd64]
        storageAccess: [NVMe]
      - architecture: [amd64]
        storageAccess: [SCSI]
      - architecture: [arm64]
    - version: 1592.8.0
      cri: *cri
      capabilityFlavors: *flavors
    - version: 1592.3.0
      classification: deprecated
      expirationDate: "2027-01-31T23:59:59Z"
      cri: *cri
      capabilityFlavors:
      - architecture: [amd64]
      - architecture: [arm64]
    - version: 1443.20.0
      kubeletVersionConstraint: < 1.34
      cri: *cri
      capabilityFlavors: *flavors
    - version: 1443.10.0
      classification: deprecated
      expirationDate: "2026-10-31T23:59:59Z"
      cri: *cri
      capabilityFlavors: *flavors
  - name: suse-chost
    updateStrategy: major
    versions:
    - version: 15.6.20250901
      classification: deprecated
      expirationDate: "2027-02-28T23:59:59Z"
      capabilityFlavors:
      - architecture: [amd64]
    - version: 15.5.20240101
      classification: deprecated
      expirationDate: "2026-06-30T23:59:59Z"
      capabilityFlavors:
      - architecture: [amd64]
  machineTypes:
  - name: m5.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [amd64]
      storageAccess: [NVMe, SCSI]
  - name: m4.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [amd64]
      storageAccess: [SCSI]
  - name: m6g.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [arm64]
  regions:
  - name: europe
    zones:
    - name: europe-a
