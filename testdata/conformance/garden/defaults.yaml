templates:
  Namespace: {apiVersion: v1}
  Project:
    apiVersion: core.gardener.cloud/v1beta1
    spec: {namespace: garden-PROJECT}
  Secret:
    apiVersion: v1
    metadata: {namespace: garden-PROJECT}
  ConfigMap:
    apiVersion: v1
    metadata: {namespace: garden-PROJECT}
  ResourceQuota:
    apiVersion: v1
    metadata: {namespace: garden-PROJECT}
    spec:
      hard: {count/shoots.core.gardener.cloud: "3"}
  Quota:
    apiVersion: core.gardener.cloud/v1beta1
    metadata: {namespace: garden-PROJECT}
    spec:
      scope: {apiVersion: core.gardener.cloud/v1beta1, kind: Project}
      metrics: {cpu: "12"}
  CredentialsBinding:
    apiVersion: security.gardener.cloud/v1alpha1
    metadata: {namespace: garden-PROJECT}
    provider: {type: demo}
    credentialsRef: {apiVersion: v1, kind: Secret, name: cloud, namespace: garden-PROJECT}
  SecretBinding:
    apiVersion: core.gardener.cloud/v1beta1
    metadata: {namespace: garden-PROJECT}
    provider: {type: demo}
    secretRef: {name: cloud}
  ExposureClass:
    apiVersion: core.gardener.cloud/v1beta1
    handler: internal
  ControllerRegistration:
    apiVersion: core.gardener.cloud/v1beta1
    spec:
      resources: [{kind: Extension, type: audit-PROJECT}]
  CloudProfile:
    apiVersion: core.gardener.cloud/v1beta1
    spec:
      type: demo
      kubernetes:
        versions: [{version: 1.35.4}, {version: 1.34.6}]
      machineImages:
      - name: os
        versions: [{version: 2.0.0, architectures: [amd64], cri: [{name: containerd}]}]
      machineTypes: [{name: small, cpu: "2", gpu: "0", memory: 8Gi, architecture: amd64}]
      volumeTypes: [{name: disk, class: standard}]
      regions: [{name: north, zones: [{name: north-a}]}]
  NamespacedCloudProfile:
    apiVersion: core.gardener.cloud/v1beta1
    metadata: {namespace: garden-PROJECT}
    spec:
      parent: {kind: CloudProfile, name: PROJECT}
  Shoot:
    apiVersion: core.gardener.cloud/v1beta1
    metadata: {namespace: garden-PROJECT}
    spec:
      cloudProfile: {kind: CloudProfile, name: PROJECT}
      credentialsBindingName: cloud
      region: north
      kubernetes: {version: 1.34.6}
      networking: {type: calico, nodes: 10.250.0.0/16}
      maintenance:
        autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
      provider:
        type: demo
        workers:
        - name: main
          minimum: 1
          maximum: 2
          zones: [north-a]
          machine: {type: small, image: {name: os, version: 2.0.0}}
          volume: {type: disk, size: 50Gi}

base:
  Namespace/garden-PROJECT: {}
  Project/PROJECT: {}
  Secret/cloud: {}
  CredentialsBinding/cloud: {}
  CloudProfile/PROJECT: {}
  Shoot/web: {}

# These objects are only in the cluster.
shared:
- apiVersion: core.gardener.cloud/v1beta1
  kind: ControllerRegistration
  metadata: {name: demo}
  spec:
    resources:
    - {kind: ControlPlane, type: demo}
    - {kind: DNSRecord, type: demo}
    - {kind: Infrastructure, type: demo}
    - {kind: Worker, type: demo}
    - {kind: Network, type: calico}
    - {kind: OperatingSystemConfig, type: os}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: viewer}
  rules: [{apiGroups: [core.gardener.cloud], resources: ["*"], verbs: [list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: viewer}
  roleRef: {kind: ClusterRole, name: viewer}
  subjects: [{kind: User, name: owner}]
