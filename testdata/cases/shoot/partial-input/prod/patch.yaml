apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-team}
spec:
  secretBindingName: a
  addons: {kubernetesDashboard: {enabled: false}}
  networking: {nodes: 10.40.0.0/16}
