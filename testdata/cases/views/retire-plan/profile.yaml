apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: local}
spec:
  type: local
  regions: [{name: local}]
  kubernetes:
    versions:
    - version: 1.33.2
    - {version: 1.32.5, expirationDate: "2027-12-01T00:00:00Z"} # next year
    - version: 1.32.3
      classification: supported
      expirationDate: "2027-02-10T00:00:00Z"
    - version: 1.31.9
      classification: deprecated
      expirationDate: "2027-01-01T00:00:00Z"
  machineTypes:
  - {name: m, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: other, cpu: "2", gpu: "0", memory: 8Gi, usable: false}
  machineImages:
  - name: linux
    updateStrategy: minor
    versions:
    - {version: 1.1.2, classification: supported}
    # the old one
    - {version: 1.0.1, classification: supported}
    - {version: 0.9.0, classification: deprecated}
  providerConfig:
    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 1.1.2, image: a}
      - {version: 1.0.1, image: b}
      - {version: 0.9.0, image: c}
