apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: web
    namespace: garden-dev
    uid: 00000000-0000-4000-8000-000000000001
    resourceVersion: '7'
  spec:
    cloudProfile:
      name: demo
    region: eu
    credentialsBindingName: cb
    networking:
      type: calico
      nodes: 10.250.0.0/16
    kubernetes:
      version: 1.33.2
    maintenance:
      timeWindow:
        begin: 120000+0000
        end: 130000+0000
    provider:
      type: example
      workers:
      - name: a
        minimum: 1
        maximum: 2
        machine:
          type: small
          image:
            name: gardenlinux
            version: 2.0.0
