apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-team}
spec:
  cloudProfile: {name: cloud-a}
  credentialsBindingName: account
  region: reg-1
  networking: {type: calico, ipFamilies: [IPv4, IPv6]}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 1, zones: [reg-1a], machine: {type: m-1, image: {name: os-a, version: 2.1.0}}}
