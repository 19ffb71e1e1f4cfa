apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: azure}
spec:
  type: azure
  kubernetes:
    versions: [{version: 1.34.3}]
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: generation, values: [gen1, gen2]}
  - {name: azure-networking, values: [accelerated, basic]}
  machineImages:
  - name: linux
    versions: [{version: 2.1.0}]
  machineTypes:
  - name: Standard_A4_v2
    cpu: "4"
    gpu: "0"
    memory: 8Gi
    capabilities: {generation: [gen1], azure-networking: [basic]}
  - {name: Standard_D4s_v5, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_D4s_v6, cpu: "4", gpu: "0", memory: 16Gi}
  - name: Standard_NC4as_T4_v3
    cpu: "4"
    gpu: "1"
    memory: 28Gi
    capabilities: {generation: [gen2]}
  regions: [{name: westeurope}]
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countUpdateDomains: [{region: westeurope, count: 5}]
    countFaultDomains: [{region: westeurope, count: 2}]
    machineImages:
    - name: linux
      versions:
      - version: 2.1.0
        capabilityFlavors:
        - {capabilities: {generation: [gen1]}, urn: "example:linux:gen1:2.1.0"}
        - {capabilities: {generation: [gen2]}, urn: "example:linux:gen2:2.1.0"}
