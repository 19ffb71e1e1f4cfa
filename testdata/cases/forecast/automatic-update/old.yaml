apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: demo
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.34.2, classification: supported}
    - {version: 1.34.1, classification: deprecated}
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 1877.1.0, classification: supported}
  machineTypes:
  - {name: large, cpu: "2", gpu: "0", memory: 8Gi}
  regions:
  - {name: eu, zones: [{name: eu-a}]}
