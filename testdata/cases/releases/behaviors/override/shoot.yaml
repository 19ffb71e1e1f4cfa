apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-team}
spec:
  cloudProfile: {kind: NamespacedCloudProfile, name: team}
  credentialsBindingName: account
  region: reg-1
  networking: {type: calico}
  kubernetes: {version: 1.33.5}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 1, zones: [reg-1a], machine: {type: m-1, image: {name: os-a, version: 2.1.0}}}
