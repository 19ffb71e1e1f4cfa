apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: special}
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.34.3
    - version: 1.33.7
  machineImages:
  - name: gardenlinux
    versions:
    - version: 2.0.0
    - version: 1.0.0
  machineTypes:
  - {name: "m4;echo $(id -u) x", cpu: "2", gpu: "0", memory: 8Gi}
  regions:
  - name: eu
