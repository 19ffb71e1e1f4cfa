apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: team, namespace: garden-team}
spec:
  parent: {kind: CloudProfile, name: cloud-a}
  machineImages:
  - name: os-a
    versions: [{version: 2.1.0, expirationDate: "2028-01-01T00:00:00Z", lifecycle: [{classification: supported}]}]
