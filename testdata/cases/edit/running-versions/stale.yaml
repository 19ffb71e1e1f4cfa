apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: stale, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: "1.33.2" # pinned
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: main
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.0.0}}
