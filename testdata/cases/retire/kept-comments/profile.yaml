apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: example
  kubernetes:
    versions:
    - version: 1.35.1
    # cpcap: ignore-file[size] The profile is small.
    # - version: 1.34.9
    #   classification: preview
    # The last release of 1.34.
    - version: 1.34.1
      expirationDate: "2026-01-31T23:59:59Z"
  machineImages:
  - name: linux
    versions:
    - version: 7.3.0
  machineTypes:
  - {name: small, cpu: "2", gpu: "0", memory: 4Gi}
  regions:
  - name: north
