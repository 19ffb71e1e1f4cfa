apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  kubernetes:
    versions:
    - {version: 1.35.1}
    - {version: 1.34.3}
    - {version: 1.33.7}
  machineCapabilities:
  - {name: architecture, values: [amd64, arm64]}
  - {name: boot, values: [uefi, bios]}
  machineTypes:
  - {name: modern, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {architecture: [amd64]}}
  - {name: classic, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {architecture: [amd64], boot: [bios]}}
  - {name: arm, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {architecture: [arm64]}}
  machineImages:
  - name: linux
    versions:
    # next version
    - {version: 1.1.0}
    - {version: 1.0.0}
  volumeTypes:
  - {name: gp3, class: standard}
  regions:
  - {name: eu-west-1, zones: [{name: eu-west-1a}, {name: eu-west-1b}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      # next mapping
      - version: 1.1.0
        capabilityFlavors:
        - {capabilities: {architecture: [amd64], boot: [uefi]}, regions: [{name: eu-west-1, ami: ami-0b000001}]}
        - {capabilities: {architecture: [amd64], boot: [bios]}, regions: [{name: eu-west-1, ami: ami-0b000002}]}
        - {capabilities: {architecture: [arm64]}, regions: [{name: eu-west-1, ami: ami-0b000003}]}
      - version: 1.0.0
        capabilityFlavors:
        - {capabilities: {architecture: [amd64], boot: [uefi]}, regions: [{name: eu-west-1, ami: ami-0a000001}]}
        - {capabilities: {architecture: [amd64], boot: [bios]}, regions: [{name: eu-west-1, ami: ami-0a000002}]}
        - {capabilities: {architecture: [arm64]}, regions: [{name: eu-west-1, ami: ami-0a000003}]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: aws
  purpose: production
  region: eu-west-1
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.7}
  maintenance:
    autoUpdate: {kubernetesVersion: true, machineImageVersion: true}
  extensions:
  - {type: acl, providerConfig: {rule: {action: ALLOW, type: remote_ip, cidrs: [192.0.2.0/24]}}}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones:
        - {name: eu-west-1a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}
        - {name: eu-west-1b, workers: 10.250.64.0/19, public: 10.250.96.0/20, internal: 10.250.112.0/20}
    workers:
    - name: main
      minimum: 3
      maximum: 4
      machine: {type: modern, image: {name: linux, version: 1.1.0}}
      volume: {type: gp3, size: 50Gi}
      zones: [eu-west-1a]
