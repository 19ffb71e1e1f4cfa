apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: healthy, namespace: garden-a, uid: healthy}
  spec:
    cloudProfile: {kind: CloudProfile, name: demo}
    credentialsBindingName: cloud
    region: north
    seedName: seed-1
    kubernetes: {version: 1.34.3}
    networking: {type: calico, nodes: 10.250.0.0/16, pods: 100.96.0.0/11, services: 100.64.0.0/13}
    maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
    provider:
      type: demo
      workers:
      - {name: main, minimum: 1, maximum: 2, zones: [north-a], machine: {type: small, image: {name: os, version: 2.0.0}}}
  status: {seedName: seed-1, lastOperation: {type: Reconcile, state: Succeeded}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: migrating, namespace: garden-a, uid: migrating}
  spec:
    cloudProfile: {kind: CloudProfile, name: demo}
    credentialsBindingName: cloud
    region: north
    seedName: seed-1
    kubernetes: {version: 1.34.3}
    networking: {type: calico, nodes: 10.250.0.0/16, pods: 100.96.0.0/11, services: 100.64.0.0/13}
    maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
    provider:
      type: demo
      workers:
      - {name: main, minimum: 1, maximum: 2, zones: [north-a], machine: {type: small, image: {name: os, version: 2.0.0}}}
  status: {seedName: seed-1, lastOperation: {type: Migrate, state: Processing}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: rescheduled, namespace: garden-a, uid: rescheduled}
  spec:
    cloudProfile: {kind: CloudProfile, name: demo}
    credentialsBindingName: cloud
    region: north
    seedName: seed-1
    kubernetes: {version: 1.34.3}
    networking: {type: calico, nodes: 10.250.0.0/16, pods: 100.96.0.0/11, services: 100.64.0.0/13}
    maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
    provider:
      type: demo
      workers:
      - {name: main, minimum: 1, maximum: 2, zones: [north-a], machine: {type: small, image: {name: os, version: 2.0.0}}}
  status: {seedName: seed-0, lastOperation: {type: Reconcile, state: Succeeded}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: rotates, namespace: garden-a, uid: rotates, annotations: {maintenance.gardener.cloud/operation: rotate-ca-start}}
  spec:
    cloudProfile: {kind: CloudProfile, name: demo}
    credentialsBindingName: cloud
    region: north
    seedName: seed-1
    kubernetes: {version: 1.34.3}
    networking: {type: calico, nodes: 10.250.0.0/16, pods: 100.96.0.0/11, services: 100.64.0.0/13}
    maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
    provider:
      type: demo
      workers:
      - {name: main, minimum: 1, maximum: 2, zones: [north-a], machine: {type: small, image: {name: os, version: 2.0.0}}}
  status: {seedName: seed-1, lastOperation: {type: Reconcile, state: Succeeded}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: rotates-twice, namespace: garden-a, uid: rotates-twice, annotations: {maintenance.gardener.cloud/operation: rotate-ca-start}}
  spec:
    cloudProfile: {kind: CloudProfile, name: demo}
    credentialsBindingName: cloud
    region: north
    seedName: seed-1
    kubernetes: {version: 1.34.3}
    networking: {type: calico, nodes: 10.250.0.0/16, pods: 100.96.0.0/11, services: 100.64.0.0/13}
    maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
    provider:
      type: demo
      workers:
      - {name: main, minimum: 1, maximum: 2, zones: [north-a], machine: {type: small, image: {name: os, version: 2.0.0}}}
  status: {seedName: seed-1, lastOperation: {type: Reconcile, state: Succeeded}, credentials: {rotation: {certificateAuthorities: {phase: Prepared}}}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: rotating, namespace: garden-a, uid: rotating, annotations: {gardener.cloud/operation: rotate-ca-start}}
  spec:
    cloudProfile: {kind: CloudProfile, name: demo}
    credentialsBindingName: cloud
    region: north
    seedName: seed-1
    kubernetes: {version: 1.34.3}
    networking: {type: calico, nodes: 10.250.0.0/16, pods: 100.96.0.0/11, services: 100.64.0.0/13}
    maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
    provider:
      type: demo
      workers:
      - {name: main, minimum: 1, maximum: 2, zones: [north-a], machine: {type: small, image: {name: os, version: 2.0.0}}}
  status: {seedName: seed-1, lastOperation: {type: Reconcile, state: Succeeded}, credentials: {rotation: {certificateAuthorities: {phase: Prepared}}}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {name: deleting, namespace: garden-a, uid: deleting, deletionTimestamp: "2026-11-26T00:00:00Z"}
  spec:
    cloudProfile: {kind: CloudProfile, name: demo}
    credentialsBindingName: cloud
    region: north
    seedName: seed-1
    kubernetes: {version: 1.34.3}
    networking: {type: calico, nodes: 10.250.0.0/16, pods: 100.96.0.0/11, services: 100.64.0.0/13}
    maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
    provider:
      type: demo
      workers:
      - {name: main, minimum: 1, maximum: 2, zones: [north-a], machine: {type: small, image: {name: os, version: 2.0.0}}}
  status: {seedName: seed-1, lastOperation: {type: Delete, state: Processing}}
