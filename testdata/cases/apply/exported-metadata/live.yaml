apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: CloudProfile
  metadata:
    name: demo
    uid: 00000000-0000-4000-8000-000000000001
    resourceVersion: '7'
  spec:
    type: example
    kubernetes:
      versions:
      - version: 1.33.2
      - version: 1.33.1
    machineImages:
    - name: gardenlinux
      versions:
      - version: 2.0.0
    machineTypes:
    - name: small
      cpu: '2'
      gpu: '0'
      memory: 8Gi
    regions:
    - name: eu
