apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: aws
  kubernetes:
    versions: [{version: 1.34.3}]
  machineImages:
  - name: linux
    versions:
    - {version: 1.0.0, architectures: [amd64, arm64]}
  machineTypes:
  - {name: m5.xlarge, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: m5.large, cpu: "2", gpu: "0", memory: 8Gi, architecture: arm64}
  regions: [{name: eu, zones: [{name: eu-a}]}]
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 1.0.0, regions: [{name: eu, ami: ami-a1}, {name: eu, ami: ami-a2, architecture: arm64}]}
