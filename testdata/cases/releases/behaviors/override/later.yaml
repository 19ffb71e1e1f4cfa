apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: team, namespace: garden-team}
spec:
  parent: {kind: CloudProfile, name: cloud-a}
  kubernetes:
    versions:
    - version: 1.33.5
      lifecycle: [{classification: supported, startTime: "2028-01-01T00:00:00Z"}]
