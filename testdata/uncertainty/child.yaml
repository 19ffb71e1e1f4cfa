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
  providerConfig:
    apiVersion: local.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: own
      versions: [{version: 2.0.0, image: own-image}]
