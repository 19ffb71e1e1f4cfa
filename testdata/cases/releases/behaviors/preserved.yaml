apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-team}
spec:
  cloudProfile: {name: cloud-a}
  credentialsBindingName: account
  region: reg-1
  networking: {type: calico}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 4, zones: [reg-1a, reg-1b], machine: {type: m-1, image: {name: os-a, version: 2.1.0}}, machineControllerManager: {autoPreserveFailedMachineMax: 1}}
