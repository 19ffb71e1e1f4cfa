apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: cloud-a
spec:
  kubernetes:
    versions:
    - version: 1.35.1
    - version: 1.34.2
    - version: 1.33.5
    - version: 1.32.5
    - version: 1.31.5
  machineImages:
  - name: os-a
    versions:
    - architectures:
      - amd64
      classification: supported
      cri:
      - name: containerd
      version: 2.1.0
  machineTypes:
  - architecture: amd64
    cpu: '4'
    gpu: '0'
    memory: 16Gi
    name: m-1
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: os-a
      versions:
      - regions:
        - ami: ami-0123456789abcdef0
          architecture: amd64
          name: reg-1
        version: 2.1.0
  regions:
  - name: reg-1
    zones:
    - name: reg-1a
    - name: reg-1b
    - name: reg-1c
  type: aws
  volumeTypes:
  - class: standard
    name: gp3
