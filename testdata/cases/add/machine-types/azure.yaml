apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: azure}
spec:
  type: azure
  regions: [{name: westeurope}]
  kubernetes: {versions: [{version: 1.35.4}]}
  machineTypes:
  - {name: Standard_D2s_v5, cpu: '2', gpu: '0', memory: 8Gi, storage: {class: standard, type: default, size: 50Gi}}
  - {name: Standard_D8s_v5, cpu: '8', gpu: '0', memory: 32Gi}
  - {name: Standard_E2s_v5, cpu: '2', gpu: '0', memory: 16Gi}
  machineImages:
  - {name: linux, versions: [{version: 2.1.0}]}
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countUpdateDomains: [{region: westeurope, count: 5}]
    countFaultDomains: [{region: westeurope, count: 3}]
    machineTypes:
    - {name: Standard_D2s_v5, acceleratedNetworking: true}
    - {name: Standard_D8s_v5, acceleratedNetworking: true}
    machineImages:
    - {name: linux, versions: [{version: 2.1.0, urn: "example:linux:gen1:2.1.0"}]}
