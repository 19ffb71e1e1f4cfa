# What people leave out.
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: short
  namespace: garden-x
spec:
  cloudProfile:
    name: example
  region: europe
  kubernetes:
    version: 1.33.6 # whatever is best
  credentialsBindingName: cloud
  networking: {type: calico}
  provider:
    type: example
    workers:
    # the pool for everything
    - name: general
      minimum: 1
      maximum: 3
      machine: {type: m4.large, architecture: amd64, image: {name: gardenlinux, version: 1592.8.0}}
      zones: [europe-a]
      cri:
        name: containerd
      updateStrategy: AutoRollingUpdate
      maxSurge: 1
      maxUnavailable: 0
    - name: arm
      minimum: 1
      maximum: 3
      machine:
        type: m6g.large # cheap
        image:
          name: gardenlinux
          version: 1443.20.0
        architecture: arm64
      kubernetes:
        version: "1.32.9"
      cri:
        name: containerd
      updateStrategy: AutoRollingUpdate
      maxSurge: 1
      maxUnavailable: 0
    - name: suse
      minimum: 1
      maximum: 3
      machine:
        type: m5.large
        image:
          name: suse-chost
          version: 15.5.20240101
        architecture: amd64
      cri:
        name: containerd
      updateStrategy: AutoRollingUpdate
      maxSurge: 1
      maxUnavailable: 0
  maintenance:
    autoUpdate:
      kubernetesVersion: true
      machineImageVersion: true
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: whole
  namespace: garden-x
spec:
  cloudProfile:
    name: example
  region: europe
  kubernetes:
    version: 1.34.2
  maintenance:
    autoUpdate:
      kubernetesVersion: true
      machineImageVersion: true
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - name: general
      minimum: 1
      maximum: 3
      maxSurge: 1
      maxUnavailable: 0
      updateStrategy: AutoRollingUpdate
      cri:
        name: containerd
      machine:
        type: m5.large
        architecture: amd64
        image:
          name: gardenlinux
          version: 1592.8.0
