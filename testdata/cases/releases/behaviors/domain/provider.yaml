apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-team, annotations: {gardener.cloud/operation: rotate-ca-start}}
spec:
  cloudProfile: {name: cloud-a}
  credentialsBindingName: account
  region: reg-1
  networking: {type: calico, nodes: 10.40.0.0/16}
  kubernetes: {version: 1.34.2}
  dns:
    domain: new.example.com
    providers: [{type: other, primary: true, credentialsRef: {apiVersion: v1, kind: Secret, name: dns}}]
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 1, zones: [reg-1a], machine: {type: m-1, image: {name: os-a, version: 2.1.0}}}
