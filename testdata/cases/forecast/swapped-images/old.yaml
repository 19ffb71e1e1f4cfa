apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: demo
spec:
  type: aws
  kubernetes:
    versions:
    - {version: 1.34.2, classification: supported}
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 1877.2.0, classification: supported, architectures: [amd64, arm64]}
    - {version: 1877.1.0, classification: supported, architectures: [amd64, arm64]}
  machineTypes:
  - {name: m6i.large, cpu: "2", gpu: "0", memory: 8Gi, architecture: amd64}
  - {name: m6g.large, cpu: "2", gpu: "0", memory: 8Gi, architecture: arm64}
  volumeTypes:
  - {name: gp3, class: standard}
  regions:
  - {name: eu, zones: [{name: eu-a}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 1877.2.0
        regions:
        - {name: eu, architecture: amd64, ami: ami-0a2}
        - {name: eu, architecture: arm64, ami: ami-0b2}
      - version: 1877.1.0
        regions:
        - {name: eu, architecture: amd64, ami: ami-0a1}
        - {name: eu, architecture: arm64, ami: ami-0b1}
