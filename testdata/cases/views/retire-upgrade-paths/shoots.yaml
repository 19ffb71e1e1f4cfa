apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: old
  namespace: garden-x
spec:
  cloudProfile:
    name: example
  region: europe
  kubernetes:
    version: 1.31.13
  maintenance:
    autoUpdate:
      kubernetesVersion: false
      machineImageVersion: false
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - name: general
      minimum: 1
      maximum: 3
      machine:
        type: m5.large
        architecture: amd64
        image:
          name: gardenlinux
          version: 1443.10.0
    - name: suse
      minimum: 1
      maximum: 3
      machine:
        type: m4.large
        architecture: amd64
        image:
          name: suse-chost
          version: 15.6.20250901
    - name: stuck
      minimum: 1
      maximum: 3
      machine:
        type: m5.large
        architecture: amd64
        image:
          name: suse-chost
          version: 15.5.20240101
      cri: {name: containerd, containerRuntimes: [{type: gvisor}]}
      kubernetes:
        version: 1.31.13
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: new
  namespace: garden-x
spec:
  cloudProfile:
    name: example
  region: europe
  kubernetes:
    version: 1.34.1
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - name: general
      minimum: 1
      maximum: 3
      cri:
        name: containerd
        containerRuntimes:
        - type: gvisor
      machine:
        type: m4.large
        architecture: amd64
        image:
          name: gardenlinux
          version: 1592.3.0
