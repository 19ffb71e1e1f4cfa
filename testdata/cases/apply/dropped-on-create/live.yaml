apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: NamespacedCloudProfile
  metadata:
    name: team
    namespace: garden-dev
    uid: 00000000-0000-4000-8000-000000000001
    resourceVersion: '7'
  spec:
    parent:
      kind: CloudProfile
      name: demo
    kubernetes: {}
