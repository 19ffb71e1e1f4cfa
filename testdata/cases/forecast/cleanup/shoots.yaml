apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: cleaned, namespace: garden-a}
spec:
  cloudProfileName: demo
  secretBindingName: cloud
  addons: {kubernetesDashboard: {enabled: true}}
  dns:
    domain: cleaned.example.com
    providers: [{type: aws-route53, primary: true, secretName: dns}]
  region: eu
  networking: {type: calico}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.7
    kubeScheduler: {kubeMaxPDVols: "20"}
    kubeAPIServer:
      featureGates: {ElasticIndexedJob: true}
      enableAnonymousAuthentication: false
      watchCacheSizes: {default: 100}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: linux, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: locked-gate, namespace: garden-a}
spec:
  credentialsBindingName: cloud
  cloudProfile: {name: demo}
  region: eu
  networking: {type: calico}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.7
    kubeAPIServer: {featureGates: {APIServerTracing: false}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: linux, version: 1.0.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: removed-api, namespace: garden-a}
spec:
  credentialsBindingName: cloud
  cloudProfile: {name: demo}
  region: eu
  networking: {type: calico}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.7
    kubeAPIServer: {runtimeConfig: {resource.k8s.io/v1alpha3/deviceclasses: true}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: linux, version: 1.0.0}}}
