apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: own, namespace: garden-dev}
spec:
  cloudProfile: {name: azure}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: azure
    infrastructureConfig:
      apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      zoned: true
      networks: {vnet: {name: shared, resourceGroup: network}, subnet: {name: other}}
    controlPlaneConfig: {apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["1"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: moved, namespace: garden-dev}
spec:
  cloudProfile: {name: azure}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: azure
    infrastructureConfig:
      apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      zoned: true
      networks: {vnet: {name: shared, resourceGroup: network}, workers: 10.250.0.0/16}
    controlPlaneConfig: {apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["1"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
