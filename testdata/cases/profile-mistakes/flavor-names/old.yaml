apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: gcp
  kubernetes:
    versions: [{version: 1.34.3}, {version: 1.33.2}, {version: 1.33.1}]
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: boot, values: [uefi, bios]}
  machineTypes:
  - {name: old, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {boot: [bios]}}
  - {name: new, cpu: "4", gpu: "0", memory: 16Gi}
  regions: [{name: eu}]
  machineImages:
  - name: linux
    versions:
    - version: 1.0.0
      classification: supported
      capabilityFlavors:
      - {architecture: [amd64], boot: [bios]}
      - {architecture: [amd64], boot: [uefi]}
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 1.0.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], boot: [bios]}
          image: projects/example/global/images/linux-bios-a
        - capabilities: {architecture: [amd64], boot: [uefi]}
          image: projects/example/global/images/linux-uefi-a
