apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: azure}
spec:
  type: azure
  kubernetes:
    versions: [{version: 1.34.3}]
  machineImages:
  - name: linux
    versions:
    - {version: 1.0.0}
  machineTypes:
  - {name: Standard_D2s_v5, cpu: "4", gpu: "0", memory: 8Gi}
  - {name: Standard_D2ps_v5, cpu: "4", gpu: "0", memory: 8Gi, architecture: arm64}
  - {name: Standard_D4ps_v5, cpu: "4", gpu: "0", memory: 16Gi}
  regions: [{name: eu}]
