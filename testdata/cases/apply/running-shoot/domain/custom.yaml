apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: cloud}
spec:
  type: aws
  kubernetes:
    versions: [{version: 1.33.7}]
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 2.0.0, architectures: [amd64]}
  machineTypes:
  - {name: m6i.large, cpu: "2", gpu: "0", memory: 8Gi, architecture: amd64}
  volumeTypes: [{name: gp3, class: standard}]
  regions:
  - {name: eu-west-1, zones: [{name: eu-west-1a}, {name: eu-west-1b}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 2.0.0
        regions:
        - {name: eu-west-1, ami: ami-200a, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: cloud}
  credentialsBindingName: aws
  dns: {domain: www.example.org}
  region: eu-west-1
  controlPlane: {highAvailability: {failureTolerance: {type: zone}}}
  kubernetes: {version: 1.33.7}
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    timeWindow: {begin: 030000+0000, end: 040000+0000}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones:
        - {name: eu-west-1a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}
    workers:
    - name: main
      minimum: 1
      maximum: 3
      zones: [eu-west-1a]
      volume: {type: gp3, size: 50Gi}
      machine: {type: m6i.large, image: {name: gardenlinux, version: 2.0.0}}
