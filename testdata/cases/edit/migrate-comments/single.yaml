apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.3}]}
  regions: [{name: eu}]
  machineCapabilities:
  - {name: architecture, values: [amd64]}
  machineTypes:
  - architecture: amd64 # beside the first key
    # above cpu
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    name: e2-standard-4
  - name: e2-standard-8
    cpu: "8"
    gpu: "0"
    memory: 32Gi
    architecture: amd64 # beside the last key
  machineImages:
  - name: linux
    versions:
    - version: 1.0.0
      architectures: # beside architectures
      - amd64 # beside amd64
      capabilityFlavors: [{architecture: [amd64]}]
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - image: projects/example/global/images/amd-1-0-0
        # above the version
        version: 1.0.0
