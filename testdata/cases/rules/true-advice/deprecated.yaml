apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.34.1}]
  machineImages:
  - name: compatible
    updateStrategy: minor
    versions:
    - {version: 1.1.0, classification: supported}
    - {version: 1.0.1, classification: deprecated}
    - {version: 1.0.0, classification: supported}
  - name: arm
    updateStrategy: minor
    versions:
    - {version: 1.1.0, classification: supported, architectures: [arm64]}
    - {version: 1.0.1, classification: deprecated}
    - {version: 1.0.0, classification: supported}
  - name: patches
    updateStrategy: patch
    versions:
    - {version: 1.1.0, classification: supported}
    - {version: 1.0.1, classification: deprecated}
    - {version: 1.0.0, classification: supported}
  machineTypes: [{name: large, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu, zones: [{name: eu-a}]}]
