apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.9
    kubeAPIServer: {structuredAuthentication: {configMapName: login}}
  extensions:
  - type: forwarder
    providerConfig:
      issuer: https://logs.example.org/a/path/that/is/longer/than/a/line/of/the/report/and/differs/at/its/end/v2
      reason: "``` <b>@team</b>"
      headers: {Authorization: Bearer hunter2}
      proxy: https://shop:hunter2@proxy.example.org
      webhookURL: https://chat.example.org/hunter2
      password: hunter2
      resources:
      - {apiVersion: v1, kind: Secret, stringData: {key: hunter2}}
  provider:
    type: example
    workers:
    - name: main
      minimum: 2
      maximum: 3
      zones: [eu-a]
      machine: {type: large, architecture: amd64, image: {name: linux, version: 2.0.0}}
