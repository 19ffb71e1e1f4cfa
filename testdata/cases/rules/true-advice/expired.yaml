apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.35.0}, {version: 1.34.1}, {version: 1.33.7, expirationDate: "2026-01-01T00:00:00Z"}, {version: 1.33.5}, {version: 1.32.4}]
  machineImages:
  - name: linux
    updateStrategy: major
    versions:
    - {version: 2.0.0}
    - {version: 1.2.0, expirationDate: "2026-01-01T00:00:00Z"}
    - {version: 1.0.0}
  machineTypes: [{name: large, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu, zones: [{name: eu-a}]}]
