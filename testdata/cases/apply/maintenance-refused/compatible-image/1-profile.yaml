apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: demo}
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.34.1}
    - {version: 1.33.2, expirationDate: '2024-01-01T00:00:00Z'}
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 2.1.0}
    - {version: 2.0.0, kubeletVersionConstraint: < 1.34}
  machineTypes:
  - {name: small, cpu: '2', gpu: '0', memory: 8Gi}
  regions:
  - {name: eu}
