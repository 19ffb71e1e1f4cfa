apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: one, namespace: garden-a}
spec:
  cloudProfile: {kind: CloudProfile, name: local}
  region: local
  kubernetes: {version: "1.32.5"}
  maintenance: {autoUpdate: {kubernetesVersion: true, machineImageVersion: true}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: local
    workers:
    - {name: pool, machine: {type: m, image: {name: linux, version: 1.0.1}}, minimum: 1, maximum: 1}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: two, namespace: garden-a}
spec:
  cloudProfile: {kind: CloudProfile, name: local}
  region: local
  kubernetes: {version: "1.32.5"}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: local
    workers:
    - {name: pool, machine: {type: m, image: {name: linux, version: 1.0.1}}, minimum: 1, maximum: 1}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: three, namespace: garden-a}
spec:
  cloudProfile: {kind: CloudProfile, name: local}
  region: local
  kubernetes: {version: "1.32.3"}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: local
    workers:
    - {name: pool, machine: {type: m, image: {name: linux, version: 0.9.0}}, minimum: 1, maximum: 1}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: four, namespace: garden-a}
spec:
  cloudProfile: {kind: NamespacedCloudProfile, name: child}
  region: local
  kubernetes: {version: "1.32.3"}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: local
    workers:
    - {name: pool, machine: {type: m, image: {name: linux, version: 1.0.1}}, minimum: 1, maximum: 1}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: five, namespace: garden-a}
spec:
  cloudProfile: {kind: CloudProfile, name: local}
  region: local
  kubernetes: {version: "1.31.9"}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: local
    workers:
    - {name: pool, machine: {type: m, image: {name: linux, version: 1.1.2}}, minimum: 1, maximum: 1}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: six, namespace: garden-a}
spec:
  cloudProfile: {kind: CloudProfile, name: local}
  region: local
  kubernetes: {version: "1.33"}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: local
    workers:
    - {name: pool, machine: {type: m, image: {name: linux, version: 1.1.2}}, minimum: 1, maximum: 1}
