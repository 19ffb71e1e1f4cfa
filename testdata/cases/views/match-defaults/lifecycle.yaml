# Many versions in every state of their life.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: lifecycle
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.36.0
  machineCapabilities:
  - name: architecture
    values: [amd64, arm64]
  machineTypes:
  - name: m5.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [amd64]
  - name: m6g.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [arm64]
  machineImages:
  - name: gardenlinux
    versions:
    - version: 1877.2.0
      classification: preview
      capabilityFlavors: &both
      - architecture: [amd64]
      - architecture: [arm64]
    - version: 1592.9.0
      lifecycle:
      - classification: preview
        startTime: "2026-01-01T00:00:00Z"
      - classification: supported
        startTime: "2026-03-01T00:00:00Z"
      - classification: deprecated
        startTime: "2027-01-01T00:00:00Z"
      - classification: expired
        startTime: "2027-06-01T00:00:00Z"
      capabilityFlavors: *both
    - version: 1592.8.0
      classification: supported
      capabilityFlavors: &amd
      - architecture: [amd64]
    - version: 1443.5.0
      classification: deprecated
      expirationDate: "2027-05-01T00:00:00Z"
      capabilityFlavors: *both
    - version: 1443.4.0
      classification: deprecated
      expirationDate: "2027-04-01T00:00:00Z"
      capabilityFlavors: *both
    - version: 1443.3.0
      classification: deprecated
      expirationDate: "2027-03-01T00:00:00Z"
      capabilityFlavors: *both
    - version: 1443.2.0
      classification: deprecated
      expirationDate: "2027-02-01T00:00:00Z"
      capabilityFlavors: *both
    - version: 1312.1.0
      classification: deprecated
      expirationDate: "2026-02-01T00:00:00Z"
      capabilityFlavors: *both
  - name: preview-only
    versions:
    - version: 2.0.0
      classification: preview
      capabilityFlavors: *both
  - name: deprecated-only
    versions:
    - version: 3.1.0
      classification: deprecated
      expirationDate: "2027-02-01T00:00:00Z"
      capabilityFlavors: *amd
    - version: 3.0.0
      classification: deprecated
      capabilityFlavors: *amd
  - name: expired-only
    versions:
    - version: 4.0.0
      expirationDate: "2026-02-01T00:00:00Z"
      capabilityFlavors: *both
  regions:
  - name: local
