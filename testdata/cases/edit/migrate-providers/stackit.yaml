apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: stackit
spec:
  type: stackit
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
    apiVersion: stackit.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    keystoneURL: https://keystone.example/v3
    constraints:
      floatingPools: [{name: public}]
    machineImages:
    - name: linux
      versions:
      - version: 1.0.0
        regions:
        # Frankfurt
        - name: eu
          id: "image-1"
        - name: eu
          id: "image-2" # Arm
          architecture: arm64
