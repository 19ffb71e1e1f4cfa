apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: creds
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  kubernetes:
    version: 1.32.9
  hibernation:
    schedules: [{start: "0 18 * * *", end: 0 6 * * *}]
  provider:
    type: example
    workers:
    - {name: $POOL, minimum: 1, maximum: ${MAX}, zones: [eu-a], machine: {type: large, image: {name: gardenlinux, version: ${IMAGE}}}}
