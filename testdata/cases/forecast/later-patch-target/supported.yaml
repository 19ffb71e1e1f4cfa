apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: p}
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.34.2}
    - {version: 1.34.1}
    - {version: 1.33.4, expirationDate: "2027-06-01T00:00:00Z"}
  machineImages:
  - name: linux
    versions:
    - {version: 1.0.0, kubeletVersionConstraint: "<= 1.34.2"}
  machineTypes: [{name: small, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu, zones: [{name: eu-a}]}]
