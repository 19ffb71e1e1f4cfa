apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: q
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.34.3
    - version: 1.33.7
      classification: supported
    - version: 1.32.10
    - version: 1.32.9
      classification: supported
  machineImages:
  - name: gardenlinux
    versions:
    - version: 1.0.0
  machineTypes:
  - name: m
    cpu: '2'
    gpu: '0'
    memory: 8Gi
    usable: true
  - name: large
    cpu: '4'
    gpu: '0'
    memory: 16Gi
    usable: true
  regions:
  - name: eu
    zones:
    - name: eu-a
---
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: r
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.34.3
    - version: 1.33.7
      classification: supported
    - version: 1.32.10
    - version: 1.32.9
      classification: supported
  machineImages:
  - name: gardenlinux
    versions:
    - version: 1.0.0
  machineTypes:
  - name: m
    cpu: '2'
    gpu: '0'
    memory: 8Gi
    usable: true
  - name: large
    cpu: '4'
    gpu: '0'
    memory: 16Gi
    usable: true
  regions:
  - name: eu
    zones:
    - name: eu-a
