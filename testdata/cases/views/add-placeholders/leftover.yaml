apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: local}
spec:
  type: local
  regions: [{name: local}]
  kubernetes:
    versions:
    - version: 1.33.2
  machineTypes:
  - {name: m, cpu: "2", gpu: "0", memory: 8Gi}
  machineImages:
  - name: linux
    versions:
    - version: 1.0.0
  providerConfig:
    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 1.1.0
        image: a
      - version: 1.0.0
        image: b
