apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: demo}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.33.1}]
  machineImages: [{name: gardenlinux, versions: [{version: 2.0.0}]}]
  machineTypes: [{name: small, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu}]
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-dev}
spec:
  cloudProfile: {name: demo}
  region: eu
  provider: {type: example}
  kubernetes: {version: 1.33.1}
