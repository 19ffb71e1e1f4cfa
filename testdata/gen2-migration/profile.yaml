apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: azure
spec:
  type: azure
  kubernetes:
    versions:
    - {version: 1.34.3, classification: supported}
  machineTypes:
  - {name: Standard_A4_v2, cpu: "4", gpu: "0", memory: 8Gi}
  - {name: Standard_D4s_v5, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_DC4s_v3, cpu: "4", gpu: "0", memory: 32Gi}
  machineImages:
  - name: linux
    versions:
    - version: 2.1.0
      classification: supported
    - version: 2.1.0-gen2
      classification: preview
  volumeTypes:
  - {name: Standard_LRS, class: standard}
  regions:
  - {name: westeurope, zones: [{name: "1"}]}
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countFaultDomains: [{region: westeurope, count: 2}]
    countUpdateDomains: [{region: westeurope, count: 5}]
    machineImages:
    - name: linux
      versions:
      - version: 2.1.0
        urn: example:linux:gen1:2.1.0
      - version: 2.1.0-gen2
        urn: example:linux:gen2:2.1.0
