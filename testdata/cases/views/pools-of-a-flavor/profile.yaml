apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: bootMode, values: [uefi, bios]}
  kubernetes: {versions: [{version: 1.35.2}]}
  regions: [{name: north, zones: [{name: a}]}, {name: south, zones: [{name: a}]}]
  machineTypes: [{name: small, cpu: "2", gpu: "0", memory: 8Gi}]
  machineImages:
  - name: linux
    versions:
    - {version: 2.0.0, capabilityFlavors: [{bootMode: [uefi]}, {bootMode: [bios]}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 2.0.0
        capabilityFlavors:
        - capabilities: {architecture: [amd64], bootMode: [uefi]}
          regions: [{name: north, ami: ami-0a1}]
        - capabilities: {architecture: [amd64], bootMode: [bios]}
          regions: [{name: north, ami: ami-0b1}, {name: south, ami: ami-0b2}]
