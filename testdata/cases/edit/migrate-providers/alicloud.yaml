apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: alicloud
spec:
  type: alicloud
  regions:
  - name: eu
  kubernetes:
    versions:
    - version: 1.31.4
  machineTypes:
  - {name: small, cpu: "2", gpu: "0", memory: 8Gi}
  machineImages:
  - name: linux
    versions:
    - version: 1.0.0 # the newest
  providerConfig:
    apiVersion: alicloud.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 1.0.0
        regions:
        - {name: eu, id: m-1} # encrypted
