apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.35.1}
    - {version: 1.34.6, classification: preview}
    - {version: 1.33.9}
  machineImages:
  - name: linux
    versions:
    - {version: 2.1.0, classification: preview}
    - {version: 2.0.0, classification: supported}
    - {version: 1.9.0, classification: deprecated}
  machineTypes:
  - {name: large, cpu: "4", gpu: "0", memory: 16Gi}
  regions: [{name: eu, zones: [{name: eu-a}]}]
