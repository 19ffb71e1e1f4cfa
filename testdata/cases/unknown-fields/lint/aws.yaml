apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  kubernetes: {versions: [{version: 1.34.2}]}
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  machineTypes: [{name: small, cpu: "2", gpu: "0", memory: 8Gi}]
  volumeTypes: [{name: disk, class: standard}]
  regions: [{name: eu, zones: [{name: "eu-a"}]}]
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-dev}
spec:
  cloudProfile: {name: aws}
  credentialsBindingName: cloud
  region: eu
  telemetry: {level: 1}
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {sharedSubnet: nodes}
    controlPlaneConfig: {apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
