apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: demo, uid: demo}
spec:
  type: demo
  kubernetes:
    versions:
    - {version: 1.35.4}
    - {version: 1.34.6, expirationDate: "2027-01-31T23:59:59Z"}
    - {version: 1.34.2}
    - {version: 1.33.5}
    - {version: 1.33.2}
  machineImages:
  - name: linux
    versions:
    - {version: 2.2.0, architectures: [amd64]}
    - {version: 2.1.0, architectures: [amd64]}
    - {version: 2.0.0, architectures: [amd64]}
  machineTypes:
  - {name: large, cpu: "4", gpu: "0", memory: 16Gi, architecture: amd64}
  - {name: gpu, cpu: "8", gpu: "1", memory: 64Gi, architecture: amd64}
  regions:
  - name: eu
    zones:
    - {name: eu-a}
    - {name: eu-b, unavailableMachineTypes: [gpu]}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: stale, namespace: garden-shop, uid: stale}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.5
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: main
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.1.0}, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ahead, namespace: garden-shop, uid: ahead}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.5
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: main
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.1.0}, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: forced, namespace: garden-shop, uid: forced}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.35.4
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: main
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.0.0}, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: rollback, namespace: garden-shop, uid: rollback, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"provider":{"workers":[{"name":"main","machine":{"image":{"version":"2.1.0"}}}]}}}'}}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.5
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: main
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.1.0}, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: applied, namespace: garden-shop, uid: applied, managedFields: [{manager: kustomize-controller, operation: Apply, fieldsV1: {"f:spec": {"f:region": {}, "f:provider": {"f:workers": {'k:{"name":"main"}': {"f:machine": {"f:image": {"f:version": {}}}}}}}}}]}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.5
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: main
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.1.0}, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: alias, namespace: garden-shop, uid: alias}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.5
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: a
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.1.0}, architecture: amd64}
    - name: b
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.1.0}, architecture: amd64}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: split, namespace: garden-shop, uid: split}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.5
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: demo
    workers:
    - name: a
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.1.0}, architecture: amd64}
    - name: b
      minimum: 2
      maximum: 4
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.0.0}, architecture: amd64}
