apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-team
spec:
  cloudProfile:
    kind: CloudProfile
    name: cloud-a
  credentialsBindingName: account
  region: reg-1
  networking:
    type: calico
    nodes: 10.40.0.0/16
  kubernetes:
    version: 1.33.5
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 3
      zones:
      - reg-1a
      machine:
        type: m-1
        architecture: amd64
        image:
          name: os-a
          version: 2.1.0
          providerConfig: {fips: true}
