apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: demo
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.34.2, classification: supported}
    - {version: 1.33.5, classification: supported, expirationDate: "2027-06-01T00:00:00Z"}
    - {version: 1.33.4, classification: deprecated, expirationDate: "2026-12-15T23:59:59Z"}
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 1877.1.0, classification: supported}
  machineTypes:
  - {name: large, cpu: "2", gpu: "0", memory: 8Gi}
  regions:
  - {name: eu}
