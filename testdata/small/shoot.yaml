apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s, namespace: n}
spec:
  cloudProfile: {kind: NamespacedCloudProfile, name: c}
  region: r
  accessRestrictions: [{name: x}]
  controlPlane: {zones: [a]}
  kubernetes: {version: "1.33"}
  credentialsBindingName: cloud
  networking: {type: calico}
  provider:
    type: t
    workers:
    - {name: ä, minimum: 3, maximum: 1, machine: {type: m, image: {name: i, version: "1"}}, zones: [b, b]}
    - name: p
      minimum: 9
      maximum: 9
      maxSurge: 0%
      updateStrategy: AutoInPlaceUpdate
      machine: {type: m}
      volume: {type: v, size: 1Gi}
      cri: {name: containerd, containerRuntimes: [{type: g}]}
      kubernetes: {version: 1.34.0, kubelet: {kubeReserved: {cpu: "2"}}}
      taints: [{key: k, value: "!", effect: No}]
      sysctls: {a..b: ""}
---
apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: c, namespace: n}
spec: {parent: {kind: CloudProfile, name: p}, limits: {maxNodesTotal: 5}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: p}
spec:
  type: t
  kubernetes: {versions: [{version: 1.33.1}]}
  machineImages:
  - name: i
    versions: [{version: 1.0.0, kubeletVersionConstraint: "< 1.33", inPlaceUpdates: {supported: true}}]
  machineTypes: [{name: m, cpu: "2", gpu: "0", memory: 1Gi}]
  volumeTypes: [{name: v, class: c, minSize: 2Gi}]
  regions: [{name: r, zones: [{name: b, unavailableMachineTypes: [m]}]}]
