apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile:
    kind: CloudProfile
    name: q
  credentialsBindingName: example
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  kubernetes:
    version: 1.32.9
  maintenance:
    autoUpdate:
      kubernetesVersion: false
      machineImageVersion: false
  provider:
    type: example
    workers:
    - name: main
      minimum: 2
      maximum: 6
      machine:
        type: m
        architecture: amd64
        image:
          name: gardenlinux
          version: 1.0.0
      zones: [eu-a]
