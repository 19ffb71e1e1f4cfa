apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: aws
spec:
  type: aws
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
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 1.0.0
        regions:
        # Frankfurt
        - name: eu
          ami: "image-1"
        - name: eu
          ami: "image-2" # Arm
          architecture: arm64
