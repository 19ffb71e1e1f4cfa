apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: split, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.5
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: a
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: &image {name: linux, version: 2.0.0}}
    - name: b
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: *image}
