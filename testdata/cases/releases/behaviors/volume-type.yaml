apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: team, namespace: garden-team}
spec:
  parent: {kind: CloudProfile, name: cloud-a}
  volumeTypes: [{name: __DEFAULT__, class: standard}]
