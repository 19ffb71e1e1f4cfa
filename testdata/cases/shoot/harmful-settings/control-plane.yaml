apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: etcd, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, etcd: {main: {autoscaling: {minAllowed: {cpu: "0.0205", memory: 1.1Gi}}}, events: {autoscaling: {minAllowed: {memory: 1.1G}}}}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: levels, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2, kubeAPIServer: {admissionPlugins: [{name: PodSecurity, config: {apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration, defaults: {enforce: baseline, enforce-version: v1.33, audit: Restricted, audit-version: '1.33', warn: '', warn-version: v1.33.0}}}]}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
