apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: web
    namespace: garden-shop
    uid: 00000000-0000-4000-8000-000000000001
    resourceVersion: '7'
  spec:
    cloudProfile:
      kind: CloudProfile
      name: p
    credentialsBindingName: example
    region: eu
    kubernetes:
      version: 1.32.9
    maintenance:
      autoUpdate:
        kubernetesVersion: false
        machineImageVersion: false
    networking:
      type: calico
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
        zones:
        - eu-a
