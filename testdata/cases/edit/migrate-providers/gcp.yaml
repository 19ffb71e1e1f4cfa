apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: gcp
spec:
  type: gcp
  regions:
  - name: eu
  kubernetes:
    versions:
    - version: 1.31.4
  machineTypes:
  - {name: small, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: arm, cpu: "2", gpu: "0", memory: 8Gi, architecture: arm64}
  machineImages:
  - name: linux
    versions:
    - version: 1.0.0 # the newest
      architectures: [amd64, arm64]
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      # from our own build
      - version: 1.0.0
        image: projects/ours/global/images/linux-x86
      - version: 1.0.0
        image: projects/ours/global/images/linux-arm
        architecture: arm64
