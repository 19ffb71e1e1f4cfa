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
