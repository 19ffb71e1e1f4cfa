apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: azure
spec:
  type: azure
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
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countFaultDomains: [{region: eu, count: 3}]
    countUpdateDomains: [{region: eu, count: 5}]
    machineTypes:
    - name: arm
      acceleratedNetworking: true
    machineImages:
    - name: linux
      versions:
      - version: 1.0.0
        urn: ours:linux:x86:1.0.0
      - version: 1.0.0
        urn: ours:linux:arm:1.0.0
        architecture: arm64
        acceleratedNetworking: true
