apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: shared
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.35.1
  machineImages:
  - name: linux
    versions:
    - version: 7.3.0
  machineTypes:
  - {name: small, cpu: "2", gpu: "0", memory: 4GiB}
  regions:
  - name: north
