apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: boot, values: [uefi, bios]}
  kubernetes:
    versions:
    - {version: 1.35.1}
    - {version: 1.34.4}
    - {version: 1.33.9, expirationDate: "2027-09-01T00:00:00Z"}
  machineImages:
  - name: linux
    updateStrategy: major
    versions:
    - {version: 2.0.0}
    - {version: 1.0.0, expirationDate: "2027-06-01T00:00:00Z"}
  machineTypes:
  - {name: m3.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {boot: [bios]}}
  - {name: m4.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {boot: [bios]}}
  - {name: m6i.large, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: m7i.large, cpu: "2", gpu: "0", memory: 8Gi}
  #NEW
  volumeTypes:
  - {name: gp3, class: standard}
  regions:
  - {name: eu-west-1, zones: [{name: eu-west-1a}]}
  - {name: us-east-1, zones: [{name: us-east-1a}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 2.0.0
        capabilityFlavors:
        - {capabilities: {architecture: [amd64], boot: [uefi]}, regions: [{name: us-east-1, ami: ami-0a1b2c32}]}
        - {capabilities: {architecture: [amd64], boot: [bios]}, regions: [{name: eu-west-1, ami: ami-0a1b2c41}, {name: us-east-1, ami: ami-0a1b2c42}]}
      - {version: 1.0.0, capabilityFlavors: [{capabilities: {architecture: [amd64]}, regions: [{name: eu-west-1, ami: ami-0a1b2c51}, {name: us-east-1, ami: ami-0a1b2c52}]}]}
