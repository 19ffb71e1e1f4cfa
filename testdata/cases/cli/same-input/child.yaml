apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: team, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: alpha}
  machineTypes:
  - {name: huge, cpu: "8", gpu: "0", memory: 64Gi}
