apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: azure}
spec:
  type: azure
  kubernetes: {versions: [{version: 1.34.3}]}
  regions: [{name: westeurope}]
  machineTypes:
  - {name: Standard_D4s_v5, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_D4s_v6, cpu: "4", gpu: "0", memory: 16Gi}
  volumeTypes: [{name: StandardSSD_LRS, class: standard}, {name: Premium_LRS, class: premium}]
  machineImages:
  - name: linux
    versions:
    - {version: 2.1.1}
    - {version: 2.1.0}
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countUpdateDomains: [{region: westeurope, count: 5}]
    countFaultDomains: [{region: westeurope, count: 2}]
    machineImages:
    - name: linux
      versions:
      - {version: 2.1.0, urn: "example:linux:gen2:2.1.0"}
      - {version: 2.1.1, urn: "example:linux:gen1:2.1.1"}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: shop, namespace: garden-dev}
spec:
  cloudProfile: {name: azure}
  credentialsBindingName: azure
  region: westeurope
  kubernetes: {version: 1.34.3}
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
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
      machine: {type: Standard_D4s_v6, image: {name: linux, version: 2.1.0}}
      volume: {type: StandardSSD_LRS, size: 50Gi}
