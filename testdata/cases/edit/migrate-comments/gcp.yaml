apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: gcp}
spec:
  type: gcp
  kubernetes: {versions: [{version: 1.34.3}]}
  regions: [{name: eu}]
  machineTypes:
  - architecture: amd64 # beside the only key that goes
    # above cpu
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    name: e2-standard-4
  - architecture: arm64
    cpu: "4"
    gpu: "0"
    memory: 16Gi
    name: t2a-standard-4
  machineImages:
  - name: linux
    versions:
    - architectures: [
        amd64, # within a flow list
        arm64]
      # above the core version
      version: 1.0.0
    - version: 1.1.0
      architectures: [amd64, arm64]
  providerConfig:
    apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      # above the amd64 entry
      - architecture: amd64 # beside amd64
        # above the amd64 image
        image: projects/example/global/images/amd-1-0-0 # beside the amd64 image
        # above the amd64 version
        version: 1.0.0 # beside the amd64 version
      # above the arm64 entry
      - architecture: arm64 # beside arm64
        # detached

        image: projects/example/global/images/arm-1-0-0
        # above the arm64 version
        version: 1.0.0 # beside the arm64 version
        # below the arm64 entry
      - {version: 1.1.0, # within a flow map
         image: projects/example/global/images/amd-1-1-0}
      - # beside the dash
        version: 1.1.0
        architecture: arm64
        image: projects/example/global/images/arm-1-1-0
