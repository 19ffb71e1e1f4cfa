apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.34.5
    kubeAPIServer:
      auditConfig: {auditPolicy: {configMapRef: {name: audit}}}
      structuredAuthentication: {configMapName: shop-login}
      structuredAuthorization: {configMapName: authorizers, kubeconfigs: [{authorizerName: hook, secretName: hook}]}
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 2
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 2.0.0}}
  resources:
  - {name: rules, resourceRef: {apiVersion: v1, kind: ConfigMap, name: rules}}
  - {name: registry, resourceRef: {apiVersion: v1, kind: Secret, name: registry}}
  dns:
    domain: web.example.com
    providers: [{type: example, primary: true, credentialsRef: {apiVersion: v1, kind: Secret, name: dns}}]
