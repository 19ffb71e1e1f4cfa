apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  regions:
  - {name: europe, zones: [{name: europe-a}]}
  - {name: asia, zones: [{name: asia-a}]}
  kubernetes:
    versions:
    - {version: 1.35.2, classification: supported}
    - {version: 1.34.5, classification: supported}
    - {version: 1.34.3, classification: deprecated, expirationDate: "2025-01-01T00:00:00Z"}
  machineTypes:
  - {name: medium, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: large, cpu: "8", gpu: "0", memory: 32Gi}
  - {name: old, cpu: "2", gpu: "0", memory: 8Gi, usable: false}
  machineImages:
  - name: linux
    versions:
    - {version: 2.1.0, classification: supported}
    - {version: 2.0.0, classification: deprecated, expirationDate: "2025-01-01T00:00:00Z"}
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 2.1.0, image: projects/example/global/images/current}
      - {version: 2.0.0, image: projects/example/global/images/expired}
