apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: dev
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  purpose: development
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
    timeWindow: {begin: 100000+0000, end: 110000+0000}
  kubernetes:
    version: 1.33.5
  provider:
    type: example
    workers:
    - name: main
      minimum: 3
      maximum: 6
      maxSurge: 3
      zones: [eu-a, eu-b, eu-c]
      machine:
        type: large
        image: {name: gardenlinux, version: 1877.8.0}
  hibernation:
    schedules:
    - start: 0 20 * * 1-5
      end: 0 7 * * 1-5
      location: Europe/Berlin
