apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: azure}
spec:
  type: azure
  kubernetes: {versions: [{version: 1.34.3}]}
  regions: [{name: eu}]
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  - {name: generation, values: [gen2, gen1]}
  machineTypes:
  - {name: Standard_A4_v2, cpu: "4", gpu: "0", memory: 8Gi, capabilities: {generation: [gen1]}}
  - {name: Standard_D4s_v3, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_D4s_v4, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_D4s_v5, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: Standard_D4s_v6, cpu: "4", gpu: "0", memory: 16Gi, capabilities: {generation: [gen2]}}
