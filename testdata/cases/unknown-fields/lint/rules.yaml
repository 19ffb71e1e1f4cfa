apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-dev}
spec:
  cloudProfile: {name: gcp}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: gcp
    infrastructureConfig:
      apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {sharedSubnet: nodes, mtu: 1}
    controlPlaneConfig: {apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small, image: {name: linux, version: 1.0.0}}, volume: {type: disk, size: 50Gi}}
