# Ambiguous selection, a result that the operator guide would give otherwise, versions without flavors and life cycles.
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: flavors
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.34.1
  machineCapabilities:
  - name: architecture
    values: [amd64]
  - name: storage
    values: [NVMe, SCSI]
  - name: network
    values: [fast, slow]
  machineTypes:
  - {name: any.large, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: any.xlarge, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: retired.large, cpu: "2", gpu: "0", memory: 8Gi, usable: false}
  - {name: scsi.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {storage: [SCSI]}}
  - {name: slow.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {network: [slow]}}
  machineImages:
  - name: gardenlinux
    versions:
    - version: 3.0.0
      classification: preview
      capabilityFlavors:
      - {storage: [NVMe], network: [fast]}
      - {storage: [NVMe, SCSI], network: [slow]}
    - version: 2.0.0
      capabilityFlavors:
      - {storage: [SCSI], network: [slow]}
      - {storage: [NVMe], network: [fast]}
      - {network: [fast], storage: [NVMe]}
    - version: 1.0.0
      classification: deprecated
      expirationDate: "2027-01-31T00:00:00Z"
  - name: memoryone-gardenlinux
    versions:
    - version: 1.1.0
      classification: preview
    - version: 1.0.0
      expirationDate: "2026-01-31T00:00:00Z"
  - name: trial
    versions:
    - version: 0.1.0
      classification: preview
  regions:
  - name: eu-west-1
    zones:
    - {name: eu-west-1a}
    - {name: eu-west-1b, unavailableMachineTypes: [any.xlarge, scsi.large], unavailableVolumeTypes: [io2]}
    - {name: eu-west-1c}
  - name: eu-north-1
    zones:
    - {name: eu-north-1a, unavailableMachineTypes: [scsi.large]}
  - name: nowhere
  volumeTypes:
  - {name: gp3, class: standard}
  - {name: io2, class: premium}
  - {name: io1, class: premium, usable: false}
