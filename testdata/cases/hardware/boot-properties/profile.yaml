apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.3}]}
  regions: [{name: eu}]
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: firmware, values: [uefi, bios]}
  - {name: disk, values: [NVMe, SCSI]}
  - {name: accelerator, values: [none, nvidia]}
  machineTypes:
  - {name: any, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: declared-bios, cpu: "4", gpu: "0", memory: 16Gi, capabilities: {firmware: [bios], accelerator: [none]}}
  - {name: listed-nvme, cpu: "4", gpu: "0", memory: 16Gi}
  machineImages:
  - name: linux
    versions:
    - {version: 1.0.0, capabilityFlavors: [{disk: [SCSI]}]}
    - {version: 2.0.0, capabilityFlavors: [{architecture: [amd64]}]}
    - {version: 3.0.0, capabilityFlavors: [{architecture: [amd64]}]}
    - {version: 4.0.0, capabilityFlavors: [{architecture: [amd64]}]}
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 1.0.0, capabilityFlavors: [{capabilities: {disk: [SCSI]}, image: projects/example/global/images/linux}]}
      - {version: 2.0.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, image: projects/example/global/images/linux-uefi}]}
      - {version: 3.0.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, image: projects/example/global/images/linux-nvidia-uefi-preferred}]}
      - {version: 4.0.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, image: projects/example/global/images/linux-arm64}]}
