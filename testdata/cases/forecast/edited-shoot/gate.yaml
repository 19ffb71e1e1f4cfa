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
