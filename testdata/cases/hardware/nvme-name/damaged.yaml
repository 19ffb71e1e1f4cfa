apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: azure
spec:
  type: azure
  kubernetes:
    versions:
    - {version: 1.34.3, classification: supported}
  machineCapabilities:
  - name: architecture
    values: [amd64]
  - name: generation
    values: [gen1, gen2]
  - name: storageAccess
    values: [scsi, nvme]
  machineTypes:
  - {name: Standard_D4s_v5, cpu: "4", gpu: "0", memory: 16Gi, architecture: amd64, capabilities: {architecture: [amd64], generation: [gen1, gen2], storageAccess: [scsi]}}
  - {name: Standard_D4s_v6, cpu: "4", gpu: "0", memory: 16Gi, architecture: amd64, capabilities: {architecture: [amd64], generation: [gen2], storageAccess: [nvme]}}
  machineImages:
  - name: gardenlinux
    versions:
    - version: 1877.3.0
      classification: supported
      architectures: [amd64]
      capabilityFlavors:
      - architecture: [amd64]
        generation: [gen2]
        storageAccess: [nvme]
  volumeTypes:
  - {name: Standard_LRS, class: standard}
  regions:
  - {name: westeurope, zones: [{name: "1"}]}
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countFaultDomains: [{region: westeurope, count: 2}]
    countUpdateDomains: [{region: westeurope, count: 5}]
    machineImages:
    - name: gardenlinux
      versions:
      - version: 1877.3.0
        capabilityFlavors:
        - capabilities:
            architecture: [amd64]
            generation: [gen2]
            storageAccess: [nvme]
          communityGalleryImageID: /CommunityGalleries/example/Images/gardenlinux-nvme-gen2/Versions/1877.3.0
