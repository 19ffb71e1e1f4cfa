apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: custom, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: aws}
  machineImages:
  - name: linux
    versions: [{version: 1.2.0, architectures: [amd64], cri: [{name: containerd}]}]
  machineTypes:
  - {name: m6g.metal, cpu: "64", gpu: "0", memory: 256Gi}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 1.2.0, regions: [{name: eu, ami: ami-c1}, {name: us, ami: ami-a2}]}
