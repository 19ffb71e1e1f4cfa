apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.34.1, classification: preview}, {version: 1.33.5, expirationDate: "2027-01-10T00:00:00Z"}]
  machineImages:
  - name: linux
    updateStrategy: patch
    versions:
    - {version: 1.3.0, classification: preview}
    - {version: 1.2.0, kubeletVersionConstraint: ">= 1.34"}
    - {version: 1.1.0, architectures: [arm64]}
    - {version: 1.0.0, expirationDate: "2027-01-10T00:00:00Z"}
  - name: other
    updateStrategy: patch
    versions:
    - {version: 2.0.0}
    - {version: 1.0.0, expirationDate: "2027-01-10T00:00:00Z"}
  machineTypes: [{name: large, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu, zones: [{name: eu-a}]}]
