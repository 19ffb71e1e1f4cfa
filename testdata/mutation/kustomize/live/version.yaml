apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  kubernetes:
    version: 1.32.9
