apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: example
  kubernetes:
    versions: [{version: 1.33.4}, {version: 1.32.9}]
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  machineTypes: [{name: large, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu, zones: [{name: eu-a}]}]
