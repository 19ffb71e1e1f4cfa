apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: p}
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.34.1}
    - {version: 1.33.4}
    - {version: 1.32.10}
    - {version: 1.32.9}
  machineImages:
  - name: linux
    updateStrategy: major
    versions:
    - {version: 1.0.1, kubeletVersionConstraint: "<= 1.32.9"}
    - {version: 1.0.0, kubeletVersionConstraint: "<= 1.32.9"}
  machineTypes:
  - {name: small, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: large, cpu: "4", gpu: "0", memory: 16Gi}
  regions:
  - name: eu
    zones: [{name: eu-a}]
