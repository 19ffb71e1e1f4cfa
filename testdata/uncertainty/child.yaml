apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: custom, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: cloud}
  machineImages:
  - name: own
    updateStrategy: major
    versions:
    - {version: 2.0.0, architectures: [amd64], cri: [{name: containerd}]}
