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
    version: "1.33" # whatever is best
  credentialsBindingName: cloud
  networking: {type: calico}
  provider:
    type: example
    workers:
    # the pool for everything
    - name: general
      minimum: 1
      maximum: 3
      machine: {type: m4.large}
      zones: [europe-a]
    - name: arm
      minimum: 1
      maximum: 3
      machine:
        type: m6g.large # cheap
        image:
          name: gardenlinux
          version: "1443"
      kubernetes:
        version: "1.32.9"
    - name: suse
      minimum: 1
      maximum: 3
      machine:
        type: m5.large
        image:
          name: suse-chost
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
