apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes:
    versions: [{version: 1.34.3}]
  machineImages:
  - name: linux
    versions:
    - {version: 1877.9.0}
    - {version: 1877.8.0}
  machineTypes:
  - {name: large, cpu: "4", gpu: "0", memory: 16Gi}
  regions: [{name: eu}]
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 1877.9.0, image: projects/example/global/images/family/linux}
      - {version: 1877.8.0, image: projects/example/global/images/family/linux}
