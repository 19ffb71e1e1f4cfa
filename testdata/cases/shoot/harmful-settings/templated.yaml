apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-switch, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubelet: {protectKernelDefaults: '${PROTECT}'}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, sysctls: {kernel.panic: '0'}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-high, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, kubernetes: {kubelet: {imageGCLowThresholdPercent: 70, imageGCHighThresholdPercent: '${HIGH}'}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-level, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubeAPIServer: {admissionPlugins: [{name: PodSecurity, config: {apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration, defaults: {enforce: '${LEVEL}'}}}]}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-wake, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
  hibernation: {schedules: [{start: 0 20 * * *, end: 0 6 * * *}, {end: '${WAKE}'}]}
  maintenance:
    timeWindow: {begin: 010000+0000, end: 020000+0000}
    autoRotation: {credentials: {etcdEncryptionKey: {rotationPeriod: 672h}}}
