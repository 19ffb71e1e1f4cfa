apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: datacenter
spec:
  type: local
  regions:
  - name: north
  kubernetes:
    versions:
    - version: 1.35.4
      classification: supported
  machineCapabilities:
  - name: architecture
    values: [amd64]
  - name: bootMode
    values: [uefi, bios]
  machineTypes:
  - name: g2-medium
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    capabilities:
      bootMode: [uefi, bios]
  machineImages:
  - name: linux
    versions:
    - version: 5.2.0
      classification: supported
      capabilityFlavors:
      - bootMode: [uefi]
      - bootMode: [bios]
  providerConfig:
    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 5.2.0
        capabilityFlavors:
        - image: registry.example/linux-uefi:5.2.0
          capabilities:
            bootMode: [uefi]
        - image: registry.example/linux-bios:5.2.0
          capabilities:
            bootMode: [bios]
