apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  regions: [{name: eu-west-1}]
  kubernetes: {versions: [{version: 1.35.4}]}
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: bootMode, values: [uefi, legacy-bios, netboot]}
  machineTypes:
  - {name: m5.large, cpu: '2', gpu: '0', memory: 8Gi, capabilities: {bootMode: [legacy-bios, netboot]}}
  machineImages:
  - {name: linux, versions: [{version: 2.1.0}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 2.1.0
        capabilityFlavors:
        - {capabilities: {architecture: [amd64]}, regions: [{name: eu-west-1, ami: ami-0123456789abcdef0}]}
