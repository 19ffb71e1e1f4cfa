apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: web, namespace: garden-shop}
  spec:
    cloudProfile: {kind: CloudProfile, name: azure}
    credentialsBindingName: azure
    region: westeurope
    networking: {type: calico, nodes: 10.250.0.0/16}
    kubernetes: {version: 1.34.3}
    maintenance:
      autoUpdate: {kubernetesVersion: true, machineImageVersion: false}
    provider:
      type: azure
      infrastructureConfig:
        apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
        kind: InfrastructureConfig
        networks: {vnet: {cidr: 10.250.0.0/16}, workers: 10.250.0.0/19}
        zoned: true
      workers:
      - name: main
        minimum: 1
        maximum: 3
        machine: {type: Standard_D4s_v5, architecture: amd64, image: {name: linux, version: 2.1.0}}
        volume: {type: Standard_LRS, size: 50Gi}
        zones: ["1"]
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: vault, namespace: garden-shop}
  spec:
    cloudProfile: {kind: CloudProfile, name: azure}
    credentialsBindingName: azure
    region: westeurope
    networking: {type: calico, nodes: 10.250.0.0/16}
    kubernetes: {version: 1.34.3}
    maintenance:
      autoUpdate: {kubernetesVersion: true, machineImageVersion: false}
    provider:
      type: azure
      infrastructureConfig:
        apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
        kind: InfrastructureConfig
        networks: {vnet: {cidr: 10.250.0.0/16}, workers: 10.250.0.0/19}
        zoned: true
      workers:
      - name: main
        minimum: 1
        maximum: 3
        machine: {type: Standard_DC4s_v3, architecture: amd64, image: {name: linux, version: 2.1.0-gen2}}
        volume: {type: Standard_LRS, size: 50Gi}
        zones: ["1"]
