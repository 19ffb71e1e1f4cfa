apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.33.1
      classification: deprecated
      expirationDate: '2026-01-01T00:00:00Z'
    - version: 1.34.2
  machineImages:
  - name: gardenlinux
    versions:
    - version: 1877.2.0
  machineTypes:
  - name: small
    cpu: '-2' # cpcap: ignore[shoot/no-artefact] x
    gpu: '0'
    memory: 8Gi
  regions:
  - name: europe
