apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  regions: [{name: europe-west1}]
  kubernetes: {versions: [{version: 1.35.4}]}
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: network, values: [gvnic, virtio]}
  - {name: disk, values: [nvme, scsi]}
  machineTypes:
  - {name: n2-highmem-2, cpu: "2", gpu: "0", memory: 16Gi, capabilities: {disk: [scsi]}}
  - {name: n2-highmem-8, cpu: "8", gpu: "0", memory: 64Gi, capabilities: {disk: [scsi]}}
  machineImages:
  - {name: linux, versions: [{version: 2.1.0}]}
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - {name: linux, versions: [{version: 2.1.0, capabilityFlavors: [{image: projects/example/global/images/linux-2-1-0}]}]}
