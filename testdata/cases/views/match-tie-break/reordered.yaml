# The tie-breaking example of the operator guide: one machine type, two flavors that both fit it.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: tie-break
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.36.0
  machineCapabilities:
  - name: architecture
    values: [amd64]
  - name: storageAccess # most preferred first
    values: [SCSI, NVMe]
  machineTypes:
  - name: general-medium
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      architecture: [amd64]
      storageAccess: [NVMe, SCSI] # supports both
  machineImages:
  - name: ubuntu
    updateStrategy: minor
    versions:
    - version: 1.0.0
      capabilityFlavors:
      - architecture: [amd64] # flavor A: NVMe only
        storageAccess: [NVMe]
      - architecture: [amd64] # flavor B: SCSI only
        storageAccess: [SCSI]
  regions:
  - name: local
