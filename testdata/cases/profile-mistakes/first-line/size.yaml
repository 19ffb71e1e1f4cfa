apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.34.3}]
  machineImages:
  - name: linux
    versions:
    - {version: 1.0.0}
  machineTypes:
  - {name: large, cpu: "4", gpu: "0", memory: 16Gi}
  regions: [{name: eu}]
