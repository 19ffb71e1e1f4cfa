apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: private}
spec:
  type: aws
  kubernetes:
    versions: [{version: 1.34.3}]
  regions: [{name: europe}]
  machineTypes:
  - name: m6g.large
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    architecture: arm64 # Ampere
  - name: m6i.large
    cpu: "4"
    gpu: "0"
    memory: 16Gi
  machineImages:
  - name: linux
    versions:
    - version: 1.0.0
      architectures: # both
      - amd64 # Intel
      # new
      - arm64 # Ampere too
    - version: 1.1.0
      architectures: [amd64, arm64] # both
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 1.0.0
        regions:
        - {name: europe, ami: ami-0000001a, architecture: amd64}
        - {name: europe, ami: ami-0000001b, architecture: arm64}
      - version: 1.1.0
        regions:
        - {name: europe, ami: ami-0000002a, architecture: amd64}
        - {name: europe, ami: ami-0000002b, architecture: arm64}
