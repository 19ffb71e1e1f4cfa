apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: azure}
spec:
  type: azure
  kubernetes: {versions: [{version: 1.34.3}]}
  regions: [{name: westeurope}]
  machineTypes:
  - {name: Standard_A4_v2, cpu: "4", gpu: "0", memory: 8Gi}
  - {name: Standard_D4s_v5, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_D4s_v6, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_D4ps_v5, cpu: "4", gpu: "0", memory: 16Gi, architecture: arm64}
  machineImages:
  - name: linux
    versions:
    - {version: 3.0.0, architectures: [amd64, arm64]}
    - {version: 2.0.0}
    - {version: 1.0.0}
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countUpdateDomains: [{region: westeurope, count: 5}]
    countFaultDomains: [{region: westeurope, count: 2}]
    machineImages:
    - name: linux
      versions:
      - {version: 3.0.0, urn: "example:linux:gen2:3.0.0"}
      - {version: 3.0.0, architecture: arm64, urn: "example:linux:ampere:3.0.0"}
      - {version: 2.0.0, urn: "example:linux:gen1:2.0.0"}
      - {version: 1.0.0, urn: "example:linux:server:1.0.0"}
