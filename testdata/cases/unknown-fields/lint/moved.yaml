apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: ironcore-metal}
spec:
  type: ironcore-metal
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
  cloudProfile: {name: ironcore-metal}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: ironcore-metal
    infrastructureConfig:
      apiVersion: ironcore-metal.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: []
    controlPlaneConfig: {apiVersion: ironcore-metal.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig, loadBalancerConfig: {calicoBgpConfig: {ASNumber: 65000}}}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
