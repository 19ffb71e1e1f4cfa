apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: demo}
spec:
  type: example
  kubernetes:
    versions:
    - {version: 1.35.1}
    - {version: 1.34.4, expirationDate: "2027-09-01T00:00:00Z"}
    - {version: 1.33.7, expirationDate: "2027-03-01T00:00:00Z"}
  machineImages:
  - name: linux
    versions: [{version: 1.0.0}]
  machineTypes: [{name: large, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu}]
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-a}
spec:
  credentialsBindingName: cloud
  cloudProfile: {name: demo}
  region: eu
  networking: {type: calico}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.7
    kubeAPIServer: {featureGates: {APIServerTracing: false}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: linux, version: 1.0.0}}}
