apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: example
  kubernetes:
    versions:
    - version: "1.33.1"
      classification: suported
  machineImages:
  - name: gardenlinux
    versions:
    - version: 1592.3.0
  machineTypes:
  - name: m5.large
    cpu: "2"
    gpu: "0"
    memory: 8Gi
  regions:
  - name: eu-west-1
