apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-team}
spec:
  cloudProfile: {name: cloud-a}
  credentialsBindingName: account
  region: reg-1
  networking: {type: calico, nodes: 10.40.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: alicloud
    controlPlaneConfig: {apiVersion: alicloud.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig}
    infrastructureConfig:
      apiVersion: alicloud.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.40.0.0/16}, zones: [{name: reg-1a}]}
    workers:
    - {name: main, minimum: 1, maximum: 1, zones: [reg-1a], machine: {type: m-1, image: {name: os-a, version: 2.1.0}}, volume: {type: ssd, size: 50Gi}}
