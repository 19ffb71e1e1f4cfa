apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: child, namespace: garden-a}
spec:
  parent: {kind: CloudProfile, name: local}
  kubernetes:
    versions: [{version: 1.32.3, expirationDate: "2027-09-01T00:00:00Z"}]
