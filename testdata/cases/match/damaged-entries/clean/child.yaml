apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: team, namespace: garden-team}
spec:
  parent:
    kind: CloudProfile
    name: aws
  kubernetes:
    versions:
    - version: 1.34.1
      expirationDate: "2028-03-01T00:00:00Z"
  machineTypes:
  - name: custom
    cpu: "2"
    gpu: "0"
    memory: 8Gi
    capabilities:
      architecture: [amd64]
      bootMode: [bios]
  machineImages:
  - name: linux
    versions:
    - version: 1.0.0
      expirationDate: "2028-03-01T00:00:00Z"
    - version: 3.0.0
      classification: supported
      cri:
      - name: containerd
      capabilityFlavors:
      - architecture: [amd64]
        bootMode: [uefi]
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - version: 3.0.0
        capabilityFlavors:
        - capabilities:
            architecture: [amd64]
            bootMode: [uefi]
          regions:
          - name: eu-west-1
            ami: ami-5
