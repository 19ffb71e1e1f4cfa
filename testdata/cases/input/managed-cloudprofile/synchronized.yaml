apiVersion: cloudprofilesync.cobaltcore.dev/v1alpha1
kind: ManagedCloudProfile
metadata:
  name: cloud-a
spec:
  cloudProfile:
    type: example
    kubernetes:
      versions:
      - version: 1.34.2
        expirationDate: '2030-01-01T00:00:00Z'
    machineTypes:
    - name: m-1
      cpu: '4'
      gpu: '0'
      memory: 16Gi
      architecture: amd64
    - name: arm-1
      cpu: '4'
      gpu: '0'
      memory: 16Gi
      architecture: arm64
    regions:
    - name: reg-1
      zones:
      - name: reg-1a
      - name: reg-1b
      - name: reg-1c
  machineImageUpdates:
  - imageName: os-a
