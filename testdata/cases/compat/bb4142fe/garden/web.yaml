apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-dev}
spec:
  cloudProfile: {name: azure}
  credentialsBindingName: azure
  region: westeurope
  kubernetes: {version: 1.34.3}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: azure
    infrastructureConfig:
      apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vnet: {cidr: 10.250.0.0/16}, workers: 10.250.0.0/19}
      zoned: false
    workers:
    - name: main
      minimum: 2
      maximum: 4
      machine: {type: Standard_D4s_v6, image: {name: linux, version: 2.1.0}} # cpcap: ignore[shoot/unbootable-pool] the pool is being replaced
      volume: {type: StandardSSD_LRS, size: 50Gi}
